// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/sheets/question.h"

#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/card.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/sheets/sheetlayer.h"

#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// All question sheets, oldest first. findChildren() would not work, because a question can be cancelled
/// while its window is being destroyed.
QList<QuestionSheet *> &allSheets()
{
    static QList<QuestionSheet *> sheets;
    return sheets;
}

/// Adds a wrapped label. Widens the card if one word, such as a fingerprint, would otherwise be cut off.
QLabel *addLabel(Card &card, const QString &text, const QString &name)
{
    constexpr int maxWordDigits = 76;
    QLabel *const label = plainLabel(text, &card);
    label->setObjectName(name);
    label->setWordWrap(true);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    if (label->minimumSizeHint().width() > maxWordDigits * label->fontMetrics().horizontalAdvance(u'0'))
        card.setColumns(2);
    card.add(label);
    return label;
}

} // namespace

QuestionSheet::QuestionSheet(QWidget &owner, Question question)
    : m_owner(owner)
    , m_window(*owner.window())
    , m_question(std::move(question))
    , m_layer(new SheetLayer(owner, &m_window))
{
    allSheets() += this;
    setParent(m_layer);
    setObjectName(QLatin1String(m_question.name));
    m_card = new Card(this);
    m_card->center();
    newColumn(this)->addWidget(m_card);
    if (m_question.badge) {
        auto *const row = new QHBoxLayout;
        row->addWidget(m_question.badge, 0, Qt::AlignLeft);
        m_card->add(row);
    }
    m_title = addLabel(*m_card, m_question.title, objectName() + QLatin1String("Title"));
    makeBold(m_title);
    setAccessibleRole(*this, QAccessible::Dialog, m_title);
    setAccessibleDescription(m_question.text);
    if (!m_question.text.isEmpty())
        addLabel(*m_card, m_question.text, objectName() + QLatin1String("Text"));
    if (m_question.field) {
        auto *const form = new FormLayout;
        m_card->add(form);
        form->addRow(m_question.fieldLabel, m_question.field);
        if (m_question.fieldNote)
            form->addRow(QString(), m_question.fieldNote);
        m_question.field->setAccessibleName(withoutMnemonic(m_question.fieldLabel));
    }
    const auto addButton = [this](const Answer &answer, int place) {
        auto *const button = new QPushButton(answer.label.isEmpty() ? tr("Cancel") : answer.label, this);
        button->setObjectName(QLatin1String(answer.name));
        button->setAutoDefault(false);
        button->installEventFilter(this);
        m_card->buttons().insertWidget(place, button);
        connect(button, &QPushButton::clicked, this, [this, &answer] { choose(answer); });
        m_buttons += button;
        return button;
    };
    for (const Answer &answer : m_question.answers) {
        QPushButton *const button = addButton(answer, -1);
        setButtonRole(*button, answer.role);
        if (!answer.takesEnter)
            button->setToolTip(tr("Click, or press Space. Enter does not confirm."));
    }
    placeCancel(*addButton(m_question.cancel, 1));
    qApp->installEventFilter(this);
}

QuestionSheet::~QuestionSheet()
{
    allSheets().removeOne(this);
    if (m_isInFront) // this question was destroyed unanswered, so show the next one
        QMetaObject::invokeMethod(
            &m_window, [window = &m_window] { showNext(*window); }, Qt::QueuedConnection);
}

QString QuestionSheet::title() const
{
    return m_title->text();
}

void QuestionSheet::setTitle(const QString &title)
{
    m_title->setText(title);
}

QString QuestionSheet::text() const
{
    return m_question.text;
}

void QuestionSheet::cancel()
{
    choose(m_question.cancel);
}

QList<QuestionSheet *> QuestionSheet::waitingIn(const QWidget &window)
{
    QList<QuestionSheet *> sheets = allSheets();
    sheets.removeIf([&](const QuestionSheet *one) { return one->m_isAnswered || &one->m_window != &window; });
    return sheets;
}

void QuestionSheet::showNext(const QWidget &window)
{
    QuestionSheet *next = nullptr;
    for (QuestionSheet *const sheet : waitingIn(window)) {
        if (&sheet->m_owner != &window && !sheet->m_owner.isVisibleTo(&window))
            sheet->setInFront(false);
        else if (!next || sheet->m_isInFront)
            next = sheet;
    }
    if (next)
        next->setInFront(true);
}

