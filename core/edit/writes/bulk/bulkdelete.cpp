// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/bulk/bulkdelete.h"

#include "core/edit/writes/writebatch.h"
#include "core/keys/feed/rangescan.h"
#include "core/store/keyranges.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype longestCompared = 1'024; // bytes of a value: it stands in the address of a v2 request

const QByteArray least(1, '\0'); // etcd has no empty key, and as an end of a range this means "no end"

/// Holds while nothing in the range has a later revision than `newest`: what was deleted since does not
/// matter.
Condition quietSince(const KeyRange &range, qint64 newest)
{
    Condition condition{.key = range.begin.isEmpty() ? least : range.begin,
                        .target = Condition::Target::ModRevision,
                        .relation = Condition::Relation::Less,
                        .number = newest + 1};
    if (range.extent != KeyRange::Extent::Single)
        condition.rangeEnd = range.extent == KeyRange::Extent::OpenEnd ? least : range.end;
    return condition;
}

class DeleteWrites final : public Writes
{
public:
    DeleteWrites(std::shared_ptr<const BulkPlan> plan, bool comparesValues)
        : m_plan(std::move(plan))
        , m_comparesValues(comparesValues)
    {
    }

    [[nodiscard]] quint32 size() const override { return m_plan->size(); }
    [[nodiscard]] std::vector<Write> at(quint32 key) const override
    {
        const Entry entry = m_plan->entry(key);
        const bool comparesValue =
            m_comparesValues && !entry.value.isEmpty() && entry.value.size() <= longestCompared;
        return {{.key = entry.key,
                 .expected = entry,
                 .wanted = Write::Wanted::Gone,
                 .guard = comparesValue ? Write::Guard::Value : Write::Guard::Revision}};
    }
    [[nodiscard]] bool hasValues() const override { return m_plan->hasValues(); }

private:
    const std::shared_ptr<const BulkPlan> m_plan;
    const bool m_comparesValues; // a time to live can be renewed silently, at any moment
};

} // namespace

BulkDelete::BulkDelete(KeyStore &store, Journal &journal, WriteGuard &guard,
                       const std::shared_ptr<const BulkPlan> &plan, bool wholeDirectories,
                       const Consent &consent, const DeleteTerms &terms)
    : BulkRun({store, guard, journal.newRun(),
               std::make_shared<DeleteWrites>(plan, store.features().timeToLive), consent},
              journal, plan, BulkKind::Delete,
              terms.allOrNothing ? Persistence::AllOrNothing : Persistence::UntilDone)
    , m_wholeDirectories(wholeDirectories)
    , m_isAllOrNothing(terms.allOrNothing)
{
    const std::optional<Error> denied = Error{.kind = ErrorKind::PermissionDenied};
    for (const auto &[first, last] : keysOutside(*plan, terms.writable.value_or(KeyRange::all()))) {
        for (quint32 key = first; key < last; ++key)
            setOutcome(key, Outcome::Refused, denied);
    }
    connect(&m_slicer, &Slicer::finished, this, &BulkDelete::pump);
}

BulkDelete::~BulkDelete() = default;

bool BulkDelete::fitsOneTransaction(const std::shared_ptr<const BulkPlan> &plan,
                                    const StoreFeatures &features)
{
    const DeleteWrites writes(plan, features.timeToLive);
    TransactionRoom room(features);
    for (quint32 key = 0; key < writes.size(); ++key) {
        if (!room.add(writes.at(key)))
            return false;
    }
    return features.transactions;
}

std::vector<std::pair<quint32, quint32>> BulkDelete::keysOutside(const BulkPlan &plan,
                                                                 const KeyRanges &ranges)
{
    std::vector<std::pair<quint32, quint32>> spans;
    quint32 first = 0;
    for (const KeyRange &range : ranges) {
        const quint32 last = plan.lowerBound(range.begin, first);
        if (first < last)
            spans.emplace_back(first, last);
        const KeyBound end = boundOf(range);
        first = end ? plan.lowerBound(*end, last) : plan.size();
    }
    if (first < plan.size())
        spans.emplace_back(first, plan.size());
    return spans;
}

// --- whole ranges ---

void BulkDelete::prepare()
{
    const StoreFeatures features = m_store.features();
    if (features.transactions && features.rangeConditions && !m_plan->isFiltered() &&
        count(Outcome::Refused) == 0)
        cutRanges();
    else
        cutKeys();
}

