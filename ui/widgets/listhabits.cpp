// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/listhabits.h"

#include "ui/widgets/flatshapes.h"
#include "ui/widgets/framerow.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QHeaderView>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStyle>

#include <algorithm>

namespace etcdscope {

namespace {

class NumberWidths final : public QObject
{
public:
    NumberWidths(QAbstractItemView &view, QHeaderView &head)
        : QObject(&view)
        , m_view(view)
        , m_head(head)
    {
        view.viewport()->installEventFilter(this);
    }

    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && !m_isDue) { // a column cannot change while it is painted
            m_isDue = true;
            QMetaObject::invokeMethod(this, &NumberWidths::widen, Qt::QueuedConnection);
        }
        return false;
    }

private:
    void widen()
    {
        constexpr int padding = 18;
        m_isDue = false;
        const QAbstractItemModel *const model = m_view.model();
        for (int column = 0; model && column < m_head.count(); ++column) {
            const int alignment = model->headerData(column, Qt::Horizontal, Qt::TextAlignmentRole).toInt();
            if (!(alignment & Qt::AlignRight) || m_head.isSectionHidden(column) ||
                m_head.sectionResizeMode(column) == QHeaderView::Stretch)
                continue;
            int widest = 0;
            const int x = m_head.sectionViewportPosition(column) + 1;
            for (QModelIndex cell = m_view.indexAt({x, 0});
                 cell.isValid() && m_view.visualRect(cell).top() < m_view.viewport()->height();
                 cell = cell.siblingAtRow(cell.row() + 1)) {
                const QVariant font = cell.data(Qt::FontRole);
                const QFontMetrics metrics(font.isValid() ? font.value<QFont>() : m_view.font());
                widest = std::max(widest, metrics.horizontalAdvance(cell.data().toString()));
            }
            if (widest + padding > m_head.sectionSize(column))
                m_head.resizeSection(column, widest + padding);
        }
    }

    QAbstractItemView &m_view;
    QHeaderView &m_head;
    bool m_isDue = false;
};

/// Paints over the view, because delegates paint cells and know nothing of the row.
class FocusEdge final : public QObject
{
public:
    explicit FocusEdge(QAbstractItemView &view)
        : QObject(&view)
        , m_view(view)
    {
        view.viewport()->installEventFilter(this);
        connect(qApp, &QApplication::focusChanged, this, [this] {
            m_isOver = true;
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
        QPainter(m_view.viewport()).fillRect(place(), flat::focusColour(m_view.palette()));
        return true;
    }

private:
    static constexpr int thickness = 2;

    void redraw()
    {
        const QRect edge = place();
        m_view.viewport()->update(edge.left(), 0, thickness, m_view.viewport()->height());
    }

    /// A list without a current row has the edge at its top. Of a row that is scrolled away, a stub stays.
    [[nodiscard]] QRect place() const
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

void keepNumbersWhole(QAbstractItemView &view, QHeaderView &head)
{
    new NumberWidths(view, head);
}

void showFocusEdge(QAbstractItemView &view)
{
    new FocusEdge(view);
}

} // namespace etcdscope
