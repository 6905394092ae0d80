// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/writebatch.h"

#include "core/values/kubernetes/storedobject.h"

#include <algorithm>

namespace etcdscope {

namespace {

using Wanted = Write::Wanted;
using Guard = Write::Guard;

constexpr qint64 clockSlack = 2;  // seconds that clocks and rounding may take from a time to live
constexpr qint64 framing = 1'024; // bytes of a request beside its keys and values
constexpr qint64 batchFraming = 4'096;
constexpr qint64 stepFraming = 80;
constexpr qsizetype longestRead = 64 * 1024; // bytes of a value when many keys come in one answer
constexpr size_t mostReadAtOnce = 16;        // groups whose keys are read by the transaction that fails
constexpr int mostRenewals = 5;              // of one key that a write follows

/// Whether v2 can compare the value beside the index. It cannot compare an empty value, and it sends U+FFFD
/// in place of bytes that are not UTF-8. A deletion would carry the value in its URL, which proxies log.
bool canCompareWithoutTransaction(const Write &write)
{
    return write.wanted == Wanted::Value && write.expected && !write.expected->value.isEmpty() &&
           write.expected->value.size() <= longestRead && !write.expected->value.contains("\xef\xbf\xbd");
}

void addConditions(std::vector<Condition> &conditions, const Write &write, bool mayCompareValues)
{
    if (write.guard == Guard::Nothing)
        return;
    if (!write.expected) {
        conditions.push_back(Condition::absent(write.key));
        return;
    }
    if (write.isDirectory()) {
        conditions.push_back(Condition::exists(write.key));
        return;
    }
    if (write.guard != Guard::Value)
        conditions.push_back(Condition::unchangedSince(write.key, write.expected->modRevision));
    if (write.guard == Guard::Value || (write.guard == Guard::RevisionAndValue && mayCompareValues))
        conditions.push_back(
            {.key = write.key, .target = Condition::Target::Value, .value = write.expected->value});
}

qint64 bytesInRequest(const Write &write)
{
    // The name stands in a comparison, in a step, and in what is read when the comparison fails.
    const qint64 bytes = 3 * write.key.size() + write.value.size() + stepFraming;
    return write.expected && write.guard != Guard::Revision ? bytes + write.expected->value.size() : bytes;
}

bool holdsTimeToLive(const Entry &now, const TimeToLive &wanted, qint64 seconds)
{
    if (wanted.kind != TimeToLive::Kind::Seconds)
        return wanted.kind == TimeToLive::Kind::Keep || !now.timeToLive;
    return now.timeToLive && *now.timeToLive <= wanted.seconds &&
           *now.timeToLive + seconds + clockSlack >= wanted.seconds;
}

bool holdsLease(const Entry &now, const LeaseChoice &wanted)
{
    return wanted.kind == LeaseChoice::Kind::Keep || now.lease == wanted.id; // Detach has the id 0
}

bool comparesValue(const Write &write)
{
    return write.expected && (write.guard == Guard::RevisionAndValue || write.guard == Guard::Value);
}

bool isAsSeen(const Write &write, const Entry *now)
{
    if (!write.expected || !now)
        return !write.expected && !now;
    return now->modRevision == write.expected->modRevision &&
           (!comparesValue(write) || now->value == write.expected->value);
}

/// The key was not deleted and created again since it was seen.
bool isSameLife(const Write &write, const Entry *now)
{
    return write.expected && now && now->createRevision == write.expected->createRevision;
}

/// The key has been written once since it was seen, as far as the store counts that.
bool isNextVersion(const Write &write, const Entry &now)
{
    if (!write.expected)
        return now.version <= 1 && now.createRevision > write.seenAt.value;
    return isSameLife(write, &now) && (now.version == 0 || now.version == write.expected->version + 1);
}

bool isAsWanted(const Write &write, const Entry *now, qint64 seconds)
{
    if (write.onlyCompares())
        return true;
    if (write.wanted == Wanted::Gone)
        return write.expected && !now;
    // The revision of a directory does not move with its time to live.
    const bool hasMoved = !isAsSeen(write, now) || (write.wanted == Wanted::Unchanged && write.isDirectory());
    return now && hasMoved && isNextVersion(write, *now) && now->value == write.valueAfter() &&
           holdsLease(*now, write.lease) && holdsTimeToLive(*now, write.timeToLive, seconds);
}

/// Somebody else's write came right after what was seen, so the comparison of this write cannot hold any
/// more. A deletion of ours would have ended the life of the key.
bool isOvertaken(const Write &write, const Entry *now)
{
    return isSameLife(write, now) && !isAsSeen(write, now) &&
           (write.wanted == Wanted::Gone || (now->version > 0 && isNextVersion(write, *now)));
}

/// A Kubernetes API server announces such a deletion under the name inside the value. After the put of the
/// object with that name, it would take the object off the lists.
bool mustComeFirst(const Write &write)
{
    if (write.wanted != Wanted::Gone || !write.expected)
        return false;
    const std::optional<StoredObject> object = storedObject(write.expected->value);
    return object && (object->contradicts(write.key) || !object->provider.isEmpty());
}

/// Adds what a group of writes compares and changes.
void addTo(Transaction &transaction, const std::vector<Write> &group, bool mayCompareValues)
{
    for (const Write &write : group)
        addConditions(transaction.conditions, write, mayCompareValues);
    const auto isPut = [](const Write &write) { return write.wanted == Wanted::Value; };
    const bool hasPuts = std::ranges::any_of(group, isPut);
    // As a rule, a new name comes before the old one goes: the log calls a transaction by its first step.
    for (auto write = group.rbegin(); write != group.rend(); ++write) {
        if (write->wanted == Wanted::Gone)
            transaction.success.insert(hasPuts && mustComeFirst(*write) ? transaction.success.begin()
                                                                        : transaction.success.end(),
                                       RemoveStep{.range = KeyRange::single(write->key)});
        else if (!write->onlyCompares())
            transaction.success.push_back(PutStep{.key = write->key,
                                                  .value = write->value,
                                                  .lease = write->lease,
                                                  .keepValue = write->wanted == Wanted::Unchanged,
                                                  .isNew = !write->expected && write->guard != Guard::Nothing,
                                                  .timeToLive = write->timeToLive,
                                                  .isDirectory = write->isDirectory(),
                                                  .quiet = write->quiet});
    }
}

struct Finding
{
    KeyOutcome outcome = KeyOutcome::Pending; // Pending: the keys are as they were seen
    // False: the group may have happened before somebody else wrote, or may still happen.
    bool isCertain = true;
};

/// What became of a group, from its keys as they were read afterwards, one StepResult for each. When the
/// answer to the write was lost, `secondsSinceSent` says how long ago the write was sent.
///
/// How the write of this program is told from others: a key that is created again has another create
/// revision, and each write counts the version of the key up by one. A store without versions (v2) cannot
/// tell. There a key that has changed and is just as it was wanted counts as Done: the comparison of a write
/// that is still on its way cannot hold any more.
Finding findingOf(const std::vector<Write> &group, std::span<const StepResult> now,
                  std::optional<qint64> secondsSinceSent)
{
    Finding found{.isCertain = !secondsSinceSent};
    bool isDone = secondsSinceSent.has_value();
    for (size_t i = 0; i < group.size(); ++i) {
        const Write &write = group[i];
        const Entry *const key = now[i].entries.empty() ? nullptr : &now[i].entries.front();
        const bool mayBeOurs = secondsSinceSent && isAsWanted(write, key, *secondsSinceSent);
        isDone = isDone && mayBeOurs;
        found.isCertain = found.isCertain || (!mayBeOurs && isOvertaken(write, key));
        if (found.outcome == KeyOutcome::Pending && !isAsSeen(write, key))
            found.outcome = !key             ? KeyOutcome::Gone
                            : write.expected ? KeyOutcome::Changed
                                             : KeyOutcome::Occupied;
    }
    return isDone ? Finding{.outcome = KeyOutcome::Done} : found;
}

} // namespace

WriteBatch WriteBatch::next() const
{
    return {.isSentOnce = isSentOnce, .hasValues = hasValues, .isUnsure = isUnsure};
}

bool WriteBatch::lacksValues() const
{
    return items.front().writes.back().wanted == Wanted::Copy;
}

qint64 WriteBatch::bytes() const
{
    qint64 sum = 0;
    for (const Item &item : items) {
        for (const Write &write : item.writes)
            sum += bytesInRequest(write);
    }
    return sum;
}

Call<TransactionResult> WriteBatch::send(KeyStore &store)
{
    const StoreFeatures features = store.features();
    qint64 size = framing;
    for (const Item &item : items) {
        for (const Write &write : item.writes)
            size += 3 * write.key.size() + write.value.size() +
                    (write.expected ? write.expected->value.size() : 0);
    }
    const bool mayCompareValues =
        size <= features.requestLimit &&
        (features.transactions || canCompareWithoutTransaction(items.front().writes.front()));
    Transaction transaction;
    transaction.conditions.reserve(items.size());
    transaction.success.reserve(items.size());
    for (const Item &item : items)
        addTo(transaction, item.writes, mayCompareValues);
    // Without a comparison, the user may have no right to read. The reads of a large group or batch would go
    // through the raft log, although they hardly ever run.
    if (!transaction.conditions.empty() && items.front().writes.size() <= 2 && items.size() <= mostReadAtOnce)
        transaction.failure = reads();
    sent.start();
    return store.commit(transaction);
}

Call<TransactionResult> WriteBatch::read(KeyStore &store) const
{
    const std::vector<Write> &first = items.front().writes;
    if (items.size() > 1 || first.size() > 1)
        return store.commit({.conditions = {}, .success = reads(), .failure = {}});
    return store.get(first.front().key, {.needsQuorum = true})
        .transform([](Result<ReadResult> result) -> Result<TransactionResult> {
            if (!result)
                return result.error();
            StepResult step;
            if (result->entry)
                step.entries.push_back(std::move(*result->entry));
            return TransactionResult{
                .succeeded = true, .position = result->position, .steps = {std::move(step)}};
        });
}

std::vector<Step> WriteBatch::reads() const
{
    std::vector<Step> steps;
    for (const Item &item : items) {
        for (const Write &write : item.writes) {
            const bool mayBeOurs = isLost && write.wanted == Wanted::Value;
            const bool mayBeRenewed =
                hasValues && write.expected && write.expected->value.size() <= longestRead;
            const bool needsValue =
                isSentOnce || lacksValues() || mayBeOurs || mayBeRenewed || comparesValue(write);
            steps.push_back(ReadStep{.range = KeyRange::single(write.key), .keysOnly = !needsValue});
        }
    }
    return steps;
}

KeyOutcome WriteBatch::judge(Item &item, std::span<const StepResult> now) const
{
    const Finding found =
        findingOf(item.writes, now, isLost ? std::optional(sent.elapsed() / 1'000) : std::nullopt);
    if (found.outcome == KeyOutcome::Done)
        return found.outcome;
    if (isSentOnce && isLost)
        return found.isCertain ? found.outcome : KeyOutcome::Unknown;
    if (follow(item, now.front()))
        return KeyOutcome::Pending;
    Write &last = item.writes.back();
    if (found.outcome == KeyOutcome::Pending && last.wanted == Wanted::Copy) {
        last.wanted = Wanted::Value;
        last.value = now.front().entries.front().value;
        last.lease = LeaseChoice::of(now.front().entries.front().lease); // a read of keys alone may lack it
    }
    return found.outcome;
}

/// Services write the same value again and again to renew a lease or a time to live. So a newer revision with
/// the value that was seen is no conflict: the write is sent again and compares with that revision.
bool WriteBatch::follow(Item &item, const StepResult &now) const
{
    Write &write = item.writes.front();
    if (item.writes.size() > 1 || !hasValues || !write.expected || now.entries.empty() ||
        write.wanted == Wanted::Unchanged || item.renewals == mostRenewals)
        return false;
    const Entry &theirs = now.entries.front();
    if (theirs.kind != Entry::Kind::Value || write.expected->kind != Entry::Kind::Value ||
        theirs.value != write.expected->value || theirs.modRevision == write.expected->modRevision)
        return false;
    if (write.changesExpiry() && theirs.lease != write.expected->lease)
        return false; // the write would replace a lease that the person has not seen
    ++item.renewals;
    write.expected = theirs;
    return true;
}

TransactionRoom::TransactionRoom(const StoreFeatures &features)
    : m_mostSteps(features.transactions ? features.transactionLimit : 1)
    , m_mostBytes(features.requestLimit - batchFraming)
{
}

StoreFeatures TransactionRoom::narrowed(StoreFeatures features, qint64 bytes)
{
    features.requestLimit = std::min(features.requestLimit, bytes + batchFraming);
    return features;
}

bool TransactionRoom::add(std::span<const Write> group)
{
    int steps = 0;
    qint64 bytes = 0;
    for (const Write &write : group) {
        steps += write.guard == Guard::RevisionAndValue ? 2 : 1;
        bytes += bytesInRequest(write);
    }
    const bool fits = m_steps == 0 || (m_steps + steps <= m_mostSteps && m_bytes + bytes <= m_mostBytes);
    m_steps = fits ? m_steps + steps : steps;
    m_bytes = fits ? m_bytes + bytes : bytes;
    return fits;
}

} // namespace etcdscope
