// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/history/historymodel.h"

#include <QSet>
#include <QSplitter>

#include <optional>
#include <vector>

namespace etcdscope {

class NoteLine;
class ReviewPage;
class RowTable;
class ValueChangeView;

/// The list of a History, and below it the combined diff of the selected changes. A heading stands for the
/// changes below it. Every diff reads from older to newer.
class HistoryList final : public QSplitter
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistoryList)

public:
    /// More changes are not compared or reverted at once.
    static constexpr size_t maxSelected = 20'000;
    using RowIds = QSet<HistoryModel::RowId>;

    HistoryList(KeySpace &keys, QWidget *parent);

    [[nodiscard]] HistoryModel &model() const { return *m_model; }
    [[nodiscard]] RowTable &table() const { return *m_table; }
    /// For what the list lacks. It stands right below the list.
    [[nodiscard]] NoteLine &note() const { return *m_note; }
    /// See HistoryModel::setSource().
    void setSource(const ChangeSource *source);
    /// As in HistoryModel, but the selection and the rows on screen stay.
    void setChanges(const std::vector<HistoryModel::Change> &changes);

    /// The rows of the selected changes, newest first and without headings. Of too many, it has
    /// maxSelected + 1.
    [[nodiscard]] const std::vector<int> &selectedRows() const { return m_selected; }
    /// The keys of selectedRows(), each once.
    [[nodiscard]] const QByteArrayList &selectedKeys() const { return m_selectedKeys; }
    /// The only selected change, or else -1.
    [[nodiscard]] int chosenRow() const { return m_selected.size() == 1 ? m_selected.front() : -1; }
    /// The selected changes, with the states that are known without asking the store.
    [[nodiscard]] KeyChanges selectedChanges() const;
    [[nodiscard]] const RowIds &selectedIds() const { return m_selectedIds; }
    /// Selects those of the rows that are listed. Returns the first one, or -1.
    int selectIds(const RowIds &ids);
    void selectRows(int first, int last);

signals:
    /// Other rows are selected, or the values of chosenRow() have been read.
    void selectionUpdated();

private:
    void updateSelection();
    [[nodiscard]] bool isOneSpanOfKey() const;
    void showSelection();
    void showChange(int row, int oldestRow);
    void showCombinedDiff();
    [[nodiscard]] QString titleOf(int row, int oldestRow, const PastValue &after) const;
    [[nodiscard]] QString selectionTitle() const;

    KeySpace &m_keys;
    const StoreFeatures m_features;
    HistoryModel *m_model;
    RowTable *m_table;
    NoteLine *m_note;
    NoteLine *m_cause;
    ValueChangeView *m_view;
    ReviewPage *m_review; // takes the place of m_view for a combined diff
    std::vector<int> m_selected;
    QByteArrayList m_selectedKeys;              // each command asks for them at every change of a key
    RowIds m_selectedIds;                       // with headings
    std::optional<HistoryModel::RowId> m_topId; // empty while the list shows its newest row
    Call<KeyChanges> m_combining;
    bool m_isReplacingRows = false;
};

} // namespace etcdscope
