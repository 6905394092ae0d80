// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/methods.h"

#include <array>

namespace etcdscope::methods {

/// All methods of core/client/rpc/methods.h, in the same order.
inline const std::array all{&range,
                            &put,
                            &deleteRange,
                            &txn,
                            &compact,
                            &rangeStream,
                            &watch,
                            &leaseGrant,
                            &leaseRevoke,
                            &leaseKeepAlive,
                            &leaseTimeToLive,
                            &leaseLeases,
                            &memberAdd,
                            &memberRemove,
                            &memberUpdate,
                            &memberList,
                            &memberPromote,
                            &alarm,
                            &status,
                            &defragment,
                            &hash,
                            &hashKv,
                            &snapshot,
                            &moveLeader,
                            &downgrade,
                            &authEnable,
                            &authDisable,
                            &authStatus,
                            &authenticate,
                            &userAdd,
                            &userGet,
                            &userList,
                            &userDelete,
                            &userChangePassword,
                            &userGrantRole,
                            &userRevokeRole,
                            &roleAdd,
                            &roleGet,
                            &roleList,
                            &roleDelete,
                            &roleGrantPermission,
                            &roleRevokePermission};

} // namespace etcdscope::methods
