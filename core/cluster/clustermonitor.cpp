// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/clustermonitor.h"

#include "core/base/steadytime.h"
#include "core/cluster/peerview.h"

#include <QElapsedTimer>

#include <algorithm>
#include <utility>

namespace etcdscope {

ClusterMonitor::ClusterMonitor(ClusterSources sources)
    : m_sources(std::move(sources))
    , m_handshakes(m_sources.handshake)
{
    connect(&m_handshakes, &HandshakeChecks::checked, this, &ClusterMonitor::concludeSoon);
    m_state.isV2 = m_state.listHidesLearners = m_sources.isV2;
    m_tick.setInterval(tickInterval);
    connect(&m_tick, &QTimer::timeout, this, &ClusterMonitor::tick);
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &ClusterMonitor::conclude);
}

void ClusterMonitor::setActive(bool isActive)
{
    if (!isActive)
        m_tick.stop();
    else if (!m_tick.isActive())
        m_tick.start();
}

void ClusterMonitor::setWatched(bool isWatched)
{
    m_isWatched = isWatched;
    if (isWatched && m_tick.isActive())
        refresh();
}

void ClusterMonitor::refresh()
{
    m_authenticationAskedAt.reset();
    m_handshakes.expire();
    list();
    askAll();
}

void ClusterMonitor::confirm()
{
    refresh();
    QTimer::singleShot(timeToAnswer, this, &ClusterMonitor::conclude);
}

void ClusterMonitor::listAlarms()
{
    if (lacksAlarms())
        takeAlarms(m_sources.maintenance.alarms());
}

/// The status of etcd 3.3 has no alarms.
bool ClusterMonitor::lacksAlarms() const
{
    return std::ranges::any_of(m_state.members, [](const MemberState &one) {
        return one.answers() && one.status->databaseSize > 0 && one.status->databaseInUse == 0;
    });
}

void ClusterMonitor::tick()
{
    const qint64 number = m_ticks++;
    constexpr qint64 extraRound = 2; // a rate needs two answers
    const bool records = number % (readingInterval / tickInterval) == 0 || number == extraRound;
    if (m_isWatched) {
        if (number % 2 == 0)
            list();
        askAll();
    } else if (records || isInDoubt()) {
        askSparingly();
    } else {
        askNew();
        if (std::ranges::none_of(m_probes, [](const auto &one) { return one.second.call.isActive(); }))
            return;
    }
    if (records || (!m_isWatched && isInDoubt()))
        scrapeAll();

    if (!needsHealth() && (!m_isWatched || !lacksAlarms())) {
        m_askedAlarms.clear();
        m_state.alarmsAskedAt = 0;
    } else if (records && m_isWatched && needsHealth()) {
        takeAlarms(m_sources.fetchAlarms(m_sources.endpoints().value(0)));
    }

    QTimer::singleShot(timeToAnswer, this, [this, records] {
        conclude();
        if (records)
            recordWhenAnswered(2);
    });
}

/// One round while nobody looks.
void ClusterMonitor::askSparingly()
{
    const bool isListStale = m_state.listError ? m_state.listError->mayPass()
                                               : !m_state.isListed || membershipMark() != m_listedMark;
    askAll();
    if (!m_state.isProxy && (isListStale || isInDoubt()))
        list();
    if (needsHealth())
        takeAlarms(m_sources.fetchAlarms(m_sources.endpoints().value(0)));
}

bool ClusterMonitor::isInDoubt() const
{
    return std::ranges::any_of(m_state.members,
                               [](const MemberState &one) { return one.evidence.isInDoubt(); }) ||
           std::ranges::any_of(m_probes, [](const auto &one) {
               const Probe &probe = one.second;
               return probe.unlisted.isSuspected() || probe.twin.isSuspected() ||
                      (probe.excuse && !probe.error);
           });
}

