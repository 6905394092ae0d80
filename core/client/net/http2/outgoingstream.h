// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QIODevice>

namespace etcdscope {

/// The request body of a stream that stays open: a sequential device to which the owner appends bytes. Pass
/// it to NetworkAccess::post() as outgoing data. No END_STREAM is sent.
class OutgoingStream final : public QIODevice
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OutgoingStream)

public:
    explicit OutgoingStream(QObject *parent = nullptr);

    void append(const QByteArray &bytes);

    [[nodiscard]] bool isSequential() const override { return true; }
    [[nodiscard]] qint64 bytesAvailable() const override;
    [[nodiscard]] bool atEnd() const override { return false; }

protected:
    qint64 readData(char *data, qint64 maxSize) override;
    qint64 writeData(const char *data, qint64 maxSize) override;

private:
    QByteArray m_buffer;
};

} // namespace etcdscope
