// SPDX-License-Identifier: Apache-2.0
//
// Sessions on clusters that have the v2 API, alone or beside v3.
#include "core/client/v2/v2locks.h"
#include "core/connections/session/v2finder.h"
#include "core/store/locks.h"
#include "tests/integration/httpfront.h"
#include "tests/integration/sessionfixture.h"
#include "tests/integration/v2fixture.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/tcprelay.h"
#include "tests/support/tlscertificates.h"
#include "tests/unit/client/v2/v2testing.h"

#include <QCoreApplication>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QNetworkRequest>
#include <QProcess>
#include <QTcpServer>

using namespace etcdscope;
using SessionState = Session::State;
using Cause = ConnectionTest::Cause;
using TestStage = ConnectionTest::Stage;

namespace {

constexpr int patience = 30'000;

SessionSettings settingsOf(const QList<QUrl> &urls, Profile::ApiChoice api = Profile::ApiChoice::Auto)
{
    SessionSettings settings = settingsFor(urls);
    settings.transport = Transport::Auto;
    settings.api = api;
    return settings;
}

/// What an old server has, and a proxy before a newer one may leave of it.
HttpFront::Paths v2Paths()
{
    return {{"/v2", "/v2"}, {"/version", "/version"}, {"/health", "/health"}};
}

QList<Api> apisOf(const Session &session)
{
    QList<Api> apis;
    for (Link *link : session.links())
        apis += link->api();
    return apis;
}

bool allLive(const Session &session, size_t count)
{
    const auto links = session.links();
    return links.size() == count && std::ranges::all_of(links, [](Link *link) {
               return link->keys().feed().state() == LiveFeed::State::Live;
           });
}

/// Says what a person would have seen of errors.
class Complaints
{
public:
    explicit Complaints(Session &session)
    {
        QObject::connect(&session, &Session::stateChanged, &m_context, [this, &session] {
            if (session.state() == SessionState::Retrying && session.lastError())
                m_texts += session.lastError()->toString();
        });
        QObject::connect(&session, &Session::loginRefused, &m_context,
                         [this](const Error &error) { m_texts += error.toString(); });
    }
    [[nodiscard]] const QStringList &texts() const { return m_texts; }

private:
    QObject m_context;
    QStringList m_texts;
};

/// Somebody else who speaks v2: requests that no session has a part in.
class Stranger
{
public:
    void open(const QUrl &url) { m_url = url; }
    void setLogin(const QByteArray &userAndPassword) { m_login = userAndPassword; }
    /// True when the server took it; `path` behind "/v2".
    bool send(const char *verb, const QByteArray &path, const QByteArray &body = {},
              const char *type = "application/x-www-form-urlencoded")
    {
        QNetworkRequest request(QUrl::fromEncoded(m_url.toEncoded() + "/v2" + path));
        request.setHeader(QNetworkRequest::ContentTypeHeader, QString::fromLatin1(type));
        if (!m_login.isEmpty())
            request.setRawHeader("Authorization", "Basic " + m_login.toBase64());
        const std::unique_ptr<QNetworkReply> reply(m_network.sendCustomRequest(request, verb, body));
        if (!QTest::qWaitFor([&] { return reply->isFinished(); }, patience))
            return false;
        m_index = reply->rawHeader("X-Etcd-Index").toLongLong();
        return reply->error() == QNetworkReply::NoError;
    }
    bool put(const QByteArray &key, const QByteArray &value)
    {
        return send("PUT", "/keys" + key, "value=" + value);
    }
    [[nodiscard]] qint64 index() { return send("GET", "/keys/?quorum=true") ? m_index : -1; }

private:
    QNetworkAccessManager m_network;
    QUrl m_url;
    QByteArray m_login;
    qint64 m_index = 0;
};

template<class T> std::optional<Result<T>> answerTo(Call<T> call)
{
    std::optional<Result<T>> answer;
    QObject context;
    call.then(&context, [&answer](Result<T> result) { answer = std::move(result); });
    if (!QTest::qWaitFor([&answer] { return answer.has_value(); }, patience))
        return std::nullopt;
    return answer;
}

} // namespace

