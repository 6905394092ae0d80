// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/keytreehead.h"

#include <QMetaMethod>
#include <QStyleOptionHeaderV2>

#include <algorithm>

namespace etcdscope {

namespace {
constexpr int headPadding = 10; // above and below the text, together
}

KeyTreeHead::KeyTreeHead(int indentation, QWidget *parent)
    : QHeaderView(Qt::Horizontal, parent)
    , m_indentation(indentation)
{
}

QSize KeyTreeHead::sizeHint() const
{
    const QSize hint = QHeaderView::sizeHint();
    return {hint.width(), std::max(hint.height(), fontMetrics().height() + headPadding)};
}

/// A stored layout also restores whether the sections are clickable, so it is not enough to set that once.
void KeyTreeHead::mousePressEvent(QMouseEvent *event)
{
    setSectionsClickable(isSignalConnected(QMetaMethod::fromSignal(&QHeaderView::sectionClicked)));
    QHeaderView::mousePressEvent(event);
}

void KeyTreeHead::paintSection(QPainter *painter, const QRect &area, int section) const
{
    if (section != 0) {
        QHeaderView::paintSection(painter, area, section);
        return;
    }
    QStyleOptionHeaderV2 option;
    initStyleOption(&option);
    option.rect = area;
    initStyleOptionForIndex(&option, section);
    style()->drawControl(QStyle::CE_HeaderSection, &option, painter, this);
    // The names below begin right behind the branches.
    const int begin = m_indentation + style()->pixelMetric(QStyle::PM_FocusFrameHMargin, &option, this) + 1;
    option.rect = isRightToLeft() ? area.adjusted(0, 0, -begin, 0) : area.adjusted(begin, 0, 0, 0);
    style()->drawControl(QStyle::CE_HeaderLabel, &option, painter, this);
}

} // namespace etcdscope
