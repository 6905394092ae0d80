// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/keybatches.h"
#include "core/keys/query/matcherpool.h"
#include "core/keys/query/queryplan.h"

#include <QHash>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Loads the cells of the visible result rows, from the index if possible, and otherwise from the store. When
/// a key changes, its old cells stay until the new ones arrive.
class RowCells final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowCells)

public:
    explicit RowCells(const QuerySources &sources);
    ~RowCells() override;

    /// Forgets all rows. With `hasPreviews`, a row without an excerpt gets a preview of its value.
    void reset(const QueryPlan &plan, const QList<QuerySubject> &columns, bool hasPreviews = false);
    /// Loads the cells of these rows, and forgets all others. It uses only their keys and revisions.
    void setVisibleRows(const std::vector<QueryRow> &rows);
    /// Copies the loaded cells, excerpt and preview into `row`. Does nothing for a row that is not visible.
    void fillRow(QueryRow &row) const;

signals:
    void visibleCellsChanged();

private:
    struct Shown
    {
        QueryRow row = {};
        bool isDue = true;
        bool isTimed = false;
    };
    using Rows = std::vector<Shown>;

    void loadOutdatedCells();
    void computeCells(NamedKeyReader::Batch entries, bool hasValues);
    void storeCells(const Result<Rows> &rows);

    const QuerySources m_sources;
    QList<QuerySubject> m_columns;
    KeyNeeds m_needs;
    bool m_hasExcerpts = false;
    std::optional<FormatRules> m_previewRules; // std::nullopt = no previews
    QHash<QByteArray, Shown> m_rows;
    std::vector<QByteArray> m_keys;    // the keys of m_rows, in display order
    QHash<QByteArray, qint64> m_asked; // each row's mod revision at the time its cells were requested
    NamedKeyReader m_reader;
    std::unique_ptr<MatcherPool> m_pool;
    Call<NamedKeyReader::Batch> m_reading;
    Call<Rows> m_making;
    QTimer m_again; // refreshes TTL cells, and retries after an error
};

} // namespace etcdscope
