// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytree.h"
#include "core/keys/query/leasedeadlines.h"
#include "core/keys/query/rowcells.h"

#include <QList>
#include <QObject>
#include <QString>

namespace etcdscope {

class ConditionSearch;
class KeySpace;

/// Detects columns that the user has added but that no result has a field for, such as a mistyped path. The
/// search only samples values, so for a field that the sample lacks, up to `maxRows` results are read.
class ColumnCheck final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ColumnCheck)

public:
    static constexpr qint64 maxRows = 1'000;

    ColumnCheck(KeySpace &keys, ConditionSearch &search, QObject *parent);

    /// "No result has the field data.usrname. Did you mean data.username?" Empty until that is known.
    [[nodiscard]] const QString &missingFieldsWarning() const { return m_sentences; }

signals:
    void changed();

private:
    void checkColumns();
    [[nodiscard]] QList<QuerySubject> unconfirmedColumns() const;
    [[nodiscard]] QString missingSentences(const QuerySubject &column, qint64 checked) const;

    KeySpace &m_keys;
    ConditionSearch &m_search;
    LeaseDeadlines m_noDeadlines{nullptr};
    RowCells m_cells;
    QList<QuerySubject> m_columns; // the columns that m_cells reads
    QList<QuerySubject> m_present; // the columns that some result of this search has
    QString m_sentences;
};

} // namespace etcdscope
