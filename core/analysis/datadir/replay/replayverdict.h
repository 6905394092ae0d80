// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Whether etcd accepts a request. To combine several checks, take the maximum.
enum class ReplayVerdict {
    Allowed,
    DependsOnServer, ///< depends on the patch release or a flag, which the files do not record
    Refused,
};

} // namespace etcdscope
