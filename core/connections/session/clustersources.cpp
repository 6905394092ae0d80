// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/clustersources.h"

#include "core/base/async/background.h"
#include "core/base/async/chained.h"
#include "core/client/net/clusteridentity.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlschain.h"
#include "core/client/net/tls/tlstrust.h"
#include "core/client/net/transporterror.h"
#include "core/client/tunnel/tunnel.h"
#include "core/client/v2/serverapi.h"
#include "core/client/v3/v3maintenance.h"
#include "core/connections/session/clientendpoints.h"
#include "core/connections/session/peercertificate.h"
#include "core/connections/session/session.h"
#include "core/store/listedpage.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkReply>
#include <QPointer>
#include <QScopeGuard>
#include <QSet>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QUrl>
#include <QVersionNumber>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 largestMetrics = 16 * 1024 * 1024; // bytes; etcd's have some 150 KB

/// `isRootTrusted`: this program verifies the chain. Which root the server trusts is not known.
std::vector<CertificateDate> datesOfChain(const QList<QSslCertificate> &chain, bool isRootTrusted)
{
    using enum CertificateDate::Role;
    std::vector<CertificateDate> dates;
    for (const QSslCertificate &one : chain)
        dates.push_back({.role = dates.empty()         ? Holder
                                 : !one.isSelfSigned() ? Intermediate
                                 : isRootTrusted       ? Root
                                                       : Unused,
                         .subject = one.subjectDisplayName(),
                         .end = one.expiryDate()});
    return dates;
}

Handshake certificatesOf(const QSslConfiguration &tls, const QList<QSslCertificate> &given)
{
    constexpr qsizetype maxListed = 8; // a longer file is a bundle of public authorities
    Handshake seen;
    const auto ofSystem = [] { // Qt loads them on demand, and then does not tell them
        static const QList<QSslCertificate> all = QSslConfiguration::systemCaCertificates();
        return all;
    };
    const QList<QSslCertificate> chain =
        chainOf(tls.peerCertificate(), tls.peerCertificateChain(), given.isEmpty() ? ofSystem() : given);
    seen.certificates = datesOfChain(chain, true);
    for (const QSslCertificate &one : given) {
        if (given.size() <= maxListed && !chain.contains(one))
            seen.certificates.push_back({.role = CertificateDate::Role::Unused,
                                         .subject = one.subjectDisplayName(),
                                         .end = one.expiryDate()});
    }
    seen.clientCertificates =
        datesOfChain(chainOf(tls.localCertificate(), tls.localCertificateChain(), {}), false);
    return seen;
}

/// A port that serves only gRPC completes the handshake, and then gives no answer.
void readHandshake(QNetworkReply &reply, const Promise<Handshake> &promise)
{
    const auto error =
        reply.error() == QNetworkReply::NoError ? std::nullopt : std::optional(transportError(reply));
    const QSslConfiguration tls = reply.sslConfiguration();
    if (isCertificateFault(error))
        return promise.finish(Handshake{.error = error});
    if (tls.peerCertificate().isNull())
        return promise.finish(error.value_or(Error{.kind = ErrorKind::Protocol}));
    inBackground(
        reply.manager(),
        [tls, given = reply.property(AuthoritiesProperty).value<QList<QSslCertificate>>()] {
            return certificatesOf(tls, given);
        },
        [promise](const Handshake &seen) { promise.finish(seen); });
}

