// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/search/searchreading.h"

#include <QString>

#include <optional>

namespace etcdscope {

/// Returns the key or prefix of an etcd:// link, or of a line such as `etcdctl get /flags --prefix`. Empty
/// for any other text. The address and the login in the text are ignored, and nothing is run.
[[nodiscard]] std::optional<NamedKey> readPastedKey(const QString &text);

} // namespace etcdscope
