// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/networkaccess.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlsidentity.h"
#include "core/client/net/tls/tlstrust.h"
#include "tests/support/opensslfolder.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"

#include <QDir>
#include <QFile>
#include <QNetworkReply>
#include <QProcess>
#include <QSslCertificate>
#include <QSslKey>
#include <QSslSocket>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTest>

using namespace etcdscope;

namespace {

/// Shows one certificate on its first connection and another one on all others, as somebody in between may.
/// Shakes hands and answers when it is told.
class TwoFaces final : public QTcpServer
{
public:
    struct Connection
    {
        QSslSocket *socket = nullptr;
        int requests = 0;
        int answers = 0;
    };

    QString first;
    QString others;                        ///< paths without the ending
    QList<QList<QSslCertificate>> issuers; ///< sent after the first certificate, and after the other
    QList<Connection> connections;
    bool answersAtOnce = false;

    void shakeHands(qsizetype number) { connections[number].socket->startServerEncryption(); }

    void answerAll()
    {
        answersAtOnce = true;
        for (Connection &connection : connections) {
            for (; connection.answers < connection.requests; ++connection.answers)
                connection.socket->write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
        }
    }

protected:
    void incomingConnection(qintptr descriptor) override
    {
        auto *socket = new QSslSocket(this);
        socket->setSocketDescriptor(descriptor);
        const QString &face = connections.isEmpty() ? first : others;
        socket->setLocalCertificateChain(QSslCertificate::fromPath(face + QStringLiteral(".pem")) +
                                         issuers.value(connections.isEmpty() ? 0 : 1));
        socket->setPrivateKey(face + QStringLiteral(".key"), QSsl::Ec);
        const qsizetype number = connections.size();
        connections.append(Connection{socket});
        connect(socket, &QIODevice::readyRead, this, [this, socket, number] {
            if (!socket->isEncrypted()) // the client's greeting waits for shakeHands()
                return;
            connections[number].requests += int(socket->readAll().count("\r\n\r\n"));
            if (answersAtOnce)
                answerAll();
        });
        if (number != 1)
            shakeHands(number);
    }
};

} // namespace

class TestTlsIdentity : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void keyOfEveryForm_data();
    void keyOfEveryForm();
    void passphrase();
    void faultNamesFileAndCause_data();
    void faultNamesFileAndCause();
    void expiredCertificateIsLoaded();
    void derCertificates();
    void authorityOfOneConnectionStaysItsOwn();
    void onlyThePinnedCertificate();
    void connectionOpenedAheadIsNoWayRound_data();
    void connectionOpenedAheadIsNoWayRound();
    void eachHandshakeBelongsToARequest_data();
    void eachHandshakeBelongsToARequest();
    void aWrongNameListsThoseOfTheCertificate();
    void wildcardIsOneWholeLabel();
    void wildcardMustNotCoverAnExcludedName_data();
    void wildcardMustNotCoverAnExcludedName();

private:
    [[nodiscard]] QString file(const char *name) const { return m_directory.filePath(QLatin1String(name)); }
    [[nodiscard]] static bool openssl(const QStringList &arguments)
    {
        QProcess process;
        process.start(QStringLiteral("openssl"), arguments);
        return process.waitForFinished(30'000) && process.exitCode() == 0;
    }
    void write(const char *name, const QByteArray &bytes) const
    {
        QFile out(file(name));
        QVERIFY(out.open(QIODevice::WriteOnly));
        out.write(bytes);
    }
    [[nodiscard]] TlsSettings client(const QString &key) const
    {
        const bool isEd25519 = key.contains(QLatin1String("ed25519"));
        const bool isRsa = key.contains(QLatin1String("rsa"));
        return {.authorityFile = {},
                .certificateFile = isRsa       ? file("rsa.crt")
                                   : isEd25519 ? file("ed25519.crt")
                                               : m_certificates->clientFile(),
                .keyFile = key,
                .serverName = {},
                .acceptedFingerprints = {}};
    }

    QTemporaryDir m_directory;
    std::unique_ptr<TlsCertificates> m_certificates;
};

