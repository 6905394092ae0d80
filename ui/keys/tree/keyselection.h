// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/models/expandedrows.h"
#include "core/models/keytreemodel.h"

#include <QItemSelectionModel>
#include <QModelIndex>
#include <QSet>

#include <map>
#include <vector>

namespace etcdscope {

/// The selection of a KeyTreeView: whole rows in ranges, one or few for each directory, however many rows.
///
/// A row that appears among selected rows is not selected. In a plain QItemSelectionModel, each range that
/// this splits off would slow down every later change of the model. So this class keeps the rows as plain
/// numbers. For a directory with many ranges, the base class gets only one range that includes them all.
/// Ask holds() and spans(), and not isSelected() and selection().
///
/// A selected folder stands for all of its keys, unless only some of the rows in it are selected too. Such a
/// folder is *partial*, and stands for these rows alone. It is deselected with the last of them, because it
/// would otherwise stand for the keys that the user has taken out.
///
/// Its view tells it of rows that come and go, so that the two never disagree.
class KeySelection final : public QItemSelectionModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeySelection)

public:
    /// If new rows split the selected rows of a directory into more ranges than this, nothing stays selected.
    static constexpr int maxRanges = 5'000;

    /// The model is borrowed.
    explicit KeySelection(KeyTreeModel &model, QObject *parent = nullptr);

    using QItemSelectionModel::select;
    void select(const QItemSelection &selection, SelectionFlags command) override;
    /// Rows as spans instead of indexes.
    void select(const std::vector<ExpandedRows::Span> &spans, SelectionFlags command);
    /// Deselects the row and all rows below it.
    void deselect(const QModelIndex &row);
    /// Deselects the rows that have no line in `lines`, because a folder above them is closed.
    void deselectHidden(const ExpandedRows &lines);

    /// All selected rows, by directory and row.
    [[nodiscard]] std::vector<ExpandedRows::Span> spans() const;
    /// The selected rows without the partial folders, and without the rows of a selected folder that is not
    /// partial. Each of them stands for all of its keys.
    [[nodiscard]] std::vector<ExpandedRows::Span> wholeSpans() const;
    [[nodiscard]] bool holds(RowRef row) const;
    [[nodiscard]] qint64 rowCount() const;

    void rowsInserted(const QModelIndex &parent, int first, int last);
    /// Takes the selection off these rows; the current index goes to a neighbour, unselected.
    void rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last);
    void rowsRemoved(const QModelIndex &parent, int first, int last);

private:
    void updateBaseClass();
    [[nodiscard]] bool includesEndOfRange(DirectoryId directory, int first, int last) const;
    [[nodiscard]] bool holdDirectories(const QModelIndex &parent, int first, int last) const;
    [[nodiscard]] QModelIndex folderOf(const ExpandedRows::Span &span) const;
    [[nodiscard]] QSet<QModelIndex> partialFolders() const;
    [[nodiscard]] std::vector<ExpandedRows::Span> withoutRows(const std::vector<ExpandedRows::Span> &spans,
                                                              const QSet<QModelIndex> &rows) const;
    [[nodiscard]] std::vector<ExpandedRows::Span> withoutEmptied(std::vector<ExpandedRows::Span> spans,
                                                                 QSet<QModelIndex> folders) const;

    KeyTreeModel &m_model;
    // For each directory with selected rows, the rows at which the selection begins and ends, in turn and in
    // ascending order. For example, {2, 5, 7, 8} are the rows 2, 3, 4 and 7.
    std::map<DirectoryId, std::vector<int>> m_bounds;
};

} // namespace etcdscope
