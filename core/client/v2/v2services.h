// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/services.h"

#include <memory>

namespace etcdscope {

namespace v2 {
class Client;
}

/// Returns the services of etcd's v2 API, which all use `client`.
[[nodiscard]] Services v2Services(const std::shared_ptr<v2::Client> &client);

} // namespace etcdscope