class TestV2Session : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void bothApisAreTwoKeySpaces();
    void chosenApiIsTheOnlyOne_data();
    void chosenApiIsTheOnlyOne();
    void v2AloneOpensWithoutAComplaint();
    void v3AloneOpensWithoutAComplaint();
    void pathsOfAProxy();
    void prefixesAreRooted();
    void firstHostIsDead();
    void v3IsThereAtTheOlderPortToo();
    void closedAndRenewed();
    void locksAreRenewedToo();
    void readOnlyWritesNothing();
    void readOnlyLosesNoLock();
    void usersOfV2();
    void connectionTestOfV2();
    void certificates();
    void memberIsLost();

private:
    EtcdServer m_server{v2Options()};
    Stranger m_raw;
};

void TestV2Session::initTestCase()
{
    QVERIFY(m_server.start());
    m_raw.open(m_server.url());
    m_raw.put("/app/name", "two");
    m_raw.put("/other", "x");
    m_server.etcdctl({"put", "/app/name", "three"});
}

void TestV2Session::bothApisAreTwoKeySpaces()
{
    Session session(settingsOf({m_server.url()}));
    const Complaints complaints(session);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 2), patience);
    QCOMPARE(apisOf(session), (QList<Api>{Api::V3, Api::V2}));
    QCOMPARE(session.firstLink(), session.links().front());
    QVERIFY(!session.isLookingForMore());
    QCOMPARE(session.firstLink()->transportName(), QStringLiteral("gRPC"));
    KeyIndex &three = session.links()[0]->keys().index();
    KeyIndex &two = session.links()[1]->keys().index();
    QVERIFY(three.find("/app/name"));
    QVERIFY(!three.find("/other"));
    QVERIFY(two.find("/other"));
    // Each hears of its own changes alone, and has a place of its own in history.
    const qint64 changes = session.links()[0]->keys().feed().changesSeen();
    m_raw.put("/late", "1");
    QTRY_VERIFY_WITH_TIMEOUT(two.find("/late"), patience);
    QCOMPARE(session.links()[0]->keys().feed().changesSeen(), changes);
    QTRY_VERIFY_WITH_TIMEOUT(session.links()[1]->pulse().status() && session.firstLink()->pulse().status(),
                             patience);
    QCOMPARE(session.links()[1]->pulse().status()->clusterId,
             session.firstLink()->pulse().status()->clusterId);
    QCOMPARE(complaints.texts(), QStringList());
}

void TestV2Session::chosenApiIsTheOnlyOne_data()
{
    QTest::addColumn<Profile::ApiChoice>("api");
    QTest::addColumn<Api>("served");
    QTest::newRow("v3") << Profile::ApiChoice::V3 << Api::V3;
    QTest::newRow("v2") << Profile::ApiChoice::V2 << Api::V2;
}

void TestV2Session::chosenApiIsTheOnlyOne()
{
    QFETCH(const Profile::ApiChoice, api);
    QFETCH(const Api, served);
    Session session(settingsOf({m_server.url()}, api));
    QList<QByteArray> methods;
    connect(&session.network(), &NetworkAccess::operationStarted, this,
            [&methods](const Operation &operation) { methods += operation.method; });
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1) && session.firstLink()->pulse().roundTrip(), patience);
    QCOMPARE(apisOf(session), QList<Api>{served});
    for (const QByteArray &method : std::as_const(methods))
        QVERIFY2(method.startsWith("v2 ") == (served == Api::V2), method.constData());
}

