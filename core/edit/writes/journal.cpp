// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/journal.h"

#include "core/edit/writes/storage/writeaheadlog.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

void narrowPrefix(QByteArray &prefix, const QByteArray &key, bool isFirst)
{
    if (isFirst)
        prefix = key;
    else if (!key.startsWith(prefix))
        prefix.truncate(std::ranges::mismatch(std::as_const(prefix), key).in2 - key.begin());
}

} // namespace

std::optional<JournalEntry> JournalEntry::of(const Write &write)
{
    // A refresh has nothing to undo, unless the user has typed another TTL for it.
    if ((write.quiet && !write.isTyped) || write.onlyCompares())
        return std::nullopt;
    return JournalEntry{.key = write.key,
                        .before = write.expected,
                        .after = write.valueAfter(),
                        .lease = KeyLease(write.leaseAfter()).stored(),
                        .timeToLive = write.timeToLive,
                        .partner = write.partner,
                        .isDirectory = write.isDirectory()};
}

qsizetype JournalEntry::bytes() const
{
    return Journal::bytesFor(key.size(), before ? before->value.size() : 0, after ? after->size() : 0);
}

JournalRun JournalRun::withoutEntries() const
{
    JournalRun empty = *this;
    empty.removeEntries();
    return empty;
}

void JournalRun::append(JournalEntry entry)
{
    Summary &sum = m_summary;
    if (entry.after && !entry.partner.isEmpty()) {
        narrowPrefix(sum.newPrefix, entry.key, m_size == sum.keys());
    } else {
        narrowPrefix(sum.prefix, entry.key, sum.keys() == 0);
        ++(!entry.partner.isEmpty() ? sum.renamed
           : !entry.after           ? sum.deleted
           : entry.before           ? sum.changed
                                    : sum.created);
    }
    sum.position = std::max(sum.position, entry.position);
    sum.hasUnknown |= entry.outcome == JournalEntry::Outcome::Unknown;
    sum.hasUnknownLease |= !KeyLease(entry.lease).isKnown();
    sum.lacksValues |= entry.lacksValues;
    if (entry.outcome == JournalEntry::Outcome::Unfinished)
        sum.hasUnfinished = true;
    else
        sum.bytes += entry.bytes();
    if (m_size++ % blockSize == 0)
        m_blocks.emplaceBack();
    m_blocks.last().append(std::move(entry));
}

Journal::Journal(qsizetype byteLimit, QObject *parent)
    : QObject(parent)
    , m_limit(byteLimit)
{
}

qsizetype Journal::bytesFor(qsizetype key, qsizetype before, qsizetype after)
{
    return qsizetype(sizeof(JournalEntry)) + 2 * key + before + after;
}

