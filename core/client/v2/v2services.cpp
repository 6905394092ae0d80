// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2services.h"

#include "core/client/v2/v2access.h"
#include "core/client/v2/v2keystore.h"
#include "core/client/v2/v2locks.h"
#include "core/client/v2/v2maintenance.h"
#include "core/client/v2/v2members.h"

namespace etcdscope {

Services v2Services(const std::shared_ptr<v2::Client> &client)
{
    return {.keys = std::make_unique<V2KeyStore>(client),
            .maintenance = std::make_unique<V2Maintenance>(client),
            .members = std::make_unique<V2Members>(client),
            .access = std::make_unique<V2Access>(client),
            .leases = nullptr,
            .locks = std::make_unique<V2Locks>(v2::KeysApi(client))};
}

} // namespace etcdscope
