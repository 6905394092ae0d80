// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/secretkeeper.h"
#include "ui/connections/form/formgroup.h"
#include "ui/connections/secretdialog.h"

namespace etcdscope {

/// Finds all secrets that a connection needs. It uses the typed ones first, then the stored ones, and asks
/// the user for the others. A stored passphrase that does not open the key is ignored. Stores nothing itself.
/// Deletes itself at the end.
class SecretInquiry final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretInquiry)

public:
    /// `keeper` is borrowed and must outlive this object. `window` is the parent. Unless `mayUseSaved`, the
    /// user is asked for the password even if it is saved: see SecretKeeper::isForOthers(). Without a
    /// window, the keychain does not prompt either.
    SecretInquiry(SecretKeeper &keeper, const Profile &profile, const ProfileSecrets &typed,
                  SecretDialog::Purpose purpose, bool mayUseSaved, QWidget *window);

    /// Goes on with the secrets that are still missing. Call it once, to start.
    void findSecrets();

signals:
    /// In place of the question, if there is no window to ask in.
    void missed();
    /// Emitted once, unless the user cancels.
    void found(const etcdscope::ProfileSecrets &secrets);
    /// Emitted before found() if the user was asked: what the user typed, and where to store it from now on.
    void entered(const etcdscope::ProfileSecrets &secrets, etcdscope::Profile::SecretKeeping keeping);

private:
    [[nodiscard]] bool fits(SecretKind kind, const QString &secret) const;
    void ask();

    SecretKeeper &m_keeper;
    const SecretDialog::Purpose m_purpose;
    Profile m_profile;
    ProfileSecrets m_secrets;
    QWidget *m_window;
    QList<SecretKind> m_open;    // still to be looked up
    QList<SecretKind> m_unknown; // the user must be asked
    QString m_keychainProblem;
    QString m_remark;
    Call<SecretKeeper::Found> m_call;
};

} // namespace etcdscope