RunTag Journal::newRun(RunTag::Kind kind, quint64 undoes)
{
    m_lastId = std::max(m_lastId + 1, quint64(QDateTime::currentMSecsSinceEpoch()) * 1'000);
    return {m_lastId, kind, undoes};
}

const JournalEntry *Journal::lastWriteOf(const QByteArray &key, qint64 revision) const
{
    for (auto one = m_runs.rbegin(); one != m_runs.rend(); ++one) {
        const JournalRun &run = one->second;
        const JournalRun::Summary &sum = run.summary();
        if (sum.position.value <= revision ||
            !(key.startsWith(sum.prefix) || (sum.renamed > 0 && key.startsWith(sum.newPrefix))))
            continue;
        for (qsizetype i = 0; i < run.size(); ++i) {
            if (run.at(i).key == key && run.at(i).position.value > revision)
                return &run.at(i);
        }
    }
    return nullptr;
}

const JournalRun *Journal::find(quint64 id) const
{
    const auto found = m_runs.find(id);
    return found == m_runs.end() ? nullptr : &found->second;
}

JournalRun &Journal::runOf(const RunTag &tag)
{
    JournalRun &run = m_runs[tag.id];
    run.tag = tag;
    run.time = QDateTime::currentMSecsSinceEpoch();
    if (const auto forgotten = m_forgotten.extract(tag.id))
        run.missing = forgotten.mapped();
    return run;
}

Call<void> Journal::beginWrites(const RunTag &tag, std::shared_ptr<const Writes> writes)
{
    if (!m_log)
        return answered<void>({});
    const JournalRun *const run = find(tag.id);
    return m_log->begin({.tag = tag,
                         .time = QDateTime::currentMSecsSinceEpoch(),
                         .writes = std::move(writes),
                         .maxBytes = m_limit - (run ? run->summary().bytes : 0)});
}

void Journal::endWrites(quint64 run)
{
    if (m_log)
        m_log->markWriteRunEnded(run);
}

void Journal::add(const std::vector<Write> &writes, const RunTag &tag, Position position,
                  JournalEntry::Outcome outcome)
{
    JournalRun *run = nullptr;
    for (const Write &write : writes) {
        std::optional<JournalEntry> entry = JournalEntry::of(write);
        if (!entry)
            continue;
        run = run ? run : &runOf(tag);
        entry->position = position;
        entry->outcome = outcome;
        if (write.guard == Write::Guard::Nothing || run->summary().bytes + entry->bytes() > m_limit) {
            ++run->missing;
            continue;
        }
        m_bytes += entry->bytes();
        run->append(std::move(*entry));
    }
    if (run)
        addMissing(tag, 0);
}

void Journal::addMissing(const RunTag &tag, qint64 keys)
{
    runOf(tag).missing += keys;
    trim(tag.id);
    emit added(tag.id);
    emit changed();
}

qint64 Journal::runsDisplacedBy(qsizetype bytes) const
{
    qsizetype total = m_bytes + std::min(bytes, m_limit);
    qint64 count = 0;
    for (auto run = m_runs.begin(); run != m_runs.end() && total > m_limit; ++run, ++count)
        total -= run->second.summary().bytes;
    return count;
}

void Journal::trim(quint64 spared)
{
    for (auto run = m_runs.begin(); run != m_runs.end() && (m_bytes > m_limit || m_runs.size() > mostRuns);) {
        if (run->first == spared || run->second.summary().hasUnfinished) {
            ++run;
            continue;
        }
        if (m_bytes > m_limit)
            ++m_runs.at(spared).displaced;
        m_bytes -= run->second.summary().bytes;
        m_forgotten[run->first] = run->second.summary().keys() + run->second.missing;
        run = m_runs.erase(run);
    }
}

void Journal::noteTakenBack(quint64 id, qint64 entries, Position position)
{
    // To take back an undo brings back what was undone.
    for (auto found = m_runs.find(id); found != m_runs.end(); entries = -entries) {
        JournalRun &run = found->second;
        run.takenBack = std::clamp<qint64>(run.takenBack + entries, 0, run.size());
        run.takenBackAt = position;
        found = run.tag.undoes < run.tag.id ? m_runs.find(run.tag.undoes) : m_runs.end();
    }
    emit changed();
    emit takenBack();
}

void Journal::restore(const std::vector<JournalRun> &older)
{
    for (const JournalRun &run : older) {
        if (m_runs.try_emplace(run.tag.id, run).second)
            m_bytes += run.summary().bytes;
        m_lastId = std::max(m_lastId, run.tag.id);
    }
    if (!m_runs.empty())
        trim(m_runs.rbegin()->first);
    emit changed();
    emit restored();
}

void Journal::settle(const JournalRun &run)
{
    const quint64 id = run.tag.id;
    const bool isRecovered = m_runs.at(id).summary().hasUnfinished && !run.summary().hasUnfinished;
    m_bytes += run.summary().bytes - m_runs.at(id).summary().bytes;
    if (run.size() == 0 && run.missing == 0) {
        m_runs.erase(id);
    } else {
        m_runs[id] = run;
        trim(id);
    }
    emit changed();
    if (isRecovered)
        emit settled(id);
}

void Journal::clear()
{
    for (const auto &[id, run] : std::exchange(m_runs, {}))
        m_forgotten[id] = run.summary().keys() + run.missing;
    m_bytes = 0;
    emit changed();
}

} // namespace etcdscope