bool ClusterMonitor::isSettled() const
{
    const auto withoutMetrics = metricsErrors();
    // Two readings of the metrics show how the disk is now.
    const auto isAwaited = [this, &withoutMetrics](const MemberState &one) {
        if (one.isKnownToRun() && one.isBalanced && m_ticks > 1)
            return false;
        return one.reach == MemberState::Reach::Asking ||
               (one.isKnownToRun() && one.metrics.size() < 2 && !withoutMetrics.contains(one.endpoint));
    };
    const auto isScrapeAwaited = [this](const auto &one) {
        const auto probe = m_probes.find(one.first);
        return one.second.call.isActive() && (probe == m_probes.end() || !probe->second.isLate);
    };
    return !m_state.isCheckingEndpoints && !isInDoubt() && !m_handshakes.isWaiting() &&
           std::ranges::none_of(m_scrapes, isScrapeAwaited) &&
           std::ranges::none_of(m_state.members, isAwaited);
}

/// A number that changes when the members may have changed. Each such change is an entry in the raft log that
/// makes no revision.
double ClusterMonitor::membershipMark() const
{
    double mark = 0;
    for (const MemberState &one : m_state.members) {
        if (one.answers() && one.status->raftIndex > 0)
            mark += double(one.status->raftIndex) - double(one.status->position.value);
        else if (one.isKnownToRun() && !one.metrics.empty())
            mark += one.metrics.back().second.committed;
        else if (one.reach == MemberState::Reach::Down || one.reach == MemberState::Reach::NeverStarted)
            return qQNaN(); // differs from every mark
    }
    return mark;
}

/// etcd 3.6 tells its status, and so its alarms, only to root.
bool ClusterMonitor::needsHealth() const
{
    return m_state.isEndpointRefusing && std::ranges::none_of(m_state.members, &MemberState::answers);
}

void ClusterMonitor::takeAlarms(Call<std::vector<Alarm>> call)
{
    m_alarming = std::move(call).then(this, [this](const Result<std::vector<Alarm>> &alarms) {
        m_state.alarmsAskedAt = alarms ? steadyNow() : 0;
        if (alarms && std::exchange(m_askedAlarms, *alarms) != *alarms)
            concludeSoon();
    });
}

void ClusterMonitor::list()
{
    if (m_listing.isActive())
        return;
    m_listedMark = membershipMark();
    const MemberState *const substitute = m_state.find(m_state.substituteId);
    m_listing = m_sources.members.list(substitute ? substitute->endpoint : m_listSource)
                    .then(this, [this, sentAt = steadyNow()](Result<std::vector<Member>> members) {
                        m_state.listError = members ? std::nullopt : std::optional(members.error());
                        if (!members)
                            return;
                        m_state.listedAt = sentAt;
                        takeList(std::move(*members));
                    });
}

void ClusterMonitor::takeList(std::vector<Member> members)
{
    m_state.isProxy = std::ranges::count(members, quint64(0), &Member::id) > 0;
    if (m_state.isProxy)
        return concludeSoon();
    members.resize(std::min(members.size(), maxMembers));
    std::ranges::sort(members, {},
                      [](const Member &one) { return std::tuple(one.name.isEmpty(), one.name, one.id); });
    if (std::exchange(m_state.isListed, true) &&
        std::ranges::equal(members, m_state.members, {}, {}, &MemberState::member))
        return;
    std::vector<MemberState> rows;
    for (Member &member : members) {
        MemberState *const known = m_state.find(member.id);
        rows.push_back(known ? std::exchange(*known, {}) : MemberState());
        rows.back().member = std::move(member);
    }
    m_state.members = std::move(rows);
    // Metrics that came before their member was listed have been dropped.
    std::erase_if(m_scrapes,
                  [this](const auto &one) { return one.second.error && m_state.find(one.second.memberId); });
    for (MemberState &one : m_state.members)
        locate(one);
    askNew();
    conclude();
}

