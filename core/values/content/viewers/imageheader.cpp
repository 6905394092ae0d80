// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/viewers/imageheader.h"

#include <QByteArrayView>
#include <QSize>
#include <QtEndian>

#include <algorithm>
#include <limits>
#include <optional>

namespace etcdscope {

namespace {

template<class Number> Number bigEndianAt(QByteArrayView bytes, qsizetype at)
{
    return at + qsizetype(sizeof(Number)) <= bytes.size() ? qFromBigEndian<Number>(bytes.data() + at)
                                                          : Number();
}

template<class Number> Number littleEndianAt(QByteArrayView bytes, qsizetype at)
{
    return qbswap(bigEndianAt<Number>(bytes, at));
}

/// Reads the size from the JPEG's "start of frame" segment (ITU-T T.81, table B.1).
QSize jpegSize(QByteArrayView bytes)
{
    for (qsizetype at = 2; bigEndianAt<quint8>(bytes, at) == 0xff;) {
        const auto marker = bigEndianAt<quint8>(bytes, at + 1);
        const bool isTableOrReserved = marker == 0xc4 || marker == 0xc8 || marker == 0xcc;
        if (marker >= 0xc0 && marker <= 0xcf && !isTableOrReserved)
            return {bigEndianAt<quint16>(bytes, at + 7), bigEndianAt<quint16>(bytes, at + 5)};
        at += marker == 0xff ? 1 : 2 + bigEndianAt<quint16>(bytes, at + 2); // 0xff is padding
    }
    return {};
}

/// Text can begin with "BM" too, so the DIB header must also have one of its known sizes.
bool isBitmap(QByteArrayView bytes)
{
    const auto length = littleEndianAt<quint32>(bytes, 14);
    return bytes.startsWith("BM") && (length == 40 || length == 108 || length == 124);
}

} // namespace

std::optional<ImageHeader> imageHeader(QByteArrayView bytes)
{
    if (bytes.startsWith("\x89PNG\r\n\x1a\n"))
        return ImageHeader{"PNG", {bigEndianAt<qint32>(bytes, 16), bigEndianAt<qint32>(bytes, 20)}};
    if (bytes.startsWith("\xff\xd8\xff"))
        return ImageHeader{"JPEG", jpegSize(bytes)};
    // Text can begin with "GIF89a" too, but only an image has a control character in the next 7 bytes.
    if ((bytes.startsWith("GIF87a") || bytes.startsWith("GIF89a")) && bytes.size() >= 13 &&
        std::ranges::any_of(bytes.sliced(6, 7), [](char byte) { return uchar(byte) < '\t'; }))
        return ImageHeader{"GIF", {littleEndianAt<quint16>(bytes, 6), littleEndianAt<quint16>(bytes, 8)}};
    if (!isBitmap(bytes))
        return std::nullopt;
    const auto height = littleEndianAt<qint32>(bytes, 22); // negative if the top row comes first
    return ImageHeader{
        "BMP",
        {littleEndianAt<qint32>(bytes, 18), height == std::numeric_limits<qint32>::min() ? 0 : qAbs(height)}};
}

} // namespace etcdscope
