// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/journalrecovery.h"

#include "core/edit/writes/keyspace.h"
#include "core/store/readsteps.h"

#include <QSet>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype entriesAtOnce = 1'024;

/// Infers from the key's current state `now` (null = missing) whether an interrupted write happened. Returns
/// nothing if it did not, so that there is nothing to undo.
std::optional<JournalEntry::Outcome> outcomeByReading(const JournalEntry &entry, const Entry *now)
{
    using enum JournalEntry::Outcome;
    const std::optional<Entry> &before = entry.before;
    if (!now)
        return !entry.after ? std::optional(Done) : before ? std::optional(Unknown) : std::nullopt;
    const bool isSameLife = before && now->createRevision == before->createRevision;
    if (!entry.after)
        return isSameLife ? std::nullopt : std::optional(Unknown);
    if (before && entry.isDirectory) // a TTL change keeps a directory's revision, so it cannot be seen
        return Unknown;
    if (entry.lacksValues) // without the value, this write cannot be told from that of another client
        return before && now->modRevision == before->modRevision ? std::nullopt : std::optional(Unknown);
    const bool keepsLease = before && before->lease == entry.lease;
    const bool isAsIntended = now->value == *entry.after && (keepsLease || now->lease == entry.lease);
    if (isAsIntended && (!before || now->modRevision != before->modRevision))
        return Done;
    const bool isAsBefore = before && now->value == before->value && now->lease == before->lease;
    const bool isWrittenOnce = before ? isSameLife && now->version == before->version + 1 : now->version == 1;
    return isAsBefore || isWrittenOnce ? std::nullopt : std::optional(Unknown);
}

bool isOldName(const JournalRun &run, qsizetype i)
{
    return !run.at(i).after && i + 1 < run.size() && run.at(i + 1).key == run.at(i).partner;
}

} // namespace

JournalRecovery::JournalRecovery(KeySpace &keys)
    : m_keys(keys)
{
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &JournalRecovery::recoverNextUnfinishedRun);
    connect(&keys.journal(), &Journal::restored, this, [this] {
        if (!m_reading.isActive())
            m_pause.start(0);
    });
    const auto settleUnanswered = [this] {
        if (m_keys.feed().state() != LiveFeed::State::Live || m_unanswered.isEmpty())
            return;
        m_toSettle.unite(std::exchange(m_unanswered, {}));
        if (!m_reading.isActive())
            m_pause.start(0);
    };
    connect(&keys.feed(), &LiveFeed::stateChanged, this, settleUnanswered);
    connect(&keys.journal(), &Journal::added, this, [this, settleUnanswered](quint64 id) {
        const JournalRun *const run = m_keys.journal().find(id);
        if (!run || !run->summary().hasUnknown || m_unanswered.contains(id))
            return;
        m_unanswered.insert(id);
        QTimer::singleShot(lateWriteTime, this, settleUnanswered); // the feed may be live again already
    });
}

void JournalRecovery::recoverNextUnfinishedRun()
{
    const auto &runs = m_keys.journal().runs();
    const auto found = std::ranges::find_if(runs, [this](const auto &run) {
        return run.second.summary().hasUnfinished || m_toSettle.contains(run.first);
    });
    m_run = found == runs.end() ? JournalRun() : found->second;
    m_next = 0;
    m_settled = m_run.withoutEntries();
    m_done.clear();
    m_unknown.clear();
    if (found == runs.end())
        return;
    // Wait while keys are being written, because a resumed copy adds to this run. Also wait during stale
    // reads in v2, because the connected member may not have the writes yet.
    if (m_keys.isBeingWritten() || (m_keys.store().readsLocally() && !m_keys.store().features().transactions))
        return m_pause.start(m_backoff.next());
    readNextKeys();
}

bool JournalRecovery::needsReading(const JournalEntry &entry) const
{
    return entry.outcome == JournalEntry::Outcome::Unfinished ||
           (entry.outcome == JournalEntry::Outcome::Unknown && m_toSettle.contains(m_run.tag.id));
}

void JournalRecovery::readNextKeys()
{
    qsizetype end = std::min(m_next + entriesAtOnce, m_run.size());
    end += isOldName(m_run, end - 1) ? 1 : 0;
    std::vector<QByteArray> names;
    for (qsizetype i = m_next; i < end; ++i) {
        if (needsReading(m_run.at(i)))
            names.push_back(m_run.at(i).key);
    }
    m_reading = readKeys(m_keys.store(), names, {}, DeniedKeys::Fail);
    m_reading.then(this, [this, end](const Result<std::vector<Entry>> &read) { resolveEntries(end, read); });
}

