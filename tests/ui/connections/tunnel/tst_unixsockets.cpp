// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandline.h"
#include "core/base/childprocess.h"
#include "core/client/net/endpoints/endpointcandidates.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/commands/shellcommand.h"
#include "core/connections/profiles/profilejson.h"
#include "core/connections/session/clientendpoints.h"
#include "core/connections/session/profilesettings.h"
#include "core/playground/etcdprogram.h"
#include "core/playground/loopbackports.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/seeds.h"
#include "tests/support/tlscertificates.h"

#include <QDir>
#include <QNetworkReply>
#include <QRandomGenerator>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// A real etcd that serves clients only at the socket "localhost:2379" in its folder. etcd 3.4 listens on no
/// other form of name.
class SocketEtcd final
{
    Q_DISABLE_COPY_MOVE(SocketEtcd)

public:
    explicit SocketEtcd(const TlsCertificates *tls = nullptr)
        : m_scheme(tls ? u"unixs://"_s : u"unix://"_s)
    {
        const QString peer = u"http://127.0.0.1:%1"_s.arg(freeLoopbackPorts(1).front());
        QStringList arguments{u"--listen-client-urls=%1localhost:2379"_s.arg(m_scheme),
                              u"--advertise-client-urls=%1localhost:2379"_s.arg(m_scheme),
                              u"--listen-peer-urls="_s + peer,
                              u"--initial-advertise-peer-urls="_s + peer,
                              u"--initial-cluster=default="_s + peer,
                              u"--heartbeat-interval=50"_s,
                              u"--election-timeout=500"_s};
        if (tls)
            arguments << u"--cert-file="_s + tls->serverFile() << u"--key-file="_s + tls->serverKeyFile();
        if (EtcdServer::hasV2())
            arguments << v2Options().arguments;
        m_process.setWorkingDirectory(m_folder.path());
        m_process.setProcessEnvironment(etcdEnvironment());
        m_process.setStandardErrorFile(QProcess::nullDevice());
        dieWithThisProgram(m_process);
        m_process.start(findEtcd(), arguments);
    }
    ~SocketEtcd()
    {
        m_process.kill();
        m_process.waitForFinished();
    }

    [[nodiscard]] QString endpoint() const { return m_scheme + m_folder.filePath(u"localhost:2379"_s); }

private:
    const QString m_scheme;
    QTemporaryDir m_folder{u"/tmp/etcdscope-socket-XXXXXX"_s}; // the path of a socket must be short
    QProcess m_process;
};

} // namespace

/// Endpoints that are Unix sockets.
class TestUnixSockets : public QObject
{
    Q_OBJECT

private slots:
    void theFormsOfEtcdAreRead();
    void everyPathComesBack();
    void aServerCannotChooseASocket();
    void everyKindOfCallArrives_data();
    void everyKindOfCallArrives();
    void tlsIsCheckedAgainstTheFileName();
    void aMissingSocketIsNamed();
    void theCommandLineNamesItsOption();

private:
    static Profile at(const QString &endpoint)
    {
        Profile profile;
        profile.endpoints = {endpoint};
        return profile;
    }
    static QString read(const QString &text)
    {
        const Result<QUrl> url = EndpointSet::parseOne(text);
        return url ? endpointText(*url) : url.error().detail;
    }
};

void TestUnixSockets::theFormsOfEtcdAreRead()
{
    const QString here = QDir::currentPath();
    QVERIFY(QDir::setCurrent(u"/"_s));
    const QStringList relative{read(u"unix://localhost:2379"_s), read(u"unixs://a/b"_s), read(u"unix:a"_s)};
    QVERIFY(QDir::setCurrent(here));
    QCOMPARE(relative, QStringList({u"unix:///localhost:2379"_s, u"unixs:///a/b"_s, u"unix:///a"_s}));
    QCOMPARE(read(u"unix:2379"_s), u"http://unix:2379"_s);
    QVERIFY(read(u"unix:///"_s + QString(107, u'a')).endsWith(u"108 bytes, and the limit is 107"));
    QVERIFY(!read(u"unix://ada:secret@host"_s).contains(u"secret"));
    QVERIFY(olderEndpoints({u"unix:///a"_s}).isEmpty());
    Profile profile = at(u"unix:///run/etcd@1/a"_s);
    QCOMPARE(profileFromJson(profileToJson(profile)).endpoints, profile.endpoints);
    QCOMPARE(profileOf(*sessionSettings(profile)).endpoints, profile.endpoints);
    profile.tunnel = {.kind = TunnelSettings::Kind::Ssh, .host = u"node"_s};
    QVERIFY(sessionSettings(profile).error().detail.contains(u"tunnel"));
}

void TestUnixSockets::everyPathComesBack()
{
    QRandomGenerator random(testSeed(1));
    const QString letters = u"aZ09/.:@%#? -_é中"_s;
    for (int run = 0; run < 2'000; ++run) {
        QString path = u"/"_s;
        for (const int size = random.bounded(104); path.toUtf8().size() < size;)
            path += letters[random.bounded(int(letters.size()))];
        const QString text = u"unix://%1x"_s.arg(path);
        QCOMPARE(read(text), text);
    }
}

