// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3maintenance.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/rpc/clusterchannel.h"
#include "core/client/rpc/methods.h"
#include "core/client/v3/kv.h"
#include "core/client/v3/membercall.h"
#include "core/client/v3/v3snapshotstream.h"

#include <QPointer>
#include <QRegularExpression>
#include <QVersionNumber>

namespace etcdscope {

namespace {

constexpr int timeToHash = 120'000; // milliseconds

Call<void> sendDowngrade(Channel &channel, DowngradeAction action, const QByteArray &version)
{
    using Request = etcdserverpb::DowngradeRequest;
    Request request;
    request.set_action(action == DowngradeAction::Validate ? Request::VALIDATE
                       : action == DowngradeAction::Enable ? Request::ENABLE
                                                           : Request::CANCEL);
    request.set_version(version.toStdString());
    CallOptions options;
    options.isAutomatic = options.readOnly = action == DowngradeAction::Validate;
    return withoutValue(channel.call<etcdserverpb::DowngradeResponse>(methods::downgrade, request, options));
}

bool isOfOtherTarget(const Result<void> &result)
{
    return !result && result.error().serverMessage.contains(u"invalid downgrade target");
}

/// A downgrade lowers the cluster's version at once. etcd 3.5 then rejects the target before it looks whether
/// a downgrade is enabled, so it is asked again with the next lower one.
Call<void> validateDowngrade(const std::shared_ptr<Channel> &channel, const QByteArray &version)
{
    return chained<void>(sendDowngrade(*channel, DowngradeAction::Validate, version), channel.get(),
                         [channel, version](const Result<void> &result) {
                             const auto target = QVersionNumber::fromString(QLatin1String(version));
                             if (!isOfOtherTarget(result) || target.minorVersion() == 0)
                                 return answered(result);
                             const QVersionNumber lower(target.majorVersion(), target.minorVersion() - 1);
                             return sendDowngrade(*channel, DowngradeAction::Validate,
                                                  lower.toString().toLatin1())
                                 .transform([result](const Result<void> &second) {
                                     return second || isOfOtherTarget(second) ? result : second;
                                 });
                         });
}

} // namespace

Call<MemberStatus> V3Maintenance::status(const QUrl &endpoint)
{
    Channel *const member = endpoint.isEmpty() ? m_channel.get() : m_channel->member(endpoint);
    if (!member)
        return answered<MemberStatus>(
            Error::local(QStringLiteral("%1 is no endpoint of this session").arg(endpointText(endpoint))));
    return statusOf(*member, m_versionSeen);
}

Call<MemberStatus> V3Maintenance::statusOf(Channel &member, const VersionSeen &versionSeen)
{
    return v3::askStatus(member).transform(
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
            status.storageVersion = QByteArray::fromStdString(response->storageversion());
            if (response->downgradeinfo().enabled())
                status.downgradeTarget = QByteArray::fromStdString(response->downgradeinfo().targetversion());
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
    // A call that left before the login had ended says nothing about the token that has come since.
    return statusOf(m_channel->at(endpoint), {})
        .transform([channel = QPointer(m_channel.get()), endpoint,
                    hadToken = m_channel->hasToken()](Result<MemberStatus> status) {
            if (!status && channel && hadToken)
                channel->noteRefusal(endpoint, status.error());
            return status;
        });
}

Call<quint64> V3Maintenance::clusterIdBySignIn(const QUrl &endpoint)
{
    auto *const cluster = qobject_cast<ClusterChannel *>(m_channel.get());
    if (!cluster || !cluster->hasToken() || cluster->authenticator().hasGivenToken())
        return Maintenance::clusterIdBySignIn(endpoint);
    return ClusterChannel::authenticate(*cluster->member(endpoint), cluster->authenticator().login())
        .transform([](const Result<Authenticator::Token> &token) {
            return token ? Result<quint64>(token->clusterId) : token.error();
        });
}

Call<void> V3Maintenance::probeRead(const QUrl &endpoint)
{
    etcdserverpb::RangeRequest request;
    CallOptions options;
    options.key = "health"; // as `etcdctl endpoint health` does
    request.set_key(options.key.toStdString());
    request.set_count_only(true);
    options.isAutomatic = true;
    return withoutValue(
        m_channel->at(endpoint).call<etcdserverpb::RangeResponse>(methods::range, request, options));
}

void V3Maintenance::trust(const QUrl &endpoint)
{
    m_channel->trust(endpoint);
}

Call<std::vector<Alarm>> V3Maintenance::alarms()
{
    CallOptions options;
    options.readOnly = true; // an empty request asks
    options.origin = CallOrigin::User;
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

Call<KeysHash> V3Maintenance::hashKeys(const MemberAddress &member, Position at)
{
    etcdserverpb::HashKVRequest request;
    request.set_revision(at.value);
    return v3::callMember<etcdserverpb::HashKVResponse>(*m_channel, member, methods::hashKv, request,
                                                        timeToHash)
        .transform([](const Result<etcdserverpb::HashKVResponse> &response) -> Result<KeysHash> {
            if (!response)
                return response.error();
            return KeysHash{response->hash(), response->compact_revision(), {response->header().revision()}};
        });
}

Call<quint32> V3Maintenance::hashDatabase(const MemberAddress &member)
{
    return v3::callMember<etcdserverpb::HashResponse>(*m_channel, member, methods::hash,
                                                      etcdserverpb::HashRequest(), timeToHash)
        .transform([](const Result<etcdserverpb::HashResponse> &response) {
            return response ? Result<quint32>(response->hash()) : response.error();
        });
}

/// A member refuses the same physical compaction a second time, but only after it has finished the first.
Call<void> V3Maintenance::awaitCompaction(const MemberAddress &member, Position position)
{
    etcdserverpb::CompactionRequest request;
    request.set_revision(position.value);
    request.set_physical(true);
    return v3::callMember<etcdserverpb::CompactionResponse>(*m_channel, member, methods::compact, request, 0)
        .transform([](const Result<etcdserverpb::CompactionResponse> &response) {
            return response || response.error().kind == ErrorKind::Compacted ? Result<void>()
                                                                             : response.error();
        });
}

Call<void> V3Maintenance::defragment(const MemberAddress &member)
{
    return withoutValue(v3::callMember<etcdserverpb::DefragmentResponse>(
        *m_channel, member, methods::defragment, etcdserverpb::DefragmentRequest(), 0));
}

Call<void> V3Maintenance::setAlarm(const Alarm &alarm, bool isRaised)
{
    etcdserverpb::AlarmType kind{};
    if (!etcdserverpb::AlarmType_Parse(alarm.kind.toStdString(), &kind))
        return answered<void>(Error{.kind = ErrorKind::Unsupported});
    etcdserverpb::AlarmRequest request;
    request.set_action(isRaised ? etcdserverpb::AlarmRequest::ACTIVATE
                                : etcdserverpb::AlarmRequest::DEACTIVATE);
    request.set_memberid(alarm.memberId);
    request.set_alarm(kind);
    return withoutValue(m_channel->call<etcdserverpb::AlarmResponse>(methods::alarm, request));
}

Call<void> V3Maintenance::downgrade(DowngradeAction action, const QByteArray &version)
{
    if (action == DowngradeAction::Validate)
        return validateDowngrade(m_channel, version);
    // etcd 3.5 enables and cancels, but answers only that the request has timed out. A validation tells the
    // truth.
    return chained<void>(
        sendDowngrade(*m_channel, action, version), m_channel.get(),
        [channel = m_channel, action, version](const Result<void> &result) {
            if (result || !result.error().mayHaveHappened())
                return answered(result);
            return validateDowngrade(channel, version).transform([action, result](const Result<void> &valid) {
                const bool hasHappened = action == DowngradeAction::Cancel
                                             ? valid || isOfOtherTarget(valid)
                                             : !valid && valid.error().kind == ErrorKind::Conflict;
                return hasHappened ? Result<void>() : result;
            });
        });
}

std::unique_ptr<SnapshotStream> V3Maintenance::snapshot()
{
    return std::make_unique<V3SnapshotStream>(*m_channel);
}

std::unique_ptr<SnapshotStream> V3Maintenance::snapshotAt(const QUrl &endpoint)
{
    return std::make_unique<V3SnapshotStream>(m_channel->at(endpoint));
}

} // namespace etcdscope
