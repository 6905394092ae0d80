// SPDX-License-Identifier: Apache-2.0
#include "ui/text/errortext.h"

#include "core/base/async/refusingalarm.h"
#include "core/base/error.h"
#include "core/client/net/clusteridentity.h"
#include "core/client/net/tls/tlstrust.h"
#include "core/client/net/transporterror.h"
#include "core/client/net/v2hazard.h"
#include "core/edit/writes/guard/writeguard.h"
#include "core/store/maintenance.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>

namespace etcdscope {

namespace {

struct ErrorText
{
    Q_DECLARE_TR_FUNCTIONS(ErrorText)

public:
    static QString summary(const Error &error)
    {
        switch (error.v2Code) {
        case 102:
            return tr("A directory with this name already exists.");
        case 104:
            return tr("Part of this path is a key, not a directory.");
        case 108:
            return tr(
                "The directory is not empty. It has hidden keys (names starting with “_”) or new keys.");
        default:
            break;
        }
        switch (error.kind) {
        case ErrorKind::Network:
            return tr("The cluster cannot be reached.");
        case ErrorKind::Tls:
            return tr("The TLS connection failed.");
        case ErrorKind::Timeout:
            return tr("The cluster did not respond in time.");
        case ErrorKind::Unauthenticated:
            return error.serverMessage.contains(u"invalid auth token")
                       ? tr("The login is no longer valid.")
                       : tr("The cluster requires a user name and password.");
        case ErrorKind::PermissionDenied:
            return tr("Permission denied for this user.");
        case ErrorKind::NotFound:
            return tr("It does not exist.");
        case ErrorKind::AlreadyExists:
            return tr("It already exists.");
        case ErrorKind::Conflict:
            return tr("Somebody else changed it first.");
        case ErrorKind::Compacted:
            return tr("This revision has been compacted.");
        case ErrorKind::NoSpace:
            return tr("NOSPACE alarm: the cluster is full and accepts only reads and deletes.");
        case ErrorKind::Unavailable:
            return tr("The cluster has no leader or is not ready.");
        case ErrorKind::Unsupported:
            return tr("The server does not support this request.");
        case ErrorKind::TooLarge:
            return tr("The request is larger than the cluster allows.");
        case ErrorKind::Protocol:
            return tr("The server sent an invalid response.");
        case ErrorKind::ReadOnly:
            return tr("This session is read-only. Nothing was sent.");
        case ErrorKind::Local:
            if (error.tlsCause == TlsCause::TooWeak)
                return tr("The client certificate has a key or signature that is too weak.");
            return error.tlsCause == TlsCause::None ? tr("The request could not be sent.")
                                                    : tr("A certificate or a key cannot be used.");
        case ErrorKind::Unreadable:
            return tr("The snapshot cannot be read any more.");
        }
        return tr("The request failed.");
    }

    static QString foreignSummary(const Error &error)
    {
        if (error.kind == ErrorKind::TooLarge)
            return tr("A proxy in front of the cluster rejected the request as too large.");
        if (error.kind == ErrorKind::Unavailable)
            return tr("A proxy in front of the cluster returned %1.", "an HTTP status").arg(error.httpStatus);
        return tr("A proxy or another web server, not etcd, returned %1.", "an HTTP status")
            .arg(error.httpStatus);
    }

    static QString foreignRemedy(const Error &error)
    {
        if (error.kind == ErrorKind::TooLarge)
            return tr("Use a smaller value, or raise the proxy's limit. For nginx, that is "
                      "“client_max_body_size”.");
        if (error.httpStatus == 429)
            return tr("The proxy is rate-limiting requests. Wait a moment, or raise its limit.");
        if (error.kind == ErrorKind::Unavailable)
            return tr("Check that the members are running and that the proxy can reach them.");
        return tr("Check the address, and the rules of the proxy if there is one.");
    }

