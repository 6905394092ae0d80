// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Why a call is made. An unrequested call may not add an entry to the cluster's raft log.
enum class CallOrigin {
    Unrequested, ///< the program's own idea: detection, loading, polling
    User,        ///< a write, or a read that the user has asked for although it goes through raft
    FollowUp,    ///< continues a write of the user: renews it, or finds out whether it has happened
};

} // namespace etcdscope
