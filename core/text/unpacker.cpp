// SPDX-License-Identifier: Apache-2.0
#include "core/text/unpacker.h"

#include <array>
#include <lz4frame.h>
#include <string_view>
#include <zlib.h>
#include <zstd.h>

namespace etcdscope {

namespace {

using UnpackedPiece = std::array<char, 64 * 1024>;

class DeflateUnpacker final : public Unpacker
{
public:
    explicit DeflateUnpacker(int window) { inflateInit2(&m_stream, window); }
    ~DeflateUnpacker() override { inflateEnd(&m_stream); }

    bool unpack(QByteArrayView &input, QByteArray &output) override
    {
        if (m_isAtStreamEnd && input.isEmpty())
            return true;
        UnpackedPiece piece;
        m_stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(input.data()));
        m_stream.avail_in = uInt(input.size());
        m_stream.next_out = reinterpret_cast<Bytef *>(piece.data());
        m_stream.avail_out = uInt(piece.size());
        const int state = inflate(&m_stream, Z_NO_FLUSH);
        input = input.last(m_stream.avail_in);
        output.append(piece.data(), qsizetype(piece.size() - m_stream.avail_out));
        m_isAtStreamEnd = state == Z_STREAM_END;
        if (m_isAtStreamEnd)
            inflateReset(&m_stream);
        if (state != Z_OK && state != Z_STREAM_END && state != Z_BUF_ERROR)
            m_damage = m_stream.msg ? m_stream.msg : zError(state);
        return !m_damage;
    }

private:
    z_stream m_stream{};
};

class ZstdUnpacker final : public Unpacker
{
public:
    ~ZstdUnpacker() override { ZSTD_freeDCtx(m_context); }

    bool unpack(QByteArrayView &input, QByteArray &output) override
    {
        if (m_isAtStreamEnd && input.isEmpty())
            return true;
        UnpackedPiece piece;
        ZSTD_inBuffer in{input.data(), size_t(input.size()), 0};
        ZSTD_outBuffer out{piece.data(), piece.size(), 0};
        const size_t state = ZSTD_decompressStream(m_context, &out, &in);
        input = input.sliced(qsizetype(in.pos));
        output.append(piece.data(), qsizetype(out.pos));
        m_isAtStreamEnd = state == 0;
        m_damage = ZSTD_isError(state) ? ZSTD_getErrorName(state) : nullptr;
        return !m_damage;
    }

private:
    ZSTD_DCtx *const m_context = ZSTD_createDCtx();
};

class Lz4Unpacker final : public Unpacker
{
public:
    Lz4Unpacker() { LZ4F_createDecompressionContext(&m_context, LZ4F_VERSION); }
    ~Lz4Unpacker() override { LZ4F_freeDecompressionContext(m_context); }

    bool unpack(QByteArrayView &input, QByteArray &output) override
    {
        if (m_isAtStreamEnd && input.isEmpty())
            return true;
        UnpackedPiece piece;
        size_t read = input.size();
        size_t written = piece.size();
        const size_t state = LZ4F_decompress(m_context, piece.data(), &written, input.data(), &read, nullptr);
        input = input.sliced(qsizetype(read));
        output.append(piece.data(), qsizetype(written));
        m_isAtStreamEnd = state == 0;
        m_damage = LZ4F_isError(state) ? LZ4F_getErrorName(state) : nullptr;
        return !m_damage;
    }

private:
    LZ4F_dctx *m_context = nullptr;
};

} // namespace

QString packingOf(QByteArrayView start)
{
    using namespace std::string_view_literals;
    struct Magic
    {
        const char *name;
        qsizetype offset;
        std::string_view bytes;
    };
    constexpr std::array<Magic, 9> magics{{
        {"gzip", 0, "\x1f\x8b"sv},
        {"zstd", 0, "\x28\xb5\x2f\xfd"sv},
        {"zstd", 0, "\x50\x2a\x4d\x18"sv}, // pzstd's output begins with this skippable frame
        {"zip", 0, "PK\x03\x04"sv},
        {"xz", 0, "\xfd\x37zXZ"sv},
        {"bzip2", 4, "1AY&SY"sv},
        {"7z", 0, "7z\xbc\xaf"sv},
        {"tar", 257, "ustar\0"sv},
        {"tar", 257, "ustar  \0"sv},
    }};
    for (const Magic &magic : magics) {
        if (start.size() > magic.offset && start.sliced(magic.offset).startsWith(QByteArrayView(magic.bytes)))
            return QString::fromLatin1(magic.name);
    }
    return {};
}

std::unique_ptr<Unpacker> Unpacker::of(const QString &packing)
{
    if (packing == QLatin1String("gzip"))
        return std::make_unique<DeflateUnpacker>(MAX_WBITS + 16);
    if (packing == QLatin1String("zlib"))
        return std::make_unique<DeflateUnpacker>(MAX_WBITS);
    if (packing == QLatin1String("lz4"))
        return std::make_unique<Lz4Unpacker>();
    if (packing == QLatin1String("zstd"))
        return std::make_unique<ZstdUnpacker>();
    return nullptr;
}

} // namespace etcdscope
