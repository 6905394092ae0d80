// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/commands/shellcommand.h"
#include "core/store/api.h"
#include "core/store/entry.h"

namespace etcdscope {

// Each returns what writes exactly this entry, with its lease or its time to live.

/// `url` is from apiUrl(). The v3 gateway takes no password, so for a user the command needs a token in
/// $ETCD_TOKEN.
[[nodiscard]] QString curlPut(const Entry &entry, Api api, const QString &url, EtcdctlAccess access);
/// For the package clientv3, or for client/v2. It uses the variables `cli` and `ctx`.
[[nodiscard]] QString goPut(const Entry &entry, Api api);
/// For python-etcd3, or for python-etcd. It uses the variable `etcd`.
[[nodiscard]] QString pythonPut(const Entry &entry, Api api);

} // namespace etcdscope
