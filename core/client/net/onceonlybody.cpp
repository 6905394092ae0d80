// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/onceonlybody.h"

#include <cstring>

namespace etcdscope {

OnceOnlyBody::OnceOnlyBody(const QByteArray &body, QObject *parent)
    : QIODevice(parent)
    , m_body(body)
{
    open(QIODevice::ReadOnly | QIODevice::Unbuffered);
}

bool OnceOnlyBody::withhold()
{
    m_isWithheld = m_read == 0;
    return m_isWithheld;
}

qint64 OnceOnlyBody::bytesAvailable() const
{
    return m_body.size() - m_read + QIODevice::bytesAvailable();
}

qint64 OnceOnlyBody::readData(char *data, qint64 maxSize)
{
    if (m_isWithheld)
        return 0;
    const qint64 size = qMin<qint64>(maxSize, m_body.size() - m_read);
    if (size == 0)
        return -1;
    std::memcpy(data, m_body.constData() + m_read, size_t(size));
    m_read += size;
    return size;
}

} // namespace etcdscope
