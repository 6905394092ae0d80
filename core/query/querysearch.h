// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/keys/keymatcher.h"
#include "core/query/querymatcher.h"
#include "core/store/keyranges.h"
#include "core/values/valueline.h"

#include <QList>
#include <QObject>

#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

class KeyIndex;
class KeyStore;
class Leases;
class LiveFeed;

struct QueryLayout
{
    QList<QuerySubject> columns = {};
    std::optional<QuerySubject> groupedBy = {};
    QuerySubject sortedBy = {QuerySubject::Kind::Key};
    bool isDescending = false;
    bool isNatural = false; ///< names are ordered by compareNaturally(), not by their bytes

    bool operator==(const QueryLayout &) const = default;
};

/// The keys that a search finds by their names, whatever their values are.
struct QueryNames
{
    KeyPattern pattern = {};
    QByteArray prefix = {}; ///< restricts the whole search to the keys with this prefix
};

struct QueryGroup
{
    QueryCell name = {}; ///< has no text for the groups of keys whose field is missing or unknown
    qint64 first = 0;    ///< its first row
    qint64 count = 0;
    std::optional<qint64> bytes = {}; ///< the total size of its values; std::nullopt = not read yet
    bool isRest = false;              ///< the overflow group for all names beyond QuerySearch::maxGroups
};

struct QueryRow
{
    QByteArray key = {};
    qint64 modRevision = 0;
    /// For QueryLayout::columns. std::nullopt = not read yet, see QuerySearch::showRows().
    std::optional<std::vector<QueryCell>> cells = {};
    MatchingLine excerpt = {}; ///< the matching line of a plain-text search; loaded with the cells
    std::optional<ValueLine> preview = {}; ///< the start of the value, if there is no excerpt
};

/// Finds all keys that match a query, and keeps the result up to date. It uses the metadata in the index
/// where it can, and reads only the values of keys that may still match.
///
/// It stores the name of every match, but cells only for visible rows. Rows change only at
/// resultsOrStateChanged().
class QuerySearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QuerySearch)

public:
    /// Further group names share one overflow group, which comes before the group of keys without the field.
    static constexpr qsizetype maxGroups = 10'000;

    enum class State {
        Idle,
        Reading,  ///< the first pass is running, or a pass for a new layout
        Stopped,  ///< after stop(), or after a failure, see error()
        Complete, ///< all keys in the feed's ranges were searched
    };

    /// All are borrowed. `leases` null = the store has none. The index need not be complete.
    QuerySearch(KeyStore &store, KeyIndex &index, LiveFeed &feed, Leases *leases, QObject *parent = nullptr);
    ~QuerySearch() override;

    /// Forgets the old results. Plain text is only searched in values, and `names` adds the keys whose names
    /// match. Without `names`, an Empty or Mistaken query ends the search.
    void start(const Query &query, const FormatRules &rules, const QueryLayout &layout = {},
               const QueryNames &names = {});
    /// A new grouping, or a sort column that was not stored, reads the matches again. A new grouping also
    /// clears the rows at once.
    void setLayout(const QueryLayout &layout);
    void stop(); ///< stops immediately, and keeps the results so far
    void resume();
    /// Reads the cells of these rows. resultsOrStateChanged() follows.
    void showRows(const std::vector<qint64> &rows); ///< loads the cells of the first 1,000 of `rows`
    /// Whether start() would read the store for this query.
    [[nodiscard]] bool wouldRead(const Query &query) const;

    [[nodiscard]] const Query &query() const;
    [[nodiscard]] const QueryLayout &layout() const;
    [[nodiscard]] State state() const;
    [[nodiscard]] const std::optional<Error> &error() const;
    /// `matches` is rowCount(). The other counts are those of the last pass over all keys.
    [[nodiscard]] const QueryTally &tally() const;
    [[nodiscard]] qint64 expectedKeyCount() const; ///< keys to search in total; 0 = unknown
    [[nodiscard]] KeyRanges deniedRanges() const;  ///< the ranges that this user may not read
    [[nodiscard]] Position position() const;       ///< the results include all changes up to this position
    [[nodiscard]] Position searchedAt() const;     ///< the revision at which tally() was counted
    /// How many keys the running pass has read, and how many it will; 0 = unknown. Unlike tally(), it also
    /// counts a pass for another layout.
    [[nodiscard]] std::pair<qint64, qint64> progress() const;
    /// False while the results do not follow changes, because the watch is lost or has fallen behind.
    [[nodiscard]] bool isLive() const;

    [[nodiscard]] qint64 rowCount() const;
    [[nodiscard]] QueryRow row(qint64 row) const;
    [[nodiscard]] qint64 rowOf(const QByteArray &key) const; ///< -1 = it does not match
    /// In the order of their rows; none without QueryLayout::groupedBy.
    [[nodiscard]] const std::vector<QueryGroup> &groups() const;

signals:
    /// Emitted just before the rows or groups change. resultsOrStateChanged() follows synchronously.
    void aboutToChangeRows();
    /// Rows, cells, counts or the state have changed. At most some 20 times a second.
    void resultsOrStateChanged();

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
