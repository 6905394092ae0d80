// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/access.h"
#include "core/store/keystore.h"
#include "core/store/leases.h"
#include "core/store/locks.h"
#include "core/store/maintenance.h"
#include "core/store/members.h"
#include "core/store/snapshotinfo.h"

#include <memory>

namespace etcdscope {

/// Everything that one API of a cluster offers. A null pointer means that the API does not have this service,
/// or that this program does not support it yet. A store that is no server needs only keys.
struct Services
{
    std::unique_ptr<KeyStore> keys; ///< never null
    std::unique_ptr<Maintenance> maintenance = {};
    std::unique_ptr<Members> members = {};
    std::unique_ptr<Access> access = {};
    std::unique_ptr<Leases> leases = {};
    std::unique_ptr<Locks> locks = {};
    std::unique_ptr<LeaseLocks> leaseLocks = {};
    std::unique_ptr<SnapshotInfo> snapshot = {}; ///< only if the store is a snapshot file
};

} // namespace etcdscope
