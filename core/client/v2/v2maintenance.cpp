// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2maintenance.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/steadytime.h"
#include "core/client/net/clusteridentity.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/v2/answers.h"

#include <QDateTime>
#include <QJsonDocument>

#include <array>

using namespace Qt::StringLiterals;

namespace etcdscope {

namespace {

/// Asks for the member's version, its id, the leader's id and the index of its store, all at once. Only the
/// request for the key must be answered: a proxy may block the other paths.
Call<MemberStatus> askForStatus(const std::shared_ptr<v2::Client> &client, const QUrl &endpoint,
                                QObject *context)
{
    // /stats/self names a leader too, but a member that has lost it names itself. The answer for a key is
    // short and has the index, whether the key exists or not.
    enum Question : size_t { Version, Self, Leader, Key };
    static constexpr std::array paths{"/version", "/stats/self", "/members/leader", "/keys/_"};
    const auto status = std::make_shared<MemberStatus>();
    const auto error = std::make_shared<std::optional<Error>>();
    const auto record = [status, error](size_t question,
                                        const Result<v2::Response> &response) -> Result<void> {
        if (!response) {
            if (question == Key && response.error().v2Code == 0) // else etcd has answered, with a refusal
                *error = response.error();
            return {};
        }
        if (response->headers.clusterId != 0)
            status->clusterId = response->headers.clusterId;
        const QJsonDocument body = QJsonDocument::fromJson(response->body);
        if (question == Version)
            status->version = body[u"etcdserver"].toString().toUtf8();
        else if (question == Key)
            status->position = {response->headers.etcdIndex};
        else
            (question == Self ? status->memberId : status->leaderId) =
                body[u"id"].toString().toULongLong(nullptr, 16);
        return {};
    };
    const auto ask = [client, endpoint, record](size_t question) {
        const v2::Request request{.path = paths[question],
                                  .isBelowVersion = question != Version,
                                  .deadline = 5'000, // as for the status of v3
                                  .wantAbsence = true,
                                  .endpoint = endpoint};
        return client->send(request).transform(std::bind_front(record, question));
    };
    return forEachCall(paths.size(), paths.size(), context, ask)
        .transform([status, error](const Result<void> &) {
            return *error ? Result<MemberStatus>(**error) : *status;
        });
}

Call<QJsonObject> askForObject(v2::Client &client, const QByteArray &path, const QUrl &endpoint)
{
    return client.send({.path = path, .endpoint = endpoint}).transform(v2::objectOf);
}

/// From the answers of /stats/self and /stats/store, see https://etcd.io/docs/v2.3/api/#statistics.
Statistics statisticsOf(const QJsonObject &self, const QJsonObject &store)
{
    const QDateTime start = QDateTime::fromString(self[u"startTime"].toString(), Qt::ISODateWithMs);
    Statistics all{{u"self.startTime"_s, start.toUTC().toString(Qt::ISODate)},
                   {u"self.leaderInfo.uptime"_s, self[u"leaderInfo"][u"uptime"].toString()}};
    for (const QString &name : {u"recvAppendRequestCnt"_s, u"sendAppendRequestCnt"_s})
        all.emplace_back(u"self."_s + name, QString::number(self[name].toInteger()));
    for (const QString &name :
         {u"recvPkgRate"_s, u"sendPkgRate"_s, u"recvBandwidthRate"_s, u"sendBandwidthRate"_s}) {
        if (self[name].isDouble())
            all.emplace_back(u"self."_s + name, QString::number(self[name].toDouble()));
    }
    const auto addCount = [&](const QString &name) {
        all.emplace_back(u"store."_s + name, QString::number(store[name].toInteger()));
    };
    for (const QString &request : {u"gets"_s, u"sets"_s, u"delete"_s, u"update"_s, u"create"_s,
                                   u"compareAndSwap"_s, u"compareAndDelete"_s}) {
        addCount(request + u"Success"_s);
        addCount(request + u"Fail"_s);
    }
    addCount(u"expireCount"_s);
    addCount(u"watchers"_s);
    return all;
}

/// Adds the latency of the leader's Raft requests in milliseconds, and how many have succeeded or failed.
void addFollowers(Statistics &all, const QJsonObject &followers)
{
    for (const QString &id : followers.keys()) {
        const QJsonValue latency = followers[id][u"latency"];
        const QJsonValue counts = followers[id][u"counts"];
        all.emplace_back(u"leader.%1.latency"_s.arg(id),
                         u"current %1, average %2, maximum %3"_s.arg(latency[u"current"].toDouble())
                             .arg(latency[u"average"].toDouble())
                             .arg(latency[u"maximum"].toDouble()));
        all.emplace_back(
            u"leader.%1.counts"_s.arg(id),
            u"success %1, fail %2"_s.arg(counts[u"success"].toInteger()).arg(counts[u"fail"].toInteger()));
    }
}

/// Returns a known endpoint of the member, or else the first that it advertises. Empty if it has none.
QUrl endpointFor(const QJsonObject &member, const EndpointSet &known)
{
    QUrl first;
    for (const QString &text : v2::textsOf(member[u"clientURLs"])) {
        const auto url = EndpointSet::parseOne(text);
        if (url && known.urls().contains(*url))
            return *url;
        if (url && first.isEmpty())
            first = *url;
    }
    return first;
}

/// Only a leader knows of its followers. A member that has lost its leader also says that it leads, so
/// /members/leader decides who is asked.
Call<Statistics> completeStatistics(const std::shared_ptr<v2::Client> &client, const QJsonObject &self,
                                    const Result<QJsonObject> &store)
{
    if (!store)
        return answered<Statistics>(store.error());
    Statistics all = statisticsOf(self, *store);
    if (self[u"state"].toString() != u"StateLeader")
        return answered<Statistics>(all);
    const auto askLeader = [client](const Result<QJsonObject> &leader) {
        return leader ? askForObject(*client, "/stats/leader", endpointFor(*leader, client->endpoints()))
                      : answered(leader);
    };
    return chained<QJsonObject>(askForObject(*client, "/members/leader", {}), v2::lastingContext(), askLeader)
        .transform([all](const Result<QJsonObject> &stats) mutable {
            if (stats)
                addFollowers(all, stats->value(u"followers").toObject());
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
    return askForStatus(m_client, endpoint, &m_context)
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
    return chained<Statistics>(askForObject(*m_client, "/stats/self", endpoint), v2::lastingContext(),
                               [client = m_client, endpoint](const Result<QJsonObject> &self) {
                                   if (!self)
                                       return answered<Statistics>(self.error());
                                   return chained<Statistics>(
                                       askForObject(*client, "/stats/store", endpoint), v2::lastingContext(),
                                       std::bind_front(completeStatistics, client, *self));
                               });
}

} // namespace etcdscope
