// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/v2finder.h"

#include "core/client/net/transporterror.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace etcdscope {

namespace {

// Needs no login, even while authentication is on. Does not exist before etcd 2.0.
constexpr auto membersPath = "/members";
// Any answer with an index or an error code of etcd proves that there is a v2 API. The key is hidden and need
// not exist.
constexpr auto keysPath = "/keys/_etcdscope";

/// Whether only a v2 API can have sent the error. A plain 401 may come from a proxy.
bool isOfV2(const Error &error)
{
    return error.v2Code != 0;
}

} // namespace

V2Finder::V2Finder(NetworkAccess &network, NetworkAccess &polls, const SessionSettings &settings,
                   QObject *parent)
    : QObject(parent)
    , m_network(network)
    , m_polls(polls)
    , m_settings(settings)
{
    m_client = clientOf(settings.endpoints.inTurn());
}

std::shared_ptr<v2::Client> V2Finder::clientOf(const QList<QUrl> &urls)
{
    EndpointSet endpoints;
    for (const QUrl &url : urls)
        endpoints.add(url);
    auto client = std::make_shared<v2::Client>(m_network, m_polls, endpoints);
    client->setBasePath(m_settings.basePath.toUtf8());
    if (!m_settings.versionPrefix.isEmpty())
        client->setVersionPrefix(m_settings.versionPrefix.toUtf8());
    client->setRedirects(m_settings.redirects);
    connect(client.get(), &v2::Client::endpointChanged, this, &V2Finder::endpointChanged,
            Qt::QueuedConnection);
    return client;
}

/// Prepares the client and gives it the login. The password is never sent to an endpoint that only this
/// program guessed, unless the cluster answered from there.
void V2Finder::settle()
{
    m_found = true;
    if (!m_settings.olderEndpoints.isEmpty()) {
        const QUrl answered = m_client->endpoint();
        const bool isOlder = m_settings.olderEndpoints.contains(answered);
        m_client = clientOf(QList<QUrl>{answered} +
                            (isOlder ? m_settings.olderEndpoints : m_settings.endpoints.urls()));
    }
    setLogin(m_settings.login);
}

V2Finder::~V2Finder()
{
    wipe(m_settings.login);
    wipe(m_settings.keyPassphrase);
    wipe(m_settings.proxyPassword);
}

void V2Finder::look()
{
    if (isLooking() || m_found)
        return;
    m_silence.reset();
    begin(m_settings.endpoints.inTurn());
}

void V2Finder::begin(const QList<QUrl> &urls)
{
    m_client = clientOf(urls);
    m_client->doubtEndpoint();
    ask(membersPath, false);
}

void V2Finder::stop()
{
    m_probe.cancel();
}

void V2Finder::ask(const QByteArray &path, bool isLast)
{
    v2::Request request{.path = path, .deadline = m_settings.callTimeout};
    request.alsoAnswer = 404; // a missing v2 API is no failure
    m_probe = m_client->send(request);
    m_probe.then(this, [this, isLast](const Result<v2::Response> &answer) { take(answer, isLast); });
}

void V2Finder::take(const Result<v2::Response> &answer, bool isLast)
{
    // A proxy may block one of the two paths.
    const bool isMembers =
        answer && QJsonDocument::fromJson(answer->body).object().contains(QLatin1String("members"));
    if (isMembers || (answer && answer->headers.etcdIndex > 0) || (!answer && isOfV2(answer.error()))) {
        settle();
        emit found();
        return;
    }
    const bool hasAnswered = answer || (answer.error().httpStatus > 0 && !isOfProxyLogin(answer.error()));
    if (hasAnswered && !isLast) {
        ask(keysPath, true);
        return;
    }
    if (!hasAnswered && !m_silence && !m_settings.olderEndpoints.isEmpty()) {
        m_silence = answer.error();
        begin(m_settings.olderEndpoints);
        return;
    }
    if (!hasAnswered && m_silence) {
        emit missed(*m_silence);
        return;
    }
    Error error = answer ? Error{.fate = RequestFate::Answered} : answer.error();
    if (hasAnswered && error.httpStatus < 500 && !error.isRedirect()) {
        error.kind = ErrorKind::Unsupported;
        error.detail = QStringLiteral("the server does not offer the v2 API (etcd 2.0 to 3.5, from 3.4 with "
                                      "--enable-v2)");
    }
    emit missed(error);
}

void V2Finder::setLogin(const Login &login)
{
    m_settings.login = login;
    if (m_found)
        m_client->setCredentials(login.user, login.password);
}

QByteArrayList V2Finder::rooted(const QByteArrayList &prefixes)
{
    QByteArrayList result;
    for (const QByteArray &prefix : prefixes)
        result += prefix.startsWith('/') ? prefix : '/' + prefix;
    return result;
}

} // namespace etcdscope
