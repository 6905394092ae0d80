// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/renewal.h"
#include "ui/keyeditor/expirypanel.h"

#include <QWidget>

#include <optional>

namespace etcdscope {

class KeySpace;

/// The expiry of the open key or directory in a store with a time to live for each key (v2).
class TimeToLivePanel final : public ExpiryPanel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimeToLivePanel)

public:
    /// Both are borrowed and outlive this.
    TimeToLivePanel(KeySpace &keys, WriteTarget &target, QWidget *parent);

    /// Takes the key as it was read at `readAt`, a steadyNow(). Without an entry the key does not exist.
    /// Another key ends the refreshing.
    void setEntry(const QByteArray &key, const std::optional<Entry> &entry, qint64 readAt);
    [[nodiscard]] bool isRenewing() const { return m_renewal.isActive(); }

private:
    void write(Act act) override;
    void toggleRenewal(bool on) override;
    [[nodiscard]] Situation situation() const override;
    void tick() override;
    void ended(Act act, const WriteOutcome &outcome);
    void renewalEnded(Renewal::End end, const WriteOutcome &outcome);

    KeySpace &m_keys;
    WriteTarget &m_target;
    Renewal m_renewal;
    QByteArray m_key;
    std::optional<Entry> m_entry;
    qint64 m_expires = 0; // as steadyNow(); 0 = never
    bool m_wasOverdue = false;
    std::optional<qint64> m_usualSeconds; // as proposed, or as last written
    Call<WriteOutcome> m_writing;
};

} // namespace etcdscope
