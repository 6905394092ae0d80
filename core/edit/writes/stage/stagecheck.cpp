// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/stage/stagecheck.h"

#include "core/base/async/foreachcall.h"
#include "core/edit/writes/keyspace.h"

#include <QList>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int checkPause = 200;                     // milliseconds
constexpr int unsurePause = 2'000;                  // milliseconds
constexpr qsizetype mostCheckedBytes = 1024 * 1024; // of the values that one answer is expected to have

bool isAsStaged(const Write &write, const std::optional<Entry> &now)
{
    if (!write.expected || !now)
        return !write.expected && !now;
    const bool keepsLease = write.wanted == Write::Wanted::Value && !write.changesExpiry();
    return now->value == write.expected->value &&
           (keepsLease || !write.expected->lease.isKnown() || now->lease == write.expected->lease);
}

bool isWritten(const Write &write, const std::optional<Entry> &now)
{
    if (!now || write.wanted == Write::Wanted::Gone)
        return !now && write.wanted == Write::Wanted::Gone;
    if (now->value != write.valueAfter() ||
        (write.expected && now->modRevision == write.expected->modRevision))
        return false;
    if (write.timeToLive.kind == TimeToLive::Kind::Seconds)
        return now->timeToLive ||
               (now->lease != 0 && (!write.expected || now->lease != write.expected->lease));
    return !write.changesExpiry() || (now->lease == write.lease.id && !now->timeToLive);
}

/// A rename whose old key is gone is a conflict, because it would bring the value back.
bool isPlainDeletion(const Write &write)
{
    return write.wanted == Write::Wanted::Gone && write.expected && write.partner.isEmpty();
}

/// Reading cannot tell what became of a write to a key that somebody else has changed since, or of a new TTL
/// for a directory, which keeps its revision.
bool canBeSettled(const StagedChange &change)
{
    return change.isUnsure && !change.isOvertaken &&
           !(change.write.isDirectory() && change.write.wanted == Write::Wanted::Unchanged);
}

qint64 knownRevision(const StagedChange &change)
{
    const std::optional<Entry> &known = change.isOvertaken ? change.theirs : change.write.expected;
    return known ? known->modRevision : 0;
}

/// Tables and searches read v2 keys without their TTLs. A change must know that its key expires, or
/// recreating the key would make it permanent.
void noteTimesToLive(Stage &stage, const KeyIndex &index)
{
    if (!index.nextExpiry())
        return;
    std::vector<Stage::Replacement> replacements;
    for (const SharedChange &change : stage.changes()) {
        const Write &write = change->write;
        const bool mayLackIt =
            write.wanted == Write::Wanted::Value && write.expected && !write.expected->timeToLive;
        const auto row = mayLackIt ? index.find(write.key) : std::nullopt;
        // A newer revision counts too, because the TTL of the edited one cannot be read any more.
        if (!row || index.row(*row).expires == 0 || index.row(*row).modRevision < write.expected->modRevision)
            continue;
        StagedChange known = *change;
        known.write.expected->timeToLive =
            std::max<qint64>((index.row(*row).expires - steadyNow()) / 1'000, 1);
        replacements.emplace_back(change, sharedChange(std::move(known)));
    }
    stage.update(std::move(replacements));
}

} // namespace

StageCheck::StageCheck(KeySpace &keys, Stage &stage)
    : m_keys(keys)
    , m_stage(stage)
{
    connect(
        &m_stage, &Stage::edited, this, [this] { noteTimesToLive(m_stage, m_keys.index()); },
        Qt::QueuedConnection);
    m_pause.setSingleShot(true);
    m_pause.setInterval(checkPause);
    connect(&m_pause, &QTimer::timeout, this, [this] {
        if (m_isPaused || m_slicer.isActive() || m_reading.isActive())
            m_pause.start();
        else
            start(*std::exchange(m_next, {}));
    });
    connect(&m_slicer, &Slicer::finished, this, &StageCheck::readKeys);
    m_nextRead.setSingleShot(true);
    connect(&m_nextRead, &QTimer::timeout, this, [this] { schedule(Depth::Changed); });
    connect(&stage, &Stage::edited, this, [this] { schedule(Depth::Unindexed); });
    connect(&keys.feed(), &LiveFeed::applied, this, [this] { schedule(Depth::Changed); });
    connect(&keys.feed(), &LiveFeed::stateChanged, this, [this] {
        if (m_keys.feed().state() == LiveFeed::State::Live)
            schedule(Depth::Unindexed);
    });
}

