// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/leasedeadlines.h"
#include "core/keys/query/querysearch.h"
#include "core/keys/query/rowcells.h"
#include "core/keys/search/keysearch.h"
#include "core/keys/search/prefixsearch.h"
#include "core/models/markedtext.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QHash>
#include <QObject>
#include <QTimer>

#include <optional>

namespace etcdscope {

class KeySpace;

/// The keys that a search for plain text has found, each of them once. They come from up to two searches:
/// - The quick search has the first 10,000 names, in byte order or by rank. It searches the loaded keys, or
///   asks the server for a prefix.
/// - The full search has every key that matches by name or by value. It only runs if values are searched or
///   the user sorts, and its rows replace the others when it is complete.
class SearchResults final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SearchResults)

public:
    enum class Source { Loaded, Server };

    explicit SearchResults(KeySpace &keys, QObject *parent = nullptr);

    /// Searches the names for `names`, and the values for `values`, which is never read as a condition. Both
    /// may be empty. The old rows stay until the first results are there. If `names` is invalid, nothing
    /// changes, and the error is returned.
    std::optional<KeyMatcher::Fault> start(const KeyPattern &names, QueryText values = {});
    /// Asks the server for all keys with this prefix, loaded or not, and shows them.
    void searchServer(const QByteArray &prefix);
    /// Switches from the results of searchServer() back to the matches among the loaded keys.
    void showMatchesInLoadedKeys();
    void cancelServerSearch();
    /// Sorts all matches by their keys or values. The order holds until another search starts.
    void sortBy(QuerySubject::Kind subject, bool isDescending);

    [[nodiscard]] Source source() const { return m_source; }
    [[nodiscard]] const KeySearch &loadedKeySearch() const { return m_search; }
    [[nodiscard]] const PrefixSearch &serverSearch() const { return m_server; }
    [[nodiscard]] QuerySearch &fullSearch() { return m_full; }
    [[nodiscard]] const QuerySearch &fullSearch() const { return m_full; }
    [[nodiscard]] bool searchesValues() const { return !m_valueText.isEmpty(); }
    [[nodiscard]] const std::optional<QueryLayout> &order() const { return m_order; }
    /// Whether the quick search is still running.
    [[nodiscard]] bool isSearching() const;
    /// Whether the rows are those of the full search, so that no match is left out.
    [[nodiscard]] bool listsAllMatches() const { return m_listsAll; }
    [[nodiscard]] bool hasMatches() const { return !m_isOutdated && rowCount() > 0; }

    [[nodiscard]] int rowCount() const;
    [[nodiscard]] QByteArray keyAt(int row) const;        ///< empty if there is no such row
    [[nodiscard]] int rowOf(const QByteArray &key) const; ///< -1 = it is not listed
    [[nodiscard]] MarkedText markedName(const QByteArray &key) const;
    /// Whether the key's value is known to match. If its name matches too, only visible rows are known.
    [[nodiscard]] bool matchesByValue(const QByteArray &key) const;

    /// Sets whether rows also show a preview of values that do not match. The default is true.
    void setShowsPreviews(bool showsPreviews);
    [[nodiscard]] bool showsValues() const { return m_showsPreviews || searchesValues(); }
    /// Reads these rows' values after a moment if needed, and forgets all others. rowsChanged() follows.
    void setVisibleRows(int first, int last);
    /// Returns the matching excerpt or the preview of the value. Only visible rows have one.
    [[nodiscard]] QueryRow valueOf(const QByteArray &key) const;

signals:
    void searchRestarted();
    /// Emitted before the rows change. rowsChanged() follows before control returns to the event loop.
    void aboutToChangeRows();
    /// The rows, or the values on screen, may have changed.
    void rowsChanged();
    /// The rows, the counts or the source have changed, or a search has ended. It comes after rowsChanged().
    void searchProgressed();

private:
    void followKeys();
    void restart(Source source);
    void startFullSearch();
    void listFoundNames();
    void publishRows();
    void reloadFormatRules();
    void resetValues();
    void readShownValues();
    void listFirstMatches();
    [[nodiscard]] bool isFullSearchListable() const;
    [[nodiscard]] QByteArrayList firstRowsOfFullSearch() const;

    KeySpace &m_space;
    KeySearch m_search;
    PrefixSearch m_server;
    QuerySearch m_full;
    Source m_source = Source::Loaded;
    QueryText m_valueText;
    FormatRules m_rules;
    std::optional<QueryLayout> m_order;

    QByteArrayList m_rows;                       // unused while m_listsAll is set
    mutable QHash<QByteArray, int> m_rowNumbers; // an index of m_rows, which rowOf() builds on demand
    bool m_listsAll = false;
    bool m_isOutdated = false; // the rows still belong to the previous search
    bool m_hasNewFullRows = false;
    bool m_hasAllKeys; // whether the feed was complete when it last reported

    LeaseDeadlines m_noDeadlines{nullptr};
    RowCells m_values;
    QByteArrayList m_shownKeys;
    QTimer m_rest;
    bool m_showsPreviews = true;
};

} // namespace etcdscope
