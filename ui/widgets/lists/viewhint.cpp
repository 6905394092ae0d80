// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/viewhint.h"

#include "ui/widgets/accessibility/altgr.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/plaintext.h"

#include <QApplication>
#include <QDialog>
#include <QKeyEvent>
#include <QPointer>
#include <QToolTip>

#include <utility>

namespace etcdscope {

namespace {

bool isEnterKey(const QKeyEvent &event)
{
    return event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter;
}

/// Shows the read-only hint for key presses that propagate to the window, which means no widget used them.
class ReadOnlyHint final : public QObject
{
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        auto *const widget = event->type() == QEvent::KeyPress ? qobject_cast<QWidget *>(watched) : nullptr;
        // Remember which widget got the key first: Enter in a list can move the focus before it propagates.
        if (widget && widget == widget->window()->focusWidget())
            m_receiver = widget;
        QWidget *const view =
            widget && widget->isWindow() ? std::exchange(m_receiver, nullptr).data() : nullptr;
        if (!view || view != widget->focusWidget() || !view->property("readOnly").toBool())
            return false;
        const auto &key = *static_cast<QKeyEvent *>(event);
        if (wouldEdit(key) && !(isEnterKey(key) && qobject_cast<const QDialog *>(widget)))
            answerRefusedEdit(*view);
        return false;
    }

private:
    QPointer<QWidget> m_receiver;
};

} // namespace

void showHint(QWidget &view, const QString &text)
{
    const QPoint cursor = view.inputMethodQuery(Qt::ImCursorRectangle).toRectF().bottomLeft().toPoint();
    const QPoint place = view.rect().contains(cursor) ? cursor : view.rect().center();
    QToolTip::showText(view.mapToGlobal(place), plainToolTip(text), &view);
    announce(view, text);
}

bool wouldEdit(const QKeyEvent &event)
{
    if (event.key() == Qt::Key_Backspace || event.key() == Qt::Key_Delete)
        return true;
    const bool isCommand = event.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
    const bool types = isEnterKey(event) || (!event.text().isEmpty() && event.text().at(0).isPrint());
    const bool insertsText = (types && !isCommand) || typesWithAltGr(event);
    return insertsText || event.matches(QKeySequence::Cut) || event.matches(QKeySequence::Paste);
}

RefusedEditEvent::RefusedEditEvent()
    : QEvent(registeredType())
    , answer(QCoreApplication::translate("ViewHint", "This view is read-only."))
{
}

QEvent::Type RefusedEditEvent::registeredType()
{
    static const auto registered = Type(registerEventType());
    return registered;
}

void answerRefusedEdit(QWidget &view)
{
    RefusedEditEvent event;
    QCoreApplication::sendEvent(&view, &event);
    if (!event.answer.isEmpty())
        showHint(view, event.answer);
}

void installReadOnlyHint()
{
    qApp->installEventFilter(new ReadOnlyHint(qApp));
}

} // namespace etcdscope
