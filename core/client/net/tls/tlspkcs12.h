// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>

namespace etcdscope {

struct Pkcs12Contents
{
    QByteArrayList certificates = {}; ///< DER
    QByteArrayList keys = {};         ///< DER of PKCS#8, not encrypted
    /// Why something was not read. The tlsCause is KeyNeedsPassphrase, WrongPassphrase or UnsupportedKey.
    std::optional<Error> error = {};
};

/// Opens a .p12 or .pfx file (RFC 7292) with `passphrase` in UTF-8, or else with an empty one. Supports the
/// old ciphers of Windows, Java and OpenSSL 1. Returns nothing if `der` is not PKCS#12.
[[nodiscard]] std::optional<Pkcs12Contents> readPkcs12(const QByteArray &der, const QByteArray &passphrase);

} // namespace etcdscope
