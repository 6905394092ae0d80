// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QSize>

#include <optional>

namespace etcdscope {

struct ImageHeader
{
    QByteArray format = {}; ///< "PNG", "JPEG", "GIF" or "BMP"
    QSize size = {};        ///< in pixels; empty if the header is truncated or has an invalid size
};

[[nodiscard]] std::optional<ImageHeader> imageHeader(QByteArrayView bytes);

} // namespace etcdscope
