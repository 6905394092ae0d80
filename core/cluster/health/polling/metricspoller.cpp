// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/polling/metricspoller.h"

#include "core/base/steadytime.h"
#include "core/cluster/health/conclusions.h"
#include "core/cluster/health/figurefindings.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

MetricsPoller::MetricsPoller(const ClusterSources &sources, ClusterState &state, ClusterAnswers &answers)
    : m_sources(sources)
    , m_state(state)
    , m_answers(answers)
{
}

/// Returns the addresses whose metrics should be read, and drops the calls and results of all others.
QList<QUrl> MetricsPoller::updateAddresses()
{
    QList<QUrl> addresses = m_answers.scrapedAddresses(m_state, m_sources.routes());
    const auto isGone = [&addresses](const auto &one) { return !addresses.contains(one.first); };
    std::erase_if(m_calls, isGone);
    std::erase_if(m_answers.scrapes, isGone);
    return addresses;
}

void MetricsPoller::scrapeAll()
{
    for (const QUrl &address : updateAddresses())
        scrape(address);
}

/// How often to read a member's metrics while the Cluster page is hidden, in milliseconds. The interval is
/// longest on an idle cluster, because without new raft entries there are no fsyncs to measure.
qint64 MetricsPoller::metricsInterval(const MemberState *one, bool isStarting) const
{
    const qint64 busy = DiskTrend::slowDiskWindowMilliseconds() / 4;
    const auto any = [this](const auto &holds) { return std::ranges::any_of(m_state.members, holds); };
    if (m_state.needsMoreMetrics() ||
        any([](const MemberState &other) { return other.evidence.otherLeader.isSuspected(); }))
        return 0;
    if (!one || one->metrics.empty())
        return pollTimes::reading;
    if (one->metrics.size() < 2 || isStarting)
        return 0;
    const Metrics &last = one->metrics.back().second;
    const bool hasJustRestarted = one->restartedAt != 0 && steadyNow() - one->restartedAt < busy;
    const bool doCallsFail = one->evidence.failingReads.isConfirmed ||
                             last.failedCalls > one->metrics.front().second.failedCalls ||
                             hasSeveralRejectedWrites(*one);
    if (one->disk.isLatestSlow || hasJustRestarted || last.hasLeader == 0 || doCallsFail)
        return pollTimes::reading;
    // While a member is missing or cut off, read the first running member more often, to see its links.
    if (one == &*std::ranges::find_if(m_state.members, &MemberState::isKnownToRun) &&
        any([](const MemberState &other) {
            return !other.isKnownToRun() || other.evidence.otherLeader.isConfirmed;
        }))
        return 2 * pollTimes::reading;
    const bool hasNewEntries = any([&last](const MemberState &other) {
        return other.answers() && double(other.status->raftIndex) != last.committed;
    });
    const bool isAnyLate = any([](const MemberState &other) {
        return other.lateAt != 0 && steadyNow() - other.lateAt < DiskTrend::slowDiskWindowMilliseconds();
    });
    const bool isAnyLinkBroken = !m_state.brokenLinks.empty();
    return hasNewEntries || isAnyLate || isAnyLinkBroken || m_state.isStatusRefused()
               ? busy
               : DiskTrend::slowDiskWindowMilliseconds();
}

void MetricsPoller::scrapeOutdatedMetrics(bool isStarting)
{
    const SessionRoutes routes = m_sources.routes();
    QSet<quint64> asked; // member IDs, so that a member with several addresses is read once
    for (const QUrl &address : updateAddresses()) {
        const auto atEndpoint = std::ranges::find(m_state.members, address, &MemberState::endpoint);
        const quint64 id =
            atEndpoint == m_state.members.end() ? m_answers.scrapes[address].memberId : atEndpoint->member.id;
        const MemberState *const one = m_state.find(id);
        const qint64 age = steadyNow() - m_answers.scrapes[address].sentAt + pollTimes::tick / 2;
        constexpr int hopeless = 3;
        const bool hasNone = m_answers.scrapes[address].failures >= hopeless;
        const bool isDue =
            age >= (hasNone ? DiskTrend::slowDiskWindowMilliseconds()
                    : m_answers.isShared(address, m_state, routes)
                        ? 2 * pollTimes::reading
                        : metricsInterval(one && one->isKnownToRun() ? one : nullptr, isStarting));
        if (isDue && (id == 0 || !asked.contains(id)))
            scrape(address);
        if (!hasNone)
            asked.insert(id);
    }
}

void MetricsPoller::scrapeUnreadOrMarkedDue()
{
    for (const QUrl &address : m_answers.scrapedAddresses(m_state, m_sources.routes())) {
        if (m_answers.scrapes[address].sentAt == 0)
            scrape(address);
    }
}

void MetricsPoller::markDroppedMetricsDue()
{
    std::erase_if(m_answers.scrapes,
                  [this](const auto &one) { return one.second.error && m_state.find(one.second.memberId); });
    std::erase_if(m_calls, [this](const auto &one) { return !m_answers.scrapes.contains(one.first); });
}

void MetricsPoller::scrape(const QUrl &address)
{
    MetricsScrape &scrape = m_answers.scrapes[address];
    if (std::exchange(scrape.isAsking, true))
        return;
    scrape.sentAt = steadyNow();
    const auto wallClock = [] { return double(QDateTime::currentMSecsSinceEpoch()) / 1'000; };
    m_calls[address] = m_sources.fetchMetrics(address).then(
        this, [this, address, wallClock, sent = wallClock()](Result<Metrics> metrics) {
            m_answers.scrapes[address].isAsking = false;
            if (metrics && metrics->date != 0)
                metrics->clock = {double(metrics->date) - wallClock(), double(metrics->date + 1) - sent};
            const QByteArray text = metrics ? std::exchange(metrics->text, {}) : QByteArray();
            const quint64 memberId =
                addScrapedMetrics(m_state, m_answers, address, std::move(metrics), steadyNow());
            if (memberId != 0)
                emit metricsTextReceived(memberId, text);
            emit scrapeFinished();
        });
}

bool MetricsPoller::isAsking() const
{
    return std::ranges::any_of(m_answers.scrapes, [](const auto &one) { return one.second.isAsking; });
}

std::map<QUrl, Error> MetricsPoller::errors() const
{
    std::map<QUrl, Error> errors;
    for (const auto &[address, scrape] : m_answers.scrapes) {
        const auto owner = std::ranges::find(m_state.members, address, &MemberState::endpoint);
        if (scrape.error &&
            (owner == m_state.members.end() ? m_answers.metricsAddresses.contains(address)
                                            : owner->metrics.empty() && owner->isKnownToRun()))
            errors.emplace(address, *scrape.error);
    }
    return errors;
}

} // namespace etcdscope
