// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/querysearch.h"
#include "core/keys/search/keymatcher.h"
#include "core/models/markedtext.h"
#include "ui/keys/browser/results/resultmodel.h"

#include <QByteArray>
#include <QList>
#include <QSet>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

class ConditionSearch;

/// The results of a condition as a table: the key, then the chosen columns. Each group has a header row, its
/// *head*, and can be folded. If there are many results, the groups start folded.
class ConditionModel final : public ResultModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConditionModel)

public:
    ConditionModel(KeySpace &keys, ConditionSearch &search, QObject *parent);

    [[nodiscard]] QByteArray keyAt(int row) const override;
    [[nodiscard]] qint64 revisionAt(int row) const;
    [[nodiscard]] Mark rowIdentityAt(int row) const override;
    [[nodiscard]] int rowOf(const Mark &mark) const override;
    void setVisibleRows(int first, int last) override;

    [[nodiscard]] bool isGroupHeader(int row) const override;
    [[nodiscard]] int countGroupHeaders(int first, int last) const override;
    [[nodiscard]] bool isFolded(int head) const override;
    void setFolded(int head, bool isFolded) override;

    [[nodiscard]] Order sortOrder() const override;
    void sortBy(int column) override;
    void setColumnRules(ColumnPolicy &columns, int width) const override;

    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void resetForNewSearch();
    void updateRows();
    void resetFolding();
    void chooseInitialFolding();
    void updateColumns();
    void findCommonFolder();
    void findNumberColumns();
    void collectHighlightPatterns(const QueryNode &node);
    [[nodiscard]] QuerySubject subjectAt(int column) const;
    [[nodiscard]] bool isGroupFolded(const QueryGroup &group) const;
    [[nodiscard]] qsizetype groupAt(int row) const;
    [[nodiscard]] qint64 resultAt(int row) const;
    [[nodiscard]] QVariant headData(int row, int role) const;
    [[nodiscard]] MarkedText textOf(const QueryRow &row, int column, bool withMarks) const;

    ConditionSearch &m_conditions;
    QuerySearch &m_search;
    QList<QuerySubject> m_columns;
    QList<QuerySubject> m_numberColumns; // columns of numbers, whose headers are right-aligned
    std::optional<QuerySubject> m_groupedBy;
    std::vector<int> m_heads;   // the header row of each group
    QSet<QByteArray> m_toggled; // ids of the groups whose folding differs from m_startsFolded
    bool m_startsFolded = false;
    bool m_isFoldingChosen = false;
    std::vector<std::pair<QuerySubject, KeyMatcher>> m_markers;
    QByteArray m_commonFolder;
};

} // namespace etcdscope
