// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/leasedeadlines.h"
#include "core/query/querytree.h"
#include "core/query/rowcells.h"

#include <QList>
#include <QObject>
#include <QString>

namespace etcdscope {

class ConditionSearch;
class KeySpace;

/// Finds the columns that the user has added and that no result has. The sample of the search proves that a
/// field is there, but not that it is missing. So the results are read for the columns that the sample lacks.
class ColumnCheck final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ColumnCheck)

public:
    static constexpr qint64 maxRows = 1'000;

    /// Both are borrowed.
    ColumnCheck(KeySpace &keys, ConditionSearch &search, QObject *parent);

    /// "No result has the field data.usrname. Did you mean data.username?" Empty until that is known.
    [[nodiscard]] const QString &sentences() const { return m_sentences; }

signals:
    void changed();

private:
    void follow();
    [[nodiscard]] QList<QuerySubject> doubtfulColumns() const;
    [[nodiscard]] QString missingSentences(const QuerySubject &column, qint64 checked) const;

    KeySpace &m_keys;
    ConditionSearch &m_search;
    LeaseDeadlines m_noDeadlines{nullptr};
    RowCells m_cells;
    QList<QuerySubject> m_columns; // of m_cells
    QList<QuerySubject> m_present; // some result of this search has them
    QString m_sentences;
};

} // namespace etcdscope
