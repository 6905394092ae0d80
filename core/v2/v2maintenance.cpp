// SPDX-License-Identifier: Apache-2.0
#include "core/v2/v2maintenance.h"

#include "core/base/chained.h"
#include "core/base/steadytime.h"
#include "core/net/clusteridentity.h"
#include "core/net/unixendpoint.h"
#include "core/v2/answers.h"
#include "core/v2/statsapi.h"
#include "core/v2/v2status.h"

namespace etcdscope {

namespace {

Statistics statisticsOf(const v2::SelfStats &self, const v2::StoreStats &store)
{
    Statistics all{{QStringLiteral("self.startTime"), self.startTime.toString(Qt::ISODate)},
                   {QStringLiteral("self.leaderInfo.uptime"), self.leaderUptime}};
    const auto add = [&all](const QByteArray &name, qint64 number) {
        all.emplace_back(QString::fromLatin1(name), QString::number(number));
    };
    add("self.recvAppendRequestCnt", self.receivedAppends);
    add("self.sendAppendRequestCnt", self.sentAppends);
    for (const auto &[name, rate] : {std::pair{"self.recvPkgRate", self.receivedPackages},
                                     {"self.sendPkgRate", self.sentPackages},
                                     {"self.recvBandwidthRate", self.receivedBytes},
                                     {"self.sendBandwidthRate", self.sentBytes}}) {
        if (rate)
            all.emplace_back(QLatin1String(name), QString::number(*rate));
    }
    for (const auto &[name, count] : {std::pair{"gets", store.gets},
                                      {"sets", store.sets},
                                      {"delete", store.removals},
                                      {"update", store.updates},
                                      {"create", store.creations},
                                      {"compareAndSwap", store.swaps},
                                      {"compareAndDelete", store.comparedRemovals}}) {
        add(QByteArray("store.") + name + "Success", count.succeeded);
        add(QByteArray("store.") + name + "Fail", count.failed);
    }
    add("store.expireCount", store.expired);
    add("store.watchers", store.watchers);
    return all;
}

void addFollowers(Statistics &all, const v2::LeaderStats &leader)
{
    for (const v2::FollowerStats &follower : leader.followers) {
        const QString prefix = QLatin1String("leader.") + QString::fromLatin1(follower.id);
        all.emplace_back(prefix + QLatin1String(".latency"),
                         QStringLiteral("current %1, average %2, maximum %3")
                             .arg(follower.current)
                             .arg(follower.average)
                             .arg(follower.maximum));
        all.emplace_back(prefix + QLatin1String(".counts"),
                         QStringLiteral("success %1, fail %2").arg(follower.succeeded).arg(follower.failed));
    }
}

/// Only a leader knows of its followers.
Call<Statistics> completeStatistics(const v2::StatsApi &stats, const v2::SelfStats &self,
                                    const Result<v2::StoreStats> &store)
{
    if (!store)
        return answered<Statistics>(store.error());
    Statistics all = statisticsOf(self, *store);
    if (!self.saysLeader)
        return answered<Statistics>(all);
    return stats.leader().transform([all](const Result<v2::LeaderStats> &leader) mutable {
        if (leader)
            addFollowers(all, *leader);
        return Result<Statistics>(all);
    });
}

} // namespace

Call<MemberStatus> V2Maintenance::status(const QUrl &endpoint)
{
    if (!endpoint.isEmpty() && !m_client->endpoints().urls().contains(endpoint))
        return answered<MemberStatus>(
            Error::local(QStringLiteral("%1 is no endpoint of this session").arg(endpointText(endpoint))));
    if (!endpoint.isEmpty())
        return probe(endpoint);
    const QUrl inUse = m_client->endpoint();
    return probe(inUse).transform([client = std::weak_ptr(m_client), inUse](Result<MemberStatus> status) {
        if (const auto alive = client.lock(); alive && status && !alive->verify(inUse, status->clusterId))
            status = ClusterIdentity::mismatch(RequestFate::Answered);
        return status;
    });
}

/// The v2 API checks the login first, so a refusal proves nothing. A member that is behind keeps its target
/// until it has reached it, so one that only trails a busy leader passes at the next attempt.
Call<void> V2Maintenance::probeRead(const QUrl &endpoint)
{
    auto read =
        m_client->send({.path = "/keys/_", .wantAbsence = true, .endpoint = endpoint, .isAutomatic = true});
    return std::move(read).transform([members = m_members, endpoint](const Result<v2::Response> &response) {
        if (!response)
            return Result<void>(response.error());
        constexpr qint64 maxAge = 15'000; // milliseconds; the cluster may have been restored since
        qint64 newest = 0;
        for (const Progress &one : std::as_const(*members)) {
            if (one.clusterId == response->headers.clusterId && steadyNow() - one.time < maxAge)
                newest = std::max(newest, one.index);
        }
        qint64 &target = (*members)[endpoint].target;
        target = target > 0 ? std::min(target, newest) : newest;
        if (response->headers.etcdIndex < target)
            return Result<void>(Error{.kind = ErrorKind::Unavailable,
                                      .fate = RequestFate::Answered,
                                      .detail = QStringLiteral("the member is behind the others")});
        target = 0;
        return Result<void>();
    });
}

Call<Position> V2Maintenance::compact(Position, bool)
{
    return answered<Position>(Error{.kind = ErrorKind::Unsupported,
                                    .detail = QStringLiteral("the v2 API keeps no history to compact")});
}

Call<MemberStatus> V2Maintenance::probe(const QUrl &endpoint)
{
    return V2Status::ask(m_client, endpoint, &m_context)
        .transform([members = m_members, endpoint](Result<MemberStatus> status) {
            Progress &one = (*members)[endpoint];
            one.clusterId = status ? status->clusterId : 0;
            one.index = status ? status->position.value : 0;
            one.time = steadyNow();
            return status;
        });
}

Call<Statistics> V2Maintenance::statistics(const QUrl &endpoint)
{
    const v2::StatsApi stats(m_client);
    return chained<Statistics>(
        stats.self(endpoint), v2::lastingContext(), [stats, endpoint](const Result<v2::SelfStats> &self) {
            if (!self)
                return answered<Statistics>(self.error());
            return chained<Statistics>(stats.store(endpoint), v2::lastingContext(),
                                       std::bind_front(completeStatistics, stats, *self));
        });
}

} // namespace etcdscope
