// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/models/expandedrows.h"
#include "core/models/keytreemodel.h"

#include <QHash>
#include <QItemSelectionModel>
#include <QModelIndex>
#include <QSet>

#include <vector>

namespace etcdscope {

/// The selection of a KeyTreeView: whole rows in ranges, one or few for each directory, however many rows.
///
/// A row that comes amid selected ones is not selected, unless it comes amid more than `mostExact`: those
/// were taken as a whole, and it joins them. What it would cost to keep each such row apart is why this is
/// not a plain QItemSelectionModel: that splits a range for every row that comes or goes inside it, and every
/// range makes every later change of the model dearer.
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
    static constexpr int mostExact = 1'000;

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
    struct Range
    {
        int first;
        int last;
    };
    using Ranges = QHash<DirectoryId, std::vector<Range>>; // in order, apart from each other

    [[nodiscard]] const Ranges &ranges() const;
    [[nodiscard]] bool holdDirectories(const QModelIndex &parent, int first, int last) const;
    [[nodiscard]] QModelIndex folderOf(const ExpandedRows::Span &span) const;
    [[nodiscard]] QSet<QModelIndex> partialFolders() const;
    [[nodiscard]] std::vector<ExpandedRows::Span> withoutRows(const std::vector<ExpandedRows::Span> &spans,
                                                              const QSet<QModelIndex> &rows) const;
    [[nodiscard]] std::vector<ExpandedRows::Span> withoutEmptied(std::vector<ExpandedRows::Span> spans,
                                                                 QSet<QModelIndex> folders) const;

    KeyTreeModel &m_model;
    // What is selected as plain numbers: a QItemSelection is asked for by walking through all of it.
    mutable Ranges m_ranges;
    mutable bool m_stale = false;
};

} // namespace etcdscope
