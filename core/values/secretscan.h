// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/secretrules.h"

#include <functional>
#include <string_view>
#include <vector>

namespace etcdscope {

// The byte scanner behind SecretRules. It is one scanner for all text formats, because a secret must also be
// found in broken text, and in a command or a document inside a string.

/// What a name says about its value. Of two roles, the later one wins.
enum class NameRole {
    None,
    Logins,        ///< `user:hash`
    PasswordLines, ///< `host:port:database:user:password`
    KeyOrPath,     ///< a secret, unless it is the path of a file
    Secret,        ///< a secret, unless it is a boolean or a placeholder
    Chosen,        ///< the user has added it
    Exempt,
};

/// The names that lead to a value, the outermost first.
using SecretPath = std::vector<std::string_view>;

[[nodiscard]] NameRole builtInRole(const SecretPath &path);

struct SecretScan
{
    std::string_view text;
    SecretPath path;       ///< of the text itself
    NameRole role;         ///< of the text itself
    bool mayBeCut = false; ///< a URL that ends before its `@` counts too
    std::function<NameRole(const SecretPath &)> roleOf;
};

/// Returns the secret parts in order and without overlap.
[[nodiscard]] std::vector<SecretSpan> scanForSecrets(const SecretScan &scan);

} // namespace etcdscope
