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

/// The columns, the groups and the order of results.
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
    QByteArray prefix = {}; ///< the search reads only the keys that begin with it
};

struct QueryGroup
{
    QueryCell name = {}; ///< keys that lack it, and those with each obstacle, have a group without a text
    qint64 first = 0;    ///< its first row
    qint64 count = 0;
    std::optional<qint64> bytes = {}; ///< of its values; std::nullopt = they are not read yet
    bool isRest = false; ///< it has all keys whose names got no group, see QuerySearch::maxGroups
};

struct QueryRow
{
    QByteArray key = {};
    qint64 modRevision = 0;
    /// For QueryLayout::columns. std::nullopt = not read yet, see QuerySearch::showRows().
    std::optional<std::vector<QueryCell>> cells = {};
    MatchingLine excerpt = {};             ///< of plain text; it comes with the cells
    std::optional<ValueLine> preview = {}; ///< instead of an excerpt, see RowCells::reset()
};

/// All keys that match a query, kept true while they change. A query on facts that the index has reads no
/// value. Otherwise it reads the values in bounded parts, only where the facts leave a match possible.
///
/// It keeps the name of every match, but cells only for the rows on screen. Rows change only in progressed().
class QuerySearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QuerySearch)

public:
    /// Further names share one group, which comes before that of the keys without the field.
    static constexpr qsizetype maxGroups = 10'000;

    enum class State {
        Idle,
        Reading,  ///< the first pass, or one for another layout
        Stopped,  ///< by stop(), or by error()
        Complete, ///< all keys of the feed's ranges were judged
    };

    /// All are borrowed. `leases` null = the store has none. The index need not be complete.
    QuerySearch(KeyStore &store, KeyIndex &index, LiveFeed &feed, Leases *leases, QObject *parent = nullptr);
    ~QuerySearch() override;

    /// Forgets the old results. Plain text is only searched in values, and `names` adds the keys whose names
    /// match. Without `names`, an Empty or Mistaken query ends the search.
    void start(const Query &query, const FormatRules &rules, const QueryLayout &layout = {},
               const QueryNames &names = {});
    /// Groups or an order by something that was not kept read the matches again. Other groups begin without
    /// rows, at once.
    void setLayout(const QueryLayout &layout);
    void stop(); ///< at once; the results stay
    void resume();
    /// Reads the cells of these rows. progressed() follows.
    void showRows(qint64 first, qint64 last);
    void showRows(const std::vector<qint64> &rows); ///< at most 1,000
    /// Whether start() would read the store for this query.
    [[nodiscard]] bool wouldRead(const Query &query) const;

    [[nodiscard]] const Query &query() const;
    [[nodiscard]] const QueryLayout &layout() const;
    [[nodiscard]] State state() const;
    [[nodiscard]] const std::optional<Error> &error() const;
    /// `matches` is rowCount(). The other counts are those of the last pass over all keys.
    [[nodiscard]] const QueryTally &tally() const;
    [[nodiscard]] qint64 expected() const;     ///< keys that the pass will look at; 0 = unknown
    [[nodiscard]] KeyRanges denied() const;    ///< what the server has refused to this user
    [[nodiscard]] Position position() const;   ///< up to which the results are true
    [[nodiscard]] Position searchedAt() const; ///< of the pass that tally() counts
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
    /// progressed() follows in the same turn, with other rows or groups.
    void aboutToChangeRows();
    /// Rows, cells, counts or the state have changed. At most some 20 times a second.
    void progressed();

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