/// While nobody looks, a member that runs is asked at one address only, unless the user has given several.
/// Behind a load balancer, and without a leader, it matters whether its own address works.
bool ClusterMonitor::isNeeded(const QUrl &address) const
{
    if (m_sources.configured.contains(address) || m_state.isLeaderless())
        return true;
    const auto isLocated = [](const MemberState &one) { return one.isKnownToRun() && !one.isBalanced; };
    const auto probe = m_probes.find(address);
    const bool works = probe != m_probes.end() && (!probe->second.error || probe->second.isRefused());
    if (const MemberState *owner = works ? m_state.find(probe->second.memberId) : nullptr;
        owner && isLocated(*owner))
        return owner->endpoint == address;
    const auto leadsThere = [&](const QString &url) { return m_sources.addressOf(url) == address; };
    return m_sources.endpoints().contains(address) ||
           std::ranges::any_of(m_state.members, [&](const MemberState &one) {
               return isLocated(one) ? one.endpoint == address
                                     : std::ranges::any_of(one.member.clientUrls.mid(0, maxUrls), leadsThere);
           });
}

/// Asks the addresses that were not needed so far.
void ClusterMonitor::askNew()
{
    askAll([this](const QUrl &address) {
        const auto probe = m_probes.find(address);
        return probe == m_probes.end() || probe->second.isIdle;
    });
}

void ClusterMonitor::askAll(const std::function<bool(const QUrl &)> &isDue)
{
    QList<QUrl> addresses = m_sources.endpoints() + m_sources.configured;
    for (const MemberState &one : m_state.members) {
        for (const QString &url : one.member.clientUrls.mid(0, maxUrls))
            addresses += m_sources.addressOf(url);
    }
    addresses.removeAll(QUrl());
    std::erase_if(m_probes, [&addresses](const auto &one) { return !addresses.contains(one.first); });
    for (const QUrl &address : std::as_const(addresses)) {
        if (m_isWatched || isNeeded(address)) {
            if (!isDue || isDue(address))
                ask(address);
        } else if (const auto probe = m_probes.find(address); probe != m_probes.end()) {
            probe->second.isIdle = true;
        }
    }
}

void ClusterMonitor::ask(const QUrl &address)
{
    Probe &probe = m_probes[address];
    if (probe.call.isActive())
        return;
    QElapsedTimer clock;
    clock.start();
    probe.sentAt = steadyNow();
    probe.call = m_sources.maintenance.probe(address).then(
        this, [this, &probe, address, clock](Result<MemberStatus> status) {
            const bool wasIdle = std::exchange(probe.isIdle, false);
            const bool isNews = status ? wasIdle || probe.error || !probe.status ||
                                             probe.status->leaderId != status->leaderId ||
                                             probe.status->alarms != status->alarms ||
                                             probe.status->databaseSize > status->databaseSize
                                       : wasIdle || !probe.error || probe.error->kind != status.error().kind;
            probe.error = status ? std::nullopt : std::optional(status.error());
            if (status || probe.isRefused()) {
                probe.askedAt = probe.sentAt;
                probe.answeredAt = steadyNow();
                probe.isRetried = probe.isBlamed = false;
                probe.excuse.reset();
            } else {
                probe.unansweredAt = probe.sentAt;
                // A connection without a watch is never pinged, so nothing else would replace it.
                if (status.error().kind == ErrorKind::Timeout && address != m_sources.endpoints().value(0))
                    m_sources.reconnect(address);
                if (isNews && probe.memberId != 0)
                    list(); // the member may have been removed
            }
            if (status) {
                if (probe.status && status->raftIndex < probe.status->raftIndex &&
                    status->memberId == probe.memberId)
                    m_lastLeader = 0; // it was restored
                if (isNews || probe.memberId != status->memberId || probe.status->term != status->term)
                    probe.isListDue = true;
                noteMemberAt(address, probe.memberId, status->memberId);
                probe.memberId = status->memberId;
                probe.roundTrip = double(clock.nsecsElapsed()) / 1e9;
                probe.status = std::move(*status);
            }
            checkReads(address, probe);
            checkList(address, probe);
            if (!isNews)
                return;
            if (const auto scrape = m_scrapes.find(address); scrape != m_scrapes.end())
                scrape->second.sentAt = 0;
            if (!probe.members || !probe.listing.isActive()) // else the list shows whose member has come back
                concludeSoon();
        });
}

