// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/browser/results/resultmodel.h"
#include "ui/widgets/lists/rowtable.h"

#include <QByteArrayList>
#include <QTimer>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

/// The list of results, for plain text and for conditions. The current row, the selection and the top row
/// stay with their keys while the rows change.
class ResultTable final : public RowTable
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResultTable)

public:
    /// Actions refuse more selected rows than this. Of a larger selection, only the first and last key of
    /// each range are tracked while rows change.
    static constexpr int maxSelected = 10'000;

    ResultTable(ResultModel &model, int indent, QWidget *parent);

    [[nodiscard]] ResultModel &results() const { return m_model; }
    /// A compact list has no columns. Each row has the key, and below it the second cell.
    void setCompact(bool isCompact);
    [[nodiscard]] bool hasTwoLines() const;
    [[nodiscard]] QByteArray currentKey() const; ///< empty on a group header
    /// The current key if it is selected, or else the first selected one. Empty if there is none.
    [[nodiscard]] QByteArray highlightedKey() const;
    /// Whether a row other than the current one is selected. Merely moving to a row selects only that row.
    [[nodiscard]] bool hasDeliberateSelection() const;
    [[nodiscard]] bool isAllSelected() const;
    [[nodiscard]] qint64 selectedCount() const; ///< group headers do not count
    /// In the order of their rows; no more than `limit`.
    [[nodiscard]] QByteArrayList selectedKeys(qsizetype limit) const;
    /// Selects the next or previous key, and wraps around at the ends. If all groups are folded, it moves
    /// between their headers. Without a current row, it starts at the key `from`.
    void selectAdjacentKey(bool forward, const QByteArray &from = {});
    /// Selects the key after the current one, which was deleted, or else the key before it.
    void selectNeighbour();
    /// Selects those of `keys` that are listed, and returns whether all are. It is no move of the user.
    bool selectKeys(const QByteArrayList &keys);
    /// Selects the current or the first row, unless the user has selected one.
    void ensureRowSelected();
    /// Paints the rows again, and reads the cells of those that have changed.
    void refresh();
    /// Selects only the current key, and emits chosen().
    void chooseCurrent();
    void keyboardSearch(const QString &text) override;

signals:
    /// The current key or the selection has changed, or the rows have.
    void selectionOrRowsChanged();
    /// The user has moved or selected. selectionOrRowsChanged() follows.
    void selectionMovedByUser();
    void chosen(const QByteArray &key);
    void escapePressed();       ///< the user pressed Escape
    void upPressedOnFirstRow(); ///< the user pressed Up on the first row
    void menuRequested(const QPoint &globalPosition);

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Place
    {
        ResultModel::Mark current = {};
        int currentRow = -1;
        ResultModel::Mark top = {};
        bool isAll = false;
        /// The first and last row of each selected range. For a single row, the second mark is empty.
        std::vector<std::pair<ResultModel::Mark, ResultModel::Mark>> selected = {};
    };

    void updateColumnRules();
    void reportVisibleRows();
    void reportSelectionMove();
    void rememberSelection();
    void restoreSelection();
    [[nodiscard]] QItemSelection selectionAt(const Place &place) const;

    ResultModel &m_model;
    QTimer m_afterPaint;
    std::optional<std::pair<int, int>> m_reportedRows; // none = the next repaint reports them again
    std::optional<Place> m_place; // the selection to restore; set only while the model changes its rows
};

} // namespace etcdscope