void TestV2Session::v2AloneOpensWithoutAComplaint()
{
    HttpFront front(m_server.port(), v2Paths());
    Session session(settingsOf({front.url()}));
    const Complaints complaints(session);
    QSignalSpy opened(&session, &Session::opened);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1), patience);
    QCOMPARE(apisOf(session), QList<Api>{Api::V2});
    QCOMPARE(complaints.texts(), QStringList());
    QCOMPARE(opened.size(), 1);
    QCOMPARE(session.firstLink()->transportName(), QStringLiteral("HTTP"));
    QCOMPARE(session.endpointInUse(), front.url());
    // What the status line shows comes from v2 alone.
    QTRY_VERIFY_WITH_TIMEOUT(
        session.firstLink()->pulse().roundTrip() && session.firstLink()->pulse().status(), patience);
    QVERIFY(session.firstLink()->pulse().status()->version.startsWith("3."));
    QVERIFY(session.firstLink()->pulse().status()->leaderId != 0);
    QVERIFY(session.firstLink()->keys().index().find("/other"));
}

void TestV2Session::v3AloneOpensWithoutAComplaint()
{
    EtcdServer server; // v2 is off unless it is asked for
    QVERIFY(server.start());
    Session session(settingsOf({server.url()}));
    const Complaints complaints(session);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1), patience);
    QTRY_VERIFY_WITH_TIMEOUT(!session.isLookingForMore(), patience);
    QCOMPARE(apisOf(session), QList<Api>{Api::V3});
    QCOMPARE(complaints.texts(), QStringList());

    // Asked for by name, it is said that it is not there.
    Session older(settingsOf({server.url()}, Profile::ApiChoice::V2));
    older.open();
    QTRY_COMPARE_WITH_TIMEOUT(older.state(), SessionState::Retrying, patience);
    QCOMPARE(older.lastError()->kind, ErrorKind::Unsupported);
    QVERIFY(older.lastError()->detail.contains(QLatin1String("--enable-v2")));
    const auto test = tested(settingsOf({server.url()}, Profile::ApiChoice::V2));
    QCOMPARE(outcome(test->results().front()), QStringLiteral("Http NoV2"));
}

void TestV2Session::pathsOfAProxy()
{
    HttpFront front(m_server.port(),
                    {{"/old/api", "/v2"}, {"/old/version", "/version"}, {"/old/health", "/health"}});
    SessionSettings settings = settingsOf({front.url()});
    settings.basePath = QStringLiteral("/old");
    settings.versionPrefix = QStringLiteral("/api");
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1), patience);
    QCOMPARE(apisOf(session), QList<Api>{Api::V2});
    m_raw.put("/app/behind", "1");
    QTRY_VERIFY_WITH_TIMEOUT(session.firstLink()->keys().index().find("/app/behind"), patience);
    QCOMPARE(outcome(settings), QStringLiteral("works"));

    // One that passes on nothing but the API has a heartbeat too.
    HttpFront narrow(m_server.port(), {{"/v2", "/v2"}});
    Session behind(settingsOf({narrow.url()}, Profile::ApiChoice::V2));
    behind.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(behind, 1) && behind.firstLink()->pulse().status(), patience);
    QVERIFY(!behind.lastError());
    QVERIFY(behind.firstLink()->pulse().status()->position.isValid());

    // The gateway of v3 stands behind the base path too.
    HttpFront gateway(m_server.port(), {{"/old/v3", "/v3"}});
    settings = settingsOf({gateway.url()}, Profile::ApiChoice::V3);
    settings.basePath = QStringLiteral("/old");
    Session newer(settings);
    newer.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(newer, 1), patience);
    QCOMPARE(newer.firstLink()->transportName(), QStringLiteral("JSON gateway"));
}

void TestV2Session::prefixesAreRooted()
{
    SessionSettings settings = settingsOf({m_server.url()});
    settings.prefixes = {"app/"};
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 2), patience);
    // v3 has keys without a slash in front, v2 has none.
    QVERIFY(!session.links()[0]->keys().index().find("/app/name"));
    QVERIFY(session.links()[1]->keys().index().find("/app/name"));
    QVERIFY(!session.links()[1]->keys().index().find("/other"));
}

