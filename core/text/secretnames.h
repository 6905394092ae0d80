// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <string_view>

namespace etcdscope {

/// The endings that make a name that of a secret, in lower case and without separators. Values, pasted
/// commands and logs share them. builtInRole() adds the names that need a context, such as `aes_key`.
inline constexpr auto secretNames = std::to_array<std::string_view>(
    {"password",      "passwords",     "passwd",      "passphrase",    "passwordhash", "secret",
     "token",         "credential",    "credentials", "authorization", "requirepass",  "masterauth",
     "secretkeybase", "clientkeydata", "webhookurl",  "slackapiurl",   "authheader",   "dockerconfigjson",
     "kennwort",      "passwort",      "密码",        "口令",          "密钥",         "私钥",
     "令牌"});

} // namespace etcdscope
