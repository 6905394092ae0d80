// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/feedlag.h"

#include "core/base/steadytime.h"
#include "core/keys/feed/rangewatches.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

// In milliseconds.
constexpr int lagLookInterval = 250;
constexpr int maxUnreportedTime = 8'000;
constexpr qint64 longOutage = 4'000;
constexpr qint64 witnessTime = 5'000;
constexpr qint64 stalledAge = 15'000;

} // namespace

FeedLag::FeedLag(KeyStore &store, const RangeWatches &watches)
    : m_store(store)
    , m_watches(watches)
{
    m_look.setInterval(lagLookInterval);
    connect(&m_look, &QTimer::timeout, this, &FeedLag::measureLag);
    m_unreported.setSingleShot(true);
    m_unreported.setInterval(maxUnreportedTime);
    connect(&m_unreported, &QTimer::timeout, this, [this] {
        m_isUnknown = m_store.linkSpeed().isRemote;
        if (m_isUnknown)
            emit watchLagChanged();
    });
    connect(&watches, &RangeWatches::changesTaken, this, [this](const WatchedChanges &changes) {
        if (!m_isStarted)
            return;
        m_silent.start();
        const Position last{changes.batch->at(changes.end - 1).modRevision};
        m_lag.addChangeAge(ageOf(last), last, steadyNow());
        if (m_lag.isLate())
            startMeasuring();
    });
}

FeedLag::~FeedLag() = default;

void FeedLag::start(qint64 staleFor)
{
    m_isStarted = true;
    m_silent.start();
    if (staleFor > longOutage && m_watches.position() < storePosition())
        m_backlogEnd = storePosition();
    if (storePosition().isValid()) { // invalid until the store first reports its position
        m_unreported.start();
        startMeasuring();
    }
}

void FeedLag::stop()
{
    m_isStarted = false;
    m_look.stop();
    m_unreported.stop();
    m_lag.clear();
    m_shown = 0;
    m_isUnknown = false;
    m_backlogEnd = {};
    closeStallTestWatch();
}

void FeedLag::addStorePosition(Position position)
{
    if (!position.isValid())
        return;
    m_ages.addReport(position, steadyNow());
    if (!m_isStarted)
        return;
    m_unreported.start();
    if (position > m_watches.position())
        startMeasuring();
    if (std::exchange(m_isUnknown, false))
        emit watchLagChanged();
}

qint64 FeedLag::ageOf(Position position) const
{
    return m_ages.ageOf(position, steadyNow());
}

void FeedLag::startMeasuring()
{
    if (!m_look.isActive())
        m_look.start();
}

void FeedLag::measureLag()
{
    const qint64 now = steadyNow();
    const Position position = m_watches.position();
    const ChangeSpan waiting = m_watches.waiting();
    const bool isWaiting = waiting.first.isValid();
    if (std::exchange(m_position, position) != position || isWaiting) {
        m_silent.start();
        closeStallTestWatch();
    }
    const bool isMissing = !isWaiting && position < storePosition() && expectsEveryRevision();
    // A progress notification can arrive before earlier changes do. So the watches have caught up only when
    // the applied changes have reached the store's position too.
    if (!isWaiting && std::min(position, m_watches.applied()) >= storePosition())
        m_lag.clear();
    else if (isWaiting)
        m_lag.addChangeAge(ageOf(waiting.first), waiting.last, now);
    else if (isMissing)
        m_lag.addChangeAge(missingRevisionAge(), position, now);
    m_lag.clearIfExpired(now, isLinkBusy() && !expectsEveryRevision());

    bool hasChanged = std::exchange(m_shown, m_lag.milliseconds()) != m_lag.milliseconds();
    if (isCatchingUp() && isBacklogOver()) {
        m_backlogEnd = {};
        hasChanged = true;
    }
    if (!isWaiting && !isMissing && !m_lag.isLate() && !isCatchingUp())
        m_look.stop();
    if (m_isProven && m_shown > stalledAge && !isLinkBusy())
        emit watchStoppedDelivering();
    else if (hasChanged)
        emit watchLagChanged();
}

/// On a busy link, a silent watch may be receiving a large value.
bool FeedLag::isLinkBusy() const
{
    const LinkSpeed link = m_store.linkSpeed();
    return link.isRemote && link.isBusy;
}

bool FeedLag::expectsEveryRevision() const
{
    return !m_skipsRevisions && m_store.features().history && m_watches.areOf(KeyRanges(KeyRange::all()));
}

bool FeedLag::isBacklogOver() const
{
    if (m_position >= std::min(m_backlogEnd, storePosition()))
        return true;
    const qint64 silence = isLinkBusy() ? stalledAge : 500 + m_store.linkSpeed().roundTrip;
    return !expectsEveryRevision() && m_silent.elapsed() > silence;
}

/// Returns the age of the first revision that the watch lacks. Returns 0 while a second watch (the witness)
/// does not receive it either, since a proxy may hide that revision.
qint64 FeedLag::missingRevisionAge()
{
    const qint64 age = ageOf({m_position.value + 1});
    if (!m_witness && !m_isProven && std::min(age, m_silent.elapsed()) > WatchLag::lateAge && !isLinkBusy()) {
        m_witness = m_store.watch({.since = m_position, .valueBytes = 0});
        connect(m_witness.get(), &ChangeStream::opened, this, [this] { m_witnessOpen.start(); });
        // If this second watch fails, as after a compaction, treat the feed's watch as stuck too.
        connect(m_witness.get(), &ChangeStream::finished, this, [this] { m_isProven = true; });
    }
    if (m_witness && (m_isProven || waitingIn(*m_witness).first.isValid())) {
        closeStallTestWatch();
        m_isProven = true;
    }
    if (!m_witnessOpen.isValid() || isLinkBusy())
        return age;
    if (m_witnessOpen.elapsed() > witnessTime) {
        m_skipsRevisions = true;
        closeStallTestWatch();
    }
    return 0;
}

void FeedLag::closeStallTestWatch()
{
    m_witness.reset();
    m_witnessOpen.invalidate();
    m_isProven = false;
}

} // namespace etcdscope