void TestV2Session::firstHostIsDead()
{
    for (const Profile::ApiChoice api : {Profile::ApiChoice::V2, Profile::ApiChoice::Auto}) {
        SessionSettings settings = settingsOf({deadUrl(), m_server.url()}, api);
        Session session(settings);
        session.open();
        QTRY_VERIFY_WITH_TIMEOUT(allLive(session, api == Profile::ApiChoice::V2 ? 1 : 2), patience);
        QCOMPARE(session.endpointInUse(), m_server.url());
    }
    // The port of before 2.0 is tried behind what was typed, by v2 alone.
    SessionSettings settings = settingsOf({deadUrl()}, Profile::ApiChoice::V2);
    settings.olderEndpoints = {m_server.url()};
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1), patience);
    QCOMPARE(session.endpointInUse(), m_server.url());
    QCOMPARE(session.settings().endpoints.size(), 1);
}

void TestV2Session::v3IsThereAtTheOlderPortToo()
{
    SessionSettings settings = settingsOf({deadUrl()});
    settings.olderEndpoints = {m_server.url()};
    Session session(settings);
    QVERIFY(session.name() != QString::fromUtf8(m_server.endpoint()));
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 2), patience);
    QCOMPARE(session.firstLink()->keys().store().api(), Api::V3);
    QCOMPARE(session.endpointInUse(), m_server.url());
    QCOMPARE(session.name(), QString::fromUtf8(m_server.endpoint()));
}

void TestV2Session::closedAndRenewed()
{
    TcpRelay relay(m_server.port());
    Session session(settingsOf({QUrl(QStringLiteral("http://127.0.0.1:%1").arg(relay.port()))}));
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 2), patience);
    const auto links = session.links();

    // As after sleep: connections that nobody knows anything of any more.
    const int before = relay.acceptedConnections();
    session.renewConnections();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 2) && relay.acceptedConnections() >= before + 2, patience);
    m_raw.put("/renewed", "1");
    QTRY_VERIFY_WITH_TIMEOUT(links[1]->keys().index().find("/renewed"), patience);

    session.close();
    QCOMPARE(session.state(), SessionState::Closed);
    for (Link *link : links)
        QCOMPARE(link->keys().feed().state(), LiveFeed::State::Idle);
    m_raw.put("/while-closed", "1");
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 2), patience);
    QCOMPARE(session.links(), links);
    QTRY_VERIFY_WITH_TIMEOUT(links[1]->keys().index().find("/while-closed"), patience);

    // And a wire that breaks mends both.
    relay.dropConnections();
    m_raw.put("/while-broken", "1");
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 2) && links[1]->keys().index().find("/while-broken"), patience);
}

void TestV2Session::locksAreRenewedToo()
{
    TcpRelay relay(m_server.port());
    Session session(settingsOf({QUrl(QStringLiteral("http://127.0.0.1:%1").arg(relay.port()))}));
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 2), patience);
    Locks &locks = *session.links()[1]->locks();
    QVERIFY(m_raw.send("POST", "/keys/_locks/renewed", "value=somebody"));
    const auto claim = locks.acquire("renewed", {});
    const auto watch = locks.watch();
    const QSignalSpy stands(watch.get(), &LockWatch::changed);
    QTRY_VERIFY_WITH_TIMEOUT(claim->ahead() == 1 && !stands.isEmpty(), patience);
    const auto queue = answerTo(dynamic_cast<V2Locks &>(locks).queue("renewed"));
    QVERIFY2(queue && *queue, failureOfV2(queue).constData());

    relay.freezeConnections();
    QVERIFY(m_raw.send("DELETE", "/keys" + (*queue)->contenders.front().key));
    session.renewConnections();
    QTRY_COMPARE_WITH_TIMEOUT(claim->state(), LockClaim::State::Held, 15'000); // sooner than by itself
}

