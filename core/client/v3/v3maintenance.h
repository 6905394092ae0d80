// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/maintenance.h"

#include <functional>
#include <memory>

namespace etcdscope {

class Channel;

/// Maintenance of a cluster by etcd's v3 API.
class V3Maintenance final : public Maintenance
{
public:
    /// Called with the version from every status answer, before the answer is returned.
    using VersionSeen = std::function<void(const QByteArray &version)>;

    explicit V3Maintenance(std::shared_ptr<Channel> channel, VersionSeen versionSeen = {})
        : m_channel(std::move(channel))
        , m_versionSeen(std::move(versionSeen))
    {
    }

    [[nodiscard]] Call<MemberStatus> status(const QUrl &endpoint = {}) override;
    [[nodiscard]] Call<MemberStatus> probe(const QUrl &endpoint) override;
    [[nodiscard]] Call<quint64> clusterIdBySignIn(const QUrl &endpoint) override;
    [[nodiscard]] Call<void> probeRead(const QUrl &endpoint) override;
    void trust(const QUrl &endpoint) override;
    [[nodiscard]] Call<std::vector<Alarm>> alarms() override;
    [[nodiscard]] Call<KeysHash> hashKeys(const MemberAddress &member, Position at) override;
    [[nodiscard]] Call<Position> compact(Position position, bool physical) override;
    [[nodiscard]] Call<void> awaitCompaction(const MemberAddress &member, Position position) override;
    [[nodiscard]] Call<void> defragment(const MemberAddress &member) override;
    [[nodiscard]] Call<void> setAlarm(const Alarm &alarm, bool isRaised) override;
    [[nodiscard]] Call<quint32> hashDatabase(const MemberAddress &member) override;
    [[nodiscard]] Call<void> downgrade(DowngradeAction action, const QByteArray &version) override;
    [[nodiscard]] std::unique_ptr<SnapshotStream> snapshot() override;
    /// Like snapshot(), from the member at this address. The login goes where that of probe() does.
    [[nodiscard]] std::unique_ptr<SnapshotStream> snapshotAt(const QUrl &endpoint);

private:
    [[nodiscard]] static Call<MemberStatus> statusOf(Channel &member, const VersionSeen &versionSeen);

    std::shared_ptr<Channel> m_channel;
    VersionSeen m_versionSeen;
};

} // namespace etcdscope
