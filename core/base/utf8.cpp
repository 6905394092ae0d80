// SPDX-License-Identifier: Apache-2.0
#include "core/base/utf8.h"

#include <QStringDecoder>

#include <algorithm>

namespace etcdscope {

int utf8Length(QByteArrayView bytes, qsizetype at, char32_t *codePoint)
{
    const auto byte = [&](qsizetype i) { return i < bytes.size() ? uchar(bytes[i]) : uchar(0); };
    const uchar lead = byte(at);
    if (lead < 0x80) {
        *codePoint = lead;
        return 1;
    }
    int length = 0;
    uchar low = 0x80;
    uchar high = 0xbf;
    if (lead >= 0xc2 && lead <= 0xdf) {
        length = 2;
        *codePoint = lead & 0x1f;
    } else if (lead >= 0xe0 && lead <= 0xef) {
        length = 3;
        *codePoint = lead & 0x0f;
        low = lead == 0xe0 ? 0xa0 : 0x80;
        high = lead == 0xed ? 0x9f : 0xbf;
    } else if (lead >= 0xf0 && lead <= 0xf4) {
        length = 4;
        *codePoint = lead & 0x07;
        low = lead == 0xf0 ? 0x90 : 0x80;
        high = lead == 0xf4 ? 0x8f : 0xbf;
    } else {
        return 0;
    }
    for (int i = 1; i < length; ++i) {
        const uchar next = byte(at + i);
        if (next < low || next > high)
            return 0;
        *codePoint = (*codePoint << 6) | (next & 0x3f);
        low = 0x80;
        high = 0xbf;
    }
    return length;
}

qsizetype firstInvalidUtf8(QByteArrayView bytes)
{
    if (bytes.isValidUtf8())
        return -1;
    char32_t codePoint = 0;
    qsizetype at = 0;
    while (at < bytes.size()) {
        const int length = utf8Length(bytes, at, &codePoint);
        if (length == 0)
            return at;
        at += length;
    }
    return -1;
}

bool isAsciiText(QByteArrayView text)
{
    return std::ranges::all_of(text, [](uchar c) { return c < 0x80; });
}

QString wholeText(QByteArrayView utf8)
{
    QStringDecoder decoder(QStringDecoder::Utf8,
                           QStringDecoder::Flag::Stateless | QStringDecoder::Flag::ConvertInitialBom);
    return decoder(utf8);
}

} // namespace etcdscope