void TestV2Session::readOnlyWritesNothing()
{
    SessionSettings settings = settingsOf({m_server.url()}, Profile::ApiChoice::V2);
    settings.readOnly = true;
    Session session(settings);
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1), patience);
    const qint64 index = m_raw.index();
    QVERIFY(index > 0);

    KeyStore &store = session.firstLink()->keys().store();
    const auto inOrder = answerTo(store.createInOrder("/app/", "x", {}));
    QVERIFY(inOrder && !*inOrder);
    QCOMPARE(inOrder->error().kind, ErrorKind::ReadOnly);
    // Whatever else the API can be asked to do, below the store.
    V2Finder access(session.network(), session.pollNetwork(), settings);
    using Verb = v2::Request::Verb;
    int refused = 0;
    for (const Verb verb : {Verb::Put, Verb::Post, Verb::Delete}) {
        for (const char *path : {"/keys", "/keys/app/name", "/members", "/members/1", "/auth/enable",
                                 "/auth/users/a", "/auth/roles/r", "/unknown"}) {
            v2::Request request;
            request.verb = verb;
            request.path = path;
            request.body = "value=y&dir=false";
            request.bodyKind = v2::Request::Body::Form;
            const auto answer = answerTo(access.client()->send(request));
            QVERIFY(answer && !*answer);
            QCOMPARE(answer->error().kind, ErrorKind::ReadOnly);
            QCOMPARE(answer->error().fate, RequestFate::NotSent);
            ++refused;
        }
    }
    QCOMPARE(refused, 24);
    QCOMPARE(m_raw.index(), index);

    session.setReadOnly(false);
    const auto written = answerTo(store.createInOrder("/app/", "x", {}));
    QVERIFY2(written && *written, failureOfV2(written).constData());
    QVERIFY(m_raw.index() > index);
}

/// What was begun while writing was allowed goes on, and nothing else begins.
void TestV2Session::readOnlyLosesNoLock()
{
    Session session(settingsOf({m_server.url()}, Profile::ApiChoice::V2));
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1), patience);
    Locks &locks = *session.firstLink()->locks();
    const LockOptions brief{.timeToLive = 2};
    const auto held = locks.acquire("kept", brief);
    QTRY_COMPARE_WITH_TIMEOUT(held->state(), LockClaim::State::Held, patience);
    const auto waiting = locks.acquire("kept", brief);
    QTRY_COMPARE_WITH_TIMEOUT(waiting->ahead(), 1, patience);

    session.setReadOnly(true);
    int automatic = 0;
    connect(&session.network(), &NetworkAccess::operationFinished, this, [&](const Operation &operation) {
        automatic += operation.mutates && operation.isAutomatic && !operation.error;
    });
    QTRY_VERIFY_WITH_TIMEOUT(automatic >= 8, patience); // of both, for more than their time to live
    QCOMPARE(held->state(), LockClaim::State::Held);
    QCOMPARE(waiting->state(), LockClaim::State::Waiting);
    const auto refused = locks.acquire("another", brief);
    QTRY_COMPARE_WITH_TIMEOUT(refused->state(), LockClaim::State::Failed, patience);
    QCOMPARE(refused->error()->kind, ErrorKind::ReadOnly);
    const auto queue = answerTo(dynamic_cast<V2Locks &>(locks).queue("kept"));
    QVERIFY2(queue && *queue, failureOfV2(queue).constData());
    const auto broken = answerTo(locks.remove((*queue)->contenders.front())); // the same key, without leave
    QVERIFY(broken && !*broken);
    QCOMPARE(broken->error().kind, ErrorKind::ReadOnly);

    held->release();
    QTRY_COMPARE_WITH_TIMEOUT(held->state(), LockClaim::State::Released, patience);
    QTRY_COMPARE_WITH_TIMEOUT(waiting->state(), LockClaim::State::Held, patience);
    waiting->release();
    QTRY_COMPARE_WITH_TIMEOUT(waiting->state(), LockClaim::State::Released, patience);
}

