// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/services.h"

#include <memory>

namespace etcdscope {

class Channel;

/// Returns the services of etcd's v3 API, which all use `channel`.
[[nodiscard]] Services v3Services(std::shared_ptr<Channel> channel);

} // namespace etcdscope
