// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/connections/form/formgroup.h"

#include <functional>

class QComboBox;
class QLineEdit;

namespace etcdscope {

/// The user and the password, or a token, and where secrets are stored. The passphrase of the client key and
/// the proxy's password are stored in the same place.
class AuthenticationGroup final : public FormGroup
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AuthenticationGroup)

public:
    /// This is the first page of the form. `addFirstRows` puts fields of other groups above the user.
    AuthenticationGroup(bool isNew, const std::function<void(FormLayout &)> &addFirstRows,
                        QWidget *parent = nullptr);

    void present(const Profile &profile) override;
    void apply(Profile &profile) const override;
    void applySecrets(ProfileSecrets &secrets) const override;
    void takeSecrets(const ProfileSecrets &secrets) override;
    [[nodiscard]] QString problem() const override;
    void focusFirst() override;

    /// Says why secrets cannot be stored in a keychain here; empty = they can. Until the first call this is
    /// unknown.
    void setKeychainProblem(const QString &problem);

private:
    void check() override;
    [[nodiscard]] Profile::SecretKeeping keeping() const;
    [[nodiscard]] bool usesToken() const;
    [[nodiscard]] QString token() const; ///< empty unless usesToken()

    const bool m_isNew;
    QComboBox *m_method;
    QLineEdit *m_user;
    QLineEdit *m_password;
    FieldNote *m_passwordNote;
    QLineEdit *m_token;
    FieldNote *m_tokenNote;
    QComboBox *m_keeping;
    FieldNote *m_keepingNote;
    QString m_keychainProblem;
    bool m_keepingChosen = false; // the user chose where to store secrets
};

} // namespace etcdscope