void BulkDelete::cutRanges()
{
    quint32 first = 0;
    for (const BulkPart &scope : m_plan->scope().parts()) {
        const KeyBound end = boundOf(scope.range);
        quint32 last = first;
        if (scope.range.extent == KeyRange::Extent::Single)
            last += first < m_plan->size() && m_plan->key(first) == QByteArrayView(scope.range.begin) ? 1 : 0;
        else
            last = end ? m_plan->lowerBound(*end, first) : m_plan->size();
        if (last - first <= mostInRange) {
            if (first < last)
                m_pieces.push_back({scope.range, first, last});
            first = last;
            continue;
        }
        QByteArray begin = scope.range.begin;
        while (first < last) {
            const quint32 next = std::min(last, first + mostInRange);
            const KeyBound cut = next == last ? end : KeyBound(m_plan->key(next).toByteArray());
            m_pieces.push_back({rangeBetween(begin, cut), first, next});
            begin = cut.value_or(QByteArray());
            first = next;
        }
    }
}

/// What a directory holds comes right behind it in the plan.
void BulkDelete::cutKeys()
{
    std::vector<KeyRange> parts;
    for (const BulkPart &part : m_plan->scope().parts())
        parts.push_back(part.range);
    const KeyRanges chosen(std::move(parts));
    quint32 next = 0;
    for (quint32 i = 0; i < m_plan->size(); i = next) {
        next = i + 1;
        if (!m_plan->isDirectory(i)) {
            addWork(i, next);
            continue;
        }
        const QByteArray name = m_plan->key(i).toByteArray();
        const KeyRange range = KeyRange::prefix(name);
        if (m_wholeDirectories && chosen.covers(range)) {
            next = m_plan->lowerBound(range.end, i);
            m_pieces.push_back({range, i, next});
        } else {
            m_directories[name.count(name.back())].push_back(i);
        }
    }
}

bool BulkDelete::addDirectories()
{
    if (m_directories.empty())
        return false;
    const auto innermost = std::prev(m_directories.end());
    for (const quint32 directory : innermost->second)
        addWork(directory, directory + 1);
    m_directories.erase(innermost);
    return true;
}

bool BulkDelete::runFirst()
{
    if (m_call.isActive() || m_reader)
        return true;
    if (isStopping())
        return m_slicer.isActive();
    if (m_toSurvey) {
        if (!m_slicer.isActive())
            survey(*m_toSurvey);
        return true;
    }
    if (m_pieces.empty() || onlyReads())
        return m_slicer.isActive(); // what is about to get an outcome is not sent
    takeNextRanges();
    if (m_isAllOrNothing && !m_pieces.empty()) { // the ranges need two transactions, and the keys only one
        m_current.insert(m_current.end(), m_pieces.begin(), m_pieces.end());
        m_pieces.clear();
        goByKey();
        return m_slicer.isActive();
    }
    countRanges();
    return true;
}

void BulkDelete::takeNextRanges()
{
    // One comparison more than there are ranges.
    const int most = std::max(1, m_store.features().transactionLimit - (m_wholeDirectories ? 0 : 1));
    const qint64 mostBytes = m_store.features().requestLimit / 2;
    qint64 bytes = 0;
    quint32 keys = 0;
    m_current.clear();
    while (!m_pieces.empty() && int(m_current.size()) < most) {
        const Piece &piece = m_pieces.front();
        bytes += 2 * (piece.range.begin.size() + piece.range.end.size()) + 64;
        keys += piece.last - piece.first;
        if (!m_current.empty() && (bytes > mostBytes || keys > mostInRange))
            break;
        m_current.push_back(piece);
        m_pieces.pop_front();
    }
}

void BulkDelete::countRanges()
{
    Transaction counting;
    qint64 listed = 0;
    for (const Piece &piece : m_current) {
        if (piece.range.extent == KeyRange::Extent::Single || m_wholeDirectories)
            continue;
        counting.success.push_back(
            ReadStep{.range = piece.range, .keysOnly = true, .limit = 1, .at = m_plan->position()});
        listed += piece.last - piece.first;
    }
    if (counting.success.empty())
        return sendRanges();
    m_isCounting = true;
    m_call = m_store.commit(counting);
    m_call.then(this, [this, listed](const Result<TransactionResult> &read) {
        m_isCounting = false;
        qint64 found = 0;
        for (size_t i = 0; read && i < read->steps.size(); ++i)
            found += read->steps[i].count;
        if (!read && read.error().serverMessage.contains(QLatin1String("is a future revision")))
            forgetHistory(); // the cluster is behind the preview
        if (isStopping()) {
            m_pieces.insert(m_pieces.begin(), m_current.begin(), m_current.end());
        } else if (read && found == listed) {
            return sendRanges();
        } else if (read || read.error().kind == ErrorKind::Compacted) {
            m_disturbed.insert(m_disturbed.end(), m_current.begin(), m_current.end());
            goByKey();
        } else {
            rangesRefused(read.error());
        }
        pump();
    });
}

