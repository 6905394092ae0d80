// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/net/login.h"
#include "core/net/tlssettings.h"
#include "core/profiles/secretstore.h"
#include "ui/connections/formgroup.h"

#include <QDialog>
#include <QList>

#include <utility>

class QComboBox;
class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace etcdscope {

/// Asks the user for missing secrets of a connection, and where to store them. Refuses a passphrase that does
/// not open the key.
class SecretDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SecretDialog)

public:
    enum class Purpose {
        Open,
        Test,
        TestOfForm, ///< to test a connection in its open form, which gets what the user types
        SignIn,     ///< for an existing session
    };

    struct Question
    {
        Purpose purpose = Purpose::Open;
        QList<SecretKind> kinds;
        bool asksUser = false;        ///< also ask for the user name; the user chooses password or token
        bool isKept = true;           ///< the connection is saved, so its secrets can be stored
        QString keychainProblem = {}; ///< why there is no keychain, if known
        QString remark = {};          ///< a further message for the user
        QString offeredToken = {};    ///< from the environment; fills the field of the token
    };

    SecretDialog(const Profile &profile, const Question &question, QWidget *parent = nullptr);

    [[nodiscard]] Profile::SecretKeeping keeping() const;
    [[nodiscard]] QString user() const; ///< if not asked for, the user of the profile
    [[nodiscard]] QString secret(SecretKind kind) const;
    /// User and password, or else the token.
    [[nodiscard]] Login login() const;

    void setUser(const QString &user);
    void setSecret(SecretKind kind, const QString &secret);

public slots:
    void accept() override;

private:
    void addHead(const Profile &profile);
    void addFields(const Profile &profile);
    void addKeeping(const Profile &profile);
    void addButtons();
    void explain();
    [[nodiscard]] bool usesToken() const;
    [[nodiscard]] QLineEdit *field(SecretKind kind) const;

    const Question m_question;
    const TlsSettings m_tls;
    const QString m_knownUser;
    QVBoxLayout *m_layout;
    QComboBox *m_method = nullptr;
    QList<std::pair<QWidget *, bool>> m_rowsOfMethod; // true = shown for a token, false = for a password
    FieldNote *m_tokenNote = nullptr;
    QLineEdit *m_user = nullptr;
    QList<std::pair<SecretKind, QLineEdit *>> m_fields;
    FieldNote *m_keyNote = nullptr;
    QComboBox *m_keeping;
    FieldNote *m_note;
    QPushButton *m_proceed = nullptr;
};

} // namespace etcdscope
