// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/login.h"
#include "ui/connections/form/formgroup.h"

#include <QMap>
#include <QWidget>

class QComboBox;
class QLineEdit;

namespace etcdscope {

class CertificateFields;
class TunnelGroup;

/// The form for fixing a connection that has failed. It shows only the parts given to showParts(). Hidden
/// parts keep their values.
class ConnectForm final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectForm)

public:
    enum class Part { Address, BasePath, Tunnel, Certificates, ServerName, Login, ProxyPassword };

    /// Certificate files can be dropped anywhere on `page`, which is also the parent.
    ConnectForm(const Profile &profile, QWidget &page);

    [[nodiscard]] Profile profile() const;
    /// Fills the fields, except for those that hold secrets.
    void setProfile(const Profile &profile);
    [[nodiscard]] ProfileSecrets secrets() const;
    /// Fills the login fields, unless a user or token is entered. `note` says where the login comes from.
    void prefillLogin(const Login &login, const QString &note);
    void forgetLoginSecrets();
    /// Says what is wrong with the tunnel or token fields. Empty if nothing is.
    [[nodiscard]] QString problem() const;

    void showParts(const QList<Part> &parts);
    [[nodiscard]] const QList<Part> &shownParts() const { return m_asked; }
    void focusFirst();
    [[nodiscard]] CertificateFields &certificates() { return *m_certificates; }

signals:
    void edited();

private:
    FormLayout &addPart(Part part);
    QLineEdit *addLine(FormLayout &layout, const char *name, const QString &label);
    void updateLoginFields();
    [[nodiscard]] bool usesToken() const;

    Profile m_profile; // supplies the settings that have no field
    QList<Part> m_asked;
    QMap<Part, QWidget *> m_parts;
    QLineEdit *m_address = nullptr;
    QLineEdit *m_basePath = nullptr;
    TunnelGroup *m_tunnel = nullptr; // made when it is first asked for
    CertificateFields *m_certificates = nullptr;
    QLineEdit *m_serverName = nullptr;
    QComboBox *m_method = nullptr;
    QLineEdit *m_user = nullptr;
    QLineEdit *m_password = nullptr;
    QLineEdit *m_token = nullptr;
    FieldNote *m_tokenNote = nullptr;
    FieldNote *m_loginNote = nullptr;
    QLineEdit *m_proxyPassword = nullptr;
};

} // namespace etcdscope
