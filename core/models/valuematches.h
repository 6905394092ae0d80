// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querysearch.h"

#include <QAbstractTableModel>
#include <QByteArrayList>

namespace etcdscope {

/// The first keys whose values contain a plain text, with the part of each value that matches. Rows are in
/// byte order of the keys and follow the search. Excerpts and sizes come after showRows().
///
/// Roles: KeyTreeModel::KeyBytesRole for the key, SearchResults::MarksRole for the matching part of the text.
class ValueMatches final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueMatches)

public:
    static constexpr int maxRows = 1'000;

    enum Column {
        KeyColumn,
        ValueColumn,
        SizeColumn, ///< qlonglong: bytes of the value
        ColumnCount,
    };

    /// The search is borrowed.
    explicit ValueMatches(QuerySearch &search, QObject *parent = nullptr);

    /// Searches the values for `text`, which is not read as a condition. An empty text ends the search.
    void start(QueryText text, const FormatRules &rules);
    [[nodiscard]] QuerySearch &search() const { return m_search; }

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

private:
    void follow();

    QuerySearch &m_search;
    QByteArrayList m_keys;
};

} // namespace etcdscope
