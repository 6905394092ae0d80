// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/tabcapture.h"

#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/accessibility/systemkeys.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QPlainTextEdit>

#include <utility>

namespace etcdscope {

namespace {

constexpr auto capturesTabProperty = "etcdscopeCapturesTab";
constexpr auto escapeToNextProperty = "etcdscopeEscapeToNext";

class TabCapture final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(TabCapture)

public:
    TabCapture(QWidget &field, std::function<void(bool)> onTab)
        : QObject(&field)
        , m_field(field)
        , m_onTab(std::move(onTab))
    {
        const QString hint = tr("Escape leaves the editor. Ctrl+M and then Tab moves to the next control.");
        field.setAccessibleDescription(
            QStringLiteral("%1 %2").arg(hint, field.accessibleDescription()).trimmed());
    }

    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::FocusOut)
            m_isReleased = false;
        if (event->type() != QEvent::KeyPress)
            return false;
        if (!handleKey(*static_cast<QKeyEvent *>(event)))
            return false;
        event->accept();
        return true;
    }

private:
    bool handleKey(QKeyEvent &event)
    {
        if (event.keyCombination() == systemkeys::releaseTab) {
            m_isReleased = !m_isReleased;
            announce(m_field, m_isReleased ? tr("Tab moves the focus.") : tr("Tab stays in the editor."));
            return true;
        }
        if (event.key() == Qt::Key_Shift || event.key() == Qt::Key_Control || event.key() == Qt::Key_Meta ||
            event.modifiers().testAnyFlags(Qt::ControlModifier | Qt::MetaModifier | Qt::AltModifier))
            return false;
        const bool wasReleased = std::exchange(m_isReleased, false);
        switch (event.key()) {
        case Qt::Key_Tab:
        case Qt::Key_Backtab:
            if (!wasReleased)
                typeTab(event.key() == Qt::Key_Backtab || event.modifiers().testFlag(Qt::ShiftModifier));
            return !wasReleased;
        case Qt::Key_Return:
        case Qt::Key_Enter:
        case Qt::Key_Space:
            // Deliver the key directly. If the field ignored it, Qt would pass it on to the default button.
            parent()->event(&event);
            return true;
        case Qt::Key_Escape:
            return moveFocusOnEscape();
        default:
            return false;
        }
    }

    void typeTab(bool backwards)
    {
        auto *const text = qobject_cast<QPlainTextEdit *>(&m_field);
        if (m_onTab)
            m_onTab(backwards);
        else if (text && !backwards && !text->isReadOnly() && !text->textCursor().hasSelection())
            text->insertPlainText(QStringLiteral("\t"));
    }

    bool moveFocusOnEscape()
    {
        for (const QWidget *form = &m_field; form; form = form->parentWidget()) {
            if (form->property(escapeToNextProperty).toBool()) {
                QKeyEvent tab(QEvent::KeyPress, Qt::Key_Tab, Qt::NoModifier);
                parent()->event(&tab);
                return true;
            }
        }
        return false;
    }

    QWidget &m_field;
    const std::function<void(bool)> m_onTab;
    bool m_isReleased = false;
};

} // namespace

void captureTab(QWidget &field, std::function<void(bool)> onTab)
{
    if (capturesTab(field))
        return;
    field.setProperty(capturesTabProperty, true);
    if (auto *const text = qobject_cast<QPlainTextEdit *>(&field))
        text->setTabChangesFocus(true); // so that Tab moves the focus after Ctrl+M has released it
    field.installEventFilter(new TabCapture(field, std::move(onTab)));
}

bool capturesTab(const QWidget &field)
{
    return field.property(capturesTabProperty).toBool();
}

void escapeToNextControl(QWidget &form)
{
    form.setProperty(escapeToNextProperty, true);
}

} // namespace etcdscope