void JournalRecovery::resolveEntries(qsizetype end, const Result<std::vector<Entry>> &read)
{
    using enum JournalEntry::Outcome;
    if (!read && read.error().kind != ErrorKind::PermissionDenied && read.error().kind != ErrorKind::TooLarge)
        return m_pause.start(m_backoff.next());
    QHash<QByteArray, const Entry *> now;
    for (size_t i = 0; read && i < read->size(); ++i)
        now.insert((*read)[i].key, &(*read)[i]);
    const auto outcomeAt = [&](qsizetype i) -> std::optional<JournalEntry::Outcome> {
        const JournalEntry &entry = m_run.at(i);
        if (!needsReading(entry))
            return entry.outcome;
        return read ? outcomeByReading(entry, now.value(entry.key)) : Unknown;
    };
    while (m_next < end) {
        const qsizetype count = isOldName(m_run, m_next) ? 2 : 1;
        auto outcome = outcomeAt(m_next);
        if (outcome && count == 2) // a rename: its new key decides, as anyone may have deleted the old one
            outcome = outcomeAt(m_next + 1).value_or(Unknown);
        for (qsizetype i = m_next; outcome && i < m_next + count; ++i) {
            JournalEntry entry = m_run.at(i);
            const Entry *const written = now.value(entry.key);
            if (written && outcome == Done &&
                written->version == (entry.before ? entry.before->version : 0) + 1)
                entry.position = {written->modRevision};
            recordOutcome(std::move(entry), *outcome);
        }
        m_next += count;
    }
    m_next < m_run.size() ? readNextKeys() : finishRecoveryOfRun();
}

void JournalRecovery::recordOutcome(JournalEntry entry, JournalEntry::Outcome outcome)
{
    entry.outcome = outcome;
    if (outcome == JournalEntry::Outcome::Unknown) {
        m_unknown.push_back(std::move(entry));
    } else if (!m_done.contains(entry.key)) {
        m_done.insert(entry.key, m_settled.size());
        m_settled.append(std::move(entry));
    }
}

void JournalRecovery::finishRecoveryOfRun()
{
    Journal &journal = m_keys.journal();
    m_backoff.reset();
    m_pause.start(0);
    const JournalRun *const now = journal.find(m_run.tag.id);
    if (!now || now->size() != m_run.size() || now->missing != m_run.missing ||
        now->takenBack != m_run.takenBack)
        return;
    QSet<QByteArray> unknownKeys;
    for (JournalEntry &entry : m_unknown) {
        if (m_done.contains(entry.key) || unknownKeys.contains(entry.key))
            continue;
        unknownKeys.insert(entry.key);
        m_settled.append(std::move(entry));
    }
    m_toSettle.remove(m_run.tag.id);
    // Without a crash, the editor and the stage still know their writes, and settle them by themselves.
    if (m_run.summary().hasUnfinished) {
        removeWrittenWork();
        if (m_run.tag.undoes != 0 && !m_done.isEmpty())
            journal.noteTakenBack(m_run.tag.undoes, m_done.size(), m_settled.summary().position);
    }
    journal.settle(m_settled);
}

/// Removes the drafts and staged changes that the run wrote. They would conflict with their own write.
void JournalRecovery::removeWrittenWork()
{
    const auto wasWritten = [this](const QByteArray &key, qint64 revision,
                                   const std::optional<QByteArray> &value) {
        const auto place = m_done.constFind(key);
        if (place == m_done.cend())
            return false;
        const JournalEntry &entry = m_settled.at(*place);
        return entry.after == value && !(value && entry.lacksValues) &&
               revision <= (entry.before ? entry.before->modRevision : 0);
    };
    StagedChanges written;
    for (const SharedChange &change : m_keys.stage().changes()) {
        const Write &write = change->write;
        const bool wasApplied =
            m_run.tag.kind == RunTag::Kind::Staged || m_run.tag.kind == RunTag::Kind::Undo;
        if ((wasApplied || !write.changesExpiry()) &&
            wasWritten(write.key, write.expected ? write.expected->modRevision : 0, write.valueAfter()))
            written += change;
    }
    m_keys.pending().removeWritten(written);
    for (const QByteArray &key : m_keys.drafts().keys()) {
        const Draft *const draft = m_keys.drafts().find(key);
        if (draft && wasWritten(key, draft->base.modRevision, draft->value))
            m_keys.pending().endEdit(key);
    }
}

} // namespace etcdscope
