// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

class CallPolicy;

/// Lets calls for one key or one lease pass a CallPolicy that refuses writing by now. Example: a lock was
/// taken, then the session became read-only; calls that carry the lock's permit may still renew and release
/// the lock. Only a policy makes a permit, and only while the policy refuses nothing. Key and lease are set
/// once.
class CallPermit final
{
    Q_DISABLE_COPY_MOVE(CallPermit)

public:
    /// `key` is in raw bytes. The permit allows nothing before this call; further calls change nothing.
    void setKey(const QByteArray &key)
    {
        if (m_key.isEmpty())
            m_key = key;
    }
    /// The same for the id of a lease.
    void setLease(qint64 lease)
    {
        if (m_lease == 0)
            m_lease = lease;
    }
    [[nodiscard]] qint64 lease() const { return m_lease; }
    [[nodiscard]] const QByteArray &key() const { return m_key; }
    [[nodiscard]] const CallPolicy *issuer() const { return m_issuer; }

private:
    friend class CallPolicy;
    explicit CallPermit(const CallPolicy *issuer)
        : m_issuer(issuer)
    {
    }

    const CallPolicy *const m_issuer; // only compared, never dereferenced
    QByteArray m_key;
    qint64 m_lease = 0;
};

} // namespace etcdscope
