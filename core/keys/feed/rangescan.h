// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/readretry.h"
#include "core/store/keyranges.h"
#include "core/store/keystore.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeyIndex;

/// Reads all keys of some ranges with their values, in bounded parts. When a remote link breaks, each part
/// goes on after its last key, see ReadRetry. Destroying the scan cancels the reading.
class RangeScan final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RangeScan)

public:
    enum class Consistency {
        Newest,      ///< each value is the newest when it is read
        OnePosition, ///< that of the first part; requires StoreFeatures::history
    };

    /// Reads a few parts at a time, which arrive in any order. The store and the index are borrowed. The
    /// index only says where to cut the ranges into parts. Where it lacks keys, the scan guesses the cuts.
    RangeScan(KeyStore &store, const KeyIndex &index, Consistency consistency);
    /// Reads the ranges in order, one large part at a time, and at one position if the store has history. No
    /// function emits a signal before it returns, a paused scan does not finish, and a slot may destroy it.
    explicit RangeScan(KeyStore &store, QObject *parent = nullptr);
    ~RangeScan() override;

    /// Forgets the former scan. With no ranges, finished() comes at once. With OnePosition, a valid
    /// `at` is that position.
    void start(const KeyRanges &ranges, Position at = {}) { startEach({ranges.begin(), ranges.end()}, at); }
    /// Like start(), but ranges that touch stay apart.
    void startEach(std::vector<KeyRange> ranges, Position at = {});
    /// Cancels the requests. resume() goes on without a key missing or twice, also after an error.
    void stop();
    void resume();
    /// While paused, the server is held back.
    void setPaused(bool paused);
    /// The next parts have no values, see ListQuery::keysOnly.
    void setKeysOnly(bool keysOnly) { m_keysOnly = keysOnly; }

    /// Reads one part at a time from a nearby server, so that other clients' requests hardly wait.
    void setGentle(bool isGentle) { m_isGentle = isGentle; }

    [[nodiscard]] bool isActive() const { return m_isActive; }
    [[nodiscard]] Position position() const { return m_at; } ///< only with OnePosition
    /// All keys before this one were received; std::nullopt = all keys were.
    [[nodiscard]] std::optional<QByteArray> firstMissing() const;
    /// After an error: the begin of the part that could not be read.
    [[nodiscard]] const QByteArray &failedAt() const { return m_failedAt; }
    /// Only in order: the number of keys in those ranges that were begun so far.
    [[nodiscard]] qint64 total() const { return m_total; }

signals:
    /// Keys that follow each other in the ranges; never none. The slot may take them with swap(), and may
    /// call setPaused().
    void received(etcdscope::EntryBatch &batch);
    void finished(const std::optional<etcdscope::Error> &error);

private:
    struct Part;

    [[nodiscard]] bool isInOrder() const { return m_index == nullptr; }
    void proceed(const std::function<void()> &step);
    void pump();
    [[nodiscard]] qint64 keyLimit() const;
    [[nodiscard]] qint64 maxPartSize() const;
    [[nodiscard]] std::optional<KeyRange> nextRange();
    [[nodiscard]] std::vector<KeyRange> takeSingleKeys(const KeyRange &first);
    void queueRest(const Part &part);
    bool take(Part &part, qsizetype leastBytes);
    void requeueParts();
    void partFinished(Part *part, const std::optional<Error> &error);

    KeyStore &m_store;
    const KeyIndex *m_index = nullptr;
    bool m_wantsOnePosition = true;
    Position m_at;
    QByteArray m_failedAt;
    std::vector<KeyRange> m_ranges;             // still to be cut into parts; the next one is last
    std::vector<std::unique_ptr<Part>> m_parts; // being read
    std::vector<QByteArray> m_ahead;            // the last keys of parts that came before earlier keys
    qint64 m_partSize = 0;                      // keys
    qint64 m_mostSingles = 2'000;               // in one part
    qint64 m_total = 0;
    qint64 m_keys = 0; // received so far
    qint64 m_bytes = 0;
    ReadRetry m_retry;
    QTimer m_pause;            // until the next attempt
    bool m_knowsSizes = false; // a part with keys has ended
    bool m_isActive = false;
    bool m_isPaused = false;
    bool m_keysOnly = false;
    bool m_isGentle = false;
};

} // namespace etcdscope
