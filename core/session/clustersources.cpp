// SPDX-License-Identifier: Apache-2.0
#include "core/session/clustersources.h"

#include "core/base/background.h"
#include "core/net/transporterror.h"
#include "core/session/clientendpoints.h"
#include "core/session/session.h"

#include <QNetworkReply>
#include <QPointer>
#include <QSslConfiguration>
#include <QUrl>

#include <optional>

namespace etcdscope {

namespace {

constexpr qint64 largestMetrics = 16 * 1024 * 1024; // bytes; etcd's have some 150 KB

void readMetrics(QNetworkReply &reply, const Promise<MetricsPage> &promise)
{
    const QSslConfiguration tls = reply.sslConfiguration();
    MetricsPage page{.metrics = Error{.kind = ErrorKind::Protocol,
                                      .detail = QStringLiteral("the answer has no metrics of etcd")}};
    if (reply.url().scheme() == u"https") {
        page.certificateEnd = tls.peerCertificate().expiryDate();
        page.clientCertificateEnd = tls.localCertificate().expiryDate();
    }
    if (reply.error() != QNetworkReply::NoError) {
        page.metrics = transportError(reply);
        return promise.finish(page);
    }
    inBackground(
        reply.manager(), [text = reply.readAll()] { return parseMetrics(text); },
        [promise, page](const std::optional<Metrics> &metrics) mutable {
            if (metrics)
                page.metrics = *metrics;
            promise.finish(page);
        });
}

Call<MetricsPage> fetchMetrics(NetworkAccess &network, const QUrl &url)
{
    QNetworkRequest request(url);
    CallInfo{.method = "GET /metrics", .mutates = false, .key = {}, .deadline = 4'500, .isAutomatic = true}
        .attachTo(request);
    QNetworkReply *const reply = network.get(request);
    const Promise<MetricsPage> promise;
    promise.onCancel([running = QPointer(reply)] {
        if (running)
            running->abort();
    });
    QObject::connect(reply, &QNetworkReply::readyRead, reply, [reply] {
        if (reply->bytesAvailable() > largestMetrics)
            reply->abort();
    });
    QObject::connect(reply, &QNetworkReply::finished, reply, [reply, promise] {
        reply->deleteLater();
        readMetrics(*reply, promise);
    });
    return promise.call();
}

} // namespace

ClusterSources clusterSourcesOf(Session &session)
{
    Link &link = *session.firstLink();
    return {.members = *link.members(),
            .maintenance = *link.maintenance(),
            .endpoints = [&link] { return link.endpoints()->inTurn(); },
            .addressOf =
                [&link](const QString &advertised) { return clientEndpoint(advertised, *link.endpoints()); },
            .fetchMetrics =
                [&session, &link](QUrl url) {
                    if (url.path().size() <= 1)
                        url.setPath((link.endpoints()->urls().contains(url) ? session.settings().basePath
                                                                            : QString()) +
                                    QLatin1String("/metrics"));
                    return fetchMetrics(session.network(), url);
                },
            .listHidesLearners = link.api() == Api::V2};
}

} // namespace etcdscope