void BulkDelete::sendRanges()
{
    Transaction transaction;
    for (const Piece &piece : m_current)
        transaction.success.push_back(RemoveStep{.range = piece.range});
    if (!m_wholeDirectories) {
        // The newest key of the plan has to be there too. A backup that has it is from after its revision, so
        // that whatever is written once the backup is restored has a later one. The revision of the preview
        // would not do: the restored cluster may not have reached it yet.
        const quint32 newest = newestOfCurrent();
        const qint64 revision = m_plan->at(newest).modRevision;
        for (const Piece &piece : m_current)
            transaction.conditions.push_back(quietSince(piece.range, revision));
        transaction.conditions.push_back(
            Condition::unchangedSince(m_plan->key(newest).toByteArray(), revision));
    }
    m_call = m_store.commit(transaction);
    m_call.then(this, [this](Result<TransactionResult> result) { rangesAnswered(std::move(result)); });
}

quint32 BulkDelete::newestOfCurrent() const
{
    quint32 newest = m_current.front().first;
    for (const Piece &piece : m_current) {
        for (quint32 key = piece.first; key < piece.last; ++key) {
            if (m_plan->at(key).modRevision > m_plan->at(newest).modRevision)
                newest = key;
        }
    }
    return newest;
}

/// Nothing was deleted.
void BulkDelete::rangesRefused(const Error &error)
{
    if (error.mayPass() || error.concernsAll()) {
        m_pieces.insert(m_pieces.begin(), m_current.begin(), m_current.end());
        m_current.clear();
        if (error.mayPass())
            waitAndRetry(error);
        else
            fail(error);
    } else if (m_wholeDirectories) {
        setOutcome(m_current.front().first, Outcome::Refused, error);
        markCurrent(Outcome::Pending, Outcome::Refused);
        m_current.clear();
    } else {
        goByKey(); // no right to all of a range, for one, can be a right to some of its keys
    }
}

void BulkDelete::rangesAnswered(Result<TransactionResult> result)
{
    if (!result) {
        if (result.error().mayHaveHappened()) {
            lose();
            waitAndRetry(result.error());
        } else {
            rangesRefused(result.error());
        }
        pump();
        return;
    }
    answeredAt(result->position);
    quint32 expected = 0;
    qint64 removed = 0;
    for (size_t i = 0; i < m_current.size(); ++i) {
        expected += m_wholeDirectories ? 1 : m_current[i].last - m_current[i].first;
        removed += i < result->steps.size() ? result->steps[i].removed : 0;
    }
    if (!result->succeeded) {
        m_disturbed.insert(m_disturbed.end(), m_current.begin(), m_current.end());
        goByKey();
    } else if (removed >= expected) {
        if (!m_wholeDirectories && removed > expected) {
            m_unlisted += removed - expected;
            m_journal.addMissing({id()}, removed - expected);
        }
        markCurrent(Outcome::Pending, Outcome::Done, result->position);
        m_current.clear();
    } else if (m_wholeDirectories) {
        markCurrent(Outcome::Pending, Outcome::Gone);
        m_current.clear();
    } else {
        // Somebody else deleted some before: those are not ours to take back. v3 can still tell which.
        m_deletedAt = result->position;
        markCurrent(Outcome::Pending, Outcome::Unknown); // until the survey, which may not come to an end
        m_toSurvey = Survey::Shortage;
    }
    pump();
}

void BulkDelete::goByKey()
{
    for (const Piece &piece : std::exchange(m_current, {}))
        addWork(piece.first, piece.last);
}

void BulkDelete::abandon()
{
    if (m_call.isActive()) {
        m_call.cancel();
        if (std::exchange(m_isCounting, false))
            m_pieces.insert(m_pieces.begin(), m_current.begin(), m_current.end());
        else
            lose();
    }
    m_reader.reset();
}

void BulkDelete::lose()
{
    setUnsure();
    m_toSurvey = Survey::Loss;
    markCurrent(Outcome::Pending, Outcome::Unknown);
}

// --- looking again ---

void BulkDelete::survey(Survey purpose)
{
    m_purpose = purpose;
    std::vector<KeyRange> ranges;
    for (const Piece &piece : m_current)
        ranges.push_back(piece.range);
    const Position at = purpose == Survey::Shortage ? Position{m_deletedAt.value - 1} : Position();
    m_reader = std::make_unique<RangeScan>(m_store);
    m_reader->setKeysOnly(purpose != Survey::Loss || !m_plan->hasValues());
    connect(m_reader.get(), &RangeScan::received, this, &BulkDelete::compare);
    connect(m_reader.get(), &RangeScan::finished, this, &BulkDelete::surveyed);
    m_reader->startEach(std::move(ranges), at);
}

