// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/changes/applybar.h"

#include "core/edit/writes/keyspace.h"
#include "core/values/kubernetes/storedobject.h"
#include "ui/edit/changes/changetext.h"
#include "ui/edit/changes/stagepanel.h"
#include "ui/edit/values/objecttext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/sheets/effectsheet.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/stagedproblems.h"
#include "ui/workspace/undobutton.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QApplication>
#include <QBoxLayout>
#include <QCheckBox>
#include <QLabel>
#include <QPushButton>

#include <utility>

namespace etcdscope {

namespace {

/// Gives up after some milliseconds. The guard then asks by itself.
bool stagesKubernetesObject(const StagedChanges &changes)
{
    const QDeadlineTimer deadline(10);
    for (const SharedChange &change : changes) {
        if (change->write.wanted == Write::Wanted::Value && storedObject(change->write.value))
            return true;
        if (deadline.hasExpired())
            break;
    }
    return false;
}

} // namespace

ApplyBar::ApplyBar(KeySpace &keys, WriteTarget &target, SheetStack &sheets, StagedProblems &problems,
                   QAction &apply)
    : FrameRow(Kind::Actions, &sheets)
    , m_keys(keys)
    , m_target(target)
    , m_sheets(sheets)
    , m_problems(problems)
    , m_apply(apply)
    , m_text(makeSentences(QStringLiteral("applyText"), this))
    , m_leaveOut(new QPushButton(tr("Unstage Conflicts"), this))
    , m_stop(new QPushButton(tr("Stop"), this))
    , m_button(newActionButton(&apply, this))
{
    m_leaveOut->setObjectName(QStringLiteral("applyLeaveOut"));
    m_stop->setObjectName(QStringLiteral("applyStop"));
    m_button->installEventFilter(this);
    setButtonRole(*m_button, ButtonRole::Main);
    auto *const progress = new JobBar(QStringLiteral("applyProgress"), this);
    progress->setFixedHeight(4);
    progress->setJob(&keys.apply());
    auto *const state = new QVBoxLayout; // side by side they would not fit a narrow window
    state->setSpacing(2);
    state->addStretch();
    state->addWidget(m_text);
    state->addWidget(progress);
    state->addStretch();
    parts().addLayout(state, 1);
    for (QPushButton *const one : {m_leaveOut, m_stop, m_button})
        parts().addWidget(one);

    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &ApplyBar::follow);
    connect(progress, &JobBar::progressRefreshed, this, &ApplyBar::showProgress);
    connect(&keys.stage(), &Stage::changed, this, [this] { m_soon.start(2); });
    connect(&target, &WriteTarget::changed, this, &ApplyBar::follow);
    connect(&keys.apply(), &StageApply::stateChanged, this, &ApplyBar::follow);
    connect(&problems, &StagedProblems::validated, this,
            [this] { std::exchange(m_isWaiting, false) ? askOrApply() : follow(); });
    connect(&keys.stage(), &Stage::edited, this, [this] { m_isWaiting = false; });
    connect(m_stop, &QPushButton::clicked, this,
            [this] { std::exchange(m_isWaiting, false) ? follow() : m_keys.apply().stop(); });
    connect(m_leaveOut, &QPushButton::clicked, this,
            [this] { StagePanel::unstageAndReport(m_keys, m_sheets.message(), &StagedChange::isOvertaken); });
    connect(&keys.apply(), &StageApply::finished, this, &ApplyBar::showReport);
    connect(&keys.apply(), &StageApply::settled, this, [this] {
        if (m_keys.apply().report().written == 0) // otherwise provedWritten() says it
            showReport();
    });
    connect(&keys.apply().check(), &StageCheck::foundDeleted, this, [this](qint64 changes) {
        if (!m_keys.apply().isActive()) // otherwise the report says it
            m_sheets.message().showMessage(Severity::Note, ChangeText::alreadyDeleted(changes));
    });
    connect(&keys.apply().check(), &StageCheck::provedWritten, this, [this](qint64 changes) {
        m_sheets.message().showMessage(
            Severity::Note,
            tr("Reconnected: %Ln change(s) had been written after all.", nullptr, int(changes)));
    });
    follow();
}

