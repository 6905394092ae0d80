// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/coordination/leasecontents.h"
#include "ui/coordination/ttl/expirypanel.h"

#include <QPointer>
#include <QWidget>

#include <memory>
#include <optional>
#include <vector>

class QComboBox;
class QHideEvent;
class QLabel;
class QPushButton;

namespace etcdscope {

class ChangeSet;
class Link;

/// The expiry of the open key in a store with leases (v3). The time to live of a lease cannot be changed, so
/// a new time to live is a new lease. The old lease is left to its owner.
class LeasePanel final : public ExpiryPanel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeasePanel)

public:
    /// Both are borrowed. The link has leases.
    LeasePanel(Link &link, WriteTarget &target, QWidget *parent);

    /// Without an entry the key does not exist, or is not read yet. Another key or lease ends the refreshing.
    void setEntry(const QByteArray &key, const std::optional<Entry> &entry);

private:
    void write(Act act) override;
    void toggleRenewal(bool on) override;
    [[nodiscard]] Situation situation() const override;
    void tick() override;
    void hideEvent(QHideEvent *event) override;

    [[nodiscard]] qint64 lease() const { return m_entry ? m_entry->lease.idIfKnown() : 0; }
    void refresh();
    void setTimeToLive(const std::vector<Entry> &entries, TimeToLive timeToLive);

    KeySpace &m_keys;
    LeaseBoard &m_board;
    QLabel *m_others;
    QComboBox *m_scope;
    QPushButton *m_show;
    QByteArray m_key;
    std::optional<Entry> m_entry;
    bool m_isFieldFilled = false; // with the time to live of the lease
    std::unique_ptr<LeaseKeepAlive> m_keepAlive;
    Call<LeaseContents> m_reading;
    Call<LeaseState> m_renewing;
    Call<WriteOutcome> m_writing;
    QPointer<ChangeSet> m_changes; // the write of all keys on the lease
};

} // namespace etcdscope
