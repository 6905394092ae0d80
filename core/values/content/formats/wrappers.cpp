// SPDX-License-Identifier: Apache-2.0
#include "core/base/crc32c.h"
#include "core/text/unpacker.h"
#include "core/values/content/formats/formats.h"

#include <QByteArrayList>
#include <QByteArrayView>

#include <algorithm>
#include <array>
#include <cctype>
#include <memory>
#include <span>
#include <string>

#include <bit>
#include <cstring>
#include <lz4frame.h>
#include <snappy.h>
#include <zlib.h>
#include <zstd.h>

namespace etcdscope {

namespace {

/// Decompresses frames that follow each other, piece by piece. The size that a frame claims is never
/// believed.
QByteArray unpackFrames(Coding &coding, const char *packing)
{
    const std::unique_ptr<Unpacker> unpacker = Unpacker::of(QLatin1String(packing));
    QByteArray content;
    for (QByteArrayView rest = coding.source;
         coding.ok() && !(unpacker->isAtStreamEnd() && rest.isEmpty());) {
        const qsizetype unread = rest.size();
        const qsizetype written = content.size();
        const bool isIntact = unpacker->unpack(rest, content);
        const qsizetype at = coding.source.size() - rest.size();
        if (!isIntact)
            coding.fail(DecodingProblem::Malformed, at, unpacker->damage());
        else if (rest.size() == unread && content.size() == written)
            coding.fail(DecodingProblem::UnexpectedEnd, at);
        else
            (void)coding.admit(0, at, content.size() - written);
    }
    return content;
}

constexpr int zlibWindow = MAX_WBITS;
constexpr int gzipWindow = MAX_WBITS + 16;

template<int window> QByteArray wrapDeflate(const QByteArray &content, const QByteArray &former)
{
    // The heads tell the level roughly: RFC 1950 (FLEVEL) and RFC 1952 (XFL).
    int level = Z_DEFAULT_COMPRESSION;
    if (window == zlibWindow && former.size() > 1)
        level = std::array{1, 5, 6, 9}[uchar(former[1]) >> 6];
    else if (former.size() > 8 && former[8] != 0)
        level = former[8] == 2 ? Z_BEST_COMPRESSION : Z_BEST_SPEED;
    z_stream stream{};
    deflateInit2(&stream, level, Z_DEFLATED, window, 8, Z_DEFAULT_STRATEGY);
    QByteArray bytes(qsizetype(deflateBound(&stream, uLong(content.size()))), '\0');
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(content.data()));
    stream.avail_in = uInt(content.size());
    stream.next_out = reinterpret_cast<Bytef *>(bytes.data());
    stream.avail_out = uInt(bytes.size());
    deflate(&stream, Z_FINISH);
    bytes.chop(stream.avail_out);
    deflateEnd(&stream);
    constexpr qsizetype gzipHead = 10;
    constexpr char hasFileName = 8;
    if (window == gzipWindow && former.size() > gzipHead &&
        (former[3] & ~hasFileName) == 0) // time, system and name stay
        bytes.replace(0, gzipHead, former.first(former[3] ? former.indexOf('\0', gzipHead) + 1 : gzipHead));
    return bytes;
}

QByteArray wrapZstd(const QByteArray &content, const QByteArray &)
{
    QByteArray bytes(qsizetype(ZSTD_compressBound(content.size())), '\0');
    bytes.resize(qsizetype(
        ZSTD_compress(bytes.data(), bytes.size(), content.data(), content.size(), ZSTD_CLEVEL_DEFAULT)));
    return bytes;
}

QByteArray wrapLz4(const QByteArray &content, const QByteArray &)
{
    LZ4F_preferences_t options{};
    options.frameInfo.blockMode = LZ4F_blockIndependent; // the only mode that all readers know
    QByteArray bytes(qsizetype(LZ4F_compressFrameBound(content.size(), &options)), '\0');
    bytes.resize(
        qsizetype(LZ4F_compressFrame(bytes.data(), bytes.size(), content.data(), content.size(), &options)));
    return bytes;
}

// The library knows only blocks. The frames around them are in its framing_format.txt.
constexpr QByteArrayView snappyMagic("\xff\x06\0\0sNaPpY", 10);

quint32 snappyChecksum(QByteArrayView bytes)
{
    return std::rotr(crc32c(bytes), 15) + 0xa282ead8;
}

QByteArray snappyBlock(Coding &coding, QByteArrayView block, qsizetype offset)
{
    size_t size = 0;
    if (!snappy::IsValidCompressedBuffer(block.data(), block.size()) ||
        !snappy::GetUncompressedLength(block.data(), block.size(), &size))
        coding.fail(DecodingProblem::Malformed, offset);
    if (!coding.admit(0, offset, qsizetype(size)))
        return {};
    QByteArray content(qsizetype(size), '\0');
    snappy::RawUncompress(block.data(), block.size(), content.data());
    return content;
}

ValueDecoder::Guess recogniseSnappy(const QByteArray &bytes)
{
    if (bytes.startsWith(snappyMagic))
        return surelyIf(true);
    if (bytes.size() <= 3 || bytes.size() > longestWalkedValue)
        return maybeIf(bytes.size() > 3);
    // A hash or a token can be a valid block by chance.
    const auto isOfToken = [](char c) {
        return QByteArrayView("+/-_=").contains(c) || (uchar(c) < 0x80 && std::isalnum(c) != 0);
    };
    return maybeIf(snappy::IsValidCompressedBuffer(bytes.constData(), bytes.size()) &&
                   !std::ranges::all_of(bytes, isOfToken));
}

QByteArray unwrapSnappy(Coding &coding)
{
    if (!coding.source.startsWith(snappyMagic))
        return snappyBlock(coding, coding.source, 0);
    QByteArray content;
    for (qsizetype at = 0; coding.ok() && at < coding.source.size();) {
        const qsizetype begin = at;
        const quint64 type = coding.takeLittle(at, 1);
        const QByteArrayView chunk = coding.take(at, coding.takeLittle(at, 3));
        if (type >= 0x80) // padding, or the magic bytes
            continue;
        const QByteArrayView block = chunk.sliced(std::min<qsizetype>(4, chunk.size()));
        const QByteArray piece = type == 0 ? snappyBlock(coding, block, begin) : block.toByteArray();
        if (type > 1 || !chunk.startsWith(littleEndian(snappyChecksum(piece), 4)))
            coding.fail(DecodingProblem::Malformed, begin);
        content += piece;
    }
    return content;
}

QByteArray wrapSnappy(const QByteArray &content, const QByteArray &former)
{
    if (!former.startsWith(snappyMagic)) {
        std::string block;
        snappy::Compress(content.data(), content.size(), &block);
        return QByteArray::fromStdString(block);
    }
    constexpr qsizetype chunkSize = 65'536;
    QByteArray bytes = snappyMagic.toByteArray();
    for (qsizetype at = 0; at < content.size(); at += chunkSize) {
        const QByteArray piece = content.mid(at, chunkSize);
        const QByteArray block = wrapSnappy(piece, {});
        bytes += '\0' + littleEndian(block.size() + 4, 3) + littleEndian(snappyChecksum(piece), 4) + block;
    }
    return bytes;
}

QByteArray::Base64Options base64Alphabet(const QByteArray &text)
{
    return text.contains('-') || text.contains('_') ? QByteArray::Base64UrlEncoding
                                                    : QByteArray::Base64Encoding;
}

qsizetype firstOutsideBase64(const QByteArray &text)
{
    return qsizetype(std::strspn(text.constData(),
                                 "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/-_=\r\n"));
}

QByteArray withoutLineEnds(QByteArray text)
{
    if (!text.contains('\n') && !text.contains('\r')) // replace() is slow even if it finds nothing
        return text;
    return text.replace('\r', "").replace('\n', "");
}

QByteArray unwrapBase64(Coding &coding)
{
    const auto content = QByteArray::fromBase64Encoding(withoutLineEnds(coding.source),
                                                        base64Alphabet(coding.source) |
                                                            QByteArray::AbortOnBase64DecodingErrors);
    if (!content)
        coding.fail(DecodingProblem::Malformed, firstOutsideBase64(coding.source));
    return *content;
}

QByteArray wrapBase64(const QByteArray &content, const QByteArray &former)
{
    const bool isPadded = withoutLineEnds(former).size() % 4 == 0;
    const QByteArray text =
        content.toBase64(base64Alphabet(former).setFlag(QByteArray::OmitTrailingEquals, !isPadded));
    const QByteArray lineEnd = former.contains('\r') ? "\r\n" : "\n";
    const qsizetype firstLine = former.trimmed().indexOf(lineEnd);
    const qsizetype width = firstLine > 0 ? firstLine : text.size();
    QByteArrayList lines;
    for (qsizetype at = 0; at < text.size(); at += width)
        lines += text.mid(at, width);
    return lines.join(lineEnd) + (former.endsWith(lineEnd) ? lineEnd : QByteArray());
}

} // namespace

