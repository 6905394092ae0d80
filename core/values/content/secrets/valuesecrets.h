// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"

namespace etcdscope {

/// Whether the window would mask anything in the value, also inside Base64, gzip and other wrappers, or
/// whether it cannot be scanned to its end. A half-typed secret counts, and cipher text does not. Reveal
/// Secrets has no effect. Null `rules` are the built-in ones. Thread-safe; large values belong on a worker.
[[nodiscard]] bool mayHaveSecret(const QByteArray &key, const QByteArray &value, const SecretRules *rules);
/// The same for a value whose format may be chosen. `encoding` has the key and the rules.
[[nodiscard]] bool mayHaveSecret(const QByteArray &value, Encoding encoding);

} // namespace etcdscope
