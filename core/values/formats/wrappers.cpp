// SPDX-License-Identifier: Apache-2.0
#include "core/base/crc32c.h"
#include "core/values/formats/formats.h"

#include <QByteArrayList>
#include <QByteArrayView>

#include <algorithm>
#include <array>
#include <cctype>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include <QScopeGuard>
#include <bit>
#include <cstring>
#include <lz4frame.h>
#include <snappy.h>
#include <zlib.h>
#include <zstd.h>

namespace etcdscope {

namespace {

/// What one call of a streaming decompressor has done.
struct Inflated
{
    size_t read = 0;
    size_t written = 0;
    bool isAtFrameEnd = false;
    const char *error = nullptr;
};

/// Decompresses frames that follow each other, piece by piece. The size that a frame claims is never
/// believed.
QByteArray inflateFrames(Coding &coding,
                         const std::function<Inflated(QByteArrayView input, std::span<char> output)> &step)
{
    QByteArray content;
    std::array<char, 32 * 1024> piece;
    for (qsizetype at = 0; coding.ok();) {
        const Inflated done = step(QByteArrayView(coding.source).sliced(at), piece);
        at += qsizetype(done.read);
        if (done.error)
            coding.fail(DecodingProblem::Malformed, at, QString::fromLatin1(done.error));
        else if (done.read == 0 && done.written == 0)
            coding.fail(DecodingProblem::UnexpectedEnd, at);
        else if (coding.admit(0, at, qsizetype(done.written)))
            content.append(piece.data(), qsizetype(done.written));
        if (done.isAtFrameEnd && at == coding.source.size())
            break;
    }
    return content;
}

constexpr int zlibWindow = MAX_WBITS;
constexpr int gzipWindow = MAX_WBITS + 16;

void setBuffers(z_stream &stream, QByteArrayView input, std::span<char> output)
{
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(input.data()));
    stream.avail_in = uInt(input.size());
    stream.next_out = reinterpret_cast<Bytef *>(output.data());
    stream.avail_out = uInt(output.size());
}

template<int window> QByteArray unwrapDeflate(Coding &coding)
{
    z_stream stream{};
    inflateInit2(&stream, window);
    const auto release = qScopeGuard([&stream] { inflateEnd(&stream); });
    return inflateFrames(coding, [&stream](QByteArrayView input, std::span<char> output) {
        setBuffers(stream, input, output);
        const int state = inflate(&stream, Z_NO_FLUSH);
        if (state == Z_STREAM_END)
            inflateReset(&stream);
        return Inflated{size_t(input.size()) - stream.avail_in, output.size() - stream.avail_out,
                        state == Z_STREAM_END, state == Z_NEED_DICT ? zError(state) : stream.msg};
    });
}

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
    setBuffers(stream, content, {bytes.data(), size_t(bytes.size())});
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

QByteArray unwrapZstd(Coding &coding)
{
    const std::unique_ptr<ZSTD_DCtx, size_t (*)(ZSTD_DCtx *)> context(ZSTD_createDCtx(), ZSTD_freeDCtx);
    return inflateFrames(coding, [&context](QByteArrayView input, std::span<char> output) {
        ZSTD_inBuffer in{input.data(), size_t(input.size()), 0};
        ZSTD_outBuffer out{output.data(), output.size(), 0};
        const size_t state = ZSTD_decompressStream(context.get(), &out, &in);
        return Inflated{in.pos, out.pos, state == 0,
                        ZSTD_isError(state) ? ZSTD_getErrorName(state) : nullptr};
    });
}

QByteArray wrapZstd(const QByteArray &content, const QByteArray &)
{
    QByteArray bytes(qsizetype(ZSTD_compressBound(content.size())), '\0');
    bytes.resize(qsizetype(
        ZSTD_compress(bytes.data(), bytes.size(), content.data(), content.size(), ZSTD_CLEVEL_DEFAULT)));
    return bytes;
}

QByteArray unwrapLz4(Coding &coding)
{
    LZ4F_dctx *context = nullptr;
    LZ4F_createDecompressionContext(&context, LZ4F_VERSION);
    const auto release = qScopeGuard([context] { LZ4F_freeDecompressionContext(context); });
    return inflateFrames(coding, [context](QByteArrayView input, std::span<char> output) {
        size_t read = input.size();
        size_t written = output.size();
        const size_t state = LZ4F_decompress(context, output.data(), &written, input.data(), &read, nullptr);
        return Inflated{read, written, state == 0, LZ4F_isError(state) ? LZ4F_getErrorName(state) : nullptr};
    });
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
         unwrapDeflate<gzipWindow>, wrapDeflate<gzipWindow>},
        {"zlib", "zlib",
         [](const QByteArray &bytes) {
             return bytes.startsWith("x\x9c") ? surelyIf(true)
                                              : maybeIf(bytes.size() > 6 && bytes[0] == 'x' &&
                                                        (0x7800 + uchar(bytes[1])) % 31 == 0);
         },
         unwrapDeflate<zlibWindow>, wrapDeflate<zlibWindow>},
        {"zstd", "zstd",
         [](const QByteArray &bytes) { return surelyIf(bytes.startsWith("\x28\xb5\x2f\xfd")); }, unwrapZstd,
         wrapZstd},
        {"lz4", "LZ4", [](const QByteArray &bytes) { return surelyIf(bytes.startsWith("\x04\x22\x4d\x18")); },
         unwrapLz4, wrapLz4},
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
