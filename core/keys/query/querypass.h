// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/rangescan.h"
#include "core/keys/query/findings.h"
#include "core/keys/query/keybatches.h"
#include "core/keys/query/matcherpool.h"
#include "core/keys/query/queryplan.h"

#include <QObject>
#include <QTimer>

#include <deque>
#include <list>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Matches a set of keys once. It first tries the metadata in the index, and then reads the undecided keys
/// from the store. Workers match them in bounded batches. Every signal comes from the event loop.
class QueryPass final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryPass)

public:
    /// Starts a pass over all keys in `ranges`. It reports only the matches.
    QueryPass(const QuerySources &sources, QueryPlan plan, const KeyRanges &ranges);
    /// Starts a pass over `keys`. It also reports the keys that do not match or were deleted.
    QueryPass(const QuerySources &sources, QueryPlan plan, std::vector<QByteArray> keys);
    ~QueryPass() override;

    /// Cancels all work. resume() continues without skipping or repeating a key, even after an error.
    void stop();
    void resume();
    /// While paused, no further batch is given to a worker.
    void setPaused(bool paused);

    [[nodiscard]] bool searchesListedKeys() const { return m_isByName; }
    /// After an error: a key of the range that could not be read, if that is known.
    [[nodiscard]] std::optional<QByteArray> unreadableKey() const { return m_failedAt; }

signals:
    /// A pass over ranges has begun. It sees every key as of revision `position` or later; invalid = unknown.
    void rangeSearchBegan(etcdscope::Position position);
    void keyBatchSearched(const etcdscope::Judged &part);
    /// The slot may destroy the pass.
    void finished(const std::optional<etcdscope::Error> &error);

private:
    enum class Stage { Position, Index, Store, Scanning, Read };
    struct Task
    {
        QueriedBatch batch;
        Judging how;
    };
    struct Running
    {
        Task task;
        Call<Judged> call = {};
    };

    QueryPass(const QuerySources &sources, QueryPlan plan, bool isByName);

    void advanceStage();
    void findPosition();
    void beginMatching(Position position);
    [[nodiscard]] bool queueRangeKeysFromIndex();
    [[nodiscard]] bool queueListedKeysFromIndex();
    void startScan();
    void readListedKeysFromStore();
    void enqueueBatch(std::shared_ptr<const EntryBatch> entries, bool hasValues);
    void startWaitingTasks();
    void finishTask(Task task, const Result<Judged> &result);
    void fail(const Error &error);
    [[nodiscard]] bool usesIndex() const;
    [[nodiscard]] bool isQueueFull() const;

    const QuerySources m_sources;
    const std::shared_ptr<const QueryPlan> m_plan;
    const bool m_isByName;
    KeyRanges m_ranges;
    std::vector<QByteArray> m_names;
    size_t m_walked = 0; // how many of m_ranges or m_names were looked up in the index
    QByteArray m_nextKey;
    std::vector<KeyRange> m_rangesToRead;
    std::vector<QByteArray> m_namesToRead;
    size_t m_namesRead = 0;
    Stage m_stage = Stage::Position;
    bool m_scansValues = true;
    bool m_isPaused = false;
    std::optional<Error> m_error;
    std::optional<QByteArray> m_failedAt;
    RangeScan m_scan;
    NamedKeyReader m_reader;
    std::unique_ptr<MatcherPool> m_pool; // null while stopped
    std::deque<Task> m_waiting;
    std::list<Running> m_running;
    Call<ReadResult> m_asking;
    Call<NamedKeyReader::Batch> m_reading;
    QTimer m_step;
};

} // namespace etcdscope
