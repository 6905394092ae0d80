// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/secretinquiry.h"

#include "core/client/net/tls/tlsfiles.h"
#include "core/client/net/token.h"

#include <utility>

namespace etcdscope {

SecretInquiry::SecretInquiry(SecretKeeper &keeper, const Profile &profile, const ProfileSecrets &typed,
                             SecretDialog::Purpose purpose, bool mayUseSaved, QWidget *window)
    : QObject(window)
    , m_keeper(keeper)
    , m_purpose(purpose)
    , m_profile(profile)
    , m_secrets(typed)
    , m_window(window)
{
    if (profile.usesToken && !isToken(typed.token.value_or(QString())))
        (mayUseSaved ? m_open : m_unknown) += SecretKind::Token;
    if (!profile.usesToken && !profile.user.isEmpty() && !typed.password)
        (mayUseSaved ? m_open : m_unknown) += SecretKind::Password;
    const QString given = typed.passphrase.value_or(QString());
    // Whether a key on the SSH host is encrypted shows only later. The session then asks for its passphrase.
    if (profile.tls.isOnSshHost ? !typed.passphrase : !fits(SecretKind::KeyPassphrase, given))
        m_open += SecretKind::KeyPassphrase;
    if (!profile.proxy.user.isEmpty() && !typed.proxyPassword && !profile.tunnel.isSet())
        m_open += SecretKind::ProxyPassword;
}

void SecretInquiry::findSecrets()
{
    if (m_open.isEmpty()) {
        if (!m_unknown.isEmpty()) {
            ask();
            return;
        }
        deleteLater();
        emit found(m_secrets);
        return;
    }
    const SecretKind kind = m_open.takeFirst();
    m_call = m_keeper.find(m_profile, kind, m_window ? Prompting::Allowed : Prompting::Never);
    m_call.then(this, [this, kind](const Result<SecretKeeper::Found> &result) {
        if (result && result->error && !needsUnlock(*result->error))
            m_keychainProblem = result->error->detail;
        const bool isFound = result && result->place != SecretKeeper::Place::Nowhere;
        if (isFound && fits(kind, result->secret)) {
            placeOf(m_secrets, kind) = result->secret;
        } else if (kind != SecretKind::KeyPassphrase || !m_profile.tls.isOnSshHost) {
            m_unknown += kind;
            if (isFound)
                m_remark = kind == SecretKind::Token ? tr("The saved token has expired.")
                                                     : tr("The saved passphrase is wrong.");
        }
        findSecrets();
    });
}

/// Of a passphrase and of a token's expiry it can be told here; what the others are worth the cluster and the
/// proxy say.
bool SecretInquiry::fits(SecretKind kind, const QString &secret) const
{
    if (kind == SecretKind::Token) {
        const QDateTime expiry = TokenClaims::of(secret).expiry;
        return !expiry.isValid() || expiry > QDateTime::currentDateTimeUtc();
    }
    return kind != SecretKind::KeyPassphrase || TlsFiles(m_profile.tls, secret).lockedFile().isEmpty();
}

void SecretInquiry::ask()
{
    if (!m_window) {
        deleteLater();
        emit missed();
        return;
    }
    const QString token = m_profile.isFromOthers ? QString() : m_keeper.environmentToken();
    auto *sheet =
        new SecretDialog(m_profile,
                         {.purpose = m_purpose,
                          .kinds = m_unknown,
                          .isKept = m_purpose != SecretDialog::Purpose::TestOfForm && !m_profile.id.isNull(),
                          .keychainProblem = m_keychainProblem,
                          .remark = m_remark,
                          .offered = {.user = {}, .password = {}, .token = token}},
                         m_window);
    connect(sheet, &QDialog::accepted, this, [this, sheet] {
        ProfileSecrets typed;
        for (const SecretKind kind : std::as_const(m_unknown)) {
            placeOf(typed, kind) = sheet->secret(kind);
            placeOf(m_secrets, kind) = sheet->secret(kind);
        }
        emit entered(typed, sheet->keeping());
        deleteLater();
        emit found(m_secrets);
    });
    connect(sheet, &QDialog::rejected, this, &QObject::deleteLater);
    sheet->open();
}

} // namespace etcdscope
