// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Why a call is made. An unrequested call may not add an entry to the cluster's raft log.
enum class CallOrigin {
    Unrequested, ///< the program sends it by itself: detection, loading, polling
    User,        ///< a write, or a read through raft, that the user has asked for
    FollowUp,    ///< renews what the user has written, or checks whether that write was applied
};

} // namespace etcdscope
