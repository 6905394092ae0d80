// SPDX-License-Identifier: Apache-2.0
#include "core/v3/v3maintenance.h"

#include "core/rpc/methods.h"
#include "core/v3/kv.h"
#include "core/v3/maintenance.h"

#include <QPointer>
#include <QRegularExpression>

namespace etcdscope {

Call<MemberStatus> V3Maintenance::status(const QUrl &endpoint)
{
    Channel *const member = endpoint.isEmpty() ? m_channel.get() : m_channel->member(endpoint);
    if (!member)
        return answered<MemberStatus>(
            Error::local(QStringLiteral("%1 is no endpoint of this session").arg(endpoint.toString())));
    return statusOf(*member, m_versionSeen);
}

Call<MemberStatus> V3Maintenance::statusOf(Channel &member, const VersionSeen &versionSeen)
{
    return v3::Maintenance(member).status().transform(
        [versionSeen](Result<etcdserverpb::StatusResponse> response) -> Result<MemberStatus> {
            if (!response)
                return response.error();
            MemberStatus status;
            status.version = QByteArray::fromStdString(response->version());
            status.clusterId = response->header().cluster_id();
            status.memberId = response->header().member_id();
            status.leaderId = response->leader();
            status.isLearner = response->islearner();
            status.position = {response->header().revision()};
            status.databaseSize = response->dbsize();
            for (const std::string &error : response->errors())
                status.errors.push_back(QByteArray::fromStdString(error));
            // An alarm stands among the errors, in protobuf's text format.
            static const QRegularExpression alarm(
                QStringLiteral(R"(^(?:memberID:\s*(\d+)\s+)?alarm:\s*(\w+))"));
            for (const QByteArray &error : status.errors) {
                if (const auto match = alarm.match(QString::fromUtf8(error)); match.hasMatch())
                    status.alarms.push_back({match.captured(1).toULongLong(), match.captured(2).toUtf8()});
            }
            status.term = response->raftterm();
            status.raftIndex = std::max<qint64>(qint64(response->raftindex()), 0);
            status.appliedIndex = std::max<qint64>(qint64(response->raftappliedindex()), 0);
            status.databaseInUse = response->dbsizeinuse();
            status.quota = response->dbsizequota();
            if (versionSeen)
                versionSeen(status.version);
            return status;
        });
}

Call<Position> V3Maintenance::compact(Position position, bool physical)
{
    return v3::Kv(*m_channel)
        .compact(position.value, physical, physical ? 0 : 10'000) // on disk can take minutes: no deadline
        .transform([](Result<etcdserverpb::CompactionResponse> response) -> Result<Position> {
            if (!response)
                return response.error();
            return Position{response->header().revision()};
        });
}

Call<MemberStatus> V3Maintenance::probe(const QUrl &endpoint)
{
    return statusOf(m_channel->at(endpoint), {})
        .transform([channel = QPointer(m_channel.get()), endpoint](Result<MemberStatus> status) {
            if (!status && channel)
                channel->noteRefusal(endpoint, status.error());
            return status;
        });
}

void V3Maintenance::trust(const QUrl &endpoint)
{
    m_channel->trust(endpoint);
}

Call<std::vector<Alarm>> V3Maintenance::alarms()
{
    CallOptions options;
    options.readOnly = true; // an empty request asks
    options.isAutomatic = true;
    return m_channel->call<etcdserverpb::AlarmResponse>(methods::alarm, etcdserverpb::AlarmRequest(), options)
        .transform([](const Result<etcdserverpb::AlarmResponse> &response) -> Result<std::vector<Alarm>> {
            if (!response)
                return response.error();
            std::vector<Alarm> alarms;
            for (const auto &one : response->alarms())
                alarms.push_back(
                    {one.memberid(), QByteArray::fromStdString(etcdserverpb::AlarmType_Name(one.alarm()))});
            return alarms;
        });
}

Call<KeysHash> V3Maintenance::hashKeys(const QUrl &endpoint, Position at)
{
    etcdserverpb::HashKVRequest request;
    request.set_revision(at.value);
    CallOptions options;
    options.deadline = 120'000;
    return m_channel->at(endpoint)
        .call<etcdserverpb::HashKVResponse>(methods::hashKv, request, options)
        .transform([](const Result<etcdserverpb::HashKVResponse> &response) -> Result<KeysHash> {
            if (!response)
                return response.error();
            return KeysHash{response->hash(), response->compact_revision()};
        });
}

} // namespace etcdscope
