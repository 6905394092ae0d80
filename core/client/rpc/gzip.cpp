// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/gzip.h"

#include <zlib.h>

namespace etcdscope {

namespace {

constexpr int gzipFormat = MAX_WBITS + 16;

void setBuffers(z_stream &stream, QByteArrayView input, QByteArray &output)
{
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(input.data()));
    stream.avail_in = uInt(input.size());
    stream.next_out = reinterpret_cast<Bytef *>(output.data());
    stream.avail_out = uInt(output.size());
}

} // namespace

QByteArray gzipped(QByteArrayView bytes)
{
    z_stream stream{};
    if (deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, gzipFormat, 8, Z_DEFAULT_STRATEGY) != Z_OK)
        return {};
    QByteArray output(qsizetype(deflateBound(&stream, uLong(bytes.size()))), Qt::Uninitialized);
    setBuffers(stream, bytes, output);
    output.resize(deflate(&stream, Z_FINISH) == Z_STREAM_END ? qsizetype(stream.total_out) : 0);
    deflateEnd(&stream);
    return output;
}

Inflater::Inflater()
    : m_stream(std::make_unique<z_stream>())
    , m_output(64 * 1024, Qt::Uninitialized)
{
    inflateInit2(m_stream.get(), gzipFormat); // unchecked: if this fails, inflate() reports an error
}

Inflater::~Inflater()
{
    inflateEnd(m_stream.get());
}

void Inflater::reset()
{
    inflateReset(m_stream.get());
    m_isComplete = false;
}

std::optional<QByteArrayView> Inflater::next(QByteArrayView &input)
{
    QByteArrayView output;
    if (!m_isComplete) {
        setBuffers(*m_stream, input, m_output);
        const int status = inflate(m_stream.get(), Z_NO_FLUSH);
        if (status != Z_OK && status != Z_STREAM_END && status != Z_BUF_ERROR)
            return std::nullopt;
        m_isComplete = status == Z_STREAM_END;
        input = input.last(qsizetype(m_stream->avail_in));
        output = QByteArrayView(m_output).chopped(qsizetype(m_stream->avail_out));
    }
    if (m_isComplete && !input.isEmpty())
        return std::nullopt;
    return output;
}

} // namespace etcdscope