void TestTlsIdentity::initTestCase()
{
    if (QStandardPaths::findExecutable(QStringLiteral("openssl")).isEmpty())
        QSKIP("openssl is not on PATH");
    m_certificates = std::make_unique<TlsCertificates>();
    QVERIFY(m_certificates->isValid());
    const auto run = [this](const QString &line) {
        QStringList arguments;
        const QStringList words = line.split(QLatin1Char(' '));
        for (QString word : words) {
            if (word.startsWith(QLatin1Char('@')))
                word = m_directory.filePath(word.mid(1));
            arguments << word;
        }
        return openssl(arguments);
    };
    QVERIFY(QFile::copy(m_certificates->clientKeyFile(), file("ec8.pem")));
    for (const char *line :
         {"pkcs8 -topk8 -nocrypt -in @ec8.pem -outform DER -out @ec8.der",
          "pkcs8 -topk8 -passout pass:opens -in @ec8.pem -out @ec8x.pem",
          "pkcs8 -topk8 -passout pass:opens -in @ec8.pem -outform DER -out @ec8x.der",
          "ec -in @ec8.pem -out @ec1.pem", "ec -in @ec8.pem -outform DER -out @ec1.der",
          "ec -in @ec8.pem -aes128 -passout pass:opens -out @ec1x.pem",
          "req -x509 -days 2 -subj /CN=r -newkey rsa:2048 -nodes -keyout @rsa8.pem -out @rsa.crt",
          "rsa -in @rsa8.pem -traditional -out @rsa1.pem",
          "rsa -in @rsa8.pem -traditional -outform DER -out @rsa1.der",
          "pkcs8 -topk8 -passout pass:opens -in @rsa8.pem -outform DER -out @rsa8x.der",
          "req -x509 -days 2 -subj /CN=e -newkey ed25519 -nodes -keyout @ed25519.pem -out @ed25519.crt",
          "pkey -in @ed25519.pem -outform DER -out @ed25519.der",
          "pkcs8 -topk8 -passout pass:opens -in @ed25519.pem -out @ed25519x.pem",
          "pkcs8 -topk8 -passout pass:opens -in @ed25519.pem -outform DER -out @ed25519x.der",
          "req -x509 -days 2 -subj /CN=w -newkey rsa:1024 -nodes -keyout @weak.pem -out @weak.crt",
          "genpkey -algorithm ed448 -out @ed448.pem", "genpkey -algorithm ed448 -outform DER -out @ed448.der",
          "x509 -in @rsa.crt -outform DER -out @rsa-der.crt"})
        QVERIFY2(run(QString::fromLatin1(line)), line);
    write("empty.pem", {});
    write("text.pem", "no certificate at all\n");
}

void TestTlsIdentity::keyOfEveryForm_data()
{
    QTest::addColumn<QString>("name");
    for (const char *name :
         {"ec8.pem", "ec8.der", "ec8x.pem", "ec8x.der", "ec1.pem", "ec1.der", "ec1x.pem", "rsa8.pem",
          "rsa1.pem", "rsa1.der", "rsa8x.der", "ed25519.pem", "ed25519.der", "ed25519x.pem", "ed25519x.der"})
        QTest::newRow(name) << QString::fromLatin1(name);
}

void TestTlsIdentity::keyOfEveryForm()
{
    QFETCH(QString, name);
    const auto identity = loadTlsIdentity(client(m_directory.filePath(name)), QStringLiteral("opens"));
    QVERIFY2(identity, qPrintable(identity ? QString() : identity.error().toString()));
    QVERIFY(!identity->configuration.privateKey().isNull());
    QCOMPARE(identity->configuration.localCertificateChain().size(), 1);
}

