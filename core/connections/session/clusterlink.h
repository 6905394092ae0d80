// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/endpoints/etcdlink.h"

namespace etcdscope {

struct SessionSettings;

/// Returns the etcd:// link to the cluster, without a key. It has no credentials, not even the SSH user.
[[nodiscard]] EtcdLink linkToCluster(const SessionSettings &settings, bool isV2);
/// Whether the link points to the cluster of `settings`: a shared address, the same base path and tunnel, and
/// an API that the settings allow.
[[nodiscard]] bool leadsTo(const EtcdLink &link, const SessionSettings &settings);

} // namespace etcdscope
