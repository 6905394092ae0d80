// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/stage/stage.h"
#include "ui/workspace/sheet.h"

class QPushButton;

namespace etcdscope {

class KeySpace;
class ThreeSides;

/// Shows the three sides of a staged change that was overtaken, and lets the person choose. It writes
/// nothing. It follows the key, and emits cancelled() when the conflict is over.
class SettleSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SettleSheet)

public:
    /// `target` and `keys` are borrowed.
    SettleSheet(WriteTarget &target, KeySpace &keys, SharedChange change);

    /// Lets an overtaken change overwrite theirs with `value`. If that would make a Kubernetes object
    /// unreadable, it changes nothing and returns the reason.
    [[nodiscard]] static QString settle(KeySpace &keys, const SharedChange &change, const QByteArray &value);

protected:
    void confirm() override;

private:
    void present();
    void choose(const QByteArray &value);
    void resolve();

    KeySpace &m_keys;
    SharedChange m_change;
    QByteArray m_mine;
    QLabel *m_cause;
    MessageBar *m_refusal;
    ThreeSides *m_sides;
    QPushButton *m_resolve;
    QPushButton *m_both;
};

} // namespace etcdscope