void TestTlsIdentity::passphrase()
{
    for (const char *name :
         {"ec8x.pem", "ec8x.der", "ec1x.pem", "rsa8x.der", "ed25519x.pem", "ed25519x.der"}) {
        const auto none = loadTlsIdentity(client(file(name)), {});
        QVERIFY(!none);
        QCOMPARE(none.error().tlsCause, TlsCause::KeyNeedsPassphrase);
        const auto wrong = loadTlsIdentity(client(file(name)), QStringLiteral("closes"));
        QVERIFY(!wrong);
        QCOMPARE(wrong.error().tlsCause, TlsCause::WrongPassphrase);
        QVERIFY(wrong.error().detail.contains(QDir::toNativeSeparators(file(name))));
        QVERIFY(!wrong.error().toString().contains(QLatin1String("closes")));
    }
}

void TestTlsIdentity::faultNamesFileAndCause_data()
{
    QTest::addColumn<QString>("authority");
    QTest::addColumn<QString>("certificate");
    QTest::addColumn<QString>("key");
    QTest::addColumn<TlsCause>("cause");
    QTest::addColumn<QString>("named");
    const QString own = m_certificates->clientFile();
    const QString none;
    const auto row = [](const char *name, const QString &authority, const QString &certificate,
                        const QString &key, TlsCause cause, const QString &named) {
        QTest::newRow(name) << authority << certificate << key << cause << named;
    };
    row("no authority", file("nowhere"), none, none, TlsCause::FileMissing, file("nowhere"));
    row("a folder", m_directory.path(), none, none, TlsCause::FileUnreadable, m_directory.path());
    row("empty", file("empty.pem"), none, none, TlsCause::NoCertificate, file("empty.pem"));
    row("text", file("text.pem"), none, none, TlsCause::NoCertificate, file("text.pem"));
    row("a key", file("ec8.pem"), none, none, TlsCause::NoCertificate, file("ec8.pem"));
    row("no key", none, own, none, TlsCause::KeyMissing, own);
    row("no certificate", none, none, file("ec8.pem"), TlsCause::KeyMissing, file("ec8.pem"));
    row("key is text", none, own, file("text.pem"), TlsCause::NoKey, file("text.pem"));
    row("key is a certificate", none, own, own, TlsCause::NoKey, own);
    row("key is a DER certificate", none, own, file("rsa-der.crt"), TlsCause::NoKey, file("rsa-der.crt"));
    row("other type of key", none, own, file("rsa8.pem"), TlsCause::WrongKey, file("rsa8.pem"));
    row("other key", none, own, m_certificates->serverKeyFile(), TlsCause::WrongKey,
        m_certificates->serverKeyFile());
    row("other key, RSA", none, file("rsa.crt"), file("ec8.pem"), TlsCause::WrongKey, file("ec8.pem"));
    row("other key, Ed25519", none, own, file("ed25519.pem"), TlsCause::WrongKey, file("ed25519.pem"));
    row("weak key", none, file("weak.crt"), file("weak.pem"), TlsCause::TooWeak, file("weak.crt"));
    row("Ed448", none, own, file("ed448.pem"), TlsCause::UnsupportedKey, QStringLiteral("Ed448"));
    row("Ed448 in DER", none, own, file("ed448.der"), TlsCause::UnsupportedKey, QStringLiteral("Ed448"));
}

void TestTlsIdentity::faultNamesFileAndCause()
{
    QFETCH(QString, authority);
    QFETCH(QString, certificate);
    QFETCH(QString, key);
    QFETCH(TlsCause, cause);
    QFETCH(QString, named);
    const auto identity = loadTlsIdentity({.authorityFile = authority,
                                           .certificateFile = certificate,
                                           .keyFile = key,
                                           .serverName = {},
                                           .acceptedFingerprints = {}},
                                          {});
    QVERIFY(!identity);
    QCOMPARE(int(identity.error().tlsCause), int(cause));
    QVERIFY2(identity.error().detail.contains(QDir::toNativeSeparators(named)),
             qPrintable(identity.error().detail));
}

