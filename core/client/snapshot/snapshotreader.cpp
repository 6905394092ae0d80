// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/snapshotreader.h"

#include <algorithm>
#include <limits>

namespace etcdscope {

namespace {

constexpr qsizetype pieceBytes = 512 * 1024;
constexpr VersionNumber mostVersionsInPiece = 100'000;
constexpr qint64 largestAnswer = 256 * 1024 * 1024;
constexpr qint64 wholeValue = std::numeric_limits<qint64>::max();

Error refusal(ErrorKind kind, const QString &detail)
{
    return {.kind = kind, .fate = RequestFate::Answered, .detail = detail};
}

template<class T> bool isRelated(const T &found, Condition::Relation relation, const T &wanted)
{
    return relation == Condition::Relation::Equal      ? found == wanted
           : relation == Condition::Relation::NotEqual ? found != wanted
           : relation == Condition::Relation::Less     ? found < wanted
                                                       : wanted < found;
}

/// A key that does not exist has a version with all numbers 0.
bool numberHolds(const Condition &condition, const StoredVersion &version)
{
    using enum Condition::Target;
    const qint64 found = condition.target == ModRevision      ? version.modRevision
                         : condition.target == CreateRevision ? version.createRevision
                         : condition.target == Version        ? version.version
                         : condition.target == Lease          ? version.lease
                                                              : qint64(version.version > 0);
    return isRelated(found, condition.relation, condition.number);
}

} // namespace

SnapshotReader::SnapshotReader(const SnapshotContents &contents)
    : m_contents(contents)
    , m_window(contents.file)
{
}

Error SnapshotReader::failure() const
{
    return refusal(ErrorKind::Unreadable, m_contents.file.hasChanged()
                                              ? QStringLiteral("the file has changed since it was opened")
                                              : QStringLiteral("the disk does not deliver the file"));
}

Result<SnapshotReader::Selection> SnapshotReader::select(const ListQuery &query) const
{
    const VersionLog &log = m_contents.log;
    const Position at = query.at.isValid() ? query.at : m_contents.facts.position;
    if (at < m_contents.facts.compacted || at > m_contents.facts.position)
        return refusal(ErrorKind::Compacted,
                       QStringLiteral("the snapshot does not have revision %1").arg(at.value));

    const VersionNumber count = log.countUpTo(at.value);
    const auto isCurrent = [count](const KeyOrder::Life &life) { return life.isCurrentAt(count); };
    const std::span<const KeyOrder::Life> lives = m_contents.order.within(query.range);
    Selection selection;
    selection.total = std::ranges::count_if(lives, isCurrent);
    if (query.countOnly)
        return selection;

    const size_t limit = query.limit > 0 ? size_t(query.limit) : lives.size();
    std::vector<VersionNumber> &numbers = selection.numbers;
    for (const KeyOrder::Life &life : lives) {
        if (isCurrent(life))
            numbers.push_back(life.number);
        if (numbers.size() > limit && !query.newestFirst)
            break;
    }
    if (query.newestFirst) {
        std::ranges::stable_sort(numbers, {},
                                 [&](VersionNumber number) { return log.at(number).modRevision; });
        std::ranges::reverse(numbers);
    }
    selection.more = numbers.size() > limit;
    numbers.resize(std::min(numbers.size(), limit));
    return selection;
}

bool SnapshotReader::append(EntryBatch &batch, VersionNumber number, qint64 valueBytes, bool isPrevious)
{
    const StoredVersion version = m_contents.log.at(number);
    const std::optional<QByteArrayView> value =
        m_window.bytes(version.valueOffset, std::clamp<qint64>(valueBytes, 0, version.valueSize));
    if (!value)
        return false;
    // A negative `valueBytes` leaves the value out, which is no cut.
    batch.append(version.key, *value,
                 {.cutBytes = valueBytes < 0 ? 0 : quint32(version.valueSize - value->size()),
                  .isDelete = version.isDelete(),
                  .isPrevious = isPrevious,
                  .createRevision = version.createRevision,
                  .modRevision = version.modRevision,
                  .version = version.version,
                  .lease = version.lease});
    return true;
}

Result<void> SnapshotReader::fill(EntryBatch &batch, std::span<const VersionNumber> numbers, bool keysOnly)
{
    for (const VersionNumber number : numbers) {
        if (!append(batch, number, keysOnly ? -1 : wholeValue))
            return failure();
        if (batch.memorySize() >= pieceBytes)
            break;
    }
    return !keysOnly && m_contents.file.hasChanged() ? failure() : Result<void>();
}

Result<VersionNumber> SnapshotReader::replay(EntryBatch &batch, const WatchQuery &query, VersionNumber next)
{
    const VersionLog &log = m_contents.log;
    qint64 revision = 0;
    for (const VersionNumber first = next; next < log.size(); ++next) {
        const StoredVersion version = log.at(next);
        const bool isEnough = batch.memorySize() >= pieceBytes || next - first >= mostVersionsInPiece;
        if (std::exchange(revision, version.modRevision) != version.modRevision && isEnough)
            break;
        if (!(version.isDelete() ? query.deletes : query.puts) || !query.range.contains(version.key))
            continue;
        const auto previous = query.wantPrevious ? m_contents.order.before(next) : std::nullopt;
        if ((previous && !append(batch, *previous, query.valueBytes, true)) ||
            !append(batch, next, query.valueBytes))
            return failure();
    }
    return m_contents.file.hasChanged() ? failure() : Result<VersionNumber>(next);
}

Result<bool> SnapshotReader::holds(const Condition &condition)
{
    const KeyRange range = condition.range();
    const bool isOfValue = condition.target == Condition::Target::Value;
    const Result<Selection> selection = select({.range = range});
    if (selection->numbers.empty())
        return !isOfValue && numberHolds(condition, {});
    for (const VersionNumber number : selection->numbers) {
        const StoredVersion version = m_contents.log.at(number);
        const auto value = m_window.bytes(version.valueOffset, isOfValue ? version.valueSize : 0);
        if (!value)
            return failure();
        if (isOfValue ? !isRelated(*value, condition.relation, QByteArrayView(condition.value))
                      : !numberHolds(condition, version))
            return false;
    }
    return true;
}

Result<StepResult> SnapshotReader::read(const ReadStep &step)
{
    const Result<Selection> selection = select({.range = step.range, .limit = step.limit, .at = step.at});
    if (!selection)
        return selection.error();
    StepResult result;
    result.count = selection->total;
    EntryBatch one;
    for (const VersionNumber number : selection->numbers) {
        one.clear();
        if (!append(one, number, step.keysOnly ? -1 : wholeValue))
            return failure();
        m_answerBytes += one.memorySize();
        if (m_answerBytes > largestAnswer)
            return refusal(ErrorKind::TooLarge, QStringLiteral("the answer has more than 256 MiB"));
        result.entries.push_back(one.entry(0));
    }
    return result;
}

Result<StepResult> SnapshotReader::runNested(const Transaction &transaction)
{
    StepResult result;
    result.succeeded = true;
    for (const Condition &condition : transaction.conditions) {
        const Result<bool> held = holds(condition);
        if (!held)
            return held.error();
        result.succeeded &= *held;
    }
    for (const Step &step : result.succeeded ? transaction.success : transaction.failure) {
        const auto *const nested = std::get_if<NestedStep>(&step);
        Result<StepResult> done = nested ? runNested(*nested->transaction) : read(std::get<ReadStep>(step));
        if (!done)
            return done;
        result.steps.push_back(std::move(*done));
    }
    return result;
}

Result<TransactionResult> SnapshotReader::run(const Transaction &transaction)
{
    Result<StepResult> result = runNested(transaction);
    if (!result)
        return result.error();
    if (m_contents.file.hasChanged())
        return failure();
    return TransactionResult{result->succeeded, m_contents.facts.position, std::move(result->steps)};
}

} // namespace etcdscope
