// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/clustermonitor.h"

#include "core/base/chained.h"
#include "core/base/foreachcall.h"
#include "core/base/steadytime.h"

#include <QElapsedTimer>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

// In milliseconds. With a question each second, a member that falls silent is noticed within 2.6 s.
constexpr int tickInterval = 1'000;
constexpr int timeToAnswer = 600;
constexpr int longestSilence = 1'400;

// A server can list any number.
constexpr size_t mostMembers = 64;
constexpr qsizetype mostUrls = 8;

bool isRefusal(const Error &error)
{
    return error.kind == ErrorKind::Unauthenticated || error.kind == ErrorKind::PermissionDenied;
}

bool hasHappened(const MemberChange &change, const std::vector<Member> &members)
{
    const auto hasUrls = [&change](const Member &one) {
        return std::ranges::is_permutation(one.peerUrls, change.peerUrls);
    };
    if (change.adds())
        return std::ranges::any_of(members, hasUrls);
    const auto member = std::ranges::find(members, change.id, &Member::id);
    if (member == members.end())
        return change.kind == MemberChange::Kind::Remove;
    return (change.kind == MemberChange::Kind::Promote && !member->isLearner) ||
           (change.kind == MemberChange::Kind::Update && hasUrls(*member));
}

} // namespace

ClusterMonitor::ClusterMonitor(ClusterSources sources)
    : m_sources(std::move(sources))
{
    m_state.listHidesLearners = m_sources.listHidesLearners;
    m_tick.setInterval(tickInterval);
    connect(&m_tick, &QTimer::timeout, this, &ClusterMonitor::tick);
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &ClusterMonitor::conclude);
}

void ClusterMonitor::setWatched(bool isWatched)
{
    m_isWatched = isWatched;
    if (!isWatched)
        return;
    if (!m_tick.isActive())
        m_tick.start();
    refresh();
}

void ClusterMonitor::refresh()
{
    list();
    askAll();
}

// --- asking ---

void ClusterMonitor::tick()
{
    const qint64 number = m_ticks++;
    const bool records = number % (readingInterval / tickInterval) == 0;
    if (!m_isWatched && !records)
        return;
    if (number % 2 == 0)
        list();
    askAll();
    if (records)
        scrapeAll();
    const auto isOld = [](const MemberState &one) {
        return one.answers() && one.status->databaseSize > 0 && one.status->databaseInUse == 0;
    };
    if (std::ranges::none_of(m_state.members, isOld)) {
        m_askedAlarms.clear();
    } else if (records && !m_alarming.isActive()) {
        m_alarming =
            m_sources.maintenance.alarms().then(this, [this](const Result<std::vector<Alarm>> &alarms) {
                if (alarms)
                    m_askedAlarms = *alarms;
            });
    }
    QTimer::singleShot(timeToAnswer, this, [this, records] {
        conclude();
        if (records)
            record();
    });
}

void ClusterMonitor::list()
{
    if (m_listing.isActive())
        return;
    const MemberState *const substitute = m_state.find(m_state.substituteId);
    m_listing = m_sources.members.list(substitute ? substitute->endpoint : QUrl())
                    .then(this, [this](Result<std::vector<Member>> members) {
                        m_state.listError = members ? std::nullopt : std::optional(members.error());
                        if (members)
                            takeList(std::move(*members));
                    });
}

void ClusterMonitor::takeList(std::vector<Member> members)
{
    m_state.isProxy = std::ranges::count(members, quint64(0), &Member::id) > 0;
    if (m_state.isProxy)
        return concludeSoon();
    members.resize(std::min(members.size(), mostMembers));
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
    askAll();
    conclude();
}

void ClusterMonitor::askAll()
{
    QList<QUrl> addresses = m_sources.endpoints();
    for (const MemberState &one : m_state.members) {
        for (const QString &url : one.member.clientUrls.mid(0, mostUrls))
            addresses += m_sources.addressOf(url);
    }
    addresses.removeAll(QUrl());
    std::erase_if(m_probes, [&addresses](const auto &one) { return !addresses.contains(one.first); });
    for (const QUrl &address : std::as_const(addresses))
        ask(address);
}

