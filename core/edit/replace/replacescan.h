// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/edit/replace/keyreplacer.h"
#include "core/keys/feed/rangescan.h"
#include "core/keys/query/batchmatcher.h"
#include "core/keys/search/rowfilter.h"

#include <QObject>

#include <deque>
#include <memory>
#include <optional>

namespace etcdscope {

class KeySpace;

/// The keys that Replace in Keys searches.
struct ReplaceScope
{
    KeyRanges ranges = {};
    QueryText query = {}; ///< only the keys that match it; empty = all
    RowFilter rows = {};
};

/// Reads the values of a scope once, and finds their matches on workers. It writes nothing. It sees the stage
/// and the drafts as they are when it is created. It starts from the event loop. Destroying it stops it.
class ReplaceScan final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplaceScan)

public:
    enum class State {
        Running,
        Complete,
        Stopped,  ///< by stop(), or after an error; see error()
        TooSlow,  ///< the regex has used up its time in one key
        TooLarge, ///< the results have reached TextReplacer::maxMatches or maxBytes
    };
    static constexpr qsizetype maxBytes = 256 * 1024 * 1024;

    /// `search` must be valid: TextReplacer::mistake() finds nothing in it.
    ReplaceScan(KeySpace &keys, const ReplaceScope &scope, const TextSearch &search,
                const std::optional<AccessRights> &rights);
    ~ReplaceScan() override;

    void stop() { finish(State::Stopped); }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    [[nodiscard]] qint64 keysRead() const { return m_keysRead; }

signals:
    /// Each list is sorted by key, but the lists arrive in any order.
    void matchesFound(const QList<etcdscope::KeyMatches> &keys);
    void finished();

private:
    struct Task
    {
        std::shared_ptr<const EntryBatch> batch = {};
        bool isStagedOnly = false; ///< the batch has keys that exist only on the stage
    };

    void startWaitingBatches();
    void searchBatch(const Task &task, const std::vector<QueryVerdict> &verdicts);
    void addResults(const QList<KeyMatches> &keys);
    void finish(State state, const std::optional<Error> &error = {});

    StopSource m_stopSource; // of all batches
    const std::shared_ptr<ReplaceContext> m_context;
    const std::shared_ptr<const RowFilter> m_rows;
    RangeScan m_scan;
    std::unique_ptr<BatchMatcher> m_filter;
    std::deque<Task> m_waiting;
    std::vector<Call<MatchedBatch>> m_filtering;
    int m_running = 0;
    bool m_isRead = false;
    State m_state = State::Running;
    std::optional<Error> m_error;
    qint64 m_keysRead = 0;
    qsizetype m_matches = 0;
    qsizetype m_bytes = 0;
};

} // namespace etcdscope
