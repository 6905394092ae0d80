// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTimer>

namespace etcdscope {

/// The deadline of a call. It starts anew whenever another 4 KiB of the call have been transferred, so a long
/// transfer never times out, but a peer cannot keep a call open with single bytes.
class IdleTimer final : public QTimer
{
public:
    explicit IdleTimer(QObject *parent = nullptr)
        : QTimer(parent)
    {
        setSingleShot(true);
    }

    void noteProgress(qint64 bytes)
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
