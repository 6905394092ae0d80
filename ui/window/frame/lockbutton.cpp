// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/lockbutton.h"

#include "core/connections/session/session.h"
#include "ui/text/format.h"
#include "ui/text/kinetext.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/frame/readonlyswitch.h"
#include "ui/window/frame/sessionview.h"

#include <QAction>
#include <QContextMenuEvent>
#include <QMenu>
#include <QStyleOptionToolButton>

namespace etcdscope {

LockButton::LockButton(QWidget *parent)
    : QToolButton(parent)
{
    setObjectName(QStringLiteral("session.lock"));
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setFocusPolicy(Qt::TabFocus);
    setIconSize(QSize(16, 16));
    setAutoRaise(true);
    setCheckable(true);
    connect(this, &QToolButton::clicked, this, [this] {
        if (m_view)
            m_view->readOnly().action()->trigger();
        update(); // a question may come first
    });
    hide();
}

/// As high as the row of tabs, in whose corner it stands.
QSize LockButton::sizeHint() const
{
    return {QToolButton::sizeHint().width() + 8, fontMetrics().height() + 18};
}

void LockButton::follow(SessionView *view)
{
    for (const QMetaObject::Connection &connection : m_connections)
        disconnect(connection);
    m_view = view;
    setVisible(view != nullptr);
    if (!view)
        return;
    m_connections = {connect(&view->session(), &Session::readOnlyChanged, this, &LockButton::update),
                     connect(&view->readOnly().relock(), &Relock::counted, this, &LockButton::update)};
    update();
}

bool LockButton::warns() const
{
    return m_view && !m_view->session().isReadOnly() &&
           m_view->session().settings().environment.isProduction();
}

/// The padlock shows the state. A ground behind it would say the same again.
void LockButton::initStyleOption(QStyleOptionToolButton *option) const
{
    QToolButton::initStyleOption(option);
    option->state &= ~QStyle::State_On;
    if (warns())
        option->palette.setColor(QPalette::ButtonText, toneText(palette(), Tone::Warning, QPalette::Window));
}

void LockButton::contextMenuEvent(QContextMenuEvent *event)
{
    if (QMenu *const times = m_view ? m_view->readOnly().idleMenu() : nullptr)
        times->popup(event->globalPos());
}

void LockButton::update()
{
    if (!m_view)
        return;
    const bool readOnly = m_view->session().isReadOnly();
    setChecked(readOnly);
    const auto left = m_view->readOnly().relock().timeLeft();
    setText(
        readOnly ? tr("Read-only")
        : left
            ? tr("Writing allowed for %1").arg(formatDuration(std::chrono::ceil<std::chrono::minutes>(*left)))
            : tr("Writing allowed"));
    setAccessibleName(text());
    setToolTip(
        plainToolTip(tr("%1 (%2)", "what a click does, shortcut")
                         .arg(readOnly ? tr("This session is read-only. Click to allow writing.")
                                       : tr("Writing is allowed. Click to make the session read-only."),
                              m_view->readOnly().action()->shortcut().toString(QKeySequence::NativeText))));
    const QString never = unwritableText(m_view->session());
    setEnabled(never.isEmpty());
    if (!never.isEmpty())
        setToolTip(plainToolTip(never));
    setIcon(readOnly  ? glyphIcon(Glyph::Locked)
            : warns() ? glyphIcon(Glyph::Unlocked, Tone::Warning)
                      : glyphIcon(Glyph::Unlocked));
}

} // namespace etcdscope
