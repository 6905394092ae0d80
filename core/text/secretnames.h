// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <initializer_list>
#include <string_view>

namespace etcdscope {

/// The endings that make a name that of a secret, in lower case and without separators. Values, pasted
/// commands and logs share them. builtInRole() adds the names that need a context, such as `aes_key`.
inline constexpr std::initializer_list<std::string_view> secretNames{
    "password",      "passwords",     "passwd",      "passphrase",    "passwordhash", "secret",
    "token",         "credential",    "credentials", "authorization", "requirepass",  "masterauth",
    "secretkeybase", "clientkeydata", "webhookurl",  "slackapiurl",   "authheader",   "dockerconfigjson",
    "kennwort",      "passwort",      "密码",        "口令",          "密钥",         "私钥",
    "令牌"};

} // namespace etcdscope
