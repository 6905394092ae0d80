// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/members.h"

#include <memory>

namespace etcdscope {

class Channel;

/// Members as etcd's Cluster service lists them.
class V3Members final : public Members
{
public:
    explicit V3Members(std::shared_ptr<Channel> channel)
        : m_channel(std::move(channel))
    {
    }

    [[nodiscard]] Call<std::vector<Member>> list(const QUrl &endpoint = {}) override;
    [[nodiscard]] Call<void> change(const MemberChange &change, const QUrl &endpoint) override;

private:
    std::shared_ptr<Channel> m_channel;
};

} // namespace etcdscope