void StageCheck::schedule(Depth depth)
{
    if (m_stage.changes().isEmpty())
        return;
    m_next = std::max(m_next.value_or(depth), depth);
    if (!m_pause.isActive())
        m_pause.start(checkPause +
                      int(m_stage.changes().size() / 100)); // a large stage takes longer to check
}

void StageCheck::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    m_lateWrites = QDeadlineTimer(QDeadlineTimer::Forever);
    m_slicer.cancel();
    m_reading.cancel();
    schedule(Depth::Unindexed);
}

void StageCheck::start(Depth depth)
{
    m_reading.cancel();
    m_depth = depth;
    m_isAfterLateWrites = m_lateWrites.hasExpired();
    const StoreFeatures features = m_keys.store().features();
    m_hasHiddenKeys = features.hiddenKeys;
    m_batchSize = features.transactionLimit;
    m_doubted.clear();
    m_leases.clear();
    m_found.clear();
    m_written.clear();
    m_keysRead = 0;
    m_slicer.start([this, changes = m_stage.changes(), next = qsizetype(0)]() mutable {
        if (next == changes.size())
            return false;
        const SharedChange &change = changes.at(next++);
        if (isInDoubt(*change))
            m_doubted.append(change);
        if (m_depth != Depth::Changed && change->write.lease.id != 0 && m_keys.leases())
            m_leases.insert(change->write.lease.id);
        return true;
    });
}

bool StageCheck::isInDoubt(const StagedChange &change) const
{
    const Write &write = change.write;
    if (m_depth == Depth::All || change.isUnsure || (m_depth == Depth::Existing && write.expected))
        return true;
    const LiveFeed &feed = m_keys.feed();
    const auto ref = m_keys.index().find(write.key);
    const bool isHidden = m_hasHiddenKeys && write.key.contains("/_");
    if (feed.state() != LiveFeed::State::Live || write.isDirectory() || isHidden ||
        (!ref && !(feed.isComplete() && feed.ranges().contains(write.key))))
        return m_depth != Depth::Changed;
    const KeyIndex::Row row = ref ? m_keys.index().row(*ref) : KeyIndex::Row();
    return (ref && !row.isGoing ? row.modRevision : 0) != knownRevision(change);
}

void StageCheck::readKeys()
{
    QList<StagedChanges> batches;
    qsizetype bytes = 0;
    for (const SharedChange &change : std::as_const(m_doubted)) {
        if (batches.isEmpty() || batches.last().size() >= m_batchSize || bytes > mostCheckedBytes) {
            batches.emplaceBack();
            bytes = 0;
        }
        batches.last().append(change);
        bytes +=
            change->write.key.size() + (change->write.expected ? change->write.expected->value.size() : 0);
    }
    const auto read = [this, batches](size_t i) { return readBatch(batches[qsizetype(i)]); };
    m_reading = inSequence(
        this, {[this, read, count = size_t(batches.size())] { return forEachCall(count, 4, this, read); },
               [this] { return readLeases(); }});
    m_reading.then(this, [this](const Result<void> &result) { end(result); });
}

