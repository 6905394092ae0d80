// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMetaType>
#include <QString>

namespace etcdscope {

/// What went wrong, as far as a person needs to know. The kind comes from the gRPC code together with etcd's
/// message, or from the errorCode of the v2 API.
enum class ErrorKind {
    Network,          ///< no connection, or the connection was lost
    Tls,              ///< the TLS handshake failed
    Timeout,          ///< the deadline of the call passed
    Unauthenticated,  ///< no, wrong or expired credentials
    PermissionDenied, ///< known user, no right
    NotFound,         ///< key, lease or member does not exist
    AlreadyExists,    ///< create of what exists
    Conflict,         ///< a compare failed: somebody else wrote
    Compacted,        ///< the revision asked for is gone
    NoSpace,          ///< NOSPACE alarm: the cluster takes no writes
    Unavailable,      ///< no leader, server stopping, cluster unhealthy
    Unsupported,      ///< this server does not have the call
    TooLarge,         ///< request or answer beyond a limit
    Protocol,         ///< the peer does not speak what was expected
    ReadOnly,         ///< refused here by the session's policy, nothing was sent
    Local,            ///< this program or computer: bad argument, file, memory
    Unreadable,       ///< the store is a file, which cannot be read any more or has changed
};

/// How far a request came before it failed.
enum class RequestFate {
    NotSent,   ///< the request certainly never left this program
    MaybeSent, ///< the server may have got the request, and may have carried it out
    Answered,  ///< the server answered, so the outcome is known
};

/// Why a TLS connection failed, for an Error of kind Tls; or why a certificate or key file cannot be used,
/// for an Error of kind Local.
enum class TlsCause {
    None,  ///< TLS is not the reason, or no reason is known
    Other, ///< only the texts of the error tell the reason

    // The server's certificate.
    Expired,
    NotYetValid,
    WrongName,
    UnknownAuthority,
    SelfSigned,
    Revoked,
    BadSignature, ///< an issuer of that name is trusted, but has not signed it
    WrongUsage,   ///< it may not identify a server, or its issuer may not issue it
    TooWeak,      ///< a key or a signature of its chain; with kind Local, the client's own
    NotAccepted,  ///< only one certificate is accepted, and the server has another

    // The server says these. With TLS 1.3 they come only after the handshake.
    ClientCertificateRequired,
    ClientCertificateRefused,
    ClientCertificateForServers, ///< refused, and its key usage does not allow clients

    NotTls, ///< the peer does not speak TLS

    // The client's own files. `detail` names the file.
    FileMissing,
    FileUnreadable,
    NoCertificate,      ///< the file holds no certificate, neither as PEM nor as DER
    NoKey,              ///< the file holds no key, neither as PEM nor as DER
    KeyMissing,         ///< a certificate was given without its key, or a key without its certificate
    KeyNeedsPassphrase, ///< no passphrase was given
    WrongPassphrase,
    WrongKey, ///< the key does not belong to the certificate
    UnsupportedKey,
};

/// Why a call failed. The texts are technical and untranslated; `ui` has the sentences for people. No text
/// contains a secret.
///
/// Whoever has to go on after an error asks mayPass(), mayHaveHappened(), isOfEndpoint() and concernsAll().
/// For example, a write that met a timeout: mayHaveHappened() says that the key has to be read first, and
/// mayPass() that the write can be sent again if the key still has its old value.
struct Error
{
    ErrorKind kind = ErrorKind::Local;
    RequestFate fate = RequestFate::NotSent;
    int grpcCode = -1;  ///< gRPC status code, -1 when no gRPC status came
    int v2Code = 0;     ///< errorCode of the v2 API, 0 when none came
    int httpStatus = 0; ///< 0 when no HTTP answer came
    int silence = 0;    ///< for how many milliseconds a peer was silent before it was given up, else 0
    QString serverMessage = {}; ///< the server's own words, decoded
    QString detail = {};        ///< what happened, and where, for the log and the details of a message

    TlsCause tlsCause = TlsCause::None;

    /// The same request may succeed later, although nobody changes anything: the network, a server or the
    /// leader was away. Also true while the outcome is unknown, because the request may have succeeded
    /// already.
    [[nodiscard]] bool mayPass() const;

    /// The outcome of the request is unknown: a write may have taken effect, or may still do so. Only reading
    /// the key can tell.
    [[nodiscard]] bool mayHaveHappened() const { return fate == RequestFate::MaybeSent; }

    /// The fault lies with the endpoint that was asked, or with the way there. Another member of the cluster
    /// may answer the same request.
    [[nodiscard]] bool isOfEndpoint() const;

    /// Requests for other keys would fail in the same way until somebody mends the cause, for instance a
    /// wrong password or a cluster without space. A job over many keys had better stop.
    [[nodiscard]] bool concernsAll() const;

    /// The server sent the request on to another address, and this program did not follow. `detail` names the
    /// address.
    [[nodiscard]] bool isRedirect() const { return httpStatus >= 300 && httpStatus < 400; }

    /// The member is a learner. A learner serves almost nothing until it is promoted to a voting member.
    [[nodiscard]] bool isOfLearner() const
    {
        return serverMessage.contains(QLatin1String("not supported for learner"));
    }

    /// One technical line: the kind, the codes, and the server's words or else the detail.
    [[nodiscard]] QString toString() const;

    [[nodiscard]] static Error local(const QString &detail) { return {.detail = detail}; }
};

[[nodiscard]] const char *toString(ErrorKind kind);

/// The error of a step before a request, such as a read before a write, as the error of that request.
[[nodiscard]] inline Error notSent(Error ofEarlierStep)
{
    ofEarlierStep.fate = RequestFate::NotSent;
    return ofEarlierStep;
}

} // namespace etcdscope

Q_DECLARE_METATYPE(etcdscope::Error)