void ClusterMonitor::setMetricsAddresses(const QList<QUrl> &addresses)
{
    m_metricsAddresses = addresses;
    if (m_isWatched)
        scrapeAll();
}

void ClusterMonitor::noteMemberAt(const QUrl &address, quint64 former, quint64 now)
{
    if (former != now && m_state.find(former) && m_state.find(now))
        m_balanced += address;
}

/// Whether the address leads to several members. Its silence then says nothing about any of them.
bool ClusterMonitor::isShared(const QUrl &address) const
{
    const auto advertisers = std::ranges::count_if(m_state.members, [&](const MemberState &one) {
        return std::ranges::any_of(one.member.clientUrls.mid(0, maxUrls),
                                   [&](const QString &url) { return m_sources.addressOf(url) == address; });
    });
    return advertisers > 1 || (advertisers == 0 && m_balanced.contains(address));
}

/// The metrics of an endpoint that refuses its status say which member it is. Those of one that keeps its
/// status waiting say whether it is being defragmented.
QList<QUrl> ClusterMonitor::scrapedAddresses() const
{
    QList<QUrl> addresses = m_metricsAddresses;
    for (const MemberState &one : m_state.members) {
        const auto probe = m_probes.find(one.endpoint);
        if (one.isKnownToRun() || (probe != m_probes.end() && probe->second.isLate))
            addresses += one.directEndpoint();
    }
    for (const QUrl &address : m_sources.endpoints()) {
        const auto probe = m_probes.find(address);
        if (probe == m_probes.end() || !probe->second.error)
            continue;
        // A server that is handed the token of a cluster with a longer log waits instead of refusing it.
        const bool mayWaitForToken = m_state.hasLogin && probe->second.error->kind == ErrorKind::Timeout;
        // With --listen-client-http-urls, an endpoint may have the metrics and nothing else.
        const ErrorKind kind = probe->second.error->kind;
        const bool mayBeHttpPort =
            !probe->second.status &&
            (kind == ErrorKind::Protocol || kind == ErrorKind::Network || kind == ErrorKind::Unsupported);
        if (mayWaitForToken || mayBeHttpPort ||
            (probe->second.isRefused() && !m_state.find(probe->second.memberId)))
            addresses += address;
    }
    return addresses;
}

/// How often a hidden page reads metrics, in milliseconds. Without new raft entries there are no fsyncs, so
/// little is to be learned.
qint64 ClusterMonitor::metricsInterval(const MemberState *one) const
{
    const qint64 busy = DiskTrend::window() / 4;
    const auto any = [this](const auto &holds) { return std::ranges::any_of(m_state.members, holds); };
    if (any([](const MemberState &other) { return other.evidence.otherLeader.isSuspected(); }))
        return 0;
    if (!one || one->metrics.empty())
        return readingInterval;
    if (one->metrics.size() < 2 || m_ticks * tickInterval < 2 * readingInterval)
        return 0;
    const Metrics &last = one->metrics.back().second;
    if (one->disk.isLatestSlow || (one->restartedAt != 0 && steadyNow() - one->restartedAt < busy) ||
        one->evidence.failingReads.isConfirmed || last.hasLeader == 0 ||
        last.failedCalls > one->metrics.front().second.failedCalls)
        return readingInterval;
    // The metrics of one member tell whether it is connected to those that cannot be reached from here.
    if (one == &*std::ranges::find_if(m_state.members, &MemberState::isKnownToRun) &&
        any([](const MemberState &other) {
            return !other.isKnownToRun() || other.evidence.otherLeader.isConfirmed;
        }))
        return 2 * readingInterval;
    const bool hasNewEntries = any([&last](const MemberState &other) {
        return other.answers() && double(other.status->raftIndex) != last.committed;
    });
    const bool isAnyLate = any([](const MemberState &other) {
        return other.lateAt != 0 && steadyNow() - other.lateAt < DiskTrend::window();
    });
    return hasNewEntries || isAnyLate || needsHealth() ? busy : DiskTrend::window();
}

