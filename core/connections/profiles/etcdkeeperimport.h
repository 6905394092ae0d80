// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profileimport.h"

namespace etcdscope {

/// etcdkeeper saves no connections. Its command line has the certificates and the separator, and the browser
/// has the address in the cookies "etcd-endpoint" and "etcd-version". Reads a text with either or both.
/// std::nullopt when the text has neither.
[[nodiscard]] std::optional<ProfileImport> importFromEtcdkeeper(const QString &text);

} // namespace etcdscope
