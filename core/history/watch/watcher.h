// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/base/async/slicer.h"
#include "core/history/revisions/historyspan.h"
#include "core/history/watch/eventsource.h"
#include "core/keys/feed/watchlag.h"
#include "core/keys/query/language/querytext.h"

#include <QCache>
#include <QTimer>

#include <deque>
#include <memory>
#include <optional>

namespace etcdscope {

class ChangeJudge;
class KeySpace;

/// A watch that the person has asked for, on a stream of its own. After a loss or a pause it goes on behind
/// its last event. If the store has forgotten that position, it adds a marker and goes on with what is left.
///
/// A proxy can keep a stream open that is dead. So a silent watch is asked for its progress. If that brings
/// no answer while the store moves on, the stream is opened anew.
///
/// A watch that is behind never skips events to catch up. It reports its lag().
///
/// etcd 3.4 reads the value before each event so slowly that a watch falls behind a flood. Such a watch stops
/// asking for these values until the flood is over, and takes them from its own recent events where it has
/// them. A watch with a query always asks for them, or it would miss keys that stop matching.
class Watcher final : public EventSource
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Watcher)

public:
    struct Options
    {
        KeyRange range = KeyRange::all();
        Position since = {}; ///< changes after this position; invalid = from now on
        bool puts = true;
        bool deletes = true;
        bool once = false;         ///< end after the first revision with a change
        qint64 timeout = 0;        ///< milliseconds after which it ends; 0 = never
        int probeInterval = 5'000; ///< milliseconds
        /// Up to where another watch of this store has really got changes. A proxy may accept watches and
        /// deliver nothing.
        std::function<Position()> delivered = [] { return Position(); };
        /// Only changes of keys that match before or after count, also for `once`. Empty = all.
        QueryText query = {};
        KeySpace *keys =
            nullptr; ///< borrowed; it has the formats and leases for `query`, and the ages for lag()
    };

    /// `store` and `log` are borrowed.
    Watcher(KeyStore &store, EventLog &log, int id, const Options &options);
    ~Watcher() override;

    [[nodiscard]] const Options &options() const { return m_options; }
    [[nodiscard]] KeyStore &store() const { return m_store; }
    /// How many changes the query could not judge. They are no events.
    [[nodiscard]] qint64 skipped() const { return m_skipped; }
    /// By how many milliseconds the events arrive late, at least; 0 unless the watch is behind. See WatchLag.
    [[nodiscard]] qint64 lag() const { return m_lag.milliseconds(); }
    void pause() override { rest(State::Paused); }
    void resume() override;
    /// Call this when the store has another history. The watch goes on from now.
    void restart();

private:
    void open();
    void close();
    void rest(State state, const std::optional<Error> &error = {});
    void take();
    void connectJudge();
    void endAfter(qint64 revision);
    [[nodiscard]] bool addNext();
    [[nodiscard]] bool isWanted(qsizetype change);
    void addChange(qsizetype change);
    [[nodiscard]] bool fallsBehind();
    void recall(WatchEvent &event);
    void lose(const Error &error);
    void bridge();
    void probe();
    [[nodiscard]] bool mayBeReceiving() const;
    void noteLag(ChangeSpan changes);
    void checkLag();
    void hear(Position now);

    KeyStore &m_store;
    const Options m_options;
    std::unique_ptr<ChangeStream> m_stream;
    Position m_position;          // all changes up to here are in the log or in m_batch
    std::deque<Position> m_heard; // what the store said of its position since the last change
    Position m_openedAt;
    Position m_ahead;        // Options::delivered a moment ago
    qint64 m_aheadSince = 0; // as steadyNow()
    bool m_isFlooded = false;
    qint64 m_countAtProbe = 0;
    QCache<QByteArray, Entry> m_recent{16 * 1024 * 1024}; // in a flood; the cost is in bytes
    std::unique_ptr<ChangeJudge> m_judge;                 // null without a query
    qint64 m_skipped = 0;
    std::shared_ptr<const EntryBatch> m_batch;
    qsizetype m_next = 0;
    qsizetype m_end = 0;
    bool m_isLastBatch = false; // endAfter() has cut it
    bool m_owesRestart = false; // the marker follows m_batch
    bool m_missedStart = false; // of another history, while it was not active
    bool m_wasDenied = false;   // by the last attempt
    bool m_isSilent = false;
    Slicer m_slicer;
    QTimer m_retry;
    QTimer m_probe;
    QTimer m_timeout;
    QTimer m_lagCheck;
    WatchLag m_lag;
    Backoff m_backoff{100, 5'000};
    Call<void> m_call;
};

} // namespace etcdscope