void TestUnixSockets::aServerCannotChooseASocket()
{
    const auto taken = [](const QString &advertised, const QString &known) {
        return !clientEndpoint(advertised, *EndpointSet::parse({known})).isEmpty();
    };
    QVERIFY(taken(u"unix:///b"_s, u"unix:///a"_s));
    QVERIFY(taken(u"http://127.0.0.1:2379"_s, u"unix:///a"_s));
    QVERIFY(!taken(u"unix://b"_s, u"unix:///a"_s));
    QVERIFY(!taken(u"unix:///b"_s, u"127.0.0.1"_s));
    QVERIFY(!taken(u"unix:///b"_s, u"unix:///a,node"_s));
    QVERIFY(!taken(EndpointSet::parseOne(u"unix:///b"_s)->toString(), u"127.0.0.1"_s));
}

void TestUnixSockets::everyKindOfCallArrives_data()
{
    QTest::addColumn<bool>("usesGateway");
    QTest::newRow("gRPC") << false;
    QTest::newRow("gateway") << true;
}

void TestUnixSockets::everyKindOfCallArrives()
{
    QFETCH(const bool, usesGateway);
    const SocketEtcd etcd;
    Profile profile = at(etcd.endpoint());
    profile.transport = usesGateway ? Transport::Gateway : Transport::Grpc;
    profile.proxy = {.kind = ProxySettings::Kind::Http, .host = u"127.0.0.1"_s, .port = 1, .user = {}};
    Session session(*sessionSettings(profile));
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 30'000);
    QCOMPARE(session.name(), etcd.endpoint());
    QTRY_COMPARE(session.links().size(), size_t(EtcdServer::hasV2() ? 2 : 1));
    QCOMPARE(outcome(session.settings()), u"works"_s);

    const EtcdctlAccess access = etcdctlAccess(session);
    QCOMPARE(QProcess::execute(u"sh"_s, {u"-c"_s, etcdctlPut("k", "v", 0, access).value_or(QString())}), 0);
    QTRY_VERIFY(session.firstLink()->keys().index().find("k"));
    QVERIFY(curlStart("GET", access).contains(u"--unix-socket "));
    QCOMPARE(apiUrl(session, *session.firstLink()), u"http://localhost/v3"_s);

    QNetworkRequest request(session.endpointInUse().resolved(QUrl(u"/metrics"_s)));
    CallInfo{.method = "GET /metrics", .mutates = false, .key = {}}.attachTo(request);
    QNetworkReply *const metrics = session.network().get(request);
    QTRY_VERIFY(metrics->isFinished());
    QVERIFY(metrics->readAll().contains("etcd_server_has_leader"));
}

void TestUnixSockets::tlsIsCheckedAgainstTheFileName()
{
    const TlsCertificates certificates({u"localhost"_s});
    const SocketEtcd etcd(&certificates);
    Profile profile = at(etcd.endpoint().replace(u"unixs:"_s, u"unix:"_s)); // the authority asks for TLS
    profile.tls.authorityFile = certificates.caFile();
    Session session(*sessionSettings(profile));
    session.open();
    QTRY_VERIFY_WITH_TIMEOUT(isLive(session), 30'000);
    QCOMPARE(outcome(session.settings()), u"works"_s);
    profile.tls.serverName = u"other"_s;
    QCOMPARE(outcome(*sessionSettings(profile)), u"Tls WrongName"_s);
}

void TestUnixSockets::aMissingSocketIsNamed()
{
    const QTemporaryDir folder(u"/tmp/etcdscope-socket-XXXXXX"_s);
    const QString path = folder.filePath(u"none"_s);
    Session session(*sessionSettings(at(u"unix://"_s + path)));
    QCOMPARE(outcome(session.settings()), u"Tcp NoSocket"_s);
    session.open();
    QTRY_COMPARE(session.state(), Session::State::Retrying);
    QCOMPARE(session.lastError().value_or(Error()).detail, u"the socket %1 does not exist"_s.arg(path));
}

void TestUnixSockets::theCommandLineNamesItsOption()
{
    QVERIFY(!parseCommandLine({u"etcdscope"_s, u"--endpoint=unix:///a"_s}, {}).exitCode);
    for (const QString &address : {u"http://ada:secret@node:2379"_s, u"unix:///a"_s, u"node:2379"_s}) {
        const ParsedCommandLine parsed = parseCommandLine({u"etcdscope"_s, address}, {});
        QCOMPARE(parsed.exitCode.value_or(0), 2);
        QVERIFY(parsed.text.contains(u"--endpoint") && !parsed.text.contains(u"secret"));
    }
}

ETCDSCOPE_ETCD_TEST_MAIN(TestUnixSockets, QCoreApplication)
#include "tst_unixsockets.moc"
