// SPDX-License-Identifier: Apache-2.0
#include "core/session/clustersources.h"

#include "core/base/background.h"
#include "core/net/transporterror.h"
#include "core/session/clientendpoints.h"
#include "core/session/session.h"

#include <QJsonDocument>
#include <QJsonObject>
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

/// etcd answers {"health":"false","reason":"ALARM NOSPACE"}, with the status 503.
void readHealth(QNetworkReply &reply, const Promise<std::vector<Alarm>> &promise)
{
    constexpr qint64 largestHealth = 4'096; // bytes
    const QJsonObject health =
        QJsonDocument::fromJson(reply.isOpen() ? reply.read(largestHealth) : QByteArray()).object();
    if (!health.contains(u"health"))
        return promise.finish(Error{.kind = ErrorKind::Protocol});
    std::vector<Alarm> alarms;
    if (const QByteArray reason = health[u"reason"].toString().toUtf8(); reason.startsWith("ALARM "))
        alarms.push_back({.kind = reason.mid(6)});
    promise.finish(alarms);
}

template<class T>
Call<T> fetchPage(NetworkAccess &network, const QUrl &url, const QByteArray &method,
                  void (*read)(QNetworkReply &, const Promise<T> &))
{
    QNetworkRequest request(url);
    CallInfo{.method = method, .mutates = false, .key = {}, .deadline = 4'500, .isAutomatic = true}.attachTo(
        request);
    QNetworkReply *const reply = network.get(request);
    const Promise<T> promise;
    promise.onCancel([running = QPointer(reply)] {
        if (running)
            running->abort();
    });
    QObject::connect(reply, &QNetworkReply::readyRead, reply, [reply] {
        if (reply->bytesAvailable() > largestMetrics)
            reply->abort();
    });
    QObject::connect(reply, &QNetworkReply::finished, reply, [reply, promise, read] {
        reply->deleteLater();
        read(*reply, promise);
    });
    return promise.call();
}

} // namespace

ClusterSources clusterSourcesOf(Session &session)
{
    Link &link = *session.firstLink();
    return {
        .members = *link.members(),
        .maintenance = *link.maintenance(),
        .endpoints = [&link] { return link.endpoints()->inTurn(); },
        .addressOf =
            [&link](const QString &advertised) { return clientEndpoint(advertised, *link.endpoints()); },
        .fetchMetrics =
            [&session, &link](QUrl url) {
                if (url.path().size() <= 1)
                    url.setPath(
                        (link.endpoints()->urls().contains(url) ? session.settings().basePath : QString()) +
                        QLatin1String("/metrics"));
                return fetchPage(session.network(), url, "GET /metrics", readMetrics);
            },
        .fetchAlarms =
            [&session](QUrl url) {
                url.setPath(session.settings().basePath + QLatin1String("/health"));
                url.setQuery(QStringLiteral("serializable=true")); // asks no other member
                return fetchPage(session.network(), url, "GET /health", readHealth);
            },
        .pulse = [&pulse = link.pulse()]() -> Result<MemberStatus> {
            if (pulse.error() || !pulse.status())
                return pulse.error().value_or(pulse.refusal().value_or(Error()));
            return *pulse.status();
        },
        .hasLogin = [&session, &link] { return link.api() == Api::V3 && session.settings().login.isSet(); },
        .listHidesLearners = link.api() == Api::V2};
}

} // namespace etcdscope
