// SPDX-License-Identifier: Apache-2.0
#include "core/edit/journal.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

qsizetype bytesOf(const JournalEntry &entry)
{
    return Journal::bytesFor(entry.key.size(), entry.before ? entry.before->value.size() : 0,
                             entry.after ? entry.after->size() : 0);
}

void narrowPrefix(QByteArray &prefix, const QByteArray &key, bool isFirst)
{
    if (isFirst)
        prefix = key;
    else if (!key.startsWith(prefix))
        prefix.truncate(std::ranges::mismatch(std::as_const(prefix), key).in2 - key.begin());
}

} // namespace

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
    sum.bytes += bytesOf(entry);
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

void Journal::add(const std::vector<Write> &writes, const RunTag &tag, Position position,
                  JournalEntry::Outcome outcome)
{
    JournalRun *run = nullptr;
    for (const Write &write : writes) {
        if (write.quiet || write.onlyCompares())
            continue;
        run = run ? run : &runOf(tag);
        JournalEntry entry{.key = write.key,
                           .before = write.expected,
                           .after = write.valueAfter(),
                           .lease = write.leaseAfter(),
                           .timeToLive = write.timeToLive,
                           .partner = write.partner,
                           .position = position,
                           .outcome = outcome,
                           .isDirectory = write.isDirectory()};
        if (write.guard == Write::Guard::Nothing || run->summary().bytes + bytesOf(entry) > m_limit) {
            ++run->missing;
            continue;
        }
        m_bytes += bytesOf(entry);
        run->append(std::move(entry));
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

void Journal::trim(quint64 spared)
{
    for (auto run = m_runs.begin(); run != m_runs.end() && (m_bytes > m_limit || m_runs.size() > mostRuns);) {
        if (run->first == spared) {
            ++run;
            continue;
        }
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
}

void Journal::restore(const std::vector<JournalRun> &older)
{
    for (const JournalRun &run : older) {
        if (m_runs.try_emplace(run.tag.id, run).second)
            m_bytes += run.summary().bytes;
        m_lastId = std::max(m_lastId, run.tag.id);
    }
    trim(0);
    emit changed();
}

void Journal::clear()
{
    for (const auto &[id, run] : std::exchange(m_runs, {}))
        m_forgotten[id] = run.summary().keys() + run.missing;
    m_bytes = 0;
    emit changed();
}

} // namespace etcdscope