void ClusterMonitor::scrapeAll()
{
    const QList<QUrl> addresses = scrapedAddresses();
    std::erase_if(m_scrapes, [&addresses](const auto &one) { return !addresses.contains(one.first); });
    QSet<quint64> asked; // members
    for (const QUrl &address : addresses) {
        const auto atEndpoint = std::ranges::find(m_state.members, address, &MemberState::endpoint);
        const quint64 id =
            atEndpoint == m_state.members.end() ? m_scrapes[address].memberId : atEndpoint->member.id;
        const MemberState *const one = m_state.find(id);
        const qint64 age = steadyNow() - m_scrapes[address].sentAt + tickInterval / 2;
        constexpr int hopeless = 3;
        const bool hasNone = m_scrapes[address].failures >= hopeless;
        const bool isDue =
            age >= (hasNone             ? DiskTrend::window()
                    : isShared(address) ? 2 * readingInterval
                                        : metricsInterval(one && one->isKnownToRun() ? one : nullptr));
        if (m_isWatched || (isDue && (id == 0 || !asked.contains(id))))
            scrape(address);
        if (!hasNone)
            asked.insert(id);
    }
}

void ClusterMonitor::scrape(const QUrl &address)
{
    Scrape &scrape = m_scrapes[address];
    if (scrape.call.isActive())
        return;
    scrape.sentAt = steadyNow();
    scrape.call =
        m_sources.fetchMetrics(address).then(this, [this, &scrape, address](Result<Metrics> metrics) {
            const auto asked = std::ranges::find(m_state.members, address, &MemberState::endpoint);
            MemberState *owner = asked == m_state.members.end() ? nullptr : &*asked;
            scrape.memberId = metrics ? metrics->memberId : 0;
            scrape.failures = metrics ? 0 : scrape.failures + 1;
            if (scrape.memberId != 0) {
                const auto probe = m_probes.find(address);
                if (probe != m_probes.end()) // status and metrics use different connections
                    noteMemberAt(address, probe->second.memberId, scrape.memberId);
                if (probe != m_probes.end() && probe->second.error) {
                    probe->second.peerCount = metrics->activePeers.size();
                    probe->second.memberId = scrape.memberId;
                    if (m_state.listError || metrics->hasLeader == 0)
                        addUnlisted(scrape.memberId, metrics->isLearner > 0);
                }
                owner = m_state.find(scrape.memberId);
            }
            scrape.error.reset();
            if (!metrics) {
                scrape.error = metrics.error();
            } else if (!owner) {
                scrape.error =
                    Error{.kind = ErrorKind::Protocol,
                          .detail = QStringLiteral("the metrics are of no member of this cluster")};
            } else {
                owner->takeMetrics(std::move(*metrics), steadyNow());
                notePeerLosses(m_state, *owner);
            }
            if (m_ticks <= 1 || !m_isWatched)
                concludeSoon();
        });
}

std::map<QUrl, Error> ClusterMonitor::metricsErrors() const
{
    std::map<QUrl, Error> errors;
    for (const auto &[address, scrape] : m_scrapes) {
        const auto owner = std::ranges::find(m_state.members, address, &MemberState::endpoint);
        if (scrape.error &&
            (owner == m_state.members.end() ? m_metricsAddresses.contains(address)
                                            : owner->metrics.empty() && owner->isKnownToRun()))
            errors.emplace(address, *scrape.error);
    }
    return errors;
}

} // namespace etcdscope
