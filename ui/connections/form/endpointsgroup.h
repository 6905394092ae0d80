// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/addresslist.h"
#include "ui/connections/form/formgroup.h"

class QComboBox;

class QLineEdit;
class QPlainTextEdit;

namespace etcdscope {

struct ProfileImport;

/// How to find the cluster: API, addresses, DNS and paths.
class EndpointsGroup final : public FormGroup
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EndpointsGroup)

public:
    explicit EndpointsGroup(QWidget *parent = nullptr);

    void present(const Profile &profile) override;
    void apply(Profile &profile) const override;
    [[nodiscard]] QString problem() const override;
    [[nodiscard]] QWidget *wrongFieldElsewhere() const override;
    void focusFirst() override;

    /// The addresses stand on the first page of the form.
    void addAddressesTo(FormLayout &layout);

signals:
    /// The user has pasted a command, or addresses that say more than the field can hold, such as a user.
    void addressesPasted(const etcdscope::ProfileImport &read);

private:
    [[nodiscard]] QString addressProblem() const;
    [[nodiscard]] AddressesWithBasePath typed() const;
    [[nodiscard]] QString pathProblem(const QLineEdit &field) const;
    void takePasted(const ProfileImport &read);
    void check() override;

    FormLayout *m_layout;
    QPlainTextEdit *m_endpoints;
    FieldNote *m_endpointsNote;
    QLineEdit *m_domain;
    QLineEdit *m_service;
    QComboBox *m_srvScheme;
    QComboBox *m_api;
    QLineEdit *m_basePath;
    FieldNote *m_basePathNote;
    QLineEdit *m_versionPrefix;
    FieldNote *m_versionPrefixNote;
    QComboBox *m_redirects;
    QString m_proposedPath; // the base path in the typed addresses
};

} // namespace etcdscope
