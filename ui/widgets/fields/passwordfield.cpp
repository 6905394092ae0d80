// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/fields/passwordfield.h"

#include "ui/widgets/editor/maskview.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"

#include <QAction>
#include <QCoreApplication>
#include <QEvent>

namespace etcdscope {

namespace {

class PasswordEye final : public QAction
{
    Q_DECLARE_TR_FUNCTIONS(PasswordEye)

public:
    explicit PasswordEye(QLineEdit &field)
        : QAction(&field)
        , m_field(field)
    {
        setObjectName(QStringLiteral("passwordEye"));
        setShortcut(MaskView::revealSecretShortcut());
        setShortcutContext(Qt::WidgetShortcut);
        connect(this, &QAction::triggered, this,
                [this] { setShown(m_field.echoMode() == QLineEdit::Password); });
        setShown(false);
        field.addAction(this, QLineEdit::TrailingPosition);
        field.installEventFilter(this);
    }

protected:
    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        if (event->type() == QEvent::Show)
            setShown(false);
        return false;
    }

private:
    void setShown(bool isShown)
    {
        m_field.setEchoMode(isShown ? QLineEdit::Normal : QLineEdit::Password);
        // An input method must not learn the password while it is shown.
        m_field.setInputMethodHints(m_field.inputMethodHints() | Qt::ImhSensitiveData |
                                    Qt::ImhNoPredictiveText | Qt::ImhNoAutoUppercase);
        setIcon(isShown ? glyphIcon(Glyph::Watch, Tone::Warning) : glyphIcon(Glyph::Watch));
        setText(isShown ? tr("Hide Password") : tr("Show Password"));
        setToolTip(plainToolTip(
            QStringLiteral("%1 (%2)").arg(text(), shortcut().toString(QKeySequence::NativeText))));
    }

    QLineEdit &m_field;
};

} // namespace

void makePasswordField(QLineEdit &field)
{
    new PasswordEye(field);
}

} // namespace etcdscope
