// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QSize>

#include <optional>

namespace etcdscope {

/// What the first bytes of an image say about it.
struct ImageHeader
{
    QByteArray format = {}; ///< "PNG", "JPEG", "GIF" or "BMP"
    QSize size = {};        ///< in pixels; empty if the bytes end before it, or name an impossible one
};

/// Empty for bytes of any other format.
[[nodiscard]] std::optional<ImageHeader> imageHeader(QByteArrayView bytes);

} // namespace etcdscope
