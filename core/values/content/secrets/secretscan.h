// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/secrets/secretrules.h"

#include <functional>
#include <string_view>
#include <vector>

namespace etcdscope {

// The byte scanner behind SecretRules. It is one scanner for all text formats, because a secret must also be
// found in broken text, and in a command or a document inside a string.

/// Whether and how a field's name marks its value as secret. If two roles apply, the one listed later wins.
enum class NameRole {
    None,
    Logins,        ///< `user:hash`, of which the hash is secret
    PasswordLines, ///< the lines of a .pgpass file, `host:port:database:user:password`
    KeyOrPath,     ///< a secret, unless it is the path of a file
    Secret,        ///< a secret, unless it is a boolean or a placeholder
    Chosen,        ///< always a secret, because it matches one of the user's patterns
    Exempt,
};

/// The names that lead to a value, the outermost first.
using SecretPath = std::vector<std::string_view>;

[[nodiscard]] NameRole builtInRole(const SecretPath &path);
/// Whether any part of `name` is a secret's name. It is for places where hiding too much does no harm.
[[nodiscard]] bool mentionsSecret(std::string_view name);

struct SecretScan
{
    std::string_view text;
    SecretPath path;       ///< the path of the field that holds `text`; empty for a whole value
    NameRole role;         ///< whether all of `text` is secret because of its key or its field name
    bool mayBeCut = false; ///< `text` may be truncated, so "://user:pass" counts even without its `@`
    std::function<NameRole(const SecretPath &)> roleOf;
};

/// Returns the secret parts in order and without overlap.
[[nodiscard]] std::vector<SecretSpan> scanForSecrets(const SecretScan &scan);

} // namespace etcdscope