void ApplyBar::showReport()
{
    using enum StageApply::Report::Kind;
    const StageApply::Report &report = m_keys.apply().report();
    MessageBar &message = m_sheets.message();
    const Severity trouble = report.kind == Failed ? severityOf(report.error) : Severity::Warning;
    message.showMessage(report.kind == Applied ? Severity::Note : trouble,
                        ChangeText::report(report, m_keys.stage(), m_keys.store().features()));
    const JournalRun *const run = m_keys.journal().find(m_keys.apply().runId());
    if (run && run->size() > 0 && !run->summary().hasUnknown) {
        QPushButton *const undo =
            message.addButton(ChangeText::isUndo(*run, m_keys.journal()) ? tr("Redo") : tr("Undo"),
                              QStringLiteral("applyUndo"));
        markAsUndoButton(*undo, run->tag.id);
        connect(undo, &QPushButton::clicked, this, [this, id = run->tag.id] {
            Workspace::lead(this, ToUndo{id, m_keys.store().api()});
        });
    }
    if (report.kind != Applied)
        return;
    // The next write may be its undo.
    connect(
        &m_keys.journal(), &Journal::added, this,
        [&message, said = message.text()] {
            if (message.text() == said)
                message.dismiss();
        },
        Qt::SingleShotConnection);
}

QString ApplyBar::promise() const
{
    const qint64 changes = m_keys.stage().counts().changes;
    if (changes == 1)
        return tr("Will be applied only if the key is unchanged.");
    if (!m_keys.store().features().transactions)
        return tr("The v2 API writes keys one by one.");
    return m_parts > 1 ? tr("%1 changes do not fit in one transaction.").arg(formatNumber(changes))
                       : tr("Will be applied in one transaction.");
}

void ApplyBar::follow()
{
    const Stage::Counts counts = m_keys.stage().counts();
    const bool isBusy = m_keys.apply().isActive();
    m_stop->setVisible(isBusy || m_isWaiting);
    m_button->setVisible(isBusy || counts.changes > 0);
    m_leaveOut->setVisible(!isBusy && counts.conflicts > 1);
    ActionRegistry::setUnavailableIf(
        &m_apply,
        {{isBusy, tr("The changes are being applied.")},
         {counts.changes == 0, tr("Nothing is staged.")},
         {counts.conflicts > 0, tr("Resolve %Ln conflict(s) first.", nullptr, int(counts.conflicts))},
         {counts.endedLeases > 0,
          tr("The lease of %1 has ended. Choose a TTL first.").arg(keysText(counts.endedLeases))}});
    if (isBusy)
        return showProgress();
    m_parts = m_keys.apply().parts();
    const std::optional<ProblemReport> &report = m_problems.report();
    const bool asks =
        m_target.asksToType(std::max<qint64>(counts.deletions, 1)) || (report && report->interrupts());
    m_apply.setText(m_parts == 0  ? tr("&Apply")
                    : m_parts > 1 ? tr("&Apply in %Ln Batch(es)…", nullptr, int(m_parts))
                    : asks        ? tr("&Apply %Ln Change(s)…", nullptr, int(counts.changes))
                                  : tr("&Apply %Ln Change(s)", nullptr, int(counts.changes)));
    m_text->setText(!m_target.refusal().isEmpty() ? m_target.refusal()
                    : counts.changes == 0         ? QString() // the page above says so
                    : m_isWaiting                 ? tr("Checking values…")
                    : m_apply.isEnabled()         ? promise()
                                                  : ActionRegistry::reasonOf(&m_apply));
}

void ApplyBar::showProgress()
{
    const StageApply &apply = m_keys.apply();
    m_text->setText((!apply.isSending() ? tr("Checking keys… %1 of %2") : tr("Writing… %1 of %2"))
                        .arg(formatNumber(apply.progress()), formatNumber(m_keys.stage().counts().changes)));
}

void ApplyBar::ask()
{
    m_problems.revalidateIfKnownAppAffected();
    askOrApply();
}

