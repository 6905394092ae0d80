// SPDX-License-Identifier: Apache-2.0
#include "core/session/expiredcertificate.h"

#include "core/base/chained.h"
#include "core/base/onworker.h"
#include "core/net/networkaccess.h"

#include <QNetworkProxy>
#include <QObject>
#include <QPointer>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslError>
#include <QSslKey>
#include <QSslSocket>
#include <QTimer>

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
    const auto fail = [finish] { finish(Error{.kind = ErrorKind::Network}); };
    const auto finishIfExpired = [finish](const QSslError &error) {
        const QSslCertificate certificate = error.certificate();
        if (error.error() == QSslError::CertificateExpired && !certificate.isNull())
            finish(CertificateDate{.subject = certificate.subjectDisplayName(),
                                   .end = certificate.expiryDate()});
    };
    QObject::connect(socket, &QSslSocket::handshakeInterruptedOnError, attempt,
                     [socket, finishIfExpired](const QSslError &error) {
                         finishIfExpired(error);
                         socket->continueInterruptedHandshake();
                     });
    // For TLS backends other than OpenSSL, which never emit handshakeInterruptedOnError().
    QObject::connect(socket, &QSslSocket::peerVerifyError, attempt, finishIfExpired);
    QObject::connect(socket, &QSslSocket::encrypted, attempt, fail);
    QObject::connect(socket, &QSslSocket::errorOccurred, attempt, fail);
    QTimer::singleShot(timeout, attempt, fail);
    socket->setSslConfiguration(tls);
    socket->setProxy(proxy);
    socket->connectToHostEncrypted(url.host(), quint16(url.port()));
    socket->ignoreSslErrors(); // otherwise Windows would fetch the issuer from an address in the certificate
    return promise.call();
}

} // namespace

Call<CertificateDate> findExpiredCertificate(NetworkAccess &network, const QUrl &url)
{
    const QNetworkProxy proxy = network.proxyFor(url);
    return chained<CertificateDate>(onWorker<QSslConfiguration>(&network, &anonymousTlsConfiguration),
                                    &network, [&network, proxy, url](const Result<QSslConfiguration> &tls) {
                                        return startBareHandshake(network, *tls, proxy, url);
                                    });
}

} // namespace etcdscope
