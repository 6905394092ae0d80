// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/models/markedtext.h"
#include "ui/keys/browser/results/resultmodel.h"

namespace etcdscope {

class SearchResults;

/// The matches of plain text as a table: the key, and the line of the value that matches. If the value does
/// not match, the row has the preview that the tree shows.
class MatchModel final : public ResultModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MatchModel)

public:
    enum Column { KeyColumn, ValueColumn, ColumnCount };

    MatchModel(KeySpace &keys, SearchResults &results, QObject *parent);

    [[nodiscard]] QByteArray keyAt(int row) const override;
    [[nodiscard]] int rowOf(const Mark &mark) const override;
    void setVisibleRows(int first, int last) override;

    [[nodiscard]] bool showsValues() const override;
    [[nodiscard]] Order sortOrder() const override;
    void sortBy(int column) override;
    void setColumnRules(ColumnPolicy &columns, int width) const override;

    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void updateRows();
    [[nodiscard]] MarkedText textOf(const QModelIndex &index) const;

    SearchResults &m_results;
    int m_longestName = 0; // in bytes, among the first rows; never shrinks during a search
};

} // namespace etcdscope