void ApplyBar::askOrApply()
{
    follow();
    const Stage::Counts counts = m_keys.stage().counts();
    if (!m_apply.isEnabled())
        return;
    m_problems.validate();
    if (m_parts == 1 && !m_target.asksToType(std::max<qint64>(counts.deletions, 1))) {
        const std::optional<ProblemReport> &report = m_problems.report();
        m_isWaiting = !report;
        if (!report) {
            m_sheets.message().dismiss();
            return follow();
        }
        if (!report->interrupts())
            return start(StageApply::Manner::AtOnce, {report});
    }

    auto *const sheet = new EffectSheet(m_target, QStringLiteral("apply"), Sheet::Kind::Question);
    sheet->setWords(tr("Apply %Ln change(s) to %1?", nullptr, int(counts.changes)).arg(m_target.text()),
                    tr("Apply"));
    listProblems(*sheet);
    const StoreFeatures limits = m_keys.apply().limits();
    const QCheckBox *const tryOne =
        m_parts > 1 && limits.transactions && counts.changes <= 10'000
            ? sheet->addSwitch(tr("&Try one transaction: this server has higher limits"), "applyTryOne",
                               false)
            : nullptr;
    const auto isSplit = [tryOne, parts = m_parts] { return parts > 1 && !(tryOne && tryOne->isChecked()); };
    const bool warnsOfApiServer = stagesKubernetesObject(m_keys.stage().changes());
    sheet->showEffect([this, counts, limits, isSplit, warnsOfApiServer] {
        EffectSheet::Effect effect{.text = tr("Will be applied in one transaction.")};
        if (counts.deletions > WriteTarget::mostWithoutTyping)
            effect.danger = tr("This deletes or renames %1.").arg(keysText(counts.deletions));
        if (isSplit()) {
            effect.warning =
                tr("Applied in %Ln batch(es), so other clients may see a partial result. If a batch fails, "
                   "the earlier ones are not undone, and the remaining changes stay staged.",
                   nullptr, int(m_parts));
            effect.text =
                limits.transactions
                    ? tr("A transaction holds at most %1 operations and %2. All keys are checked before the "
                         "first batch, and again as they are written.")
                          .arg(formatNumber(limits.transactionLimit), formatSize(limits.requestLimit))
                    : promise();
        }
        if (warnsOfApiServer)
            effect.warning = QString(ObjectText::bypassWarning() + u'\n' + effect.warning).trimmed();
        return effect;
    });
    connect(&m_keys.stage(), &Stage::edited, sheet,
            &Sheet::cancelled); // the question was about other changes
    connect(sheet, &EffectSheet::confirmed, this, [this, sheet, isSplit, warnsOfApiServer] {
        Consent consent = sheet->consent();
        consent.bypassesApiServer = warnsOfApiServer;
        start(isSplit() ? StageApply::Manner::InParts : StageApply::Manner::AtOnce, consent);
    });
    m_sheets.present(sheet);
}

void ApplyBar::listProblems(EffectSheet &sheet)
{
    sheet.expectProblems();
    const auto show = [this, &sheet] {
        if (const std::optional<ProblemReport> &report = m_problems.report())
            sheet.setProblems(*report, tr("Apply Anyway"));
    };
    connect(&m_problems, &StagedProblems::validated, &sheet, show);
    show();
}

void ApplyBar::start(StageApply::Manner manner, const Consent &consent)
{
    m_sheets.closeSheet();
    m_sheets.message().dismiss();
    m_keys.apply().start(manner, consent);
}

void ApplyBar::showEvent(QShowEvent *)
{
    m_unseen.setRemainingTime(QApplication::doubleClickInterval());
}

/// Apply appears where a sheet had its button. The second click of a double click on that button must not
/// write.
bool ApplyBar::eventFilter(QObject *, QEvent *event)
{
    return event->type() == QEvent::MouseButtonDblClick ||
           (event->type() == QEvent::MouseButtonPress && !m_unseen.hasExpired());
}

} // namespace etcdscope
