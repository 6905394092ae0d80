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
    void trust(const QUrl &endpoint) override;
    [[nodiscard]] Call<std::vector<Alarm>> alarms() override;
    [[nodiscard]] Call<KeysHash> hashKeys(const QUrl &endpoint, Position at) override;
    [[nodiscard]] Call<Position> compact(Position position, bool physical) override;

private:
    [[nodiscard]] static Call<MemberStatus> statusOf(Channel &member, const VersionSeen &versionSeen);

    std::shared_ptr<Channel> m_channel;
    VersionSeen m_versionSeen;
};

} // namespace etcdscope
