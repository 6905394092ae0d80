// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTimer>

namespace etcdscope {

/// The timeout of a call. It restarts after every 4 KiB transferred. So a long transfer never times out, but
/// a peer cannot keep a call open by sending single bytes.
class IdleTimer final : public QTimer
{
public:
    explicit IdleTimer(QObject *parent = nullptr)
        : QTimer(parent)
    {
        setSingleShot(true);
    }

    void addProgress(qint64 bytes)
    {
        m_bytes += bytes;
        if (m_bytes >= 4 * 1024 && isActive()) {
            m_bytes = 0;
            start();
        }
    }

private:
    qint64 m_bytes = 0;
};

} // namespace etcdscope
