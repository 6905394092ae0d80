// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/renewal.h"
#include "ui/coordination/ttl/expirypanel.h"

#include <QWidget>

#include <optional>

namespace etcdscope {

class KeySpace;

/// The expiry of the open key or directory in a store with a time to live for each key (v2).
/// Refresh and Keep Alive use the whole TTL, see WholeTtlStore, unless the user has typed another one. If it
/// is unknown, the field stays empty and the panel asks for it.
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
    enum class Waiting { Nothing, Refresh, KeepAlive };

    void write(Act act) override;
    void toggleRenewal(bool on) override;
    [[nodiscard]] Situation situation() const override;
    void tick() override;
    void onOpened() override;
    /// Finds the whole TTL, puts it into the field, and then carries out m_waiting.
    void findWholeTtl();
    void onWholeTtlFound(std::optional<qint64> seconds);
    void propose(std::optional<qint64> seconds);
    [[nodiscard]] bool hasTypedTtl() const;
    void writeField(Act act);
    void startRenewal();
    void ended(Act act, const WriteOutcome &outcome);
    void renewalEnded(Renewal::End end, const WriteOutcome &outcome);

    KeySpace &m_keys;
    WriteTarget &m_target;
    Renewal m_renewal;
    QByteArray m_key;
    std::optional<Entry> m_entry;
    qint64 m_expires = 0; // as steadyNow(); 0 = never
    bool m_wasOverdue = false;
    std::optional<qint64> m_wholeSeconds; // as last found or written
    QString m_proposal;                   // the text of the field, unless the user has changed it
    Waiting m_waiting = Waiting::Nothing; // for m_finding
    Call<std::optional<qint64>> m_finding;
    Call<WriteOutcome> m_writing;
};

} // namespace etcdscope
