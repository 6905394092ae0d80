// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/batchpacer.h"
#include "core/keys/query/hitlist.h"
#include "core/keys/query/leasedeadlines.h"
#include "core/keys/query/queryfollower.h"
#include "core/keys/query/querypass.h"
#include "core/keys/query/queryplan.h"
#include "core/keys/query/rowcells.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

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

    [[nodiscard]] const Query &query() const { return m_plan.query; }
    [[nodiscard]] const QueryLayout &layout() const { return m_layout; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// `matches` is rowCount(). The other counts are those of the last pass over all keys.
    [[nodiscard]] const QueryTally &tally() const { return m_tally; }
    [[nodiscard]] qint64 expectedKeyCount() const; ///< keys to search in total; 0 = unknown
    [[nodiscard]] KeyRanges deniedRanges() const;  ///< the ranges that this user may not read
    /// The results include all changes up to this position.
    [[nodiscard]] Position position() const { return m_position; }
    [[nodiscard]] Position searchedAt() const; ///< the revision at which tally() was counted
    /// How many keys the running pass has read, and how many it will; 0 = unknown. Unlike tally(), it also
    /// counts a pass for another layout.
    [[nodiscard]] std::pair<qint64, qint64> progress() const;
    /// False while the results do not follow changes, because the watch is lost or has fallen behind.
    [[nodiscard]] bool isLive() const;

    [[nodiscard]] qint64 rowCount() const { return qint64(m_table->byName.size()); }
    [[nodiscard]] QueryRow row(qint64 row) const;
    [[nodiscard]] qint64 rowOf(const QByteArray &key) const; ///< -1 = it does not match
    /// In the order of their rows; none without QueryLayout::groupedBy.
    [[nodiscard]] const std::vector<QueryGroup> &groups() const { return m_table->groups; }

signals:
    /// Emitted just before the rows or groups change. resultsOrStateChanged() follows synchronously.
    void aboutToChangeRows();
    /// Rows, cells, counts or the state have changed. At most some 20 times a second.
    void resultsOrStateChanged();

private:
    static constexpr qint64 reportInterval = 50; // the usual time between two resultsOrStateChanged(), in ms

    /// Why the current pass runs: the initial search, changed keys, or a new sort order or grouping.
    enum class Purpose { First, Changes, Layout };

    void cancelWork();
    void restartSearch();
    void scheduleRestart();
    void startPass(Purpose why, std::optional<std::vector<QByteArray>> keys);
    void addPassResults(const Judged &part);
    void endPass();
    void handlePassError(const Error &failure);
    void publishResultsSoon(qint64 interval = reportInterval);
    void publishProgress();
    void publishResultsIfUiIsReady();
    void publishResults();
    void loadShownCells();
    [[nodiscard]] bool isWorkDone() const { return !m_pass && !m_hits.isBusy(); }
    /// Whether to publish without delay, because the first rows or the final result are ready.
    [[nodiscard]] bool mustPublishNow() const
    {
        return (m_table->byName.empty() && !m_hits.table()->byName.empty()) ||
               (m_state == State::Reading && isWorkDone());
    }

    LeaseDeadlines m_deadlines;
    const QuerySources m_sources;
    QueryPlan m_plan;
    QueryLayout m_layout;
    State m_state = State::Idle;
    std::optional<Error> m_error;
    KeyRanges m_refused; // the ranges that the server has denied to this search, although the feed has them
    std::unique_ptr<QueryPass> m_pass;
    Purpose m_purpose = Purpose::First;
    QueryTally m_tally;
    std::pair<qint64, qint64> m_layoutProgress;
    QueryTally m_nextTally;   // replaces `m_tally` when a repeated pass over all keys ends
    bool m_hasFailed = false; // the pass has failed, and is being retried
    Position m_position;
    Position m_passPosition;
    Position m_tallyPosition;
    QueryFollower m_follower;
    HitList m_hits;
    std::shared_ptr<const HitTable> m_table; // the published rows
    bool m_holdsRows = false; // `m_table` keeps the old rows until the pass for a new sort order is complete
    RowCells m_cells;
    std::vector<qint64> m_shownRows;
    QElapsedTimer m_sinceBegan;
    QElapsedTimer m_sincePublished;
    BatchPacer m_pacer;
    QTimer m_publishing;
    QTimer m_retrying;
    QTimer m_restarting;
};

} // namespace etcdscope
