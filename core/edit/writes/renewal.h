// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/writeoutcome.h"
#include "core/store/keystore.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QTimer>

namespace etcdscope {

class KeySpace;
class KeyWriter;
struct Write;

/// Keeps one key or directory alive: renews its time to live each time a third of it has passed. Watchers are
/// not notified. Others may change the value meanwhile, because each renewal reads the key first.
///
/// After a fault that may pass, the renewal tries again until the key must have expired. After anything else,
/// ended() says why the renewal has ended. The object belongs to whoever wants the key to live.
class Renewal final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Renewal)

public:
    enum class End {
        Gone,      ///< the key expired, or somebody deleted it
        Replaced,  ///< the key was deleted and created again
        Unlimited, ///< somebody removed the time to live
        Failed,    ///< the key could not be read or written in time; `outcome` says why
    };
    Q_ENUM(End)

    /// `store` and `writer` are borrowed and must outlive this object.
    Renewal(KeyStore &store, KeyWriter &writer, QObject *parent = nullptr);

    /// Starts with a first renewal at once. Each renewal sets the time to live to `seconds`. Precondition:
    /// the entry has a time to live.
    void start(const Entry &entry, qint64 seconds);
    /// Ends without a signal. A renewal that was already sent may still take effect.
    void stop();
    [[nodiscard]] bool isActive() const { return m_active; }

signals:
    void renewed();
    void ended(etcdscope::Renewal::End end, const etcdscope::WriteOutcome &outcome);

private:
    void read();
    void write(const Result<ReadResult> &result);
    void written(const WriteOutcome &outcome);
    void failed(const WriteOutcome &outcome);
    void end(End end, const WriteOutcome &outcome = {});

    KeyStore &m_store;
    KeyWriter &m_writer;
    Entry m_entry;
    qint64 m_seconds = 0;
    bool m_active = false;
    int m_conflicts = 0;    // in a row
    QDeadlineTimer m_lasts; // until the key expires, as far as is known
    Call<ReadResult> m_reading;
    Call<WriteOutcome> m_writing;
    QTimer m_timer;
};

/// No watch reports a refresh of a time to live (StoreFeatures::quietRefresh). So from now on, an expiring
/// key that the writer of `keys` has written is read again for the index.
void followQuietRefreshes(KeySpace &keys);

/// Call this after `write` has happened at `position`. An undo, a restore and a copy write the time that was
/// left of a TTL. This keeps the store from offering that time for a refresh, see WholeTtlStore.
void markRestoredTtl(KeyStore &store, const Write &write, Position position);

} // namespace etcdscope
