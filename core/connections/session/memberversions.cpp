// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/memberversions.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/client/v2/client.h"
#include "core/client/v2/serverapi.h"
#include "core/cluster/health/polling/storepulse.h"
#include "core/connections/session/clientendpoints.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

constexpr int memberDeadline = 3'000; // milliseconds
constexpr qint64 maxAge = 6'000;      // milliseconds until a v2 write waits for the versions to be read again
constexpr size_t maxMembers = 64;     // further members are ignored; a server can list any number
constexpr qsizetype maxUrls = 8;

bool isAtLeast(const QVersionNumber &version, int minor)
{
    return version >= QVersionNumber(3, minor);
}

} // namespace

MemberVersions::MemberVersions(v2::Client &client, Members &members, const StorePulse &pulse)
    : m_client(client)
    , m_service(members)
    , m_pulse(pulse)
{
    client.setPreparation([this] { return awaitFreshVersions(); });
    connect(&pulse, &StorePulse::changed, this, [this] {
        if (!isOldCluster())
            refreshVersions();
    });
}

MemberVersions::~MemberVersions()
{
    m_client.setPreparation({});
}

QStringList MemberVersions::unknownMembers() const
{
    QStringList names;
    for (const Member &member : membersWithoutVersion()) {
        if (member.id != 0)
            names += member.name.isEmpty() ? QString::number(member.id, 16) : member.name;
    }
    return names;
}

void MemberVersions::acceptUnknown()
{
    for (const Member &member : membersWithoutVersion())
        m_accepted.insert(member.id);
    updateHazard();
}

/// Whether etcd is older than 3.5. Also true if it reports no version: etcd 2.1, or a proxy that hides it.
bool MemberVersions::isOldCluster() const
{
    const auto &status = m_pulse.status();
    return status && !isAtLeast(m_ofEndpoint, 5) &&
           !isAtLeast(QVersionNumber::fromString(QString::fromLatin1(status->version)), 5);
}

Call<void> MemberVersions::awaitFreshVersions()
{
    if (isOldCluster() || m_hazard == V2Hazard::NewerMember || (m_age.isValid() && !m_age.hasExpired(maxAge)))
        return {};
    refreshVersions();
    return m_waiting.emplace_back().call();
}

void MemberVersions::refreshVersions()
{
    if (m_checking.isActive())
        return;
    m_checking = chained<void>(requestVersion({}), this, [this](const Result<QVersionNumber> &version) {
        if (!version && version.error().mayPass())
            return answered<void>(version.error());
        if (version && !version->isNull())
            m_ofEndpoint = *version;
        return isAtLeast(m_ofEndpoint, 5) ? requestAllVersions(m_ofEndpoint) : answered<void>({});
    });
    m_checking.then(this, [this](const Result<void> &checked) {
        if (checked) {
            m_age.start();
            updateHazard();
        }
        for (const Promise<void> &waiting : std::exchange(m_waiting, {}))
            waiting.finish(checked);
    });
}

Call<QVersionNumber> MemberVersions::requestVersion(const QUrl &endpoint)
{
    v2::Request request{
        .path = "/version", .isBelowVersion = false, .endpoint = endpoint, .isAutomatic = true};
    if (!endpoint.isEmpty())
        request.deadline = memberDeadline;
    return m_client.send(request).transform([](const Result<v2::Response> &answer) -> Result<QVersionNumber> {
        if (!answer)
            return answer.error();
        return QVersionNumber::fromString(v2::versionOf(answer->body).server);
    });
}

Call<void> MemberVersions::requestAllVersions(const QVersionNumber &ofEndpoint)
{
    return chained<void>(m_service.list(), this, [this, ofEndpoint](Result<std::vector<Member>> listed) {
        if (listed && !listed->empty())
            m_members = std::move(*listed);
        else if (m_members.empty())
            m_members.emplace_back(); // a placeholder of unknown version, since the list is unavailable
        m_members.resize(std::min(m_members.size(), maxMembers));
        // Do not ask the connected member: its version is known, and its advertised URL may be unreachable.
        const quint64 inUse = m_members.size() == 1                  ? m_members.front().id
                              : m_pulse.status() && !m_pulse.error() ? m_pulse.status()->memberId
                                                                     : 0;
        return forEachCall(m_members.size(), m_members.size(), this, [this, inUse, ofEndpoint](size_t i) {
            if (inUse == 0 || m_members[i].id != inUse)
                return requestVersionOf(m_members[i]);
            recordVersion(inUse, ofEndpoint);
            return answered<void>({});
        });
    });
}

/// Asks the member for its version. Skips a URL that several members advertise, as it is a load balancer.
Call<void> MemberVersions::requestVersionOf(const Member &member)
{
    QList<QUrl> addresses;
    for (const QString &url : member.clientUrls.mid(0, maxUrls)) {
        const auto advertisesIt = [&url](const Member &one) { return one.clientUrls.contains(url); };
        if (std::ranges::count_if(m_members, advertisesIt) == 1)
            addresses += clientEndpoint(url, m_client.endpoints());
    }
    addresses.removeAll(QUrl());
    const auto newest = std::make_shared<QVersionNumber>();
    const auto ask = [this, addresses, newest](size_t i) {
        return requestVersion(addresses[qsizetype(i)])
            .transform([newest](const Result<QVersionNumber> &version) {
                if (version)
                    *newest = std::max(*newest, *version);
                return Result<void>();
            });
    };
    const auto count = size_t(addresses.size());
    return chained<void>(forEachCall(count, maxUrls, this, ask), this,
                         [this, id = member.id, newest](const Result<void> &) {
                             recordVersion(id, *newest);
                             return answered<void>({});
                         });
}

/// Stores `version`; null = no answer. A silent member that ran 3.6 keeps that version: it may have panicked.
void MemberVersions::recordVersion(quint64 id, const QVersionNumber &version)
{
    if (!version.isNull())
        m_accepted.remove(id);
    if (!version.isNull() || !isAtLeast(m_versions.value(id), 6))
        m_versions.insert(id, version);
    if (m_age.isValid() || isAtLeast(version, 6)) // the first check otherwise waits for all members
        updateHazard();
}

std::vector<Member> MemberVersions::membersWithoutVersion() const
{
    std::vector<Member> found = m_members;
    std::erase_if(found, [this](const Member &one) {
        return !m_versions.value(one.id).isNull() || m_accepted.contains(one.id);
    });
    return found;
}

void MemberVersions::updateHazard()
{
    const auto isNewer = [this](const Member &one) { return isAtLeast(m_versions.value(one.id), 6); };
    const V2Hazard hazard = isAtLeast(m_ofEndpoint, 6) || std::ranges::any_of(m_members, isNewer)
                                ? V2Hazard::NewerMember
                            : membersWithoutVersion().empty() ? V2Hazard::None
                                                              : V2Hazard::UnknownVersion;
    if (std::exchange(m_hazard, hazard) != hazard)
        emit v2HazardChanged();
}

} // namespace etcdscope
