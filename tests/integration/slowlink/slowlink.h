// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonObject>
#include <QProcess>
#include <QUrl>

namespace etcdscope {

/// Runs slowlink.py in front of a loopback port. While it exists, new connections treat a long round trip as
/// a remote link, which the suite otherwise turns off.
class SlowLink final
{
    Q_DISABLE_COPY_MOVE(SlowLink)

public:
    /// `roundTrip` is in milliseconds. Blocks until the link listens.
    SlowLink(quint16 targetPort, int roundTrip, double megabits);
    ~SlowLink();

    [[nodiscard]] bool isListening() const { return m_port != 0; }
    [[nodiscard]] quint16 port() const { return m_port; }
    [[nodiscard]] QUrl url() const;

    /// Sends a command of slowlink.py, such as "hole on", and returns its counters.
    QJsonObject tell(const QByteArray &command = "stats") const;

private:
    QProcess m_process;
    quint16 m_port = 0;
    quint16 m_controlPort = 0;
    QByteArray m_threshold; // the variable's value before
};

} // namespace etcdscope