void TestTlsIdentity::expiredCertificateIsLoaded()
{
    const QString base = m_certificates->issueClient(QStringLiteral("late"), -1);
    QVERIFY(!base.isEmpty());
    const auto identity = loadTlsIdentity({.authorityFile = {},
                                           .certificateFile = base + QStringLiteral(".pem"),
                                           .keyFile = base + QStringLiteral(".key"),
                                           .serverName = {},
                                           .acceptedFingerprints = {}},
                                          {});
    QVERIFY(identity);
}

void TestTlsIdentity::derCertificates()
{
    const auto identity = loadTlsIdentity({.authorityFile = file("rsa-der.crt"),
                                           .certificateFile = file("rsa-der.crt"),
                                           .keyFile = file("rsa1.der"),
                                           .serverName = QStringLiteral("other.name"),
                                           .acceptedFingerprints = {}},
                                          {});
    QVERIFY(identity);
    QCOMPARE(identity->authorities.size(), 1);
    QCOMPARE(identity->serverName, QStringLiteral("other.name"));
}

void TestTlsIdentity::authorityOfOneConnectionStaysItsOwn()
{
    TlsSettings settings;
    settings.authorityFile = m_certificates->caFile();
    const Result<TlsIdentity> own = loadTlsIdentity(settings, {});
    QVERIFY(own);
    const QList<QSslCertificate> authorities = own->authorities;
    QCOMPARE(authorities, QSslCertificate::fromPath(m_certificates->caFile()));
#ifdef Q_OS_WIN
    // Qt does this when Windows has fetched an intermediate certificate for that connection.
    const QSslConfiguration before = QSslConfiguration::defaultConfiguration();
    QSslConfiguration widened = before;
    widened.addCaCertificates(authorities);
    QSslConfiguration::setDefaultConfiguration(widened);
#endif
    const QList<QSslCertificate> trusted = loadTlsIdentity({}, {})->configuration.caCertificates();
#ifdef Q_OS_WIN
    QSslConfiguration::setDefaultConfiguration(before);
    QCOMPARE(trusted, QSslConfiguration::systemCaCertificates());
#endif
    QVERIFY(!trusted.contains(authorities.front()));
}

void TestTlsIdentity::onlyThePinnedCertificate()
{
    const auto own = QSslCertificate::fromPath(m_certificates->serverFile()).first();
    const auto other = QSslCertificate::fromPath(m_certificates->clientFile()).first();
    TlsIdentity identity;
    const auto accepts = [&identity](const QSslCertificate &shown, const QList<QSslError> &errors) {
        return !refusalOfServer(identity, {shown}, QStringLiteral("localhost"), errors);
    };
    const QList<QSslError> faults{QSslError(QSslError::CertificateExpired)};
    QVERIFY(accepts(own, {}));
    QVERIFY(!accepts(own, faults));
    QCOMPARE(fingerprintOf(own).size(), 32);
    identity.acceptedFingerprints = {fingerprintOf(own)};
    QVERIFY(accepts(own, faults));
    QVERIFY(!accepts(other, {}));
    identity.acceptedFingerprints << fingerprintOf(other);
    QVERIFY(accepts(own, faults) && accepts(other, faults));
    QVERIFY(!accepts(QSslCertificate(), faults));
}

void TestTlsIdentity::connectionOpenedAheadIsNoWayRound_data()
{
    QTest::addColumn<bool>("isPinned");
    QTest::addColumn<bool>("isForeign");
    QTest::newRow("a faultless certificate, but not the accepted one") << true << false;
    QTest::newRow("the errors of the accepted certificate") << true << true;
    QTest::newRow("the errors of a certificate of the CA") << false << true;
}

