// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/clockprobe.h"

#include "core/cluster/health/polling/storepulse.h"
#include "core/keys/feed/livefeed.h"

#include <algorithm>

namespace etcdscope {

ClockProbe::ClockProbe(KeyStore &store, LiveFeed &feed, const StorePulse &pulse, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_feed(feed)
    , m_pulse(pulse)
{
    connect(&feed, &LiveFeed::stateChanged, this, &ClockProbe::startOrCancelRead);
    connect(&pulse, &StorePulse::changed, this, &ClockProbe::recordPolledRevision);
}

bool ClockProbe::isFeedLiveOrPolling() const
{
    return m_feed.state() == LiveFeed::State::Live || m_feed.isPolling();
}

void ClockProbe::startOrCancelRead()
{
    if (isFeedLiveOrPolling())
        return readRevisionIfDue();
    m_read.cancel(); // the feed is not live, so the response might come from a restored cluster
    m_isRefused = false;
    if (m_feed.clock().marks().empty())
        m_asked.invalidate();
}

void ClockProbe::recordPolledRevision()
{
    if (!isFeedLiveOrPolling() || m_pulse.error())
        return;
    if (const std::optional<MemberStatus> &status = m_pulse.status())
        m_feed.clock().addMark({.revision = status->position.value, .seenBy = m_feed.clock().now()});
    readRevisionIfDue();
}

void ClockProbe::readRevisionIfDue()
{
    const qint64 pause = 3'000; // milliseconds between reads, so every other 2 s status poll causes one
    const std::optional<MemberStatus> &status = m_pulse.status();
    const bool lacksLeader = status && status->memberId != 0 && status->leaderId == 0;
    const bool isDue = !m_read.isActive() && (!m_asked.isValid() || m_asked.elapsed() >= pause);
    if (!m_store.features().changes || !isDue || m_isRefused || lacksLeader)
        return;
    const qint64 askedAt = m_feed.clock().now();
    m_asked.start();
    QByteArray key = m_feed.readableKey();
    if (m_store.features().explicitDirectories && key.endsWith('/'))
        key += "_probe"; // read a missing key, because reading a v2 directory would list all its keys
    m_read = m_store.get(key, {.isAutomatic = true, .needsQuorum = true, .positionOnly = true});
    m_read.then(this, [this, askedAt](const Result<ReadResult> &read) {
        if (!read) {
            m_isRefused = read.error().kind == ErrorKind::PermissionDenied ||
                          read.error().kind == ErrorKind::Unauthenticated;
            return;
        }
        m_feed.noteStorePosition(read->position);
        const qint64 now = m_feed.clock().now();
        m_feed.clock().addMark({.revision = read->position.value,
                                .seenBy = now,
                                .notBeyondAt = std::min(askedAt, now - m_asked.elapsed())});
    });
}

} // namespace etcdscope