void TestV2Session::usersOfV2()
{
    EtcdServer server(v2Options());
    QVERIFY(server.start());
    Stranger raw;
    raw.open(server.url());
    QVERIFY(raw.put("/secret", "1"));
    const char *json = "application/json";
    const QByteArray root = "{\"user\":\"root\",\"password\":\"rootpw\"}";
    const QByteArray guest =
        "{\"role\":\"guest\",\"revoke\":{\"kv\":{\"read\":[\"/*\"],\"write\":[\"/*\"]}}}";
    QVERIFY(raw.send("PUT", "/auth/users/root", root, json));
    QVERIFY(raw.send("PUT", "/auth/enable", {}, json));
    raw.setLogin("root:rootpw");
    QVERIFY(raw.send("PUT", "/auth/roles/guest", guest, json));

    HttpFront front(server.port(), v2Paths());
    SessionSettings settings = settingsOf({front.url()});
    settings.login = {QStringLiteral("root"), QStringLiteral("wrong")};
    Session session(settings);
    QSignalSpy refused(&session, &Session::loginRefused);
    session.open();
    QTRY_COMPARE_WITH_TIMEOUT(refused.size(), 1, patience);
    QCOMPARE(session.firstLink()->keys().feed().state(), LiveFeed::State::Failed);
    // Nobody was told the password before it was known who asks for it.
    QVERIFY(!front.requests().isEmpty());
    for (const HttpFront::Request &request : front.requests()) {
        if (request.target == "/v2/members") {
            QVERIFY(!request.hasCredentials);
            break;
        }
        QVERIFY2(!request.hasCredentials, request.target.constData());
    }
    session.setLogin({QStringLiteral("root"), QStringLiteral("rootpw")});
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1), patience);
    QVERIFY(session.firstLink()->keys().index().find("/secret"));
    QCOMPARE(refused.size(), 1);

    Session stranger(settingsOf({front.url()})); // who gave no user at all
    QSignalSpy asked(&stranger, &Session::loginRefused);
    stranger.open();
    QTRY_COMPARE_WITH_TIMEOUT(asked.size(), 1, patience);
    stranger.setLogin({QStringLiteral("root"), QStringLiteral("rootpw")});
    QTRY_VERIFY_WITH_TIMEOUT(allLive(stranger, 1), patience);
    QCOMPARE(asked.size(), 1);

    const auto verdict = [&](const QString &user, const QString &password) {
        SessionSettings tried = settingsOf({server.url()}, Profile::ApiChoice::V2);
        tried.login = {user, password};
        return outcome(tried);
    };
    QCOMPARE(verdict({}, {}), QStringLiteral("Authentication LoginRequired"));
    QCOMPARE(verdict(QStringLiteral("root"), QStringLiteral("wrong")),
             QStringLiteral("Authentication RefusedByV2"));
    QCOMPARE(verdict(QStringLiteral("root"), QStringLiteral("rootpw")), QStringLiteral("works"));
}

void TestV2Session::connectionTestOfV2()
{
    HttpFront front(m_server.port(), v2Paths());
    const auto both = tested(settingsOf({m_server.url()}));
    QCOMPARE(outcome(both->results().front()), QStringLiteral("works"));
    QCOMPARE(both->results().front().transport, QStringLiteral("gRPC"));
    QVERIFY(both->results().front().servesV2);
    for (const Profile::ApiChoice api : {Profile::ApiChoice::Auto, Profile::ApiChoice::V2}) {
        const auto test = tested(settingsOf({front.url()}, api));
        const ConnectionTest::EndpointResult &result = test->results().front();
        QCOMPARE(outcome(result), QStringLiteral("works"));
        QCOMPARE(result.transport, QStringLiteral("HTTP"));
        QVERIFY(result.serverVersion.startsWith("3."));
        QVERIFY(result.stage(TestStage::Read).microseconds > 0);
    }
    SessionSettings named = settingsOf({front.url()}, Profile::ApiChoice::V2);
    named.login = {QStringLiteral("root"), QStringLiteral("x")};
    QCOMPARE(outcome(named), QStringLiteral("works AuthenticationDisabled"));
    QCOMPARE(outcome(settingsOf({deadUrl()}, Profile::ApiChoice::V2)),
             QStringLiteral("Tcp ConnectionRefused"));
    HttpFront stranger(m_server.port(), {});
    QCOMPARE(outcome(settingsOf({stranger.url()}, Profile::ApiChoice::V2)), QStringLiteral("Http NotEtcd"));
}

