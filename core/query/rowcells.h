// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/keybatches.h"
#include "core/query/matcherpool.h"
#include "core/query/queryplan.h"

#include <QHash>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// The cells of the results on screen: from the index where that has them, and else from the store. The cells
/// of a key that has changed stay until the new ones are there.
class RowCells final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowCells)

public:
    explicit RowCells(const QuerySources &sources);
    ~RowCells() override;

    /// Forgets all rows. With `hasPreviews`, a row without an excerpt gets the line that the tree shows.
    void reset(const QueryPlan &plan, const QList<QuerySubject> &columns, bool hasPreviews = false);
    /// Takes the key and the revision of each row, and forgets all other rows.
    void show(const std::vector<QueryRow> &rows);
    /// Gives `row` its cells and its excerpt, if they are there.
    void fill(QueryRow &row) const;

signals:
    void changed();

private:
    struct Shown
    {
        QueryRow row = {};
        bool isDue = true;
        bool isTimed = false;
    };
    using Rows = std::vector<Shown>;

    void readNext();
    void make(NamedKeyReader::Batch entries, bool hasValues);
    void take(const Result<Rows> &rows);

    const QuerySources m_sources;
    QList<QuerySubject> m_columns;
    KeyNeeds m_needs;
    bool m_hasExcerpts = false;
    std::optional<FormatRules> m_previewRules; // std::nullopt = no previews
    QHash<QByteArray, Shown> m_rows;
    std::vector<QByteArray> m_keys;    // of m_rows, from the top
    QHash<QByteArray, qint64> m_asked; // the revisions of the rows when they were asked for
    NamedKeyReader m_reader;
    std::unique_ptr<MatcherPool> m_pool;
    Call<NamedKeyReader::Batch> m_reading;
    Call<Rows> m_making;
    QTimer m_again; // for times that run out, and after an error
};

} // namespace etcdscope
