// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/replay/replayedcluster.h"

#include "core/analysis/datadir/loggedrequest.h"
#include "core/client/snapshot/storedrecords.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QVersionNumber>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

bool hasOwnPut(const LoggedRequest::Step &transaction)
{
    const auto isPut = [](const LoggedRequest::Step &step) { return step.kind == LoggedRequest::Kind::Put; };
    return std::ranges::any_of(transaction.success, isPut) || std::ranges::any_of(transaction.failure, isPut);
}

/// Whether etcd accepts the request while the NOSPACE alarm is active. Without that alarm, a logged request
/// that exceeds the quota is still applied, although etcd returns an error and raises the alarm.
ReplayVerdict verdictWhenFull(const LoggedRequest &request)
{
    using enum LoggedRequest::Kind;
    if (request.kind == Put || request.kind == GrantLease || (request.kind == Txn && hasOwnPut(request.step)))
        return ReplayVerdict::Refused;
    // Only the newest patch releases of etcd also reject a put inside a nested transaction.
    const bool hasNestedPut =
        request.kind == Txn && std::ranges::any_of(request.keySteps(), [](const LoggedRequest::Step *step) {
            return step->kind == Put;
        });
    return hasNestedPut ? ReplayVerdict::DependsOnServer : ReplayVerdict::Allowed;
}

} // namespace

ReplayedCluster::ReplayedCluster(BucketRecords &records)
    : m_records(records)
{
    readVersion();
    readAlarms();
}

void ReplayedCluster::readVersion()
{
    const QByteArray *const version = recordIn(m_records, "cluster", "clusterVersion");
    m_minorVersion =
        version ? QVersionNumber::fromString(QString::fromLatin1(version->left(32))).minorVersion() : 0;
}

void ReplayedCluster::applyToVersion(const LoggedRequest &request)
{
    if (request.name == "cluster-version") {
        m_records["cluster"]["clusterVersion"] = request.subject;
        readVersion();
    } else if (request.name == "downgrade-enable" || request.name == "downgrade-cancel") {
        const bool isEnabled = request.name == "downgrade-enable";
        const QJsonObject downgrade{
            {QStringLiteral("target-version"), isEnabled ? QString::fromUtf8(request.subject) : QString()},
            {QStringLiteral("enabled"), isEnabled}};
        m_records["cluster"]["downgrade"] = QJsonDocument(downgrade).toJson(QJsonDocument::Compact);
    }
}

std::vector<Member> ReplayedCluster::members() const
{
    std::vector<Member> all;
    for (const auto &[id, json] : m_records["members"]) {
        if (const std::optional<Member> member = stored::member(id, json))
            all.push_back(*member);
    }
    return all;
}

bool ReplayedCluster::isOnlyVoter(quint64 memberId) const
{
    std::vector<Member> voters = members();
    std::erase_if(voters, [](const Member &member) { return member.isLearner; });
    return voters.size() == 1 && voters.front().id == memberId;
}

void ReplayedCluster::store(const Member &member)
{
    const QJsonObject rest{{QStringLiteral("peerURLs"), QJsonArray::fromStringList(member.peerUrls)},
                           {QStringLiteral("isLearner"), member.isLearner},
                           {QStringLiteral("name"), member.name},
                           {QStringLiteral("clientURLs"), QJsonArray::fromStringList(member.clientUrls)}};
    // The ID is inserted as text, because QJsonValue cannot hold every unsigned 64-bit number.
    m_records["members"][QByteArray::number(member.id, 16)] =
        "{\"id\":" + QByteArray::number(member.id) + ',' +
        QJsonDocument(rest).toJson(QJsonDocument::Compact).mid(1);
}

ReplayVerdict ReplayedCluster::applyToMembers(const LoggedRequest &request)
{
    using enum ReplayVerdict;
    const QByteArray id = QByteArray::number(request.memberId, 16);
    const QString name = QString::fromUtf8(request.subject);
    const QStringList urls = QString::fromUtf8(request.detail).split(u',', Qt::SkipEmptyParts);
    const std::vector<Member> all = members();
    const auto found = std::ranges::find(all, request.memberId, &Member::id);
    const bool isUrlTaken = std::ranges::any_of(all, [&](const Member &other) {
        return other.id != request.memberId &&
               std::ranges::find_first_of(other.peerUrls, urls) != other.peerUrls.end();
    });

    if (const bool isLearner = request.name == "learner-add"; isLearner || request.name == "member-add") {
        if (found != all.end() || isUrlTaken || recordIn(m_records, "members_removed", id))
            return Refused;
        if (isLearner && std::ranges::any_of(all, &Member::isLearner))
            return isAtLeast(6) ? DependsOnServer : Refused; // since 3.6, --max-learners may allow several
        store({.id = request.memberId,
               .name = name,
               .peerUrls = urls,
               .clientUrls = {},
               .isLearner = isLearner});
        return Allowed;
    }
    // Several members change at once. etcd never logs that, so the outcome is unknown.
    if (request.name == "member-change")
        return DependsOnServer;
    if (found == all.end())
        return Refused;
    if (request.name == "member-remove") {
        m_records["members"].erase(id);
        m_records["members_removed"][id] = "removed";
        return Allowed;
    }
    Member member = *found;
    if (request.name == "member-publish") {
        member.name = name;
        member.clientUrls = urls;
    } else if (request.name == "member-promote" && member.isLearner) {
        member.isLearner = false;
    } else if (request.name == "member-update" && !isUrlTaken) {
        member.peerUrls = urls;
    } else {
        return Refused;
    }
    store(member);
    return Allowed;
}

void ReplayedCluster::readAlarms()
{
    m_isFull = m_isCorrupt = false;
    for (const auto &[message, nothing] : m_records["alarm"]) {
        const QByteArray kind = stored::alarm(message).value_or(Alarm()).kind;
        m_isFull = m_isFull || kind == "NOSPACE";
        m_isCorrupt = m_isCorrupt || kind == "CORRUPT";
    }
    const bool hasAlarm = m_isFull || m_isCorrupt;
    m_hadBothAlarms = (m_isFull && m_isCorrupt) || (m_hadBothAlarms && hasAlarm);
}

void ReplayedCluster::applyToAlarms(const LoggedRequest &request)
{
    const int kind = request.subject == "NOSPACE" ? 1 : request.subject == "CORRUPT" ? 2 : 0;
    if (kind == 0)
        return;
    const QByteArray key =
        StoredMessage().setNumber(1, qint64(request.memberId)).setNumber(2, kind).serialized();
    if (request.name == "alarm-activate")
        m_records["alarm"][key] = {};
    else if (request.name == "alarm-deactivate")
        m_records["alarm"].erase(key);
    readAlarms();
}

ReplayVerdict ReplayedCluster::alarmVerdict(const LoggedRequest &request) const
{
    const ReplayVerdict verdict = m_isCorrupt ? ReplayVerdict::Refused
                                  : m_isFull  ? verdictWhenFull(request)
                                              : ReplayVerdict::Allowed;
    // With both alarms active, etcd up to 3.5 enforces only the one that changed last, until it restarts.
    return m_hadBothAlarms && !isAtLeast(6) ? std::min(verdict, ReplayVerdict::DependsOnServer) : verdict;
}

} // namespace etcdscope
