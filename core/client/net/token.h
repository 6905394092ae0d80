// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QString>

namespace etcdscope {

constexpr qsizetype maxTokenLength = 16'384; ///< characters

/// Returns a pasted token without blanks, line breaks, quotes and a leading "Bearer ".
[[nodiscard]] QString cleanToken(const QString &pasted);
/// Whether the text can be sent as a token: it is printable ASCII without blanks, and not too long.
[[nodiscard]] bool isToken(const QString &text);

/// What a JSON web token says about itself (RFC 7519). Its signature is not checked; the server does that.
struct TokenClaims
{
    bool isJwt = false; ///< false for etcd's simple tokens, which carry no claims
    QString user = {};
    QDateTime expiry = {}; ///< invalid = unknown

    [[nodiscard]] static TokenClaims of(const QString &token);
};

} // namespace etcdscope
