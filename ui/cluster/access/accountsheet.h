// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/cluster/access/realm.h"
#include "ui/workspace/sheets/effectsheet.h"

#include <functional>

class QComboBox;
class QLineEdit;

namespace etcdscope {

/// Asks before users, roles or authentication are changed. It refuses what would leave the cluster without
/// root, and warns of what takes root from this tab.
class AccountSheet : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AccountSheet)

public:
    // The caller owns these sheets. `realm` is borrowed.
    [[nodiscard]] static AccountSheet *newUser(Realm &realm);
    [[nodiscard]] static AccountSheet *newRole(Realm &realm);
    [[nodiscard]] static AccountSheet *password(Realm &realm, const QByteArray &user);
    [[nodiscard]] static AccountSheet *deletion(Realm &realm, const Account &account);
    /// Gives the role to the user, or takes it if the user has it. An empty name is chosen in the sheet.
    [[nodiscard]] static AccountSheet *assignment(Realm &realm, const QByteArray &user,
                                                  const QByteArray &role);
    [[nodiscard]] static AccountSheet *enabling(Realm &realm);
    [[nodiscard]] static AccountSheet *disabling(Realm &realm);

    [[nodiscard]] Realm &realm() const { return m_realm; }
    /// What the sheet has described last.
    [[nodiscard]] const AccountChanges &changes() const { return m_changes; }

protected:
    /// Fills in the changes, and says what they do.
    using Proposal = std::function<Effect(AccountChanges &)>;

    AccountSheet(Realm &realm, Kind kind);

    /// Call this once, after all fields were added.
    void propose(const Proposal &proposal);
    /// Adds a choice of all users or all roles. Its data are the names.
    QComboBox *addAccounts(const Account &chosen);
    /// What the account gains and loses by the changes, and which users that concerns.
    [[nodiscard]] QString differenceFor(const Account &account) const;
    /// Why no account with this name can be added; empty if it can.
    [[nodiscard]] QString nameProblem(const Account &account) const;

private:
    void addPassword(const QString &label);
    [[nodiscard]] QString passwordProblem() const;
    [[nodiscard]] QString otherApiWarning(const QByteArray &user) const;
    void guardRoot(Effect &effect) const;

    Realm &m_realm;
    AccountChanges m_changes;
    QLineEdit *m_password = nullptr;
    QLineEdit *m_repeated = nullptr;
};

} // namespace etcdscope
