// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/columncheck.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/keys/query/queryplan.h"
#include "core/keys/query/querysearch.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/text/query/querysentences.h"

#include <QStringList>

#include <algorithm>
#include <utility>
#include <vector>

namespace etcdscope {

ColumnCheck::ColumnCheck(KeySpace &keys, ConditionSearch &search, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_search(search)
    , m_cells({keys.store(), keys.index(), keys.feed(), m_noDeadlines})
{
    connect(&search, &ConditionSearch::restarted, this, [this] { m_present.clear(); });
    connect(&search, &ConditionSearch::changed, this, &ColumnCheck::checkColumns);
    connect(&m_cells, &RowCells::visibleCellsChanged, this, &ColumnCheck::checkColumns);
    connect(&keys.feed(), &QObject::destroyed, this, [this] { // stop reading: the store is going too
        m_search.disconnect(this);
        m_cells.reset({}, {});
    });
}

/// Returns the columns that the user has added and that no result is known to have. Fields that the query
/// uses are left out, because the status line already warns if those are missing.
QList<QuerySubject> ColumnCheck::unconfirmedColumns() const
{
    const QuerySearch &search = m_search.search();
    if (!m_search.hasChosenColumns() || search.state() != QuerySearch::State::Complete)
        return {};
    QList<QuerySubject> columns = m_search.layout().columns;
    columns.removeIf([&](const QuerySubject &column) {
        const bool isPlainField =
            column.kind == QuerySubject::Kind::Field && kubectlHeading(column.path).isEmpty();
        return !isPlainField || m_present.contains(column) || search.query().subjects().contains(column) ||
               search.tally().found.find(column.path).count > 0;
    });
    return columns;
}

void ColumnCheck::checkColumns()
{
    const QuerySearch &search = m_search.search();
    if (const QList<QuerySubject> columns = unconfirmedColumns();
        std::exchange(m_columns, columns) != columns)
        m_cells.reset(QueryPlan::of(search.query(), m_keys.preferences().rules(), {}), columns);
    std::vector<QueryRow> rows;
    for (qint64 row = 0; !m_columns.isEmpty() && row < std::min(search.rowCount(), maxRows); ++row) {
        const QueryRow result = search.row(row);
        rows.push_back({.key = result.key, .modRevision = result.modRevision});
    }
    m_cells.setVisibleRows(rows);
    for (QueryRow &row : rows)
        m_cells.fillRow(row);

    QStringList sentences;
    for (qsizetype i = 0; i < m_columns.size(); ++i) {
        qint64 lacking = 0;
        for (const QueryRow &row : rows) {
            if (row.cells && (*row.cells)[size_t(i)].text) {
                m_present += m_columns[i];
                return checkColumns();
            }
            lacking += row.cells && !(*row.cells)[size_t(i)].obstacle ? 1 : 0;
        }
        if (lacking > 0)
            sentences += missingSentences(m_columns[i], lacking);
    }
    const bool isRead = std::ranges::all_of(rows, [](const QueryRow &row) { return row.cells.has_value(); });
    // Keep the old sentences until all rows are read, so that the status line does not flicker.
    if (const QString text = sentences.join(u' '); isRead && std::exchange(m_sentences, text) != text)
        emit changed();
}

QString ColumnCheck::missingSentences(const QuerySubject &column, qint64 checked) const
{
    const QString missing =
        checked == m_search.search().rowCount()
            ? tr("No result has the field %1.").arg(column.text())
            : tr("The field %1 is not in the %Ln result(s) checked for it.", nullptr, int(checked))
                  .arg(column.text());
    QStringList names;
    const QList<FieldPath> nearest = m_search.catalog().similarPaths(column.path);
    for (const FieldPath &path : nearest) {
        if (path != column.path)
            names += QuerySubject{QuerySubject::Kind::Field, path}.text();
    }
    return (missing + u' ' + didYouMeanSentence(names)).trimmed();
}

} // namespace etcdscope
