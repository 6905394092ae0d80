// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3services.h"

#include "core/client/rpc/channel.h"
#include "core/client/v3/v3access.h"
#include "core/client/v3/v3keystore.h"
#include "core/client/v3/v3leases.h"
#include "core/client/v3/v3lockclaim.h"
#include "core/client/v3/v3maintenance.h"
#include "core/client/v3/v3members.h"

#include <QPointer>

namespace etcdscope {

Services v3Services(std::shared_ptr<Channel> channel)
{
    auto keys = std::make_unique<V3KeyStore>(channel);
    const auto noteVersion = [store = QPointer(keys.get())](const QByteArray &version) {
        if (store)
            store->noteVersion(version);
    };
    if (channel->probedVersion().isEmpty())
        keys->noteHiddenVersion();
    else
        noteVersion(channel->probedVersion());
    auto leases = std::make_unique<V3Leases>(channel);
    auto locks = std::make_unique<V3LeaseLocks>(*leases);
    return {.keys = std::move(keys),
            .maintenance = std::make_unique<V3Maintenance>(channel, noteVersion),
            .members = std::make_unique<V3Members>(channel),
            .access = std::make_unique<V3Access>(channel),
            .leases = std::move(leases),
            .locks = nullptr,
            .leaseLocks = std::move(locks)};
}

} // namespace etcdscope
