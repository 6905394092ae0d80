// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/bulk/bulkrunview.h"

#include "core/base/printable.h"
#include "ui/keys/bulk/bulktext.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/targetheader.h"
#include "ui/workspace/undobutton.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

#include <utility>

namespace etcdscope {

using Outcome = BulkRun::Outcome;
using State = BulkRun::State;

namespace {

/// Whether a rename or duplicate has ended without a write, for a reason that a new preview can get past.
bool needsNewPreview(const BulkRun &run)
{
    const bool wroteNothing = run.state() == State::Finished && run.count(Outcome::Done) == 0;
    const bool wasOvertaken = run.count(Outcome::Changed) > 0 || run.count(Outcome::Occupied) > 0;
    return run.kind() != BulkKind::Delete && wroteNothing && wasOvertaken;
}

} // namespace

BulkRunView::BulkRunView(BulkRunner &runner, WriteTarget &target, QWidget *parent)
    : QWidget(parent)
    , m_runner(runner)
    , m_target(target)
    , m_title(makeSentences(QStringLiteral("bulkRunTitle"), this))
    , m_message(new MessageBar(this))
    , m_progress(new JobBar(QStringLiteral("bulkRunProgress"), this))
    , m_text(makeSentences(QStringLiteral("bulkRunText"), this))
    , m_exceptions(new RowTextView(this))
    , m_action(new QPushButton(this))
    , m_close(new QPushButton(tr("Close"), this))
    , m_undo(new QPushButton(tr("Undo"), this))
{
    setObjectName(QStringLiteral("bulkRunView"));
    makeBold(m_title);
    m_message->setObjectName(QStringLiteral("bulkRunMessage"));
    m_message->setClosable(false);
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(true);
    m_exceptions->setFrameShape(QFrame::StyledPanel);
    m_exceptions->setObjectName(QStringLiteral("bulkRunExceptions"));
    m_exceptions->setAccessibleName(tr("Skipped keys"));
    m_action->setObjectName(QStringLiteral("bulkRunAction"));
    m_action->setAutoDefault(false);
    m_close->setObjectName(QStringLiteral("bulkRunClose"));
    m_close->setAutoDefault(false);

    auto *const buttons = new FrameRow(FrameRow::Kind::Actions, this);
    m_undo->setObjectName(QStringLiteral("bulkRunUndo"));
    m_undo->setAutoDefault(true); // Enter presses it while it has the focus
    buttons->parts().addWidget(m_undo);
    buttons->parts().addStretch(1);
    buttons->parts().addWidget(m_close);
    buttons->parts().addWidget(m_action);
    auto *const content = new QWidget(this);
    auto *const page = new QVBoxLayout(content);
    page->setContentsMargins(16, 12, 16, 12);
    page->setSpacing(8);
    page->addWidget(new TargetHeader(target, this));
    page->addWidget(m_title);
    page->addWidget(m_progress);
    page->addWidget(m_text);
    page->addWidget(m_exceptions, 1);
    page->addStretch(0);
    framePage(*this, {.notices = {m_message}, .content = content, .footer = buttons});

    connect(m_undo, &QPushButton::clicked, this, [this] {
        const quint64 run = m_run ? m_run->id() : 0;
        m_close->click();
        emit undoRequested(run);
    });
    connect(m_action, &QPushButton::clicked, this, &BulkRunView::act);
    connect(m_close, &QPushButton::clicked, this, [this] {
        m_runner.dismiss(); // does nothing while it is under way
        emit left();
    });
    connect(&m_runner, &BulkRunner::currentChanged, this, &BulkRunView::takeRun);
    connect(&target, &WriteTarget::changed, this, &BulkRunView::update);
    connect(&target, &WriteTarget::textChanged, this, &BulkRunView::update);
    takeRun();
}

void BulkRunView::takeRun()
{
    if (m_run)
        disconnect(m_run, nullptr, this, nullptr);
    m_run = m_runner.current();
    m_progress->setJob(m_run);
    if (!m_run)
        return;
    connect(m_run, &BulkRun::progressed, this, &BulkRunView::update);
    connect(m_run, &BulkRun::stateChanged, this, &BulkRunView::update);
    connect(m_run, &Job::finished, this, [this] {
        if (!isVisible())
            Workspace::say(this, isAllDone(*m_run) ? runTitle(*m_run) : runText(*m_run));
    });
    markAsUndoButton(*m_undo, m_run->id());
    update();
}

void BulkRunView::update()
{
    if (!m_run)
        return;
    m_title->setText(tr("%1 in %2", "what is done, where").arg(runTitle(*m_run), m_target.text()));
    const bool resting = !m_run->isActive();
    const QString text = runText(*m_run);
    const bool allDone = m_run->state() == State::Finished && m_run->count(Outcome::Done) == m_run->total();
    const bool bar = (resting && !allDone) || m_run->state() == State::Waiting;
    const bool canUndo = resting && m_run->count(Outcome::Done) > 0 && m_run->plan().hasValues();
    const QString hint = canUndo ? tr("You can undo this now, or later on the Changes page.") : QString();
    m_text->setText(bar ? QString() : text.isEmpty() ? hint : text);
    m_text->setVisible(!m_text->text().isEmpty());
    if (allDone && isVisible())
        announce(*m_title, QString(m_title->text() + u' ' + text).trimmed());
    const auto severity = m_run->count(Outcome::Refused) > 0 ? Severity::Critical
                          : m_run->state() == State::Failed  ? severityOf(m_run->error())
                                                             : Severity::Warning;
    if (!bar)
        m_message->dismiss();
    else if (!m_message->isVisibleTo(this) || m_message->text() != text || m_message->severity() != severity)
        m_message->showMessage(severity, text);
    m_undo->setVisible(canUndo);
    const bool resumes = m_run->canResume();
    const bool previewsAgain = needsNewPreview(*m_run);
    m_action->setVisible(!resting || resumes || previewsAgain);
    m_action->setText(previewsAgain ? tr("Preview Again") : resumes ? tr("Continue") : tr("Stop"));
    const QString refusal = resumes || previewsAgain ? m_target.refusal() : QString();
    m_action->setEnabled(m_run->state() != State::Stopping && refusal.isEmpty());
    m_action->setToolTip(plainToolTip(refusal));
    m_close->setToolTip(
        plainToolTip(resting ? QString() : tr("The operation continues. Its result appears here.")));
    m_close->setText(resting ? tr("Close") : tr("Hide"));
    showExceptions();
    if (resting && m_action->isHidden() && isVisible() && !QWidget::focusWidget())
        m_close->setFocus(Qt::OtherFocusReason);
}

void BulkRunView::showExceptions()
{
    const auto &exceptions = m_run->exceptions();
    const auto &created = m_run->createdNames();
    m_exceptions->setVisible(!m_run->isActive() && (!exceptions.empty() || !created.empty()));
    if (m_run->isActive())
        return;
    QList<TextRow> rows;
    qint64 named = 0;
    const auto heading = [&](const QString &text) {
        rows.append({.text = text, .gutter = {}, .kind = RowKind::Heading});
    };
    for (const Outcome outcome : {Outcome::Refused, Outcome::Changed, Outcome::Occupied, Outcome::Gone}) {
        bool first = true;
        for (const BulkRun::Exception &exception : exceptions) {
            if (exception.outcome != outcome)
                continue;
            if (std::exchange(first, false))
                heading(reasonText(outcome));
            rows.append({.text = printable(exception.key),
                         .gutter = QStringLiteral("!"),
                         .kind = outcome == Outcome::Refused ? RowKind::Removed : RowKind::Conflict});
            if (exception.isLeaseDenied)
                rows.append({.text = QStringLiteral("  ") + tr("This user may not use its lease. To write it "
                                                               "without, choose Stage in the preview."),
                             .gutter = {}});
            else if (exception.error)
                rows.append({.text = QStringLiteral("  ") + errorSentence(*exception.error), .gutter = {}});
            ++named;
        }
    }
    if (!created.empty())
        heading(tr("Skipped, created since the preview:"));
    for (const QByteArray &name : created) {
        rows.append({.text = printable(name), .gutter = QStringLiteral("+"), .kind = RowKind::Conflict});
        ++named;
    }
    const qint64 all = m_run->count(Outcome::Changed) + m_run->count(Outcome::Gone) +
                       m_run->count(Outcome::Occupied) + m_run->count(Outcome::Refused) +
                       m_run->createdMeanwhile();
    if (all > named)
        heading(tr("… and %1 more").arg(keysText(all - named)));
    m_exceptions->setRows(rows);
}

void BulkRunView::act()
{
    if (!m_run)
        return;
    if (needsNewPreview(*m_run)) {
        m_runner.dismiss();
        emit previewRequested();
    } else if (m_run->isActive()) {
        m_run->stop();
    } else {
        m_run->resume();
    }
}

void BulkRunView::focusFirst()
{
    (m_action->isVisible() && m_action->isEnabled() ? m_action : m_close)->setFocus(Qt::OtherFocusReason);
}

void BulkRunView::keyPressEvent(QKeyEvent *event)
{
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->key() == Qt::Key_Escape)
        emit left(); // what is under way goes on, and what was not read yet stays
    else if (enter && m_action->hasFocus())
        m_action->click();
    else if (enter)
        m_close->click();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