std::span<const ValueWrapper> valueWrappers()
{
    static constexpr ValueWrapper wrappers[] = {
        {"gzip", "gzip", [](const QByteArray &bytes) { return surelyIf(bytes.startsWith("\x1f\x8b\x08")); },
         [](Coding &coding) { return unpackFrames(coding, "gzip"); }, wrapDeflate<gzipWindow>},
        {"zlib", "zlib",
         [](const QByteArray &bytes) {
             return bytes.startsWith("x\x9c") ? surelyIf(true)
                                              : maybeIf(bytes.size() > 6 && bytes[0] == 'x' &&
                                                        (0x7800 + uchar(bytes[1])) % 31 == 0);
         },
         [](Coding &coding) { return unpackFrames(coding, "zlib"); }, wrapDeflate<zlibWindow>},
        {"zstd", "zstd",
         [](const QByteArray &bytes) { return surelyIf(bytes.startsWith("\x28\xb5\x2f\xfd")); },
         [](Coding &coding) { return unpackFrames(coding, "zstd"); }, wrapZstd},
        {"lz4", "LZ4", [](const QByteArray &bytes) { return surelyIf(bytes.startsWith("\x04\x22\x4d\x18")); },
         [](Coding &coding) { return unpackFrames(coding, "lz4"); }, wrapLz4},
        {"snappy", "Snappy", recogniseSnappy, unwrapSnappy, wrapSnappy},
        {"base64", "Base64",
         [](const QByteArray &bytes) {
             return maybeIf(bytes.size() >= 12 && firstOutsideBase64(bytes) == bytes.size());
         },
         unwrapBase64, wrapBase64},
    };
    return wrappers;
}

} // namespace etcdscope
