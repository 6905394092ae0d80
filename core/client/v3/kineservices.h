// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/services.h"

#include <memory>

namespace etcdscope {

class Channel;

/// Whether the server is kine, the default store of k3s. `channel` comes from openChannel(). Sends no request
/// if the server's status already shows that it is etcd.
[[nodiscard]] Call<bool> isKine(Channel &channel);

/// Returns what kine offers: the keys below "/", for reading and watching, and a status that has only the
/// revision. See docs/servers.md for what kine answers.
[[nodiscard]] Services kineServices(std::shared_ptr<Channel> channel);

} // namespace etcdscope