Call<void> StageCheck::readBatch(const StagedChanges &batch)
{
    const bool isAutomatic = m_depth < Depth::Existing;
    if (batch.size() == 1)
        return withoutValue(
            m_keys.store().get(batch.first()->write.key, {.isAutomatic = isAutomatic, .needsQuorum = true}),
            [this, batch](const ReadResult &read) { judge(batch.first(), read.entry); });
    Transaction reading;
    reading.isAutomatic = isAutomatic;
    for (const SharedChange &change : batch)
        reading.success.emplace_back(ReadStep{.range = KeyRange::single(change->write.key)});
    return withoutValue(m_keys.store().commit(reading), [this, batch](const TransactionResult &read) {
        for (qsizetype i = 0; i < batch.size(); ++i) {
            const std::vector<Entry> &found = read.steps[size_t(i)].entries;
            judge(batch[i], found.empty() ? std::nullopt : std::optional(found.front()));
        }
    });
}

void StageCheck::judge(const SharedChange &change, const std::optional<Entry> &now)
{
    ++m_keysRead;
    if ((change->isUnsure || isPlainDeletion(change->write)) && isWritten(change->write, now))
        m_written.insert(change->write.key);
    const bool isOvertaken = !isAsStaged(change->write, now);
    const bool isUnwritten = m_isAfterLateWrites && !isOvertaken && canBeSettled(*change);
    if (isOvertaken == change->isOvertaken && (now ? now->modRevision : 0) == knownRevision(*change) &&
        !m_written.contains(change->write.key) && !isUnwritten)
        return;
    StagedChange next = *change;
    next.isUnsure = next.isUnsure && !isUnwritten;
    next.isOvertaken = isOvertaken;
    if (!now && next.theirs && next.write.expected) { // Recreate needs the expiry that the key had last
        next.write.expected->lease = next.theirs->lease;
        next.write.expected->timeToLive = next.theirs->timeToLive;
    }
    (isOvertaken ? next.theirs : next.write.expected) = now;
    m_found.emplace_back(change, sharedChange(std::move(next)));
}

Call<void> StageCheck::readLeases()
{
    return forEachCall(size_t(m_leases.size()), 8, this, [this, ids = m_leases.values()](size_t i) {
        const qint64 id = ids[qsizetype(i)];
        return withoutValue(m_keys.leases()->state(id, false), [this, id](const LeaseState &lease) {
            if (lease.exists())
                m_leases.remove(id);
        });
    });
}

void StageCheck::end(const Result<void> &result)
{
    if (!result &&
        m_keys.store().features().transactionLimit < m_batchSize) // the store has learned its limit
        return start(m_depth);
    bool hasUnwritten = false;
    qint64 written = 0;
    qint64 deleted = 0;
    for (auto &[before, after] : m_found) {
        if (const Write &write = before->write;
            m_written.contains(write.key) && (write.partner.isEmpty() || m_written.contains(write.partner)))
            after = nullptr;
        (before->isUnsure ? written : deleted) += !after && !before->isNewName();
        hasUnwritten = hasUnwritten || (after && before->isUnsure && !after->isUnsure);
        if (!after && before->undoes != 0)
            m_keys.journal().noteTakenBack(before->undoes, 1, {});
    }
    m_doubted.clear();
    m_stage.update(std::exchange(m_found, {}));
    if (result && m_depth != Depth::Changed)
        m_stage.setEndedLeases(m_leases);
    awaitLateWrites(bool(result));
    if (hasUnwritten)
        emit provedUnwritten();
    if (written > 0)
        emit provedWritten(written);
    if (deleted > 0)
        emit foundDeleted(deleted);
    emit finished(result ? std::nullopt : std::optional(result.error()));
}

bool StageCheck::awaitsOutcome() const
{
    return m_stage.counts().unsure > 0 &&
           std::ranges::any_of(m_stage.changes(),
                               [](const SharedChange &change) { return canBeSettled(*change); });
}

void StageCheck::awaitLateWrites(bool wasRead)
{
    if (!awaitsOutcome())
        return;
    if (wasRead && m_lateWrites.isForever())
        m_lateWrites.setRemainingTime(lateWriteTime);
    if (wasRead || m_keys.feed().state() == LiveFeed::State::Live) // otherwise the feed says when to read
        m_nextRead.start(unsurePause);
}

} // namespace etcdscope
