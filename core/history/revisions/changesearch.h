// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/history/revisions/keychange.h"
#include "core/keys/query/filtermatcher.h"

#include <QDeadlineTimer>
#include <QObject>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeySpace;

/// Matches a list of changes against a query: their keys, and their values before and after. It reads the
/// values in batches from the end of the list, where the newest changes are, and keeps only the verdicts.
class ChangeSearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeSearch)

public:
    enum class Match : quint8 {
        No, ///< or not searched yet
        Yes,
        Begins, ///< the key matches after the change, and did not before
        Ends,   ///< the key matched before the change, and does not after
    };
    using ChangeAt = std::function<KeyChange(size_t)>;

    /// `keys` is borrowed. `changeAt` is called from the event loop.
    ChangeSearch(KeySpace &keys, ChangeAt changeAt, QObject *parent);

    /// These two begin anew. `oldest` is for readStates().
    void setQuery(const Query &query);
    void setChanges(size_t count, qint64 oldest = 1);
    void appendChanges(size_t count);
    void stop();
    /// Goes on after stop() or an error.
    void resume();

    /// Without a query, everything matches.
    [[nodiscard]] Match matchOf(size_t change) const;
    [[nodiscard]] bool hasQuery() const { return m_outcome.query.kind() != Query::Kind::Empty; }
    [[nodiscard]] bool isSearching() const { return m_work.isActive(); }
    [[nodiscard]] bool isComplete() const { return !hasQuery() || searchedCount() == m_matches.size(); }
    [[nodiscard]] size_t searchedCount() const { return m_end - m_begin; }
    /// The first change of the list that was searched.
    [[nodiscard]] size_t firstSearched() const { return m_begin; }
    [[nodiscard]] const FilterOutcome &outcome() const { return m_outcome; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

signals:
    /// At most four times a second, and when the search ends. Never emitted from a function of this class.
    void progressed(bool hasOtherMatches);

private:
    struct Verdict
    {
        Match byQuery = Match::No;
        Match byText = Match::No;
    };
    struct Batch
    {
        std::vector<Verdict> verdicts = {};
        std::vector<FilterVerdict> counted = {};
        QueryTally tally = {};
        qsizetype bytes = 0;
    };

    [[nodiscard]] static Batch matchBatch(const KeyChanges &changes, FilterMatcher &matcher);
    void searchNextBatch();
    void addBatch(size_t first, size_t count, const Result<Batch> &batch);

    KeySpace &m_keys;
    const ChangeAt m_changeAt;
    FilterOutcome m_outcome;
    StopSource m_stopSource;                  // of m_matcher
    std::shared_ptr<FilterMatcher> m_matcher; // lent to one worker at a time
    std::vector<Verdict> m_matches;
    size_t m_begin = 0; // the changes from here up to m_end are searched
    size_t m_end = 0;
    size_t m_batchSize = 0;
    qint64 m_oldest = 1;
    bool m_isStopped = false;
    bool m_hasOtherMatches = false; // since the last signal
    std::optional<Error> m_error;
    QDeadlineTimer m_nextSignal;
    Call<Batch> m_work;
};

} // namespace etcdscope
