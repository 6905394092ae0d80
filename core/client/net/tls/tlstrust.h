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
/// - With TlsIdentity::authorities, the rules are those of Go's crypto/x509, as in etcdctl: the chain may end
///   at any of these CAs. Keys below 112 bits of security are refused too. Qt is given no CAs then, so it
///   reports an error for every connection, and this function alone decides.
/// - Otherwise Qt has verified the chain with the system's CAs, and this function checks the names.
[[nodiscard]] std::optional<Error> refusalOfServer(const TlsIdentity &identity,
                                                   const QList<QSslCertificate> &sent, const QString &name,
                                                   const QList<QSslError> &errors);

/// refusalOfServer() appends the certificate's SHA-256 to an error's detail. This removes it from there and
/// returns it, in hex with colons. Returns an empty string for any other error.
[[nodiscard]] QString cutFingerprint(Error &error);

/// Applies refusalOfServer() to the socket's handshake. The certificate must match the identity's server
/// name, or `host` if there is none. `decided` is called at most once: with a refusal, or with nothing when
/// the socket is safe to write to. It is not called if the handshake fails for another reason.
void verifyServer(QSslSocket *socket, const TlsIdentity &identity, const QString &host, QObject *context,
                  const std::function<void(const std::optional<Error> &refusal)> &decided);

/// Applies refusalOfServer() to a reply's handshake. A refused reply fails before any of its request is sent,
/// and transportError() gives the reason.
void verifyServer(QNetworkReply *reply, const TlsIdentity &identity);

/// verifyServer() sets this reply property to TlsIdentity::authorities, unless fingerprints are used.
inline constexpr char AuthoritiesProperty[] = "etcdscope.authorities";

/// verifyServer() sets this reply property to true when the reply has completed a handshake of its own.
inline constexpr char HandshakeProperty[] = "etcdscope.handshake";

/// Whether a certificate was refused because it has only a common name, and no subject alternative name.
[[nodiscard]] bool isOfCommonNameOnly(const Error &error);

/// Describes the certificate's key or signature if it is too weak. Empty if both are strong enough.
[[nodiscard]] QString weaknessOf(const QSslCertificate &certificate);

[[nodiscard]] bool isForServersOnly(const QSslCertificate &certificate);

} // namespace etcdscope