void TestTlsIdentity::connectionOpenedAheadIsNoWayRound()
{
    const QStringList names{QStringLiteral("127.0.0.1")};
    TwoFaces server;
    server.first = m_certificates->issueServer(QStringLiteral("accepted"), names);
    QFETCH(const bool, isPinned);
    QFETCH(const bool, isForeign);
    TlsCertificates foreign;
    server.others = (isForeign ? foreign : *m_certificates).issueServer(QStringLiteral("other"), names);
    if (isForeign) { // Qt then blames the trusted CA for the unknown root of both chains
        const auto trusted = QSslCertificate::fromPath(m_certificates->caFile());
        server.issuers = {trusted, trusted + QSslCertificate::fromPath(foreign.caFile())};
    }
    QVERIFY(!server.first.isEmpty() && !server.others.isEmpty() && server.listen(QHostAddress::LocalHost));
    const auto accepted = QSslCertificate::fromPath(server.first + QStringLiteral(".pem")).first();
    const auto identity =
        loadTlsIdentity({.authorityFile = m_certificates->caFile(),
                         .certificateFile = {},
                         .keyFile = {},
                         .serverName = {},
                         .acceptedFingerprints = QByteArrayList(isPinned ? 1 : 0, fingerprintOf(accepted))},
                        {});
    QVERIFY(identity);
    QNetworkAccessManager network; // as a NetworkAccess whose pools are all busy
    QNetworkRequest request(QUrl(QStringLiteral("https://127.0.0.1:%1/").arg(server.serverPort())));
    request.setSslConfiguration(identity->configuration);
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    const auto get = [&] {
        std::unique_ptr<QNetworkReply> reply(network.get(request));
        verifyServer(reply.get(), *identity);
        return reply;
    };

    // The second connection is made for the second request, which then goes over the first.
    const auto one = get();
    const auto two = get();
    QTRY_COMPARE(server.connections.size(), 2);
    QTRY_COMPARE(server.connections[0].requests, 1);
    server.answerAll();
    QTRY_VERIFY(one->isFinished() && two->isFinished());
    QCOMPARE(server.connections[0].requests, 2);
    QSslSocket *const ahead = server.connections[1].socket;
    server.shakeHands(1);
    QTRY_VERIFY(ahead->isEncrypted() || ahead->state() == QAbstractSocket::UnconnectedState);

    const auto three = get();
    const auto four = get();
    QTRY_VERIFY(three->isFinished() && four->isFinished());
    for (qsizetype i = 1; i < server.connections.size(); ++i)
        QCOMPARE(server.connections[i].requests, 0);
}

void TestTlsIdentity::eachHandshakeBelongsToARequest_data()
{
    QTest::addColumn<bool>("isTrusted");
    QTest::newRow("the second connection is kept") << true;
    QTest::newRow("the second connection reaches another server") << false;
}

void TestTlsIdentity::eachHandshakeBelongsToARequest()
{
    QFETCH(const bool, isTrusted);
    const QStringList names{QStringLiteral("127.0.0.1")};
    TwoFaces server;
    server.first = m_certificates->issueServer(QStringLiteral("accepted"), names);
    server.others = isTrusted ? server.first : m_certificates->makeSelfSigned(QStringLiteral("self"), names);
    server.answersAtOnce = true;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    TlsSettings settings;
    settings.authorityFile = m_certificates->caFile();
    NetworkAccess network;
    network.setTlsIdentity(*loadTlsIdentity(settings, {}));
    const QNetworkRequest request(QUrl(QStringLiteral("https://127.0.0.1:%1/").arg(server.serverPort())));

    // The first connection is free long before the second has finished its handshake.
    const QNetworkReply *one = network.get(request);
    const QNetworkReply *two = network.get(request);
    QTRY_VERIFY(server.connections.size() == 2 && (one->isFinished() || two->isFinished()));
    server.shakeHands(1);
    QTRY_VERIFY(one->isFinished() && two->isFinished());
    QCOMPARE(server.connections[0].requests, 1);
    QCOMPARE(server.connections[1].requests, isTrusted ? 1 : 0);
    if (!isTrusted)
        return;
    one = network.get(request);
    two = network.get(request);
    QTRY_VERIFY(one->isFinished() && two->isFinished());
    QCOMPARE(server.connections.size(), 2);

    QList<const QNetworkReply *> many; // more than there are pools
    while (many.size() < 40)
        many += network.get(request);
    for (const QNetworkReply *reply : std::as_const(many))
        QTRY_COMPARE(reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt(), 200);
}

