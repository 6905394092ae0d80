// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// How a client treats redirects.
enum class Redirects {
    Refuse,
    SameEndpoints, ///< follow only to the cluster's known endpoints
    Follow,        ///< follow to any host; send credentials only to the cluster's known endpoints
};

} // namespace etcdscope