void BulkDelete::compare(const EntryBatch &batch)
{
    for (qsizetype i = 0; i < batch.size(); ++i) {
        const auto isAt = [&](quint32 key) {
            return key < m_plan->size() && m_plan->key(key) == batch.key(i);
        };
        const quint32 key = isAt(m_next) ? m_next : m_plan->lowerBound(batch.key(i));
        const bool isPlanned = isAt(key);
        m_next = isPlanned ? key + 1 : key;
        if (m_purpose == Survey::Created) {
            const bool isLeft =
                isPlanned && outcomeOf(key) != Outcome::Done && outcomeOf(key) != Outcome::Gone;
            if (!isLeft && ++m_created <= qint64(mostExceptions))
                m_createdNames.push_back(batch.key(i).toByteArray());
        } else if (isPlanned && m_purpose == Survey::Shortage) {
            mark({key, key + 1, Outcome::Unknown, Outcome::Done, m_deletedAt});
        } else if (isPlanned) {
            const bool isMeant =
                m_wholeDirectories || isAsPlanned(key, batch.at(i).modRevision, batch.value(i));
            setOutcome(key, isMeant ? Outcome::Pending : Outcome::Changed);
        }
    }
}

/// Keys that are still Unknown were not found.
void BulkDelete::surveyed(const std::optional<Error> &error)
{
    m_reader.reset();
    // Once that revision is compacted nobody can tell who deleted which keys. That they are gone is certain.
    const bool isForgotten = error && error->kind == ErrorKind::Compacted && m_purpose == Survey::Shortage;
    if (error && !isForgotten) {
        if (error->mayPass())
            waitAndRetry(*error);
        else
            fail(*error);
        pump();
        return;
    }
    answeredAt({});
    m_toSurvey.reset();
    if (m_purpose == Survey::Created) {
        m_looked = true;
    } else if (m_purpose == Survey::Shortage) {
        markCurrent(Outcome::Unknown, isForgotten ? Outcome::Done : Outcome::Gone, m_deletedAt);
    } else {
        markCurrent(Outcome::Unknown, Outcome::Done);
        if (m_wholeDirectories) {
            std::ranges::copy_if(m_current, std::back_inserter(m_pieces), [this](const Piece &piece) {
                return outcomeOf(piece.first) == Outcome::Pending;
            });
        } else {
            m_disturbed.insert(m_disturbed.end(), m_current.begin(), m_current.end());
            goByKey();
        }
    }
    m_current.clear();
    pump();
}

bool BulkDelete::runLast()
{
    if (m_reader)
        return true;
    if (!isStopping() && addDirectories()) {
        QMetaObject::invokeMethod(this, &BulkDelete::pump, Qt::QueuedConnection);
        return true;
    }
    if (isStopping() || m_looked || m_disturbed.empty())
        return false;
    m_created = 0;
    m_createdNames.clear();
    m_current = m_disturbed;
    survey(Survey::Created);
    return true;
}

/// Services write the same value again and again to renew a lease: then the value is what counts.
bool BulkDelete::isAsPlanned(quint32 key, qint64 modRevision, QByteArrayView value) const
{
    return modRevision == m_plan->at(key).modRevision ||
           (m_plan->hasValues() && !m_plan->isDirectory(key) && value == m_plan->value(key));
}

// --- outcomes of many keys ---

void BulkDelete::markCurrent(Outcome from, Outcome to, Position position)
{
    for (const Piece &piece : m_current)
        mark({piece.first, piece.last, from, to, position});
}

void BulkDelete::mark(const Mark &keys)
{
    Mark *const newest = m_marks.empty() ? nullptr : &m_marks.back();
    if (newest && newest->last == keys.first && newest->from == keys.from && newest->to == keys.to &&
        newest->position == keys.position)
        newest->last = keys.last;
    else
        m_marks.push_back(keys);
    if (!m_slicer.isActive())
        m_slicer.start([this] { return markSome(); });
}

bool BulkDelete::markSome()
{
    if (m_marks.empty())
        return false;
    Mark &next = m_marks.front();
    const quint32 end = std::min(next.last, next.first + 256);
    for (; next.first < end; ++next.first) {
        if (outcomeOf(next.first) != next.from)
            continue;
        if (next.to == Outcome::Done)
            done(next.first, next.position);
        else
            setOutcome(next.first, next.to);
    }
    if (next.first == next.last)
        m_marks.pop_front();
    return !m_marks.empty();
}

} // namespace etcdscope
