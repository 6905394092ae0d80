// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/fullwidthbutton.h"

#include "ui/widgets/layouts.h"
#include "ui/widgets/listandpage.h"

#include <QHideEvent>
#include <QSplitter>
#include <utility>

namespace etcdscope {

FullWidthButton::FullWidthButton(QWidget *parent)
    : QToolButton(parent)
{
    setObjectName(QStringLiteral("fullWidth"));
    setText(tr("Full Width"));
    setCheckable(true);
    setAutoRaise(true);
    connect(this, &QToolButton::toggled, this, &FullWidthButton::setFullWidth);
}

void FullWidthButton::showEvent(QShowEvent * /*event*/)
{
    window()->installEventFilter(this);
    QMetaObject::invokeMethod(this, &FullWidthButton::hideInNarrowWindow, Qt::QueuedConnection);
}

bool FullWidthButton::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        hideInNarrowWindow();
    return QToolButton::eventFilter(watched, event);
}

/// There its pane has the whole width already, or the titles need the room.
void FullWidthButton::hideInNarrowWindow()
{
    if (window()->width() >= narrowWindowWidth) {
        if (std::exchange(m_isCrowdedOut, false))
            show();
    } else if (!isHidden() && !isChecked()) {
        m_isCrowdedOut = true;
        hide();
    }
}

void FullWidthButton::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous())
        setChecked(false);
}

void FullWidthButton::setFullWidth(bool isFullWidth)
{
    for (QWidget *above = parentWidget(); above; above = above->parentWidget()) {
        const auto *const splitter = qobject_cast<QSplitter *>(above);
        if (!splitter || splitter->orientation() != Qt::Horizontal)
            continue;
        auto *const parts = qobject_cast<ListAndPage *>(splitter->parentWidget());
        if (!parts)
            return splitter->widget(0)->setVisible(!isFullWidth);
        disconnect(parts, nullptr, this, nullptr);
        ListAndPage::setFullWidth(*this, isFullWidth);
        if (isFullWidth) // uncheck the button if a shortcut brings the list back
            connect(parts, &ListAndPage::fullWidthChanged, this, [this] { setChecked(false); });
        return;
    }
}

} // namespace etcdscope
