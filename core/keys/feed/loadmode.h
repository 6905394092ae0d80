// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// When a LiveFeed reads the keys of its ranges.
enum class LoadMode {
    Everything, ///< all keys at once
    OnDemand,   ///< the keys of a directory when the user opens it
};

} // namespace etcdscope
