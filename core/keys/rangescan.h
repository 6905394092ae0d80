// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/readretry.h"
#include "core/store/keyranges.h"
#include "core/store/keystore.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeyIndex;

/// Reads all keys of some ranges with their values, in bounded parts, a few at a time. The parts arrive in
/// any order. When a remote link breaks, each part goes on after its last key, see ReadRetry.
class RangeScan final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RangeScan)

public:
    enum class Consistency {
        Newest,      ///< each value is the newest when it is read
        OnePosition, ///< that of the first part; requires StoreFeatures::history
    };

    /// Both are borrowed. The index only says where to cut the ranges into parts. Where it lacks keys, the
    /// scan guesses the cuts from its pages.
    RangeScan(KeyStore &store, const KeyIndex &index, Consistency consistency);
    ~RangeScan() override;

    /// Forgets the former scan. With no ranges, finished() comes at once. With OnePosition, a valid
    /// `at` is that position.
    void start(const KeyRanges &ranges, Position at = {});
    /// Cancels the requests. resume() goes on without a key missing or twice, also after an error.
    void stop();
    void resume();
    /// While paused, the server is held back.
    void setPaused(bool paused);
    /// The parts have no values, see ListQuery::keysOnly. Call it before start().
    void setKeysOnly(bool keysOnly) { m_keysOnly = keysOnly; }

    /// Reads one part at a time from a nearby server, so that other clients' requests hardly wait.
    void setGentle(bool isGentle) { m_isGentle = isGentle; }

    [[nodiscard]] bool isActive() const { return m_isActive; }
    [[nodiscard]] Position position() const { return m_at; } ///< only with OnePosition
    /// All keys before this one were received; std::nullopt = all keys were.
    [[nodiscard]] std::optional<QByteArray> firstMissing() const;
    /// After an error: the begin of the part that could not be read.
    [[nodiscard]] const QByteArray &failedAt() const { return m_failedAt; }

signals:
    /// Keys that follow each other in the store; never none. The slot may take them with swap(), and may call
    /// setPaused().
    void received(etcdscope::EntryBatch &batch);
    void finished(const std::optional<etcdscope::Error> &error);

private:
    struct Part;

    void pump();
    [[nodiscard]] qint64 maxPartSize() const;
    [[nodiscard]] std::optional<KeyRange> nextRange();
    void queueRest(const Part &part);
    void take(Part &part, qsizetype leastBytes);
    void drop(Part &part);
    void requeueParts();
    void partFinished(Part *part, const std::optional<Error> &error);

    KeyStore &m_store;
    const KeyIndex &m_index;
    const bool m_wantsOnePosition;
    Position m_at;
    QByteArray m_failedAt;
    std::vector<KeyRange> m_ranges;             // still to be cut into parts; the next one is last
    std::vector<std::unique_ptr<Part>> m_parts; // being read
    std::vector<QByteArray> m_ahead;            // the last keys of parts that came before earlier keys
    qint64 m_partSize = 0;                      // keys
    ReadRetry m_retry;
    QTimer m_pause;            // until the next attempt
    bool m_knowsSizes = false; // a part with keys has ended
    bool m_isActive = false;
    bool m_isPaused = false;
    bool m_keysOnly = false;
    bool m_isGentle = false;
};

} // namespace etcdscope
