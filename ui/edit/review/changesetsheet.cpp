// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/changesetsheet.h"

#include "core/edit/writes/keyspace.h"
#include "ui/text/pendingtext.h"
#include "ui/workspace/writetarget.h"

#include <QPushButton>
#include <QSet>
#include <QStringList>

#include <utility>
#include <vector>

namespace etcdscope {

ChangeSetSheet::ChangeSetSheet(KeySpace &keys, WriteTarget &target, const QString &name, Kind kind)
    : EffectSheet(target, name, kind)
    , m_changes(new ChangeSet(keys))
    , m_skip(addSideButton({}, name + QLatin1String("Skip")))
    , m_withoutLease(addSideButton(tr("Remove Lease"), name + QLatin1String("WithoutLease")))
{
    connect(&changes().stage(), &Stage::changed, this, &ChangeSetSheet::findObstacles);
    connect(m_skip, &QPushButton::clicked, this, &ChangeSetSheet::skipObstacles);
    connect(m_withoutLease, &QPushButton::clicked, this, [this] {
        m_shortfall.clear();
        backButton().setFocus(Qt::OtherFocusReason); // the button is about to go
        changes().stage().detachDeniedLeases();
    });
    // The revisions that the changes expect would mean other values.
    connect(&keys.feed(), &LiveFeed::historyReplaced, this, [this] {
        if (isVisible())
            emit cancelled();
    });
    findObstacles();
}

ChangeSetSheet::~ChangeSetSheet()
{
    if (m_changes)
        m_changes->release();
}

void ChangeSetSheet::reportTo(QObject *context, Reporter reporter)
{
    m_context = context;
    m_reporter = std::move(reporter);
}

void ChangeSetSheet::findObstacles()
{
    const Stage &stage = changes().stage();
    const std::optional<KeyRanges> writable = target().writableKeys();
    m_conflicts.clear();
    m_endedLeases.clear();
    m_deniedKeys.clear();
    m_deniedLeases.clear();
    for (const SharedChange &change : stage.changes()) {
        const QByteArray &key = change->write.key;
        if (change->isOvertaken)
            m_conflicts += key;
        else if (stage.hasEndedLease(*change))
            m_endedLeases += key;
        else if (change->denial == Denial::Key || (writable && !writable->contains(key)))
            m_deniedKeys += key;
        else if (change->denial == Denial::Lease)
            m_deniedLeases += key;
    }
    const qsizetype count =
        m_conflicts.size() + m_endedLeases.size() + m_deniedKeys.size() + m_deniedLeases.size();
    const bool isIdle = !changes().apply().isActive();
    m_skip->setText(tr("Skip %Ln Key(s)", nullptr, int(count)));
    m_skip->setVisible(isIdle && count > 0 && count < stage.counts().changes);
    m_withoutLease->setVisible(isIdle && !m_deniedLeases.isEmpty());
    m_batches = changes().apply().parts();
    follow();
}

void ChangeSetSheet::skipObstacles()
{
    const QByteArrayList all = m_conflicts + m_endedLeases + m_deniedKeys + m_deniedLeases;
    const QSet<QByteArray> skipped(all.begin(), all.end());
    m_shortfall.clear();
    backButton().setFocus(Qt::OtherFocusReason); // the button is about to go
    const StagedChanges before = changes().stage().changes();
    changes().stage().dropIf(
        [&skipped](const StagedChange &change) { return skipped.contains(change.write.key); });
    for (const SharedChange &change : before) { // the other half of a move goes too
        if (!changes().stage().find(change->write.key))
            m_skipped += change->write.key;
    }
    follow();
}

EffectSheet::Effect ChangeSetSheet::withObstacles(Effect effect) const
{
    if (!m_changes)
        return effect;
    QStringList warnings{
        m_shortfall,
        PendingText::withKeys(tr("Changed by another client: %1."), m_conflicts),
        PendingText::withKeys(tr("The lease has ended: %1."), m_endedLeases),
        PendingText::withKeys(tr("Not writable for this user: %1."), m_deniedKeys),
        PendingText::withKeys(
            tr("The lease is not allowed for this user: %1. Without it, a key never expires."),
            m_deniedLeases),
        m_batches > 1 ? PendingText::batchesSentence(m_batches) : QString(),
        effect.warning};
    warnings.removeAll(QString());
    effect.warning = warnings.join(u'\n');
    effect.text =
        QString(effect.text + u'\n' + PendingText::withKeys(tr("Skipped: %1."), m_skipped)).trimmed();
    if (!effect.problem.isEmpty())
        return effect;
    if (changes().stage().changes().isEmpty())
        effect.problem = tr("There is nothing left to write.");
    else if (!m_conflicts.isEmpty() || !m_endedLeases.isEmpty())
        effect.problem = m_skip->isHidden()
                             ? tr("Nothing can be written. Cancel, and look at the keys again.")
                             : tr("To write the other keys, skip those that are named below.");
    return effect;
}

QString ChangeSetSheet::obstacleOf(const StagedChange &change) const
{
    if (!m_changes)
        return {};
    const Stage &stage = changes().stage();
    const SharedChange newName = stage.find(change.write.partner);
    const StagedChange &written = newName ? *newName : change;
    if (stage.isInConflict(change))
        return tr("Another client has changed this key during the review.");
    if (stage.hasEndedLease(written))
        return tr("The lease of this key has ended.");
    const Denial denial = stage.denialOf(change, target().writableKeys());
    return denial == Denial::None ? QString() : PendingText::denialSentence(written.write.key, denial);
}

void ChangeSetSheet::setTimeToLive(const TimeToLive &timeToLive)
{
    std::vector<Stage::Replacement> replacements;
    for (const SharedChange &change : changes().stage().changes()) {
        const TimeToLive &present = change->write.timeToLive;
        if (present.kind == timeToLive.kind && present.seconds == timeToLive.seconds)
            continue;
        StagedChange next = *change;
        next.write.timeToLive = timeToLive;
        replacements.emplace_back(change, sharedChange(std::move(next)));
    }
    changes().stage().update(std::move(replacements));
}

void ChangeSetSheet::write(const DoneText &doneText)
{
    ChangeSet *const set = m_changes;
    disconnect(m_reporting);
    m_reporting = connect(
        set, &ChangeSet::reported, m_context, [set, doneText, reporter = m_reporter, sheet = QPointer(this)] {
            const StageApply::Report &report = set->apply().report();
            const bool isComplete = report.kind == StageApply::Report::Kind::Applied;
            const QString text =
                isComplete ? doneText(report.written) : PendingText::shortfall(report, set->stage());
            if (!sheet || !sheet->isVisible())
                reporter(text, isComplete);
            if (sheet)
                isComplete && sheet->isVisible() ? sheet->finish(text, true) : sheet->showReport();
        });
    m_shortfall.clear();
    set->apply().start(m_batches > 1 ? StageApply::Manner::InParts : StageApply::Manner::AtOnce, consent());
    setSending(true);
    findObstacles();
}

void ChangeSetSheet::showReport()
{
    m_shortfall = PendingText::shortfall(changes().apply().report(), changes().stage());
    setSending(false);
    findObstacles();
}

void ChangeSetSheet::finish(const QString &text, bool isComplete)
{
    emit finished();
    m_reporter(text, isComplete);
}

} // namespace etcdscope