void readMetrics(QNetworkReply &reply, const Promise<Metrics> &promise)
{
    if (reply.error() != QNetworkReply::NoError)
        return promise.finish(transportError(reply));
    inBackground(
        reply.manager(),
        [text = reply.readAll(), header = QString::fromLatin1(reply.rawHeader("Date"))] {
            std::optional<Metrics> metrics = parseMetrics(text);
            // Qt's reader of RFC 2822 does not know the name of the zone.
            const auto date =
                QDateTime::fromString(QString(header).replace(u"GMT"_s, u"+0000"_s), Qt::RFC2822Date);
            if (metrics) {
                metrics->text = text;
                metrics->date = date.isValid() ? date.toSecsSinceEpoch() : 0;
            }
            return metrics;
        },
        [promise](const std::optional<Metrics> &metrics) {
            if (metrics)
                promise.finish(*metrics);
            else
                promise.finish(Error{.kind = ErrorKind::Protocol,
                                     .detail = QStringLiteral("the answer has no metrics of etcd")});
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

void readText(QNetworkReply &reply, const Promise<QByteArray> &promise)
{
    constexpr qint64 largestText = 4'096; // bytes
    if (reply.error() == QNetworkReply::NoError)
        promise.finish(reply.read(largestText));
    else
        promise.finish(transportError(reply));
}

template<class T>
Call<T> fetchPage(NetworkAccess &network, const QUrl &url, CallInfo call,
                  void (*read)(QNetworkReply &, const Promise<T> &))
{
    QNetworkRequest request(url);
    call.mutates = false;
    call.deadline = 4'500;
    call.isAutomatic = true;
    call.attachTo(request);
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

Call<Handshake> shakeHands(Session &session, QUrl url)
{
    url.setPath(session.settings().basePath + QLatin1String("/version"));
    // The lane ends with the call, and the session's network ends it at the latest.
    const QPointer<NetworkAccess> lane = session.network().newLane().release();
    lane->setParent(&session.network());
    const auto owner = std::make_shared<QScopeGuard<std::function<void()>>>([lane] {
        if (lane)
            lane->deleteLater();
    });
    return fetchPage(*lane, url, {.method = "GET /version", .key = {}}, readHandshake)
        .transform([owner, lane](Result<Handshake> seen) {
            if (lane)
                lane->deleteLater();
            return seen;
        });
}

/// /health is a v2 entry in the raft log before etcd 3.5, and on 3.5 with --enable-v2, which has no /livez.
/// A cluster in the middle of its upgrade is not asked, because a load balancer may lead to either version.
Call<std::vector<Alarm>> fetchAlarms(Session &session, const QUrl &endpoint)
{
    const auto urlOf = [&session, endpoint](const char *path) {
        QUrl url = endpoint;
        url.setPath(session.settings().basePath + QLatin1String(path));
        return url;
    };
    const auto proveHarmless = [&session, urlOf](const Result<QByteArray> &text) {
        const v2::ServerVersion version = v2::versionOf(text ? *text : QByteArray());
        if (QVersionNumber::fromString(version.cluster) >= QVersionNumber(3, 6))
            return answered(text);
        if (!version.isAtLeast(3, 5) || version.isAtLeast(3, 6) || session.linkOf(Api::V2))
            return answered<QByteArray>(Error{.kind = ErrorKind::Unsupported});
        return fetchPage(session.network(), urlOf("/livez"), {.method = "GET /livez", .key = {}}, readText);
    };
    auto version =
        fetchPage(session.network(), urlOf("/version"), {.method = "GET /version", .key = {}}, readText);
    return chained<std::vector<Alarm>>(
        chained<QByteArray>(std::move(version), &session, proveHarmless), &session,
        [&session, urlOf](const Result<QByteArray> &proof) {
            if (!proof)
                return answered<std::vector<Alarm>>(proof.error());
            QUrl url = urlOf("/health");
            url.setQuery(QStringLiteral("serializable=true")); // asks no other member
            return fetchPage(session.network(), url,
                             {.method = "GET /health", .key = {}, .hasV3Health = true}, readHealth);
        });
}

/// Returns a function that tells whether a write awaits its answer on a remote link. Later requests
/// wait behind a large one. The network's own estimate ends too early where uploads are slower than
/// downloads.
std::function<bool()> followUploads(NetworkAccess &network, const Link &link)
{
    const auto running = std::make_shared<QSet<quint64>>();
    QObject::connect(&network, &NetworkAccess::operationStarted, &link, [running](const Operation &call) {
        if (call.mutates && call.txn) // not the stream that keeps a lease alive, which never ends
            running->insert(call.id);
    });
    QObject::connect(&network, &NetworkAccess::operationFinished, &link,
                     [running](const Operation &call) { running->remove(call.id); });
    return [&network, &link, running] {
        return !running->isEmpty() && network.linkSpeed(link.endpoint()).isRemote;
    };
}

Call<MemberState::KeyCount> countKeysAt(Link &link, const QUrl &address)
{
    return listPage(link.keys().store(),
                    {.serializable = true, .countOnly = true, .deadline = 4'500, .member = address}, &link)
        .transform([](const Result<ListedPage> &page) -> Result<MemberState::KeyCount> {
            if (!page)
                return page.error();
            return MemberState::KeyCount{.revision = page->position.value, .keys = page->total};
        });
}

} // namespace

Call<Metrics> fetchMetrics(Session &session, QUrl url)
{
    const Link *const link = session.firstLink();
    const bool isOwn = (link ? link->endpoints()->urls() : session.settings().endpoints.urls()).contains(url);
    if (url.path().size() <= 1)
        url.setPath((isOwn ? session.settings().basePath : QString()) + QLatin1String("/metrics"));
    return fetchPage(session.network(), url, {.method = "GET /metrics", .key = {}}, readMetrics);
}

ClusterSources clusterSourcesOf(Session &session)
{
    Link &link = *session.firstLink();
    const auto showsCertificate = [&session, &link] {
        const TlsSettings &tls = session.settings().tls;
        return link.endpoint().scheme() == u"https" &&
               !(tls.certificateFile.isEmpty() && tls.keyFile.isEmpty());
    };
    const std::function<bool()> isUploading = followUploads(session.network(), link);
    ClusterSources sources{
        .members = *link.members(),
        .maintenance = *link.maintenance(),
        .endpoints = [&link] { return link.endpoints()->inTurn(); },
        .addressOf =
            [&link](const QString &advertised) { return clientEndpoint(advertised, *link.endpoints()); },
        .fetchMetrics = [&session](const QUrl &url) { return fetchMetrics(session, url); },
        .fetchAlarms = [&session](const QUrl &endpoint) { return fetchAlarms(session, endpoint); },
        .configured = session.settings().endpoints.urls(),
        .clusterId = [&session] { return session.identity().id(); },
        .splitOff = session.identity().splitOffEndpoints(),
        .reconnect = [&session](const QUrl &address) { session.network().dropSilentConnection(address); },
        .isBusy =
            [&session, &link, isUploading](const QUrl &address) {
                return session.network().linkSpeed(address).isBusy ||
                       (address == link.endpoint() && isUploading());
            },
        .link =
            [&session, &link, isUploading] {
                LinkSpeed speed = session.network().linkSpeed(link.endpoint());
                speed.isBusy = session.network().isBusy() || isUploading();
                return speed;
            },
        .hasLogin = [&session, &link] { return link.api() == Api::V3 && session.settings().login.isSet(); },
        .endpointText = [&link] { return endpointText(link.endpoint()); },
        .showsCertificate = showsCertificate,
        .isAuthenticationRequired =
            [&link, showsCertificate] {
                const Error unknown{.kind = ErrorKind::Unsupported};
                if (!link.access())
                    return answered<bool>(unknown);
                return link.access()->isRequired().transform(
                    [unknown,
                     mayBeUser = showsCertificate()](const Result<bool> &isRequired) -> Result<bool> {
                        if (isRequired && !*isRequired && mayBeUser)
                            return unknown;
                        return isRequired;
                    });
            },
        .handshake = [&session](const QUrl &address) { return shakeHands(session, address); },
        .pinsServer = !session.settings().tls.serverName.isEmpty() ||
                      !session.settings().tls.acceptedFingerprints.isEmpty(),
        .foreignId =
            [&session](const QUrl &endpoint) {
                return session.identity().endpointsOfOtherClusters().value(endpoint);
            },
        .isExpected = [&session](quint64 clusterId) { return session.identity().isExpected(clusterId); },
        .isTunnelDown =
            [&session] { return session.tunnel() && session.tunnel()->state() != Tunnel::State::Up; },
        .isV2 = link.api() == Api::V2,
        .readPeerCertificate =
            [&session](const QUrl &url) { return readPeerCertificate(session.network(), url); }};
    if (auto *const v3 = dynamic_cast<V3Maintenance *>(link.maintenance())) {
        sources.countKeys = [&link](const QUrl &address) { return countKeysAt(link, address); };
        sources.openSnapshot = [v3](const QUrl &address) { return v3->snapshotAt(address); };
    }
    return sources;
}

} // namespace etcdscope
