// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/keysearch.h"
#include "core/keys/prefixsearch.h"
#include "core/models/keytreemodel.h"
#include "core/models/markedtext.h"

#include <QAbstractTableModel>
#include <QByteArray>

#include <array>
#include <vector>

namespace etcdscope {

class KeySpace;

/// The keys that a search found, with the columns and roles of KeyTreeModel. There are two kinds of results:
/// - loaded keys that match a pattern; the rows follow changes of the keys;
/// - keys that the server returned for a prefix, as they were at one revision.
///
/// There are at most 10,000 rows. They arrive in batches. When results change, only rows that differ change.
class SearchResults final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SearchResults)

public:
    enum class Source { Loaded, Server };
    enum Role {
        MarksRole = Qt::UserRole + 100, ///< QList<TextRange>: the matching parts of the name
        NotLoadedRole,                  ///< bool: returned by the server, not in the index
    };

    explicit SearchResults(KeySpace &keys, QObject *parent = nullptr);

    /// Searches the loaded keys. The old rows stay until the first results are there. If the pattern is
    /// invalid, nothing changes, and the error is returned.
    std::optional<KeyMatcher::Fault> setPattern(const KeyPattern &pattern);
    /// Asks the server for all keys with this prefix, loaded or not, and shows them.
    void searchServer(const QByteArray &prefix);
    /// Shows the results for the pattern again, after searchServer().
    void showLoaded();

    [[nodiscard]] Source source() const { return m_source; }
    [[nodiscard]] const KeySearch &search() const { return m_search; }
    [[nodiscard]] const PrefixSearch &server() const { return m_server; }
    void cancelServer();
    /// Whether more rows may still arrive.
    [[nodiscard]] bool isSearching() const;
    [[nodiscard]] QByteArray keyAt(int row) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    bool setHeaderData(int section, Qt::Orientation orientation, const QVariant &value, int role) override;

signals:
    /// The rows, the counts or the source have changed, or a search has ended.
    void progressed();

private:
    struct Facts;

    void leaveServer();
    void takeHits();
    void takeEntries();
    void replaceChanged(const std::vector<KeyHit> &hits);
    [[nodiscard]] Facts factsOf(int row) const;
    [[nodiscard]] QList<TextRange> marksOf(int row) const;

    KeySpace &m_space;
    KeySearch m_search;
    PrefixSearch m_server;
    Source m_source = Source::Loaded;
    bool m_fresh = false; // the rows still belong to the previous pattern
    std::vector<KeyHit> m_hits;
    int m_serverRows = 0; // how many entries of m_server are rows
    std::array<QVariant, KeyTreeModel::ColumnCount> m_headers;
};

} // namespace etcdscope
