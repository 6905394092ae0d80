// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <iterator>

/// Varints as in protobuf: seven bits per byte, the lowest first. Inline, because they run for every key.
namespace etcdscope::wire {

enum class Outcome : quint8 {
    Ok,
    Short,     ///< more bytes are needed
    BadVarint, ///< longer than ten bytes, or more than 64 bits
    BadTag,    ///< field number 0 or out of range
    BadType,   ///< a protobuf group, or an undefined wire type
};

/// Reads the varint at `at` and moves `at` behind it. On failure `at` does not move.
inline Outcome readVarint(const char *&at, const char *end, quint64 &value)
{
    if (at == end)
        return Outcome::Short;
    quint64 byte = uchar(*at);
    if (byte < 0x80) {
        value = byte;
        ++at;
        return Outcome::Ok;
    }
    quint64 result = byte & 0x7f;
    const char *p = at + 1;
    for (int shift = 7; shift < 64; shift += 7, ++p) {
        if (p == end)
            return Outcome::Short;
        byte = uchar(*p);
        result |= (byte & 0x7f) << shift;
        if (byte < 0x80) {
            if (shift == 63 && byte > 1)
                return Outcome::BadVarint;
            value = result;
            at = p + 1;
            return Outcome::Ok;
        }
    }
    return Outcome::BadVarint;
}

/// Like readVarint(), but without any check. Only for memory that writeVarint() has filled.
inline quint64 readTrustedVarint(const char *&at)
{
    quint64 value = 0;
    for (int shift = 0;; shift += 7) {
        const auto byte = uchar(*at++);
        value |= quint64(byte & 0x7f) << shift;
        if (byte < 0x80)
            return value;
    }
}

/// Writes one to ten bytes, and returns the position behind them.
template<class Output> Output writeVarint(Output out, quint64 value)
{
    for (; value >= 0x80; value >>= 7)
        *out++ = char(value | 0x80);
    *out++ = char(value);
    return out;
}

template<class Bytes> void appendVarint(Bytes &bytes, quint64 value)
{
    writeVarint(std::back_inserter(bytes), value);
}

} // namespace etcdscope::wire