    static QString remedy(ErrorKind kind)
    {
        switch (kind) {
        case ErrorKind::Network:
            return tr(
                "Check the address and that a member is running there. Etcdscope reconnects automatically.");
        case ErrorKind::Tls:
            return tr("Check the connection's certificates.");
        case ErrorKind::Timeout:
            return tr("Retry. If it keeps happening, check the network and the cluster's load.");
        case ErrorKind::Unauthenticated:
            return tr("Sign in and retry.");
        case ErrorKind::PermissionDenied:
            return tr("Ask the cluster's administrator for a role that includes this key.");
        case ErrorKind::Compacted:
            return tr("Reload to see the latest revision.");
        case ErrorKind::NoSpace:
            return tr("Use “Clear NOSPACE Alarm…” on the Cluster page to free space and disarm the alarm.");
        case ErrorKind::Unavailable:
            return tr("Wait for an election, or check that a majority of the members is running.");
        case ErrorKind::TooLarge:
            return tr("Use a smaller value, or raise --max-request-bytes on the members.");
        case ErrorKind::Protocol:
            return tr("Check that this is the client address of an etcd member.");
        case ErrorKind::ReadOnly:
            return tr("Allow writing in this session first.");
        case ErrorKind::Unreadable:
            return tr("Close this tab and open the file again.");
        default:
            return {};
        }
    }
};

/// The server has not answered at all, so no certificate is to blame.
bool isSilentHandshake(const Error &error)
{
    return error.kind == ErrorKind::Tls && error.detail.contains(u"handshake was not finished");
}

/// etcd's own words would only repeat our sentence. They stay in the details and in the log.
bool isSaidInFull(const Error &error)
{
    static const QRegularExpression known(QStringLiteral(
        "^etcdserver: (mvcc: database space exceeded|mvcc: required revision has been compacted|permission "
        "denied|request is too large|request timed out|invalid auth token|user name is empty|corrupt "
        "cluster|rpc not supported for learner)$"));
    return error.serverMessage.contains(known);
}

} // namespace

QString errorSentence(const Error &error)
{
    if (isDeclined(error))
        return ErrorText::tr("The write was canceled.");
    if (const V2Hazard hazard = v2HazardOf(error); hazard != V2Hazard::None)
        return v2HazardText(hazard);
    if (ClusterIdentity::isMismatch(error))
        return ErrorText::tr("A different cluster answers at this address.");
    if (MemberAddress::isOtherMember(error))
        return ErrorText::tr("Another member answers at this member's address, so nothing was sent.");
    if (isForeignAnswer(error)) // its words are a page of HTML
        return ErrorText::foreignSummary(error);
    const QString ofTls = error.kind == ErrorKind::Tls ? tlsSentence(error.tlsCause) : QString();
    QString summary = ofTls.isEmpty() ? ErrorText::summary(error) : ofTls;
    if (error.isOfLearner())
        summary = ErrorText::tr("This member is a learner. It serves no keys until it is promoted.");
    else if (refusingAlarm(error) == "CORRUPT")
        summary = ErrorText::tr("CORRUPT alarm: the cluster rejects all writes.");
    else if (isOfCommonNameOnly(error))
        summary = ErrorText::tr(
            "The server's certificate has no subject alternative name, and its common name does not count.");
    else if (error.isRedirect())
        summary = ErrorText::tr("The server redirects to another address.");
    const QString words = error.serverMessage.isEmpty() ? error.detail : error.serverMessage;
    return isSaidInFull(error) ? summary : withRawError(summary, words);
}

QString withRawError(const QString &sentence, const QString &raw)
{
    if (raw.isEmpty())
        return sentence;
    return ErrorText::tr("%1 Error: “%2”.", "a sentence, the technical words for it").arg(sentence, raw);
}

QString fileNotWrittenText(const QString &path, const Error &error)
{
    return withRawError(ErrorText::tr("%1 could not be written.").arg(QDir::toNativeSeparators(path)),
                        error.detail);
}

QString v2HazardText(V2Hazard hazard)
{
    switch (hazard) {
    case V2Hazard::None:
        break;
    case V2Hazard::UnknownVersion:
        return ErrorText::tr("v2 writes and quorum reads are blocked, because a member's version is unknown. "
                             "They would crash etcd 3.6.");
    case V2Hazard::NewerMember:
        return ErrorText::tr("v2 writes and quorum reads are blocked, because a member runs etcd 3.6 or "
                             "later. They would crash it.");
    }
    return {};
}

QString errorRemedy(const Error &error)
{
    if (v2HazardOf(error) == V2Hazard::UnknownVersion)
        return ErrorText::tr(
            "If no member is being upgraded, choose “Allow v2 Writes…” in the Cluster menu.");
    if (v2HazardOf(error) == V2Hazard::NewerMember)
        return ErrorText::tr("Use the v3 API, or read v2 keys without quorum reads.");
    if (ClusterIdentity::isMismatch(error))
        return ErrorText::tr("Check the endpoints of this connection.");
    if (MemberAddress::isOtherMember(error))
        return ErrorText::tr("Connect to the members directly, not through a load balancer.");
    if (error.isOfLearner())
        return ErrorText::tr(
            "Add another member's address, or promote this member. Etcdscope reconnects automatically.");
    if (refusingAlarm(error) == "CORRUPT")
        return ErrorText::tr("Follow the steps on the Cluster page, then disarm the alarm.");
    if (isSilentHandshake(error))
        return ErrorText::remedy(ErrorKind::Timeout);
    if (error.isRedirect())
        return redirectRemedy();
    if (isForeignAnswer(error))
        return ErrorText::foreignRemedy(error);
    if (error.kind == ErrorKind::Timeout && !error.serverMessage.isEmpty()) // so the network works
        return ErrorText::tr("The member was reached, but could not finish. Check that a majority of the "
                             "members is running and not overloaded.");
    if (isOfCommonNameOnly(error))
        return tlsRemedy(TlsCause::WrongUsage);
    const QString ofTls = error.kind == ErrorKind::Tls || error.tlsCause == TlsCause::TooWeak
                              ? tlsRemedy(error.tlsCause)
                              : QString();
    return ofTls.isEmpty() ? ErrorText::remedy(error.kind) : ofTls;
}

QString lostQuorumHint(const Error &error)
{
    const bool isSilent = error.kind == ErrorKind::Timeout || error.silence > 0 || isSilentHandshake(error);
    if (!isSilent || error.detail.contains(u"no connection within"))
        return {};
    return ErrorText::tr(
        "A member that was restarted without a quorum accepts connections, but does not answer.");
}

QString redirectRemedy()
{
    return ErrorText::tr("If the address belongs to the cluster, add it as an endpoint. For the v2 API you "
                         "can also allow redirects.");
}

QString heldBackText()
{
    return ErrorText::tr(
        "Watch events are being buffered, usually by a proxy. For nginx, set “proxy_buffering off;”.");
}

QString tlsSentence(TlsCause cause)
{
    switch (cause) {
    case TlsCause::Expired:
        return ErrorText::tr("The server's certificate has expired.");
    case TlsCause::NotYetValid:
        return ErrorText::tr("The server's certificate is not valid yet.");
    case TlsCause::WrongName:
        return ErrorText::tr("The server's certificate is for a different name.");
    case TlsCause::UnknownAuthority:
        return ErrorText::tr("The server's certificate is signed by an unknown CA.");
    case TlsCause::SelfSigned:
        return ErrorText::tr("The server's certificate is self-signed.");
    case TlsCause::Revoked:
        return ErrorText::tr("The server's certificate was revoked.");
    case TlsCause::NotAccepted:
        return ErrorText::tr("The server's certificate is not the one you accepted.");
    case TlsCause::ClientCertificateRequired:
        return ErrorText::tr("The server requires a client certificate.");
    case TlsCause::ClientCertificateRefused:
        return ErrorText::tr("The server rejected the client certificate.");
    case TlsCause::BadSignature:
        return ErrorText::tr(
            "The server's certificate is not signed by the chosen CA, although the names match.");
    case TlsCause::WrongUsage:
        return ErrorText::tr("The server's certificate, or its CA, may not be used to identify this server.");
    case TlsCause::TooWeak:
        return ErrorText::tr("The server's certificate, or its CA, has a key or signature that is too weak.");
    case TlsCause::ClientCertificateForServers:
        return ErrorText::tr("The client certificate is valid only for servers.");
    case TlsCause::NotTls:
        return ErrorText::tr("This port does not use TLS.");
    default:
        return {};
    }
}

QString tlsRemedy(TlsCause cause)
{
    switch (cause) {
    case TlsCause::Expired:
    case TlsCause::NotYetValid:
        return ErrorText::tr("Renew the certificate, or check the clocks of both computers.");
    case TlsCause::WrongName:
        return ErrorText::tr("Connect to a name in the certificate, or set the server name under Security.");
    case TlsCause::UnknownAuthority:
        return ErrorText::tr("Choose the certificate of the CA that issued it.");
    case TlsCause::SelfSigned:
        return ErrorText::tr("Choose it as the CA certificate, or test the saved connection to check its "
                             "fingerprint and accept it.");
    case TlsCause::Revoked:
        return ErrorText::tr("Ask the cluster's administrator for a new one.");
    case TlsCause::NotAccepted:
        return ErrorText::tr(
            "If it was renewed, check the new fingerprint with the cluster's administrator and "
            "accept it.");
    case TlsCause::ClientCertificateRequired:
        return ErrorText::tr("Choose your client certificate and its key.");
    case TlsCause::ClientCertificateRefused:
        return ErrorText::tr(
            "Check that the cluster trusts its CA, and that its file includes any intermediate "
            "certificates.");
    case TlsCause::BadSignature:
        return ErrorText::tr("Choose this cluster's current CA certificate. The CA may have been replaced.");
    case TlsCause::WrongUsage:
        return ErrorText::tr(
            "Ask the cluster's administrator for a new certificate, or check its fingerprint and "
            "accept it.");
    case TlsCause::TooWeak:
        return ErrorText::tr(
            "Ask for a new certificate with at least 2048-bit RSA, EC or Ed25519, and SHA-256.");
    case TlsCause::ClientCertificateForServers:
        return ErrorText::tr("Choose a certificate with the extended key usage clientAuth.");
    case TlsCause::NotTls:
        return ErrorText::tr("Check the port.");
    default:
        return {};
    }
}

QString errorText(const Error &error)
{
    const QString remedy = errorRemedy(error);
    return remedy.isEmpty() ? errorSentence(error) : errorSentence(error) + QLatin1Char(' ') + remedy;
}

bool isDeclined(const Error &error)
{
    return WriteGuard::isDeclined(error);
}

QString notWrittenText(const Error &error)
{
    return isDeclined(error) ? errorSentence(error)
                             : ErrorText::tr("Nothing was written. %1").arg(errorText(error));
}

Severity severityOf(const std::optional<Error> &error, Severity ofFailure)
{
    return error && isDeclined(*error) ? Severity::Note : ofFailure;
}

QString changeFailureText(const Error &error)
{
    if (error.kind == ErrorKind::PermissionDenied)
        return ErrorText::tr("This needs the root role.");
    const bool isPlainRefusal = error.fate == RequestFate::Answered && !error.mayPass() &&
                                !error.concernsAll() && !isForeignAnswer(error) &&
                                !error.serverMessage.isEmpty();
    return isPlainRefusal
               ? withRawError(ErrorText::tr("The cluster rejected the request."), error.serverMessage)
               : errorText(error);
}

} // namespace etcdscope
