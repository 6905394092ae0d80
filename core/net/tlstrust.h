// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QList>
#include <QSslCertificate>
#include <QSslError>

#include <functional>
#include <optional>

class QNetworkReply;
class QObject;
class QSslSocket;

namespace etcdscope {

struct TlsIdentity;

/// Returns why a server is not trusted, as an Error of kind Tls; nothing if it is trusted. `sent` is its
/// chain, its own certificate first. `name` is the host name or address that it must have. `errors` are Qt's.
///
/// - With accepted fingerprints, only the fingerprint counts.
/// - With TlsIdentity::authorities, the rules are those of Go's crypto/x509, and so of etcdctl: any of them
///   may end the chain. Keys below 112 bits of security are refused too. Qt has no authorities then, so it
///   reports an error for every connection, and this function alone decides.
/// - Otherwise Qt has verified the chain with the system's authorities, and this function checks the names.
[[nodiscard]] std::optional<Error> refusalOfServer(const TlsIdentity &identity,
                                                   const QList<QSslCertificate> &sent, const QString &name,
                                                   const QList<QSslError> &errors);

/// The detail of an error of refusalOfServer() names the certificate's SHA-256, in hex with colons. This
/// removes it from the detail and returns it. Empty for any other error.
[[nodiscard]] QString cutFingerprint(Error &error);

/// Sets the name that the server must have, and applies refusalOfServer() to the socket's handshake. `host`
/// counts unless the identity has a server name. `decided` is called at most once: with a refusal, or with
/// nothing when the socket is encrypted and may be written to. It is not called if the handshake fails for
/// another reason.
void verifyServer(QSslSocket *socket, const TlsIdentity &identity, const QString &host, QObject *context,
                  const std::function<void(const std::optional<Error> &refusal)> &decided);

/// The same for a reply of Qt's HTTP. A refused reply fails before a byte of its request is sent, and
/// transportError() tells why.
void verifyServer(QNetworkReply *reply, const TlsIdentity &identity);

/// A property that verifyServer() gives a reply: TlsIdentity::authorities, unless fingerprints decide.
inline constexpr char AuthoritiesProperty[] = "etcdscope.authorities";

/// Another one: true if the reply has made a new connection, and the handshake has ended.
inline constexpr char HandshakeProperty[] = "etcdscope.handshake";

/// Whether the error refuses a certificate that has its name only as the common name.
[[nodiscard]] bool isOfCommonNameOnly(const Error &error);

/// Says what is too weak: the certificate's key, or the signature of its issuer. Empty if nothing is.
[[nodiscard]] QString weaknessOf(const QSslCertificate &certificate);

/// Whether the certificate's extended key usage allows servers, but not clients.
[[nodiscard]] bool isForServersOnly(const QSslCertificate &certificate);

} // namespace etcdscope
