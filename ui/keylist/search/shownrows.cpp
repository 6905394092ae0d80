// SPDX-License-Identifier: Apache-2.0
#include "ui/keylist/search/shownrows.h"

#include <QAbstractItemView>
#include <QEvent>

namespace etcdscope {

ShownRows::ShownRows(QAbstractItemView &view, std::function<void(int first, int last)> show)
    : QObject(&view)
    , m_view(view)
    , m_show(std::move(show))
{
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &ShownRows::reportVisibleRows);
    connect(view.model(), &QAbstractItemModel::modelReset, this, &ShownRows::forgetReportedRows);
    view.viewport()->installEventFilter(this);
}

bool ShownRows::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Paint)
        m_soon.start(0);
    return false;
}

void ShownRows::reportVisibleRows()
{
    const int x = m_view.isRightToLeft() ? m_view.viewport()->width() - 1 : 0;
    const int first = m_view.indexAt({x, 0}).row();
    const int bottom = m_view.indexAt({x, m_view.viewport()->height() - 1}).row();
    const std::pair rows(first, bottom < 0 ? m_view.model()->rowCount() - 1 : bottom);
    if (first >= 0 && std::exchange(m_rows, rows) != rows)
        m_show(rows.first, rows.second);
}

} // namespace etcdscope
