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
    QSize size = {};        ///< in pixels; empty if the header is truncated or has an invalid size
};

/// Returns std::nullopt unless the bytes begin like a PNG, JPEG, GIF or BMP image.
[[nodiscard]] std::optional<ImageHeader> imageHeader(QByteArrayView bytes);

} // namespace etcdscope
