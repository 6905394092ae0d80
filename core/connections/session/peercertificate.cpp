// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/peercertificate.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/client/net/networkaccess.h"

#include <QNetworkProxy>
#include <QObject>
#include <QPointer>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslError>
#include <QSslKey>
#include <QSslSocket>
#include <QTimer>

#include <algorithm>

namespace etcdscope {

namespace {

/// Call this on a worker: it may load the TLS library, which is slow.
QSslConfiguration anonymousTlsConfiguration()
{
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    tls.setLocalCertificateChain({});
    tls.setPrivateKey({});
    tls.setCaCertificates({});
    tls.setPeerVerifyMode(QSslSocket::VerifyPeer);
    // Get certificate errors at once: a TLS 1.2 server that wants a client certificate would abort first.
    tls.setHandshakeMustInterruptOnError(true);
    return tls;
}

Result<CertificateDate> firstToExpire(QList<QSslCertificate> chain)
{
    const auto isAutomatic = [](const QSslCertificate &one) {
        return one.issuerInfo(QSslCertificate::Organization) == QStringList{QStringLiteral("etcd")} &&
               one.issuerInfo(QSslCertificate::CommonName).isEmpty();
    };
    if (chain.size() > 1 && chain.last().isSelfSigned()) // the peers use their own copy of the root
        chain.removeLast();
    if (chain.isEmpty() || chain.first().isNull())
        return Error{.kind = ErrorKind::Network};
    if (isAutomatic(chain.first()))
        return Error{.kind = ErrorKind::Unsupported};
    const QSslCertificate first = std::ranges::min(chain, {}, &QSslCertificate::expiryDate);
    return CertificateDate{.subject = first.subjectDisplayName(), .end = first.expiryDate()};
}

Call<CertificateDate> startBareHandshake(QObject &parent, const QSslConfiguration &tls,
                                         const QNetworkProxy &proxy, const QUrl &url)
{
    constexpr int timeout = 3'000;              // milliseconds
    auto *const attempt = new QObject(&parent); // deleting it ends the handshake
    auto *const socket = new QSslSocket(attempt);
    const Promise<CertificateDate> promise;
    promise.onCancel([running = QPointer(attempt)] {
        if (running)
            running->deleteLater();
    });
    const auto finish = [attempt, promise](const Result<CertificateDate> &result) {
        attempt->deleteLater();
        promise.finish(result);
    };
    // The socket keeps the chain even if the server aborts for lack of a client certificate.
    const auto finishWithChain = [finish, socket] { finish(firstToExpire(socket->peerCertificateChain())); };
    QObject::connect(socket, &QSslSocket::handshakeInterruptedOnError, socket,
                     &QSslSocket::continueInterruptedHandshake);
    QObject::connect(socket, &QSslSocket::peerVerifyError, attempt, [finish](const QSslError &error) {
        if (error.error() == QSslError::CertificateExpired) // for TLS backends that do not keep it
            finish(firstToExpire({error.certificate()}));
    });
    QObject::connect(socket, &QSslSocket::encrypted, attempt, finishWithChain);
    QObject::connect(socket, &QSslSocket::errorOccurred, attempt, finishWithChain);
    QTimer::singleShot(timeout, attempt, finishWithChain);
    socket->setSslConfiguration(tls);
    socket->setProxy(proxy);
    socket->connectToHostEncrypted(url.host(), quint16(url.port()));
    socket->ignoreSslErrors(); // otherwise Windows would fetch the issuer from an address in the certificate
    return promise.call();
}

} // namespace

Call<CertificateDate> readPeerCertificate(NetworkAccess &network, const QUrl &url)
{
    const QNetworkProxy proxy = network.proxyFor(url);
    return chained<CertificateDate>(onWorker<QSslConfiguration>(&network, &anonymousTlsConfiguration),
                                    &network, [&network, proxy, url](const Result<QSslConfiguration> &tls) {
                                        return startBareHandshake(network, *tls, proxy, url);
                                    });
}

} // namespace etcdscope
