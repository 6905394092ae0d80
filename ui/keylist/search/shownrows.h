// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QTimer>

#include <functional>
#include <utility>

class QAbstractItemView;

namespace etcdscope {

/// Tells which rows of a flat list are on screen, so that only their cells are read. The view owns it.
class ShownRows final : public QObject
{
    Q_DISABLE_COPY_MOVE(ShownRows)

public:
    /// `show` is called from the event loop after a repaint, if the range of visible rows has changed.
    ShownRows(QAbstractItemView &view, std::function<void(int first, int last)> show);

    /// Call this when the model's contents have changed, so that the next repaint calls `show` again.
    void forgetReportedRows() { m_rows = {-1, -1}; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void reportVisibleRows();

    QAbstractItemView &m_view;
    const std::function<void(int first, int last)> m_show;
    std::pair<int, int> m_rows = {-1, -1};
    QTimer m_soon;
};

} // namespace etcdscope
