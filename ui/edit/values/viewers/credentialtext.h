// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QCoreApplication>
#include <QString>

class QDateTime;

namespace etcdscope {

/// A readable description of certificates or a JWT. Its functions run on any thread.
struct CredentialText
{
    Q_DECLARE_TR_FUNCTIONS(CredentialText)

public:
    QString text = {};      ///< lines of a label, a tab and a value; see TextSyntax::Facts
    QString note = {};      ///< a notice such as "The certificate has expired."; may be empty
    bool isWarning = false; ///< the note says that something is not valid now

    /// Describes each certificate of a PEM or DER value. Other blocks, such as a private key, are only named.
    [[nodiscard]] static CredentialText ofCertificates(const QByteArray &value, const QDateTime &now);
    [[nodiscard]] static CredentialText ofToken(const QByteArray &value, const QDateTime &now);
};

} // namespace etcdscope
