// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keyhistory/historymodel.h"

#include <QSplitter>

namespace etcdscope {

class NoteLine;
class RowTable;
class ValueChangeView;

/// The list of a History, and below it the diff of the selected change. Two selected versions of one key are
/// compared with each other. Every diff reads from older to newer.
class HistoryList final : public QSplitter
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistoryList)

public:
    HistoryList(KeySpace &keys, HistoryModel::Scope scope, QWidget *parent);

    [[nodiscard]] HistoryModel &model() const { return *m_model; }
    [[nodiscard]] RowTable &table() const { return *m_table; }
    /// For what the list lacks. It stands right below the list.
    [[nodiscard]] NoteLine &note() const { return *m_note; }
    /// Adds a widget to the row above the diff.
    void addTool(QWidget *tool);
    /// As in HistoryModel, but the selection and the rows on screen stay.
    void setVersions(const VersionRefs &versions);
    /// The row whose change is shown; -1 = none.
    [[nodiscard]] int chosenRow() const;
    void choose(int row);
    /// No more than `limit` of the selected rows, from the top.
    [[nodiscard]] QList<int> selectedRows(qsizetype limit) const;

signals:
    /// Another row is chosen, or its values have been read.
    void chosenChanged();

private:
    void showChosen();
    void showChange(int row, int olderRow);
    [[nodiscard]] QString titleOf(int row, int olderRow, const PastValue &after) const;

    const StoreFeatures m_features;
    HistoryModel *m_model;
    RowTable *m_table;
    NoteLine *m_note;
    NoteLine *m_cause;
    ValueChangeView *m_view;
    bool m_isReplacingRows = false;
};

} // namespace etcdscope
