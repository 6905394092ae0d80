// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QDateTime>
#include <QString>

#include <optional>

namespace etcdscope {

/// A JSON Web Token in the compact form of RFC 7519. Its signature is never checked.
struct WebToken
{
    static constexpr qsizetype maxSize = 65'536; ///< bytes

    QByteArray header = {}; ///< the header's JSON object, decoded from Base64 but not reformatted
    QByteArray claims = {}; ///< the payload's JSON object, decoded from Base64 but not reformatted
    QString subject = {};   ///< the claim "sub", printable
    bool isSigned = false;
    // The claims "iat", "nbf" and "exp". Invalid if the claim is missing, or is no time up to the year 9999.
    QDateTime issuedAt = {};
    QDateTime notBefore = {};
    QDateTime expires = {};

    /// Parses one token. Whitespace and a leading "Bearer " are allowed. Anything else gives std::nullopt.
    [[nodiscard]] static std::optional<WebToken> read(QByteArrayView bytes);
    /// Whether the bytes begin with a JWT header and its dot. The rest of the token may be cut off.
    [[nodiscard]] static bool startsWithHeader(QByteArrayView bytes);
};

} // namespace etcdscope
