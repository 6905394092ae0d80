// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/store/keystore.h"

#include <QElapsedTimer>
#include <QObject>

namespace etcdscope {

class LiveFeed;
class StorePulse;

/// Finds out for the clock of a feed at which times the store had *not yet* passed a revision. Owned by the
/// link.
///
/// A watch or a status only proves that a revision exists: a member may lag or be cut off, and still name a
/// leader. So while the feed is live, every second beat of the pulse is followed by a read that a quorum
/// confirms. In the v2 API that would add a raft entry, so a member that has a leader answers alone.
class ClockProbe final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClockProbe)

public:
    /// Everything is borrowed.
    ClockProbe(KeyStore &store, LiveFeed &feed, const StorePulse &pulse, QObject *parent = nullptr);

private:
    [[nodiscard]] bool isHistoryConfirmed() const;
    void followFeed();
    void followPulse();
    void askIfDue();

    KeyStore &m_store;
    LiveFeed &m_feed;
    const StorePulse &m_pulse;
    Call<ReadResult> m_read;
    QElapsedTimer m_asked;
    bool m_isRefused = false;
};

} // namespace etcdscope