void ClusterMonitor::ask(const QUrl &address)
{
    Probe &probe = m_probes[address];
    if (probe.call.isActive())
        return;
    QElapsedTimer clock;
    clock.start();
    probe.sentAt = steadyNow();
    probe.call =
        m_sources.maintenance.probe(address).then(this, [this, &probe, clock](Result<MemberStatus> status) {
            const bool isNews = status ? probe.error || !probe.status ||
                                             probe.status->leaderId != status->leaderId ||
                                             probe.status->alarms != status->alarms
                                       : !probe.error;
            probe.error = status ? std::nullopt : std::optional(status.error());
            if (status) {
                probe.roundTrip = double(clock.nsecsElapsed()) / 1e9;
                probe.answeredAt = steadyNow();
                probe.status = std::move(*status);
            }
            if (isNews)
                concludeSoon();
        });
}

void ClusterMonitor::setMetricsAddresses(const QList<QUrl> &addresses)
{
    m_metricsAddresses = addresses;
    if (m_tick.isActive())
        scrapeAll();
}

void ClusterMonitor::scrapeAll()
{
    QList<QUrl> addresses = m_metricsAddresses;
    for (const MemberState &one : m_state.members) {
        if (one.answers() || one.reach == MemberState::Reach::Refuses)
            addresses += one.endpoint;
    }
    std::erase_if(m_scrapes, [&addresses](const auto &one) { return !addresses.contains(one.first); });
    for (const QUrl &address : std::as_const(addresses))
        scrape(address);
}

