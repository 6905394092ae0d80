// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/restoresheet.h"

#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/edit/writes/writebatch.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/review/reviewpage.h"
#include "ui/edit/review/stagedreview.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QLabel>
#include <QPushButton>

#include <algorithm>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

QString joinedSentences(QStringList sentences)
{
    sentences.removeAll(QString());
    return sentences.join(u'\n');
}

} // namespace

RestoreSheet::RestoreSheet(KeySpace &keys, WriteTarget &target, const RestoreRequest &request)
    : ChangeSetSheet(keys, target, QStringLiteral("restore"), Kind::Question)
    , m_keys(keys)
    , m_title(tr("%1 in %2", "what is done, the connection").arg(request.title, target.text()))
    , m_review(new ReviewPage(this))
    , m_undoNote(new UndoNote(keys, QStringLiteral("restore"), this))
    , m_stage(addStageButton(QStringLiteral("restore")))
    , m_planning(request.plan())
{
    setWords(m_title, request.isRevert ? tr("Revert") : tr("Restore"));
    m_review->setTitle(tr("What will be written"));
    m_review->nothing().setContent(tr("Loading…"), {});
    m_stage->setEnabled(false);
    add(m_undoNote);
    showEffect([this] { return effect(); }, m_review);
    connect(m_stage, &QPushButton::clicked, this, &RestoreSheet::stageChanges);
    connect(this, &EffectSheet::confirmed, this,
            [this] { m_needsChangesPage ? stageChanges() : write([](qint64) { return QString(); }); });
    connect(&changes().stage(), &Stage::changed, this, &RestoreSheet::showChanges);
    connect(&changes().apply(), &Job::stateChanged, this,
            [this] { m_stage->setEnabled(!changes().apply().isActive() && !shownChanges().isEmpty()); });
    m_planning.then(this, [this](Result<RestorePlan> plan) { showPlan(std::move(plan)); });
}

void RestoreSheet::showPlan(Result<RestorePlan> plan)
{
    if (plan)
        m_plan = std::move(*plan);
    else
        m_failure = plan.error().kind == ErrorKind::TooLarge
                        ? tr("The values have more than 64 MiB. Select fewer changes.")
                        : tr("The keys could not be read. %1").arg(errorSentence(plan.error()));
    TransactionRoom room(m_keys.apply().limits());
    m_needsChangesPage =
        !m_plan.conflicts.isEmpty() || !m_plan.endedLeases.isEmpty() ||
        !std::ranges::all_of(std::as_const(m_plan.changes), [&room](const SharedChange &one) {
            return room.add({&one->write, 1});
        });
    if (m_needsChangesPage) {
        setWritesNothing();
        setWords(m_title, tr("Continue in Changes"));
    } else {
        changes().stage().add(m_plan.changes);
    }
    m_stage->setVisible(!m_needsChangesPage);
    m_undoNote->setChanges(m_needsChangesPage ? StagedChanges() : m_plan.changes);
    m_review->nothing().setContent(tr("Nothing"), {});
    showChanges();
    follow();
}

StagedChanges RestoreSheet::shownChanges() const
{
    return m_needsChangesPage ? m_plan.changes : changes().stage().changes();
}

void RestoreSheet::showChanges()
{
    const StagedChanges all = shownChanges();
    StagedChanges rows = all;
    rows.removeIf(std::mem_fn(&StagedChange::isNewName));
    m_stage->setEnabled(!all.isEmpty() && !changes().apply().isActive());
    m_review->setItems(rows.size(), [this, rows, all](qsizetype i) {
        ReviewItem item = StagedReview::item(*rows[i], all);
        item.encoding = m_keys.preferences().rules().ruleOf(item.key).encoding;
        item.alert = m_needsChangesPage && rows[i]->isOvertaken ? tr("A later change collides with this one.")
                                                                : obstacleOf(*rows[i]);
        return item;
    });
}

EffectSheet::Effect RestoreSheet::effect() const
{
    // Not `isChecking`: an early Enter must not confirm what the user has not seen.
    if (m_planning.isActive() || !m_failure.isEmpty())
        return {.problem = m_failure.isEmpty() ? tr("Reading the keys…") : m_failure};
    const bool skipsKeys = !m_plan.unavailable.isEmpty() || !m_plan.locks.isEmpty();
    const auto deletions = std::ranges::count(m_plan.changes, Write::Wanted::Gone,
                                              [](const SharedChange &one) { return one->write.wanted; });
    const Effect planned{
        .text = joinedSentences(
            {PendingText::withKeys(tr("Later changes are kept in %1."), m_plan.merged),
             m_needsChangesPage ? tr("Nothing is written until you apply it in Changes.") : QString()}),
        .problem = !m_plan.changes.isEmpty() ? QString()
                   : skipsKeys               ? tr("There is nothing else to write.")
                               : tr("There is nothing to write: the keys are like this already."),
        .danger = !m_needsChangesPage && deletions > WriteTarget::mostWithoutTyping
                      ? tr("This deletes %1.").arg(keysText(deletions))
                      : QString(),
        .warning = joinedSentences(
            {PendingText::withKeys(
                 tr("A later change collides in %1. You choose what to keep in the next step."),
                 m_plan.conflicts),
             PendingText::withKeys(tr("The lease of %1 has ended. You choose a TTL in the next step."),
                                   m_plan.endedLeases),
             PendingText::withKeys(
                 tr("The lease of %1 at that time is not known, so only the value is restored."),
                 m_plan.unknownLeases),
             PendingText::withKeys(tr("Skipped, because the value was compacted: %1."), m_plan.unavailable),
             PendingText::withKeys(tr("Skipped, because only its holder may write a lock: %1."),
                                   m_plan.locks)})};
    return m_needsChangesPage ? planned : withObstacles(planned);
}

void RestoreSheet::stageChanges()
{
    const StagedChanges shown = shownChanges();
    StagedChanges staged = shown;
    const qint64 leftOut = m_keys.pending().addUnstaged(staged);
    QByteArrayList skipped;
    for (qsizetype i = 0; leftOut > 0 && i < shown.size(); ++i) {
        if (const QByteArray &key = shown.at(i)->write.key; !changeOf(staged, key))
            skipped += key;
    }
    finish(PendingText::withKeys(tr("Staged %1.").arg(keysText(staged.size())) + u' ' +
                                     tr("Skipped, because of an unsaved edit or a staged change: %1."),
                                 skipped),
           leftOut == 0);
    if (leftOut == 0)
        Workspace::lead(this, ToStage{.api = m_keys.store().api()});
}

} // namespace etcdscope
