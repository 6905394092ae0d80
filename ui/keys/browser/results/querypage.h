// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QWidget>

class QStackedWidget;

namespace etcdscope {

class ConditionModel;
class ConditionSearch;
class EmptyView;
class KeySpace;
class ResultPreview;
class ResultTable;

/// The results of a condition in the place of the tree: their table, and below it the matching lines of the
/// current key. The results of a former condition are greyed out, and nothing can be done with them.
class QueryPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryPage)

public:
    QueryPage(KeySpace &keys, ConditionSearch &search, QWidget *parent);

    [[nodiscard]] ResultTable &table() const { return *m_table; }
    /// Whether the table has rows, and they belong to the typed condition.
    [[nodiscard]] bool hasResults() const;
    /// Call this when the typed condition has changed.
    void showSearchState();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void updatePreview();

    ConditionSearch &m_search;
    QStackedWidget *m_stack;
    EmptyView *m_empty;
    ConditionModel *m_model;
    ResultTable *m_table;
    ResultPreview *m_preview;
};

} // namespace etcdscope
