// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/http2/outgoingstream.h"

#include <cstring>

namespace etcdscope {

OutgoingStream::OutgoingStream(QObject *parent)
    : QIODevice(parent)
{
    open(QIODevice::ReadOnly | QIODevice::Unbuffered);
}

void OutgoingStream::append(const QByteArray &bytes)
{
    if (bytes.isEmpty())
        return;
    m_buffer.append(bytes);
    emit readyRead();
}

qint64 OutgoingStream::bytesAvailable() const
{
    return m_buffer.size() + QIODevice::bytesAvailable();
}

qint64 OutgoingStream::readData(char *data, qint64 maxSize)
{
    const qint64 size = qMin<qint64>(maxSize, m_buffer.size());
    std::memcpy(data, m_buffer.constData(), size_t(size));
    m_buffer.remove(0, size);
    return size;
}

qint64 OutgoingStream::writeData(const char *, qint64)
{
    return -1;
}

} // namespace etcdscope
