// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/fullwidthbutton.h"

#include "ui/widgets/listandpage.h"

#include <QHideEvent>
#include <QSplitter>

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
