// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/knowncertificates.h"
#include "ui/connections/form/formgroup.h"

class QCheckBox;
class QComboBox;
class QLineEdit;
class QPushButton;

namespace etcdscope {

class CertificateFields;

/// Certificate files, and which certificates are accepted from the server.
class TlsGroup final : public FormGroup
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TlsGroup)

public:
    explicit TlsGroup(QWidget *parent = nullptr);

    void present(const Profile &profile) override;
    void apply(Profile &profile) const override;
    void applySecrets(ProfileSecrets &secrets) const override;
    void takeSecrets(const ProfileSecrets &secrets) override;
    [[nodiscard]] QString problem() const override;
    void focusFirst() override;
    /// Files can be on the SSH server only if the form has such a tunnel.
    void setHasSshTunnel(bool hasTunnel);

private:
    void showPlace();
    void showPin();
    void offerKnownFiles();
    void useKnownFiles();

    QCheckBox *m_onSshHost;
    FieldNote *m_placeNote;
    QCheckBox *m_sudo;
    QComboBox *m_installer; // fills in the usual paths of a node
    bool m_hasSshTunnel = false;
    QPushButton *m_useKnown;
    FieldNote *m_knownNote;
    std::optional<KnownCertificates> m_known;
    CertificateFields *m_files = nullptr;
    QLineEdit *m_serverName;
    QLineEdit *m_pin;
    QPushButton *m_unpin;
    FieldNote *m_pinNote;
    QByteArrayList m_fingerprints;
};

} // namespace etcdscope
