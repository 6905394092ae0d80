// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/formgroup.h"

namespace etcdscope {

std::optional<QString> &placeOf(ProfileSecrets &secrets, SecretKind kind)
{
    switch (kind) {
    case SecretKind::Password:
    case SecretKind::WorkKey:
    case SecretKind::SshAnswers:
        break;
    case SecretKind::Token:
        return secrets.token;
    case SecretKind::KeyPassphrase:
        return secrets.passphrase;
    case SecretKind::ProxyPassword:
        return secrets.proxyPassword;
    }
    return secrets.password;
}

FormGroup::FormGroup(QString title, QWidget *parent)
    : QWidget(parent)
    , m_title(std::move(title))
{
}

void FormGroup::edited()
{
    check();
    emit changed();
}

} // namespace etcdscope
