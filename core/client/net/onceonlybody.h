// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QIODevice>

namespace etcdscope {

/// A request body that can be read only once. When a server closes the connection before it answers, Qt's
/// HTTP/1.1 sends the request again by itself, unless the body cannot be rewound. A sequential device cannot
/// be rewound, so this body keeps Qt from writing twice.
class OnceOnlyBody final : public QIODevice
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OnceOnlyBody)

public:
    explicit OnceOnlyBody(const QByteArray &body, QObject *parent = nullptr);

    /// Gives out no byte from now on. Returns false, and does nothing, if reading has begun.
    [[nodiscard]] bool withhold();

    [[nodiscard]] bool isSequential() const override { return true; }
    /// Qt tries to rewind, and QIODevice::seek() would log a warning.
    bool seek(qint64) override { return false; }
    [[nodiscard]] qint64 bytesAvailable() const override;
    [[nodiscard]] bool atEnd() const override { return m_read == m_body.size(); }

protected:
    qint64 readData(char *data, qint64 maxSize) override;
    qint64 writeData(const char *, qint64) override { return -1; }

private:
    QByteArray m_body;
    qint64 m_read = 0;
    bool m_isWithheld = false;
};

} // namespace etcdscope
