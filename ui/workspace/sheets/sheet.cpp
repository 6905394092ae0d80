// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/sheets/sheet.h"

#include "core/base/async/chained.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/card.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/problemlist.h"
#include "ui/workspace/sheets/confirmationfield.h"
#include "ui/workspace/sheets/formkeys.h"
#include "ui/workspace/targetheader.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/writetarget.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

Sheet::Sheet(WriteTarget &target, const QString &name, Kind kind, QWidget *parent)
    : QWidget(parent)
    , m_target(target)
    , m_kind(kind)
    , m_card(new Card(this))
    , m_title(makeSentences(name + QStringLiteral("Title"), this))
    , m_back(new QPushButton(tr("Cancel"), this))
    , m_confirm(new QPushButton(this))
{
    setAccessibleRole(*this, QAccessible::Grouping, m_title); // the question is spoken before its button
    makeBold(m_title);
    m_card->center();
    MessageBar::showAll(*this); // each warning counts for the answer
    m_back->setObjectName(name + QStringLiteral("Cancel"));
    static_cast<QPushButton *>(m_back)->setAutoDefault(false);
    m_confirm->setObjectName(name + QStringLiteral("Confirm"));
    m_confirm->setAutoDefault(false);
    setButtonRole(*m_confirm, ButtonRole::Main);
    m_card->buttons().addWidget(m_back);
    m_card->buttons().addWidget(m_confirm);
    placeCancel(*m_back);
    add(new TargetHeader(target, this));
    add(m_title);
    framePage(*this, {.content = m_card});
    m_confirm->setFocusPolicy(Qt::TabFocus);
    m_confirm->installEventFilter(this);
    m_back->installEventFilter(this);
    connect(&target, &WriteTarget::changed, this, &Sheet::check);
    connect(m_back, &QAbstractButton::clicked, this, &Sheet::askToCancel);
    if (kind == Kind::Form)
        new FormKeys(*this, [this] {
            if (m_kind == Kind::Form)
                confirmByKey();
        });
    connect(m_confirm, &QPushButton::clicked, this, &Sheet::tryToConfirm);
}

void Sheet::add(QWidget *part)
{
    m_card->add(part);
}

void Sheet::add(QLayout *part)
{
    m_card->add(part);
}

void Sheet::add(ConfirmationField *confirmation)
{
    m_confirmation = confirmation;
    confirmation->installEventFilter(this);
    add(static_cast<QWidget *>(confirmation));
    connect(confirmation, &ConfirmationField::changed, this, &Sheet::check);
}

void Sheet::addField(const QString &label, QWidget *field, QWidget *beside)
{
    if (!m_form) {
        m_form = new FormLayout;
        add(m_form);
    }
    beside ? m_form->addRow(label, field, beside) : m_form->addRow(label, field);
}

void Sheet::addWide(QWidget *part)
{
    m_card->addWide(part);
}

QHBoxLayout &Sheet::addHeader()
{
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    QToolButton *const back = newBackButton(qPrintable(m_back->objectName()), {}, head);
    delete std::exchange(m_back, back);
    back->installEventFilter(this);
    connect(back, &QToolButton::clicked, this, &Sheet::askToCancel);
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().addWidget(back);
    head->parts().addWidget(m_title, 1);
    delete layout();
    framePage(*this, {.header = head, .content = m_card});
    return head->parts();
}

QHBoxLayout &Sheet::buttonRow() const
{
    return m_card->buttons();
}

QPushButton *Sheet::addSideButton(const QString &text, const QString &name)
{
    auto *const button = new QPushButton(text, this);
    button->setObjectName(name);
    button->setAutoDefault(true); // Enter presses it while it has the focus
    m_card->buttons().insertWidget(0, button);
    return button;
}

QPushButton *Sheet::addStageButton(const QString &name)
{
    QPushButton *const button = addSideButton(tr("Stage"), name + QStringLiteral("Stage"));
    addStageKey(*this, *button);
    button->setToolTip(tr("Stages this in Changes. Nothing is written yet."));
    return button;
}

ProblemList &Sheet::addProblemList(const QString &name)
{
    m_problems = new ProblemList(name, this);
    add(m_problems);
    return *m_problems;
}

void Sheet::showProblems(const ProblemReport &report, bool namesKeys)
{
    m_report = report;
    m_problems->setReport(report, namesKeys);
    if (hasProblems() && m_confirm->hasFocus())
        m_back->setFocus();
}