void QuestionSheet::setInFront(bool isInFront)
{
    if (std::exchange(m_isInFront, isInFront) == isInFront)
        return;
    if (isInFront) {
        m_formerFocus = m_window.focusWidget();
        m_layer->setSheet(this);
        qApp->installEventFilter(this); // reinstall, to run before the SheetLayer's filter
        return focusFirst();
    }
    // Restore the focus before hiding the sheet, or Qt would pass it to the next control.
    if (m_formerFocus && m_formerFocus->isVisible() && m_formerFocus->isEnabled())
        m_formerFocus->setFocus(Qt::OtherFocusReason);
    else if (QWidget *const focus = focusWidget())
        focus->clearFocus();
    m_layer->setSheet(nullptr);
}

void QuestionSheet::focusFirst()
{
    (m_question.field ? m_question.field : m_buttons.last())->setFocus(Qt::OtherFocusReason);
}

void QuestionSheet::choose(const Answer &answer)
{
    if (std::exchange(m_isAnswered, true))
        return;
    setInFront(false);
    // The callback may destroy m_owner. Disconnect, so that this sheet is not deleted during its own click.
    m_owner.disconnect(m_layer);
    m_layer->deleteLater();
    const QPointer<QWidget> window = &m_window;
    if (const std::function<void()> chosen = answer.chosen)
        chosen();
    if (window)
        showNext(*window);
}

bool QuestionSheet::event(QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride)
        return QWidget::event(event);
    event->accept(); // the key goes to keyPressEvent(), and not to a command of the window
    return true;
}

bool QuestionSheet::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (m_isAnswered)
        return false;
    if (watched == &m_owner && (type == QEvent::Show || type == QEvent::Hide))
        showNext(m_window);
    // Ignore double clicks on the buttons: one may have appeared under the mouse after the first click.
    if (type == QEvent::MouseButtonDblClick)
        return m_buttons.contains(watched);
    if (type != QEvent::FocusIn || !m_isInFront)
        return false;
    // If a widget behind the question takes the focus, take it back. That widget gets it after the answer.
    auto *const covered = qobject_cast<QWidget *>(watched);
    const Qt::FocusReason reason = static_cast<QFocusEvent *>(event)->reason();
    if (!m_window.isAncestorOf(covered) || isAncestorOf(covered))
        return false;
    if (reason == Qt::OtherFocusReason || reason == Qt::TabFocusReason)
        m_formerFocus = covered;
    focusFirst();
    return true;
}

bool QuestionSheet::focusNextPrevChild(bool isForward)
{
    QWidget *part = focusWidget() ? focusWidget() : m_buttons.last();
    do
        part = isForward ? part->nextInFocusChain() : part->previousInFocusChain();
    while (part != m_question.field && !m_buttons.contains(part));
    part->setFocus(isForward ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

/// Consumes every key press, because a dialog around the sheet would otherwise act on Enter and Escape.
void QuestionSheet::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    if (key == Qt::Key_Escape)
        return cancel();
    if (key == Qt::Key_PageUp || key == Qt::Key_PageDown)
        return m_card->scrollByPage(key == Qt::Key_PageDown);
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    const QWidget *const focus = focusWidget();
    const QWidget *const entered = focus && focus == m_question.field ? m_buttons.first() : focus;
    for (qsizetype i = 0; i < m_buttons.size(); ++i) {
        if (isEnter ? m_buttons[i] == entered && m_question.answers.value(i).takesEnter
                    : m_buttons[i]->shortcut() == QKeySequence(event->keyCombination()) && key != 0)
            return m_buttons[i]->click();
    }
}

QuestionSheet &ask(QWidget &owner, Question question)
{
    const QList<QuestionSheet *> earlier = QuestionSheet::waitingIn(*owner.window());
    const auto same = std::ranges::find_if(earlier, [&](const QuestionSheet *one) {
        return &one->m_owner == &owner && one->title() == question.title && one->text() == question.text;
    });
    if (same != earlier.end())
        (*same)->cancel();
    auto *const sheet = new QuestionSheet(owner, std::move(question));
    QuestionSheet::showNext(*owner.window());
    return *sheet;
}

} // namespace etcdscope
