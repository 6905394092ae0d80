// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leasecontents.h"
#include "ui/workspace/itempage.h"

#include <QDeadlineTimer>
#include <QList>

class QAction;
class QPushButton;

namespace etcdscope {

class LeaseChart;
class LeaseKeyTable;
class Link;
class NoteLine;

/// What can be done with the selected lease. The workspace owns the actions.
struct LeaseActions
{
    QAction *renew = nullptr;
    QAction *hold = nullptr;
    QAction *letGo = nullptr;
    QAction *attach = nullptr;
    QAction *detach = nullptr;
    QAction *showKey = nullptr;
    QAction *copy = nullptr;
    QAction *revoke = nullptr;
    QAction *putBack = nullptr;

    [[nodiscard]] QList<QAction *> all() const
    {
        return {renew, hold, letGo, attach, detach, showKey, copy, revoke, putBack};
    }
};

/// The selected lease: its time, and its keys with their values. Of an ended lease, the last values.
class LeasePage final : public ItemPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeasePage)

public:
    /// `link` is borrowed and has leases.
    LeasePage(Link &link, const LeaseActions &actions);

    /// Call this again whenever the lease may have changed. Its keys are read as needed.
    void showLease(const KnownLease &lease);
    [[nodiscard]] const LeaseContents &contents() const;
    /// The selected key, or else the lease's only key.
    [[nodiscard]] QByteArray currentKey() const;
    [[nodiscard]] QByteArrayList selectedKeys() const;

signals:
    /// contents() or currentKey() has changed.
    void changed();

private:
    void read(const KnownLease &lease);
    void showFacts(const KnownLease &lease);
    [[nodiscard]] QByteArray lockId() const;

    Link &m_link;
    LeaseChart *m_chart;
    LeaseKeyTable *m_keys;
    NoteLine *m_trouble;
    NoteLine *m_lock;
    QList<QPushButton *> m_whileAlive;
    QPushButton *m_hold;
    QPushButton *m_letGo;
    QPushButton *m_putBack;
    Call<LeaseContents> m_reading;
    std::tuple<qint64, bool, qint64, size_t>
        m_read;             // id, whether it had ended, and its numbers of keys at the last read
    QDeadlineTimer m_fresh; // until the values are read again
};

} // namespace etcdscope
