// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keylist/results/resultmodel.h"
#include "ui/widgets/rowtable.h"

#include <QByteArrayList>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

class ShownRows;

/// The list of results, for plain text and for conditions. The current row, the selection and the top row
/// stay with their keys while the rows change.
class ResultTable final : public RowTable
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResultTable)

public:
    /// Of more selected rows only the ends are remembered, so no action can take them.
    static constexpr int maxSelected = 10'000;

    /// `model` is borrowed. `indent` is the room before a key, in pixels.
    ResultTable(ResultModel &model, int indent, QWidget *parent);

    [[nodiscard]] ResultModel &results() const { return m_model; }
    [[nodiscard]] QByteArray currentKey() const; ///< empty on a head
    /// The current key if it is selected, or else the first selected one. Empty if there is none.
    [[nodiscard]] QByteArray highlightedKey() const;
    /// Whether the selection is more than the highlight that follows the current row. A single row counts if
    /// it is what is left after the user has taken the current row out.
    [[nodiscard]] bool hasDeliberateSelection() const;
    [[nodiscard]] bool isAllSelected() const;
    [[nodiscard]] qint64 selectedCount() const; ///< without heads
    /// In the order of their rows; no more than `limit`.
    [[nodiscard]] QByteArrayList selectedKeys(qsizetype limit) const;
    /// Goes to the next or previous key, and from the last to the first. Among folded groups, to the next
    /// head. Without a current row, it starts at the key `from`.
    void step(bool forward, const QByteArray &from = {});
    /// Selects the current or the first row, unless the user has selected one.
    void highlightRow();
    /// Paints the rows again, and reads the cells of those that have changed.
    void refresh();
    /// Selects only the current key, and emits chosen().
    void chooseCurrent();
    void keyboardSearch(const QString &text) override;

signals:
    /// The current key or the selection has changed, or the rows have.
    void placeChanged();
    /// The user has moved or selected. placeChanged() follows.
    void moved();
    void chosen(const QByteArray &key);
    void left();   ///< Escape
    void leftUp(); ///< Up from the first row
    void menuRequested(const QPoint &globalPosition);

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Place
    {
        ResultModel::Mark current = {};
        int currentRow = -1;
        ResultModel::Mark top = {};
        bool isAll = false;
        std::vector<std::pair<ResultModel::Mark, ResultModel::Mark>> selected = {}; ///< first and last rows
    };

    void arrangeColumns();
    void reportMove();
    void rememberPlace();
    void restorePlace();
    [[nodiscard]] QItemSelection selectionAt(const Place &place) const;

    ResultModel &m_model;
    ShownRows *m_shown;
    std::optional<Place> m_place; // while the rows change
};

} // namespace etcdscope
