// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/login.h"
#include "core/client/net/tls/tlssettings.h"
#include "core/connections/profiles/secretstore.h"
#include "ui/connections/form/formgroup.h"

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
        SignIn,     ///< for an existing session; also asks for the user, and whether to use a token
    };

    struct Question
    {
        Purpose purpose = Purpose::Open;
        QList<SecretKind> kinds;
        bool isKept = true;           ///< the connection is saved, so its secrets can be stored
        QString keychainProblem = {}; ///< why there is no keychain, if known
        QString remark = {};          ///< a further message for the user
        Login offered = {};           ///< from the environment; fills the fields
    };

    SecretDialog(const Profile &profile, const Question &question, QWidget *parent = nullptr);

    [[nodiscard]] Profile::SecretKeeping keeping() const;
    [[nodiscard]] QString secret(SecretKind kind) const;
    /// User and password, or else the token. Only for Purpose::SignIn.
    [[nodiscard]] Login login() const;

public slots:
    void accept() override;

private:
    void addHead(const Profile &profile);
    void addFields(const Profile &profile);
    void addKeeping(const Profile &profile);
    void addButtons(const QString &proceed);
    void explain();
    [[nodiscard]] bool usesToken() const;
    [[nodiscard]] QLineEdit *field(SecretKind kind) const;

    const Question m_question;
    const TlsSettings m_tls;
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