void ClusterMonitor::scrape(const QUrl &address)
{
    Scrape &scrape = m_scrapes[address];
    if (scrape.call.isActive())
        return;
    scrape.call =
        m_sources.fetchMetrics(address).then(this, [this, &scrape, address](Result<MetricsPage> page) {
            const auto asked = std::ranges::find(m_state.members, address, &MemberState::endpoint);
            MemberState *owner = asked == m_state.members.end() ? nullptr : &*asked;
            if (owner && page->certificateEnd.isValid()) {
                owner->certificateEnd = page->certificateEnd;
                m_state.clientCertificateEnd = page->clientCertificateEnd;
            }
            if (page->metrics && page->metrics->memberId != 0)
                owner = m_state.find(page->metrics->memberId);
            scrape.error.reset();
            if (!page->metrics)
                scrape.error = page->metrics.error();
            else if (!owner)
                scrape.error =
                    Error{.kind = ErrorKind::Protocol,
                          .detail = QStringLiteral("the metrics are of no member of this cluster")};
            else
                owner->takeMetrics(std::move(*page->metrics), steadyNow());
            if (m_ticks == 0)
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

// --- concluding ---

void ClusterMonitor::concludeSoon()
{
    if (!m_soon.isActive())
        m_soon.start(10);
}

void ClusterMonitor::conclude()
{
    const qint64 now = steadyNow();
    for (auto &[address, probe] : m_probes) {
        if (probe.call.isActive() && now - probe.sentAt > longestSilence)
            probe.error = Error{.kind = ErrorKind::Timeout, .fate = RequestFate::MaybeSent};
        if (!m_state.isListed && m_state.listError && probe.status && !m_state.find(probe.status->memberId) &&
            m_state.members.size() < mostMembers)
            m_state.members.emplace_back().member = {.id = probe.status->memberId,
                                                     .name = {},
                                                     .peerUrls = {},
                                                     .clientUrls = {},
                                                     .isLearner = probe.status->isLearner};
    }
    for (MemberState &one : m_state.members) {
        locate(one);
        if (m_state.listHidesLearners && !one.metrics.empty())
            one.member.isLearner = one.metrics.back().second.isLearner > 0;
    }
    findLeader();
    findSubstitute();

    const MemberState *const leader = m_state.find(m_state.leaderId);
    m_state.alarms = m_askedAlarms;
    for (MemberState &one : m_state.members) {
        if (one.reach != MemberState::Reach::Down && !one.metrics.empty() &&
            one.metrics.back().first < now - 2 * readingInterval)
            one.forgetMetrics();
        if (one.reach == MemberState::Reach::Unknown)
            judgeUnreached(one);
        if (!one.answers())
            continue;
        if (!m_scrapes.contains(one.endpoint))
            scrape(one.endpoint);
        // v2 tells only the index of its store.
        const auto indexOf = [](const MemberStatus &status) {
            return double(status.appliedIndex > 0 ? status.appliedIndex
                          : status.raftIndex > 0  ? status.raftIndex
                                                  : status.position.value);
        };
        if (!leader || !leader->answers() || indexOf(*one.status) <= 0)
            one.now[Figure::Behind] = qQNaN();
        else if (std::abs(leader->answeredAt - one.answeredAt) < timeToAnswer)
            one.now[Figure::Behind] = std::max(indexOf(*leader->status) - indexOf(*one.status), 0.0);
        for (const Alarm &alarm : one.status->alarms) {
            if (std::ranges::count(m_state.alarms, alarm) == 0 && m_state.alarms.size() < mostMembers)
                m_state.alarms.push_back(alarm);
        }
    }
    emit changed();
}

/// Chooses the best address of a member. The session's own endpoints come first.
void ClusterMonitor::locate(MemberState &one) const
{
    using enum MemberState::Reach;
    const auto reachAt = [&](const QUrl &address, bool isAdvertised) {
        const auto found = m_probes.find(address);
        const Probe *const probe = found == m_probes.end() ? nullptr : &found->second;
        if (!probe || (probe->status ? probe->status->memberId != one.member.id : !isAdvertised))
            return Unknown;
        if (probe->error)
            return isRefusal(*probe->error) ? Refuses : probe->status ? Down : Unknown;
        return probe->status ? Answers : Asking;
    };
    constexpr std::array order{Answers, Refuses, Down, Asking, Unknown};
    one.reach = Unknown;
    one.endpoint = m_sources.addressOf(one.member.clientUrls.value(0));
    one.unreachableUrls.clear();
    const auto consider = [&](const QUrl &address, bool isAdvertised) {
        const MemberState::Reach reach = reachAt(address, isAdvertised);
        if (std::ranges::find(order, reach) < std::ranges::find(order, one.reach)) {
            one.reach = reach;
            one.endpoint = address;
        }
        return reach;
    };
    for (const QUrl &address : m_sources.endpoints())
        consider(address, false);
    for (const QString &url : one.member.clientUrls.mid(0, mostUrls)) {
        if (const auto reach = consider(m_sources.addressOf(url), true); reach == Unknown || reach == Down)
            one.unreachableUrls += url;
    }

    const auto probe = m_probes.find(one.endpoint);
    one.error = probe == m_probes.end() ? std::nullopt : probe->second.error;
    if (!one.answers())
        return;
    one.status = probe->second.status;
    one.answeredAt = probe->second.answeredAt;
    one.now[Figure::RoundTrip] = probe->second.roundTrip;
    for (const auto &[figure, bytes] : {std::pair{Figure::DatabaseSize, one.status->databaseSize},
                                        {Figure::DatabaseInUse, one.status->databaseInUse},
                                        {Figure::Quota, one.status->quota}}) {
        if (bytes > 0)
            one.now[figure] = double(bytes);
    }
}

/// A member that is cut off may still name a former leader, or may count terms without one.
void ClusterMonitor::findLeader()
{
    quint64 term = 0;
    m_state.leaderId = 0;
    for (const MemberState &one : m_state.members) {
        // A learner never campaigns, so it does not notice that its leader is gone.
        const bool counts =
            one.answers() && one.status->leaderId != 0 && (!one.member.isLearner || !m_state.isListed);
        if (counts && one.status->term >= term) {
            term = one.status->term;
            m_state.leaderId = one.status->leaderId;
        }
    }
    const qint64 now = steadyNow();
    if (m_state.leaderId != 0 && m_state.leaderId != m_lastLeader &&
        std::exchange(m_lastLeader, m_state.leaderId) != 0)
        m_state.leaderChanges.push_back(now);
    std::erase_if(m_state.leaderChanges, [now](qint64 moment) { return moment < now - 15 * 60'000; });
}

void ClusterMonitor::findSubstitute()
{
    const bool isLost = std::ranges::all_of(m_sources.endpoints(), [this](const QUrl &address) {
        const auto probe = m_probes.find(address);
        return probe != m_probes.end() && probe->second.error && !isRefusal(*probe->second.error);
    });
    const auto other = std::ranges::find_if(m_state.members, [](const MemberState &one) {
        return !one.member.isLearner && (one.answers() || one.reach == MemberState::Reach::Refuses);
    });
    m_state.substituteId = isLost && other != m_state.members.end() ? other->member.id : 0;
}

void ClusterMonitor::judgeUnreached(MemberState &one) const
{
    using enum MemberState::Reach;
    if (m_state.isListed && one.member.name.isEmpty()) {
        one.reach = NeverStarted;
        return;
    }
    for (const MemberState &witness : m_state.members) {
        // Servers that do not name themselves do not name their peers either.
        if (witness.answers() && !witness.metrics.empty() && witness.metrics.back().second.memberId != 0 &&
            one.reach != Hidden)
            one.reach = witness.metrics.back().second.activePeers.contains(one.member.id) ? Hidden : Down;
    }
    if (one.reach == Unknown && one.member.id == m_state.leaderId)
        one.reach = Hidden;
}

void ClusterMonitor::record()
{
    const qint64 now = steadyNow();
    for (MemberState &one : m_state.members) {
        one.history.push_back(one.reach != MemberState::Reach::Down ? one.now : Reading());
        one.history.back().time = now;
        while (one.history.front().time < now - historySpan)
            one.history.pop_front();
    }
    emit recorded();
}

// --- on request ---

void ClusterMonitor::trust(const QUrl &address)
{
    m_trusted.insert(address);
    m_sources.maintenance.trust(address);
}

bool ClusterMonitor::isTrusted(const QUrl &address) const
{
    return m_trusted.contains(address) || m_sources.endpoints().contains(address);
}

void ClusterMonitor::compareHashes()
{
    m_hashing.clear();
    HashCheck &check = m_state.hashes = {};
    std::vector<const MemberState *> voters;
    for (const MemberState &one : m_state.members) {
        if (!one.answers() || one.member.isLearner)
            continue;
        check.at = voters.empty() ? one.status->position : std::min(check.at, one.status->position);
        voters.push_back(&one);
    }
    const bool isIdle = std::ranges::all_of(
        voters, [&check](const MemberState *one) { return one->status->position == check.at; });
    check.open = int(voters.size());
    for (const MemberState *one : voters) {
        const quint64 id = one->member.id;
        const QUrl address = one->endpoint;
        const auto ofKeys = [this, isIdle, &check, id, address] {
            return withoutValue(hashKeys(address, check.at, isIdle),
                                [&check, id](const KeysHash &hash) { check.hashes[id] = hash; });
        };
        const auto ofDatabase = [this, &check, id, address] {
            return withoutValue(m_sources.maintenance.hashDatabase(address),
                                [&check, id](quint32 hash) { check.databases[id] = hash; });
        };
        m_hashing.push_back(
            inSequence(this, {ofKeys, ofDatabase}).then(this, [this, &check](const Result<void> &told) {
                if (!told)
                    check.error = told.error();
                concludeSoon();
                if (--check.open == 0)
                    emit hashesCompared();
            }));
    }
}

/// An idle cluster may be compacted to its newest revision. Asked for that revision by number, etcd refuses,
/// or gives the hash from before the compaction.
Call<KeysHash> ClusterMonitor::hashKeys(const QUrl &address, Position at, bool isIdle)
{
    return chained<KeysHash>(m_sources.maintenance.hashKeys(address, isIdle ? Position() : at), this,
                             [=, this](const Result<KeysHash> &hash) {
                                 return hash && isIdle && hash->newest != at
                                            ? m_sources.maintenance.hashKeys(address, at)
                                            : answered(hash);
                             });
}

QUrl ClusterMonitor::endpointFor(const MemberChange &change) const
{
    const MemberState *const leader = m_state.find(m_state.leaderId);
    const bool isForLeader =
        change.kind == MemberChange::Kind::Promote || change.kind == MemberChange::Kind::MoveLeader;
    return isForLeader && leader && (leader->answers() || leader->reach == MemberState::Reach::Refuses)
               ? leader->endpoint
               : QUrl();
}

Call<void> ClusterMonitor::apply(const MemberChange &change)
{
    return chained<void>(m_sources.members.change(change, endpointFor(change)), this,
                         [this, change](const Result<void> &result) {
                             refresh();
                             return result || !result.error().mayHaveHappened()
                                        ? answered<void>(result)
                                        : settle(change, result.error(), 4);
                         });
}

Call<void> ClusterMonitor::settle(const MemberChange &change, const Error &error, int attempts)
{
    const Promise<bool> pause;
    QTimer::singleShot(tickInterval, this, [pause] { pause.finish(true); });
    auto listing = chained<std::vector<Member>>(
        pause.call(), this, [this](const Result<bool> &) { return m_sources.members.list(); });
    return chained<void>(
        std::move(listing), this,
        [this, change, error, attempts](const Result<std::vector<Member>> &members) {
            if (change.kind == MemberChange::Kind::MoveLeader ? m_state.leaderId == change.id
                                                              : members && hasHappened(change, *members))
                return answered<void>({});
            return attempts > 1 ? settle(change, error, attempts - 1) : answered<void>(error);
        });
}

} // namespace etcdscope
