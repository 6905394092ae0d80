// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/net/v2hazard.h"
#include "core/store/members.h"

#include <QElapsedTimer>
#include <QHash>
#include <QObject>
#include <QSet>
#include <QStringList>
#include <QUrl>
#include <QVersionNumber>

#include <vector>

namespace etcdscope {

class StorePulse;

namespace v2 {
class Client;
}

/// Finds out whether a v2 entry could crash a member; see V2Hazard. Only a 3.5 cluster can have both the v2
/// API and 3.6 members. There, each member is asked for its version after each status poll. A member that
/// does not answer counts as unknown, because it may be in the middle of its upgrade.
class MemberVersions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemberVersions)

public:
    /// Makes the writes and quorum reads of `client` wait until v2Hazard() is up to date.
    MemberVersions(v2::Client &client, Members &members, const StorePulse &pulse);
    ~MemberVersions() override;

    [[nodiscard]] V2Hazard v2Hazard() const { return m_hazard; }
    /// The names of the members that cause V2Hazard::UnknownVersion. Empty if the members cannot be listed.
    [[nodiscard]] QStringList unknownMembers() const;
    /// Treats the members of unknown version as safe, on the user's word, until each reports a version.
    void acceptUnknown();

signals:
    void v2HazardChanged();

private:
    [[nodiscard]] bool isOldCluster() const;
    [[nodiscard]] Call<void> awaitFreshVersions();
    void refreshVersions();
    [[nodiscard]] Call<QVersionNumber> requestVersion(const QUrl &endpoint);
    [[nodiscard]] Call<void> requestAllVersions(const QVersionNumber &ofEndpoint);
    [[nodiscard]] Call<void> requestVersionOf(const Member &member);
    void recordVersion(quint64 id, const QVersionNumber &version);
    [[nodiscard]] std::vector<Member> membersWithoutVersion() const;
    void updateHazard();

    v2::Client &m_client;
    Members &m_service;
    const StorePulse &m_pulse;
    QVersionNumber m_ofEndpoint; // the version of the connected member
    std::vector<Member> m_members;
    QHash<quint64, QVersionNumber> m_versions;
    QSet<quint64> m_accepted;
    V2Hazard m_hazard = V2Hazard::None;
    Call<void> m_checking;
    QElapsedTimer m_age; // the time since the last successful check
    std::vector<Promise<void>> m_waiting;
};

} // namespace etcdscope
