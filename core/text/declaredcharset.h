// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/charset.h"

#include <QByteArray>
#include <QString>

#include <optional>

namespace etcdscope {

/// The character set other than UTF-8 that an XML document says it has.
struct DeclaredCharset
{
    std::optional<Charset> known = {}; ///< empty if the declared character set is not one that we support

    /// Reads the character set from the XML declaration. Returns std::nullopt if it is UTF-8 or not declared.
    [[nodiscard]] static std::optional<DeclaredCharset> ofXml(const QByteArray &bytes);
};

} // namespace etcdscope