void Sheet::checkApps(KeySpace &keys, const AppCheck &change, const std::function<void()> &relabel)
{
    const auto show = [this, relabel,
                       first = change.bounds.hull().begin](const Result<ProblemReport> &report) {
        showProblems(*report,
                     std::ranges::any_of(report->rows, [&](const auto &row) { return row.key != first; }));
        relabel();
        check();
    };
    m_appCheck = change.isWorthRunning(keys) ? std::make_unique<QObject>() : nullptr;
    if (m_appCheck)
        letFinish(validateWrites(keys, {}, change.run(keys)), m_appCheck.get(),
                  [this, show](const Result<ProblemReport> &report) {
                      m_appCheck.release()->deleteLater();
                      show(report);
                  });
    show(ProblemReport());
}

bool Sheet::hasProblems() const
{
    return m_problems && m_problems->interrupts();
}

void Sheet::confirmByKey()
{
    if (waitsOnlyForCheck())
        keepEarlyEnter();
    else if (!hasProblems())
        tryToConfirm();
    else if (!m_confirm->hasFocus())
        m_back->setFocus();
}

bool Sheet::waitsOnlyForCheck() const
{
    const bool isRefused = m_writes && !m_target.refusal().isEmpty();
    return !isRefused && (isChecking() || (m_appCheck && objection().isEmpty()));
}

bool Sheet::showsWarning() const
{
    return std::ranges::any_of(findChildren<QWidget *>(), [this](const QWidget *part) {
        const auto *const note = qobject_cast<const UndoNote *>(part);
        return part->isVisible() && (part == m_problems || qobject_cast<const MessageBar *>(part) ||
                                     (note && note->glyph() == Glyph::Warning));
    });
}

void Sheet::keepEarlyEnter()
{
    m_earlyEnter = std::make_unique<QObject>();
    const auto drop = [this] { dropEarlyEnter(); };
    for (const QLineEdit *const field : findChildren<QLineEdit *>())
        connect(field, &QLineEdit::textChanged, m_earlyEnter.get(), drop);
    for (const QAbstractButton *const button : findChildren<QAbstractButton *>())
        connect(button, &QAbstractButton::clicked, m_earlyEnter.get(), drop);
}

void Sheet::finishEarlyEnter()
{
    if (!m_earlyEnter || waitsOnlyForCheck())
        return;
    dropEarlyEnter();
    if (!showsWarning())
        tryToConfirm();
}

void Sheet::check()
{
    QString why = m_writes ? m_target.refusal() : QString();
    if (why.isEmpty())
        why = objection();
    if (why.isEmpty() && m_appCheck)
        why = tr("The keys are still being checked.");
    if (why.isEmpty() && m_confirmation && !m_confirmation->isSatisfied())
        why = m_confirmation->question();
    m_confirm->setEnabled(why.isEmpty());
    m_confirm->setToolTip(plainToolTip(why));
    if (m_earlyEnter) // queued, because the caller may be about to show more of the check's result
        QMetaObject::invokeMethod(this, &Sheet::finishEarlyEnter, Qt::QueuedConnection);
}

void Sheet::askToCancel()
{
    if (typed().isEmpty())
        cancel();
    else
        askToDiscard(*this, [this] { cancel(); });
}

void Sheet::cancel()
{
    leave();
    emit cancelled();
}

void Sheet::putAside()
{
    const QString kept = typed();
    dropEarlyEnter();
    leave();
    if (kept.isEmpty())
        emit cancelled();
    else
        emit setAside(kept);
}

void Sheet::tryToConfirm()
{
    dropEarlyEnter();
    check();
    if (m_confirm->isEnabled())
        confirm();
}

void Sheet::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->key() == Qt::Key_Escape)
        putAside();
    else if (isEnter && m_back->hasFocus())
        m_back->click();
    else if (isEnter && (m_kind == Kind::Form || m_confirm->hasFocus() ||
                         (m_confirmation && m_confirmation->hasKeyboard())))
        confirmByKey();
    else
        QWidget::keyPressEvent(event);
}

void Sheet::hideEvent(QHideEvent *event)
{
    dropEarlyEnter();
    QWidget::hideEvent(event);
}

bool Sheet::eventFilter(QObject *watched, QEvent *event)
{
    // A field that must be filled in is as safe a place for the focus as Cancel. It can appear later.
    const bool mayAsk = (watched == m_confirmation && event->type() == QEvent::Show) ||
                        (watched == m_back && event->type() == QEvent::FocusIn &&
                         static_cast<QFocusEvent *>(event)->reason() == Qt::OtherFocusReason);
    if (mayAsk && m_confirmation && !m_confirmation->isSatisfied() && window()->focusWidget() == m_back) {
        m_confirmation->focusField();
        return watched == m_back;
    }
    // A button of the sheet may appear just where the user has double-clicked to open it.
    return ((watched == m_confirm || watched == m_back) && event->type() == QEvent::MouseButtonDblClick) ||
           QWidget::eventFilter(watched, event);
}

} // namespace etcdscope
