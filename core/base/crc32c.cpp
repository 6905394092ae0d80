// SPDX-License-Identifier: Apache-2.0
#include "core/base/crc32c.h"

#include <QtEndian>

#include <array>
#include <cstring>

#if defined(__x86_64__) && defined(__GNUC__)
#include <nmmintrin.h>
#elif defined(__ARM_FEATURE_CRC32)
#include <arm_acle.h>
#endif

namespace etcdscope {

namespace {

// Slicing-by-8: table n has the CRC of a byte followed by n zero bytes, so eight bytes are handled at once.
constexpr auto crcTables = [] {
    std::array<std::array<quint32, 256>, 8> tables = {};
    for (quint32 byte = 0; byte < 256; ++byte) {
        quint32 crc = byte;
        for (auto &table : tables) {
            for (int bit = 0; bit < 8; ++bit)
                crc = crc >> 1 ^ (crc & 1) * 0x82f63b78;
            table[byte] = crc;
        }
    }
    return tables;
}();

#if defined(__x86_64__) && defined(__GNUC__)

__attribute__((target("sse4.2"))) quint32 crcBySse(const char *at, const char *end, quint32 before)
{
    quint64 crc = ~before;
    for (quint64 word = 0; end - at >= 8; at += 8) {
        std::memcpy(&word, at, 8);
        crc = _mm_crc32_u64(crc, word);
    }
    for (; at != end; ++at)
        crc = _mm_crc32_u8(quint32(crc), uchar(*at));
    return ~quint32(crc);
}

#endif

} // namespace

quint32 crc32c(QByteArrayView bytes, quint32 before)
{
#if defined(__x86_64__) && defined(__GNUC__)
    if (__builtin_cpu_supports("sse4.2"))
        return crcBySse(bytes.begin(), bytes.end(), before);
#elif defined(__ARM_FEATURE_CRC32)
    for (; bytes.size() >= 8; bytes = bytes.sliced(8))
        before = ~__crc32cd(~before, qFromLittleEndian<quint64>(bytes.data()));
#endif
    return portableCrc32c(bytes, before);
}

quint32 portableCrc32c(QByteArrayView bytes, quint32 before)
{
    quint32 crc = ~before;
    for (; bytes.size() >= 8; bytes = bytes.sliced(8)) {
        const quint64 word = qFromLittleEndian<quint64>(bytes.data()) ^ crc;
        crc = 0;
        for (size_t i = 0; i < 8; ++i)
            crc ^= crcTables[7 - i][word >> (8 * i) & 0xff];
    }
    for (const char byte : bytes)
        crc = crc >> 8 ^ crcTables[0][(crc ^ uchar(byte)) & 0xff];
    return ~crc;
}

} // namespace etcdscope
