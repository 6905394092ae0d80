// SPDX-License-Identifier: Apache-2.0
//
// Whenever etcdctl refuses a server, Etcdscope does. Whenever it connects, Etcdscope does, apart from weak
// keys. docs/testing.md has the variables that choose the sets and the judge.
#include "core/playground/loopbackports.h"
#include "tests/integration/sessionfixture.h"
#include "tests/integration/tls/certificatesets.h"

#include <QProcess>
#include <QTemporaryDir>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestCertificateSets : public QObject
{
    Q_OBJECT

    enum class Way { Grpc, Gateway, V2 };

    const QString m_newJudge = qEnvironmentVariable("ETCDSCOPE_NEWEST_ETCDCTL");
    const bool m_isSample = qEnvironmentVariableIsEmpty("ETCDSCOPE_CERTIFICATE_SETS"); // one way for each set
    const bool m_hasV2 = EtcdServer::hasV2();
    QTemporaryDir m_folder;
    CertificateSets m_sets{QDir(m_folder.path())};
    EtcdServer m_etcd;
    quint16 m_port = 0; // with TLS; the fixture uses the plain one
    int m_connected = 0;
    int m_refused = 0;
    int m_weak = 0;

    [[nodiscard]] QString urlOf(const CertificateSet &set) const
    {
        return u"https://%1:%2"_s.arg(set.host).arg(m_port);
    }

    [[nodiscard]] QStringList flagsOf(const CertificateSet &set, const TlsSettings &files) const
    {
        QStringList flags{u"--endpoints"_s, urlOf(set), u"--cacert"_s, files.authorityFile};
        if (!files.certificateFile.isEmpty())
            flags << u"--cert"_s << files.certificateFile;
        if (!files.keyFile.isEmpty())
            flags << u"--key"_s << files.keyFile;
        return flags;
    }

    [[nodiscard]] SessionSettings settingsOf(const CertificateSet &set, Way way) const
    {
        SessionSettings settings = settingsFor({QUrl(urlOf(set))});
        settings.transport = way == Way::Gateway ? Transport::Gateway : Transport::Grpc;
        settings.api = way == Way::V2 ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
        settings.tls = set.files;
        settings.keyPassphrase = set.passphrase;
        settings.keepWork = false;
        return settings;
    }

    /// Empty if etcdctl has read the key. It retries until its timeout, but logs the first refusal at once.
    [[nodiscard]] QByteArray complaintOfJudge(const CertificateSet &set) const
    {
        QProcess judge;
        judge.start(m_newJudge.isEmpty() ? u"etcdctl"_s : m_newJudge,
                    flagsOf(set, set.plain)
                        << u"--debug"_s << u"--command-timeout=10s"_s << u"get"_s << u"/k"_s);
        judge.setReadChannel(QProcess::StandardError);
        QByteArray log = "log: ";
        while (!log.contains("x509: ") && !log.contains("tls: ") && judge.waitForReadyRead())
            log += judge.readAllStandardError();
        judge.kill();
        judge.waitForFinished();
        return judge.readAllStandardOutput().contains("value") ? QByteArray() : log.right(400);
    }

    /// What a subcommand prints. It has no terminal to ask for a passphrase.
    [[nodiscard]] QByteArray outputOf(const QStringList &words, const CertificateSet &set) const
    {
        QProcess program;
        program.setProcessChannelMode(QProcess::MergedChannels);
        program.start(QStringLiteral(ETCDSCOPE_CLI_PROGRAM),
                      words + flagsOf(set, set.passphrase.isEmpty() ? set.files : set.plain));
        program.closeWriteChannel();
        program.waitForFinished(60'000);
        return program.readAll();
    }

    /// Nothing if a session gets as far as live keys.
    [[nodiscard]] static std::optional<Error> errorOfSession(const SessionSettings &settings)
    {
        Session session(settings);
        session.open();
        if (!QTest::qWaitFor([&] { return isLive(session) || session.lastError(); }, 30'000))
            return Error::local(u"the session has not opened"_s);
        return session.lastError();
    }

    [[nodiscard]] static QByteArray wordsOf(TlsCause cause)
    {
        const QMap<TlsCause, QByteArray> words{
            {TlsCause::None, "value"},
            {TlsCause::Expired, "has expired"},
            {TlsCause::NotYetValid, "not valid yet"},
            {TlsCause::WrongName, " name"},
            {TlsCause::UnknownAuthority, "unknown CA"},
            {TlsCause::SelfSigned, "is self-signed"},
            {TlsCause::BadSignature, "not signed by the chosen CA"},
            {TlsCause::WrongUsage, "may not be used"},
            {TlsCause::TooWeak, "too weak"},
            {TlsCause::ClientCertificateRequired, "requires a client certificate"},
            {TlsCause::ClientCertificateRefused, "rejected the client certificate"},
            {TlsCause::ClientCertificateForServers, "only for servers"}};
        return words[cause];
    }

private slots:
    void initTestCase()
    {
        for (const char *name : {"XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME", "XDG_CACHE_HOME"})
            qputenv(name, m_folder.filePath(u"home"_s).toUtf8());
        const CertificateSet usual = m_sets.makeUsual("reader");
        const std::vector<quint16> ports = freeLoopbackPorts(1);
        QVERIFY(!ports.empty() && m_etcd.start());
        m_etcd.stop();
        m_port = ports.front();
        m_etcd.addArguments({u"--listen-client-urls=%1,%2"_s.arg(m_etcd.url().toString(), urlOf(usual)),
                             u"--cert-file="_s + m_folder.filePath(u"server.pem"_s),
                             u"--key-file="_s + m_folder.filePath(u"server.key"_s),
                             u"--trusted-ca-file="_s + m_folder.filePath(u"clients.pem"_s),
                             u"--client-cert-auth"_s});
        if (m_hasV2)
            m_etcd.addArguments(v2Options().arguments);
        QVERIFY(m_etcd.restart());
        m_etcd.etcdctl({"put", "/k", "value"});
        // The gateway connects to its own etcd once, with the server's certificate.
        QCOMPARE(outcome(settingsOf(usual, Way::Gateway)), u"works"_s);
    }

    void agreesWithEtcdctl_data()
    {
        QTest::addColumn<int>("seed");
        const QStringList wanted = qEnvironmentVariable("ETCDSCOPE_CERTIFICATE_SETS").split(u'@');
        const int count = wanted.first().isEmpty() ? CertificateSets::kindCount() : wanted.first().toInt();
        for (int i = 0, first = wanted.value(1).toInt(); i < count; ++i)
            QTest::addRow("seed %d", first + i) << first + i;
    }

    void agreesWithEtcdctl()
    {
        QFETCH(const int, seed);
        const CertificateSet set = m_sets.make(seed);
        const bool isSound = set.cause == TlsCause::None;
        // A reset can overtake the server's alert. Only the connection test then asks again.
        const bool mayMissAlert = set.cause == TlsCause::ClientCertificateRequired ||
                                  set.cause == TlsCause::ClientCertificateRefused;
        const auto about = [&set](const QString &text) {
            return QString(set.description + u": "_s + text).toUtf8();
        };

        if (!set.needsNewJudge || !m_newJudge.isEmpty()) {
            const QByteArray complaint = complaintOfJudge(set);
            QVERIFY2(complaint.isEmpty() == (isSound || set.hasWeakKey),
                     about(QString::fromUtf8(complaint)).constData());
        }
        for (const Way way : {Way::Grpc, Way::Gateway, Way::V2}) {
            if ((way == Way::V2 && !m_hasV2) || (m_isSample && int(way) != seed % 4))
                continue;
            const QString name = QStringList{u"gRPC "_s, u"gateway "_s, u"v2 "_s}.at(int(way));
            const auto test = tested(settingsOf(set, way));
            const ConnectionTest::EndpointResult &result = test->results().front();
            QVERIFY2(test->settingsError() ? test->settingsError()->tlsCause == set.cause
                     : isSound             ? result.works()
                                           : result.stage(ConnectionTest::Stage::Tls).tlsCause() == set.cause,
                     about(name + outcome(result)).constData());
            QCOMPARE(result.asksForCertificate, set.files.certificateFile.isEmpty());

            const std::optional<Error> error = errorOfSession(settingsOf(set, way));
            QVERIFY2(isSound ? !error
                             : error && (error->tlsCause == set.cause ||
                                         (mayMissAlert && error->kind == ErrorKind::Network)),
                     about(name + u"session "_s + error.value_or(Error()).toString()).constData());
        }
        if (!m_isSample || seed % 4 == 3 || (seed % 4 == int(Way::V2) && !m_hasV2)) {
            const QByteArray output = outputOf({u"get"_s, u"/k"_s}, set);
            QVERIFY2(output.contains(wordsOf(set.cause)) ||
                         (mayMissAlert && output.contains("another client certificate")),
                     about(QString::fromUtf8(output)).constData());
        }
        ++(isSound ? m_connected : set.hasWeakKey ? m_weak : m_refused);
    }

    void certificateThatIsNoUser()
    {
        EtcdAccounts accounts(m_etcd);
        QVERIFY(accounts.addRole("shop", "/shop/") && accounts.addWithoutPassword("reader", "shop") &&
                accounts.enable());

        const CertificateSet reader = m_sets.makeUsual("reader");
        QCOMPARE(outcome(settingsOf(reader, Way::Grpc)), u"works PermissionDenied"_s);
        QVERIFY(outputOf({u"get"_s, u"/k"_s}, reader).contains("may not read"));

        const CertificateSet stranger = m_sets.makeUsual("stranger");
        SessionSettings settings = settingsOf(stranger, Way::Grpc);
        const ConnectionTest::EndpointResult result = tested(settings)->results().front();
        QCOMPARE(outcome(result), u"Authentication CertificateIsNoUser"_s);
        QCOMPARE(result.stage(ConnectionTest::Stage::Authentication).error->detail, u"stranger"_s);
        for (const QStringList &words : {QStringList{u"get"_s, u"/k"_s}, {u"find"_s, u"k"_s}, {u"usage"_s}}) {
            const QByteArray output = outputOf(words, stranger);
            QVERIFY2(output.contains("stranger") && output.contains("is not an etcd user"),
                     output.constData());
        }
        settings.login.user = u"root"_s;
        settings.login.password = u"rootpw"_s;
        QCOMPARE(outcome(settings), u"works"_s);
    }

    void cleanupTestCase() const
    {
        qInfo("both connect: %d, both refuse: %d, only etcdctl takes the weak key: %d", m_connected,
              m_refused, m_weak);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCertificateSets, QCoreApplication)
#include "tst_certificatesets.moc"
