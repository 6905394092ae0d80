// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/listhabits.h"

#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/style/flatshapes.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QPainter>
#include <QPointer>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStyle>

#include <algorithm>

namespace etcdscope {

namespace {

/// Paints the bar that marks the focused row. A delegate cannot, because it paints only single cells.
class FocusEdge final : public QObject
{
public:
    explicit FocusEdge(QAbstractItemView &view)
        : QObject(&view)
        , m_view(view)
    {
        view.viewport()->installEventFilter(this);
        // A list also loses the focus while it is destroyed, when it can no longer be asked for its viewport.
        connect(qApp, &QApplication::focusChanged, this, [this, viewport = QPointer(view.viewport())] {
            m_isOver = true;
            if (viewport)
                viewport->update();
            deleteLater();
        });
        if (view.selectionModel())
            connect(view.selectionModel(), &QItemSelectionModel::currentChanged, this, &FocusEdge::redraw);
        connect(view.horizontalScrollBar(), &QScrollBar::valueChanged, view.viewport(),
                qOverload<>(&QWidget::update), Qt::UniqueConnection);
        connect(view.verticalScrollBar(), &QScrollBar::valueChanged, this, &FocusEdge::redraw);
        redraw();
    }

    bool eventFilter(QObject *viewport, QEvent *event) override
    {
        if (event->type() != QEvent::Paint || m_isPainting || m_isOver)
            return false;
        const QScopedValueRollback painting(m_isPainting, true);
        QCoreApplication::sendEvent(viewport, event);
        QPainter painter(m_view.viewport());
        if (m_view.model() && m_view.model()->rowCount(m_view.rootIndex()) > 0) {
            painter.fillRect(edgeRect(), flat::focusColour(m_view.palette()));
        } else if (m_view.window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
            // A bar would mark a row that is not there. Only those who use Tab need the frame.
            painter.setPen(flat::focusColour(m_view.palette()));
            painter.drawRect(m_view.viewport()->rect().adjusted(0, 0, -1, -1));
        }
        return true;
    }

private:
    static constexpr int thickness = 2;

    void redraw()
    {
        const QRect edge = edgeRect();
        if (m_view.currentIndex().isValid())
            m_view.viewport()->update(edge.left(), 0, thickness, m_view.viewport()->height());
        else
            m_view.viewport()->update();
    }

    /// The bar's place beside the current row, or at the top. If the row is scrolled away, 6 pixels stay.
    [[nodiscard]] QRect edgeRect() const
    {
        const QModelIndex current = m_view.currentIndex();
        QRect row = current.isValid() ? m_view.visualRect(current)
                                      : QRect(0, 0, 0, listRowHeight(m_view.fontMetrics()));
        if (!current.isValid() || m_view.selectionBehavior() == QAbstractItemView::SelectRows)
            row = {0, row.top(), m_view.viewport()->width(), row.height()};
        constexpr int stub = 6;
        if (row.height() < stub)
            row.setHeight(stub);
        row.moveTop(std::max(stub - row.height(), std::min(row.top(), m_view.viewport()->height() - stub)));
        return QStyle::visualRect(m_view.layoutDirection(), row,
                                  {row.topLeft(), QSize(thickness, row.height())});
    }

    QAbstractItemView &m_view;
    bool m_isPainting = false;
    bool m_isOver = false;
};

} // namespace

std::vector<int> selectedRowsOf(const QAbstractItemView &view)
{
    QItemSelection ranges = view.selectionModel()->selection();
    std::ranges::sort(ranges, {}, &QItemSelectionRange::top);
    std::vector<int> rows;
    for (const QItemSelectionRange &range : std::as_const(ranges)) {
        const int last = range.isValid() ? range.bottom() : -1;
        for (int row = std::max(range.top(), rows.empty() ? 0 : rows.back() + 1); row <= last; ++row)
            rows.push_back(row);
    }
    return rows;
}

void showFocusEdge(QAbstractItemView &view)
{
    new FocusEdge(view);
}

} // namespace etcdscope
