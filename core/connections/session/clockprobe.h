// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/keystore.h"

#include <QElapsedTimer>
#include <QObject>

namespace etcdscope {

class LiveFeed;
class StorePulse;

/// Helps to date revisions: records in the feed's RevisionClock when the store had *not yet* passed one.
///
/// A watch or a status proves only that a revision exists, because the member may lag or be cut off. So while
/// the feed is live, a linearizable read follows every other status poll. With the v2 API that would add a
/// raft entry, so a plain read from a member that has a leader is used instead. The Link owns this object.
class ClockProbe final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClockProbe)

public:
    ClockProbe(KeyStore &store, LiveFeed &feed, const StorePulse &pulse, QObject *parent = nullptr);

private:
    [[nodiscard]] bool isFeedLiveOrPolling() const;
    void startOrCancelRead();
    void recordPolledRevision();
    void readRevisionIfDue();

    KeyStore &m_store;
    LiveFeed &m_feed;
    const StorePulse &m_pulse;
    Call<ReadResult> m_read;
    QElapsedTimer m_asked;
    bool m_isRefused = false;
};

} // namespace etcdscope
