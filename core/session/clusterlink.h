// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/net/etcdlink.h"

namespace etcdscope {

struct SessionSettings;

/// Returns the link to the cluster of `settings`, without a key. It has no credentials, not even the user
/// name of a tunnel.
[[nodiscard]] EtcdLink linkToCluster(const SessionSettings &settings, bool isV2);
/// Whether `settings` have one of the link's addresses, with the same base path and tunnel, and allow its
/// API.
[[nodiscard]] bool leadsTo(const EtcdLink &link, const SessionSettings &settings);

} // namespace etcdscope