void TestTlsIdentity::aWrongNameListsThoseOfTheCertificate()
{
    TlsCertificates certificates({QStringLiteral("10.0.0.4"), QStringLiteral("etcd.example")});
    if (!certificates.isValid())
        QSKIP("openssl is not on PATH");
    const auto found = QSslCertificate::fromPath(certificates.serverFile());
    QCOMPARE(found.size(), 1);
    const QString text = textOf({QSslError(QSslError::HostNameMismatch, found.first())});
    QVERIFY2(text.contains(QLatin1String("10.0.0.4")), qPrintable(text));
    QVERIFY2(text.contains(QLatin1String("etcd.example")), qPrintable(text));

    QStringList many;
    for (int i = 0; i < 50; ++i)
        many += QStringLiteral("member%1.example").arg(i);
    const QString path = certificates.issueServer(QStringLiteral("many"), many);
    const auto large = QSslCertificate::fromPath(path + QStringLiteral(".pem"));
    QCOMPARE(large.size(), 1);
    QVERIFY(validNames(large.first()).size() < 100);
}

/// The second identity has the system's authorities, with which Qt has found no error.
void TestTlsIdentity::wildcardIsOneWholeLabel()
{
    const QString base = m_certificates->issueServer(
        QStringLiteral("wild"), {QStringLiteral("*.shop"), QStringLiteral("db*.example.org")});
    const auto sent = QSslCertificate::fromPath(base + QStringLiteral(".pem"));
    TlsIdentity withFile;
    withFile.authorities = QSslCertificate::fromPath(m_certificates->caFile());
    for (const TlsIdentity &identity : {withFile, TlsIdentity()}) {
        for (const char *name : {"db1.shop", "DB1.Shop.", "db_1.shop"})
            QVERIFY2(!refusalOfServer(identity, sent, QLatin1String(name), {}), name);
        for (const char *name : {"shop", "a.db1.shop", "db1.example.org", "wild"})
            QCOMPARE(refusalOfServer(identity, sent, QLatin1String(name), {}).value_or(Error()).tlsCause,
                     TlsCause::WrongName);
    }
}

void TestTlsIdentity::wildcardMustNotCoverAnExcludedName_data()
{
    QTest::addColumn<QByteArray>("excluded");
    QTest::addColumn<bool>("isRefused");
    for (const char *name : {"a.corp.test", "A.Corp.Test", "b.corp.test"})
        QTest::newRow(name) << QByteArray(name) << true;
    for (const char *name : {"x.a.corp.test", ".a.corp.test", "a.other.test", "acorp.test"})
        QTest::newRow(name) << QByteArray(name) << false;
}

/// The server is b.corp.test, and its certificate is for *.corp.test.
void TestTlsIdentity::wildcardMustNotCoverAnExcludedName()
{
    QFETCH(const QByteArray, excluded);
    const OpensslFolder files;
    const QByteArray key = " -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";
    files.write("names", "subjectAltName=DNS:*.corp.test");
    QVERIFY(
        files.run({"req -x509 -subj /CN=ca -keyout ca.key -out ca.pem -addext nameConstraints=excluded;DNS:" +
                       excluded + key,
                   "req -new -subj /CN=server -keyout server.key -out server.csr" + key,
                   "x509 -req -in server.csr -CA ca.pem -CAkey ca.key -extfile names -out server.pem"}));
    TlsIdentity withFile;
    withFile.authorities = QSslCertificate::fromData(files.read("ca.pem"));
    const auto sent = QSslCertificate::fromData(files.read("server.pem")) + withFile.authorities;
    for (const TlsIdentity &identity : {withFile, TlsIdentity()}) {
        const auto refusal = refusalOfServer(identity, sent, QStringLiteral("b.corp.test"), {});
        QTEST(refusal.has_value(), "isRefused");
        QVERIFY(!refusal || refusal->detail.contains(QLatin1String(excluded)));
    }
}

ETCDSCOPE_TEST_MAIN(TestTlsIdentity, QCoreApplication)
#include "tst_tlsidentity.moc"
