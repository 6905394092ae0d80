// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/changes/undoer.h"

#include "core/base/async/background.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/staging.h"
#include "core/history/revisions/journalvalues.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/workspace/writetarget.h"

#include <QDateTime>
#include <QStringList>

namespace etcdscope {

namespace {

/// Names the keys that undoOf() leaves out for lack of their values. Empty if there are none.
QString lackingValuesSentence(const JournalRun &run, const QByteArray &key, bool hasHistory)
{
    constexpr int mostNamed = 5;
    QStringList names;
    int count = 0;
    for (qsizetype i = 0; i < run.size(); ++i) {
        const JournalEntry &entry = run.at(i);
        if (entry.lacksValues && entry.concerns(key) && ++count <= mostNamed + 1)
            names += count <= mostNamed ? shortName(entry.key) : QStringLiteral("…");
    }
    const QString text =
        hasHistory ? Undoer::tr("Skipped %Ln key(s): %1. The values were not stored, and etcd's history no "
                                "longer has them, or you may not read them.",
                                nullptr, count)
                   : Undoer::tr("Skipped %Ln key(s): %1. The values were not stored, and the v2 API has no "
                                "history.",
                                nullptr, count);
    return count == 0 ? QString() : text.arg(names.join(QStringLiteral(", ")));
}

} // namespace

Undoer::Undoer(KeySpace &keys, const WriteTarget &target, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_target(target)
{
}

quint64 Undoer::last() const
{
    const auto &runs = m_keys.journal().runs();
    const auto found = std::find_if(runs.rbegin(), runs.rend(), [](const auto &run) {
        return run.second.tag.kind != RunTag::Kind::Undo && run.second.tag.kind != RunTag::Kind::BrokenLock &&
               !run.second.isTakenBack();
    });
    return found == runs.rend() ? 0 : found->first;
}

QString Undoer::objection(quint64 id) const
{
    if (m_keys.isBeingWritten())
        return tr("Keys are still being written.");
    const JournalRun *const run = m_keys.journal().find(id);
    if (!run)
        return tr("There is no write to undo.");
    if (run->tag.kind == RunTag::Kind::BrokenLock)
        return tr("Lock keys are not recreated, because no client would release them.");
    if (run->summary().hasUnfinished)
        return tr("Verifying writes…");
    return run->size() == 0 ? tr("This cannot be undone: the previous values are unknown.") : QString();
}

bool Undoer::isQuick(quint64 id) const
{
    constexpr qint64 longestAge =
        5 * 60'000; // milliseconds; later, a person no longer knows the former value
    const JournalRun *const run = m_keys.journal().find(id);
    return run && run->size() == 1 && run->missing == 0 && run->takenBack == 0 &&
           !run->summary().hasUnknown && !run->summary().hasUnknownLease && !run->summary().lacksValues &&
           !endedLock(run->at(0)) && QDateTime::currentMSecsSinceEpoch() - run->time < longestAge &&
           !m_target.environment().isProduction() && m_target.refusal().isEmpty() &&
           !m_keys.stage().find(run->at(0).key);
}

void Undoer::undo(quint64 id)
{
    if (m_writing.isActive() || m_checking.isActive())
        return;
    if (!isQuick(id) || !objection(id).isEmpty())
        return stage(id);
    const AppCheck apps = AppCheck::of(oppositeOf(m_keys.journal().find(id)->at(0)));
    if (!apps.mayAffectKnownApp(m_keys))
        return writeUndo(id);
    m_checking = validateWrites(m_keys, {}, apps.run(m_keys));
    m_checking.then(this, [this, id](const Result<ProblemReport> &report) {
        report->interrupts() || !isQuick(id) || !objection(id).isEmpty() ? stage(id) : writeUndo(id);
    });
}

void Undoer::writeUndo(quint64 id)
{
    KeyWriter &writer = m_keys.writer();
    const Write write = oppositeOf(m_keys.journal().find(id)->at(0));
    m_writing = writer.outcomeOf(writer.startUndo(write, id, {ProblemReport()}));
    m_writing.then(this, [this, id, write](const Result<WriteOutcome> &outcome) {
        if (outcome->kind == WriteOutcome::Kind::Done)
            return;
        if (outcome->error && isDeclined(*outcome->error))
            return emit declined(errorSentence(*outcome->error));
        const bool isUnknown = outcome->kind == WriteOutcome::Kind::Unknown;
        if (m_keys.pending().add({sharedChange({write, id, isUnknown})}) > 0)
            return emit reviewRequested(PendingText::skippedKeysSentence(1));
        emit reviewRequested(
            isUnknown ? tr("No response, so the outcome is unknown. The undo is staged and safe to apply.")
                      : tr("Nothing was written, and the undo is staged. %1")
                            .arg(outcome->error && outcome->error->kind == ErrorKind::NotFound &&
                                         write.lease.id != 0
                                     ? tr("The key's lease has ended.")
                                 : outcome->error ? errorSentence(*outcome->error)
                                                  : tr("The key was modified in the meantime.")));
    });
}

void Undoer::stage(quint64 id, const QByteArray &key)
{
    if (const QString why = objection(id); !why.isEmpty())
        return emit reviewRequested(why);
    const JournalRun run = *m_keys.journal().find(id);
    if (!run.summary().lacksValues)
        return stageOpposite(run, key);
    emit reviewRequested(tr("Reading the previous values from etcd's history…"));
    Call<JournalRun> &reading = m_reading[{id, key}] = readLackingValues(m_keys.store(), run, key);
    reading.then(this, [this, key](const Result<JournalRun> &whole) {
        if (whole)
            return stageOpposite(*whole, key);
        emit reviewRequested(tr("Nothing was undone.") + u' ' + errorSentence(whole.error()));
    });
}

void Undoer::stageOpposite(const JournalRun &run, const QByteArray &key)
{
    inBackground(
        this,
        [run, key, hasHistory = m_keys.store().features().history] {
            const JournalRun whole = withMovedValues(run);
            QStringList sentences{lackingValuesSentence(whole, key, hasHistory)};
            if (key.isEmpty() && keepsCreatedKeys(whole))
                sentences += tr("The keys that the change created are kept, because they may hold the last "
                                "copy of a deleted value. You can undo each by itself in Change History.");
            if (whole.summary().bytes > run.summary().bytes)
                sentences += tr("Where the previous value of a renamed key is gone, the key is renamed back "
                                "with the value of its new name.");
            return std::pair(undoOf(whole, key), sentences.join(u' ').trimmed());
        },
        [this, run, key](const std::pair<StagedChanges, QString> &opposite) {
            const auto &[changes, lacking] = opposite;
            const qint64 before = m_keys.stage().counts().changes;
            const qint64 leftOut = m_keys.pending().add(changes);
            const qint64 added = m_keys.stage().counts().changes - before;
            QStringList sentences{
                added > 0 ? tr("The undo is staged: %Ln change(s). Nothing is written until you apply.",
                               nullptr, int(added))
                          : tr("Nothing was undone.")};
            if (added > 0 && before > 0)
                sentences += tr("Apply also writes the changes that you staged earlier.");
            if (leftOut > 0)
                sentences += PendingText::skippedKeysSentence(leftOut);
            if (run.summary().hasUnknownLease)
                sentences += tr(
                    "The lease set by this change is not known, so existing keys keep their current lease.");
            if (!lacking.isEmpty())
                sentences += lacking;
            if (run.missing > 0 && key.isEmpty())
                sentences +=
                    tr("Skipped %Ln key(s) whose previous value is unknown.", nullptr, int(run.missing));
            else if (lacking.isEmpty() && changes.size() < (key.isEmpty() ? run.size() : 1))
                sentences += tr("Lock keys are not recreated, because no client would release them.");
            emit reviewRequested(sentences.join(u' '));
        });
}

} // namespace etcdscope