void TestV2Session::certificates()
{
    TlsCertificates certificates({QStringLiteral("127.0.0.1")});
    if (!certificates.isValid())
        QSKIP("openssl is not on PATH");
    EtcdOptions options = v2Options();
    options.tls = &certificates;
    options.requireClientCertificate = true;
    EtcdServer server(options);
    QVERIFY(server.start());
    SessionSettings settings = settingsOf({server.url()}, Profile::ApiChoice::V2);
    settings.tls.authorityFile = certificates.caFile();
    {
        Session session(settings);
        session.open();
        QTRY_COMPARE_WITH_TIMEOUT(session.state(), SessionState::Retrying, patience);
    }
    QCOMPARE(outcome(settings), QStringLiteral("Tls ClientCertificateRequired"));
    settings.tls.certificateFile = certificates.clientFile();
    settings.tls.keyFile = certificates.clientKeyFile();
    for (const Profile::ApiChoice api : {Profile::ApiChoice::V2, Profile::ApiChoice::Auto}) {
        settings.api = api;
        Session session(settings);
        session.open();
        QTRY_VERIFY_WITH_TIMEOUT(allLive(session, api == Profile::ApiChoice::V2 ? 1 : 2), patience);
        QCOMPARE(session.user(), QByteArray("root")); // of the certificate
        // A change comes by the long poll, which has connections of its own to make.
        KeySpace *two = &session.links().back()->keys();
        const auto written = answerTo(two->store().createInOrder("/tls/", "x", {}));
        QVERIFY2(written && *written, failureOfV2(written).constData());
        QTRY_VERIFY_WITH_TIMEOUT(two->index().find((*written)->key), patience);
    }
}

void TestV2Session::memberIsLost()
{
    EtcdCluster cluster(v2Options());
    QVERIFY(cluster.start());
    const int leader = cluster.leader();
    QVERIFY(leader >= 0);
    const int other = (leader + 1) % cluster.size();

    // Only one member was typed; the others are learned of.
    Session session(settingsOf({cluster.at(leader).url()}, Profile::ApiChoice::V2));
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1), patience);
    const auto learned = answerTo(session.learnEndpoints());
    QVERIFY2(learned && *learned, failureOfV2(learned).constData());
    QCOMPARE((*learned)->size(), 2);

    Stranger raw;
    raw.open(cluster.at(other).url());
    QVERIFY(raw.put("/before", "1"));
    QTRY_VERIFY_WITH_TIMEOUT(session.firstLink()->keys().index().find("/before"), patience);
    cluster.killMember(leader);
    QTRY_VERIFY_WITH_TIMEOUT(raw.put("/after", "1"), 60'000);
    QTRY_VERIFY_WITH_TIMEOUT(session.firstLink()->keys().index().find("/after"), 60'000);
    QTRY_VERIFY_WITH_TIMEOUT(allLive(session, 1), patience);
    QVERIFY(session.endpointInUse() != cluster.at(leader).url());
    QTRY_VERIFY_WITH_TIMEOUT(!session.lastError(), patience);
}

ETCDSCOPE_V2_TEST_MAIN(TestV2Session)
#include "tst_v2session.moc"
