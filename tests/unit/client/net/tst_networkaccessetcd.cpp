// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/heartbeat.h"
#include "core/client/net/http2/http2reply.h"
#include "core/client/net/http2/outgoingstream.h"
#include "core/client/net/networkaccess.h"
#include "tests/support/etcdserver.h"
#include "tests/support/hostname.h"
#include "tests/support/timing.h"
#include "tests/support/tlscertificates.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QSignalSpy>
#include <QSslKey>
#include <QTest>

#include <algorithm>
#include <ctime>

using namespace etcdscope;

namespace {

// RangeRequest { key: "\0", range_end: "\0" }: everything.
const QByteArray RangeEverything = QByteArray::fromHex("00000000060a0100120100");
// The same with count_only.
const QByteArray CountEverything = QByteArray::fromHex("00000000080a01001201004801");

QNetworkRequest grpcRequest(const QUrl &server, const char *method, int deadline = 0)
{
    QUrl url = server;
    url.setPath(QStringLiteral("/") + QLatin1String(method));
    QNetworkRequest request(url);
    request.setHeader(QNetworkRequest::ContentTypeHeader, QByteArrayLiteral("application/grpc"));
    CallInfo{.method = method, .mutates = false, .key = {}, .deadline = deadline}.attachTo(request);
    return request;
}

Http2Reply *post(NetworkAccess &access, const QUrl &server, const char *method, const QByteArray &body)
{
    return qobject_cast<Http2Reply *>(access.post(grpcRequest(server, method, 10'000), body));
}

qint64 processorMicroseconds()
{
    timespec now{};
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return qint64(now.tv_sec) * 1'000'000 + now.tv_nsec / 1000;
}

} // namespace

class TestNetworkAccessEtcd final : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void rangeIsAnswered();
    void medianOfManySmallCalls();
    void largeAnswerArrivesWholeAndFast();
    void openRequestSideKeepsWatchAlive();
    void pingsWithinTheRulesOfEtcd();
    void killedServerIsNoticedAtOnce();
    void tlsWithOwnAuthority();
    void unknownAuthorityIsRefused();
    void plaintextToTlsPortFailsClearly();
    void tlsToPlaintextPortFailsClearly();
    void silentAddressOfAHostIsPassedOver_data();
    void silentAddressOfAHostIsPassedOver();
    void certificateOfAHostIsForItsName_data();
    void certificateOfAHostIsForItsName();

private:
    std::unique_ptr<EtcdServer> m_server;
};

void TestNetworkAccessEtcd::initTestCase()
{
    m_server = std::make_unique<EtcdServer>();
    QVERIFY(m_server->start());
    bool ok = false;
    m_server->etcdctl({"put", "a", "1"}, {}, &ok);
    QVERIFY(ok);
}

void TestNetworkAccessEtcd::rangeIsAnswered()
{
    NetworkAccess access;
    Http2Reply *reply = post(access, m_server->url(), "etcdserverpb.KV/Range", RangeEverything);
    QVERIFY(reply);
    QSignalSpy finished(reply, &QNetworkReply::finished);
    QSignalSpy finishedAtManager(&access, &QNetworkAccessManager::finished);
    QTRY_COMPARE(finished.size(), 1);
    QCOMPARE(reply->error(), QNetworkReply::NoError);
    QCOMPARE(reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt(), 200);
    QCOMPARE(reply->rawHeader("grpc-status"), QByteArray("0"));
    QCOMPARE(reply->fate(), RequestFate::Answered);
    const QByteArray body = reply->readAll();
    QVERIFY(body.size() > 5);
    QCOMPARE(body.at(0), '\0');
    QCOMPARE(finishedAtManager.size(), 1);
    delete reply;
}

void TestNetworkAccessEtcd::medianOfManySmallCalls()
{
    NetworkAccess access;
    std::vector<qint64> times;
    QElapsedTimer clock;
    for (int i = 0; i < 1000; ++i) {
        QEventLoop loop;
        clock.start();
        std::unique_ptr<Http2Reply> reply(
            post(access, m_server->url(), "etcdserverpb.KV/Range", CountEverything));
        connect(reply.get(), &QNetworkReply::finished, &loop, &QEventLoop::quit);
        loop.exec();
        times.push_back(clock.nsecsElapsed());
        QCOMPARE(reply->rawHeader("grpc-status"), QByteArray("0"));
    }
    std::sort(times.begin(), times.end());
    qInfo("1,000 Range calls: median %.0f us, 95 %% %.0f us", double(times[500]) / 1000.0,
          double(times[950]) / 1000.0);
    // What this guards against is one delayed acknowledgement a call: 40 ms.
    reportTime("median of small calls", double(times[500]) / 1e6, 10);
}

void TestNetworkAccessEtcd::largeAnswerArrivesWholeAndFast()
{
    EtcdServer server({.arguments = {QStringLiteral("--max-request-bytes=10485760")}});
    QVERIFY(server.start());
    // About 57 MB: 41 values of 1.4 MB, put through the transport itself.
    NetworkAccess access;
    const QByteArray value(1'400'000, 'v');
    const auto varint = [](quint64 n) {
        QByteArray bytes;
        for (; n > 127; n >>= 7)
            bytes.append(char(n | 128));
        bytes.append(char(n));
        return bytes;
    };
    constexpr int Count = 41;
    for (int i = 0; i < Count; ++i) {
        const QByteArray key = "k" + QByteArray::number(i);
        const QByteArray message =
            "\x0a" + varint(quint64(key.size())) + key + "\x12" + varint(quint64(value.size())) + value;
        QByteArray frame(5, '\0');
        for (int byte = 0; byte < 4; ++byte)
            frame[1 + byte] = char(message.size() >> (24 - 8 * byte));
        std::unique_ptr<Http2Reply> reply(post(access, server.url(), "etcdserverpb.KV/Put", frame + message));
        QTRY_VERIFY_WITH_TIMEOUT(reply->isFinished(), 10'000);
        QCOMPARE(reply->rawHeader("grpc-status"), QByteArray("0"));
    }

    Heartbeat heartbeat;
    heartbeat.start();
    const qint64 before = processorMicroseconds();
    QElapsedTimer clock;
    clock.start();
    std::unique_ptr<Http2Reply> reply(post(access, server.url(), "etcdserverpb.KV/Range", RangeEverything));
    qint64 size = 0;
    int bursts = 0;
    QByteArray buffer(256 * 1024, Qt::Uninitialized);
    connect(reply.get(), &QIODevice::readyRead, this, [&] {
        ++bursts;
        while (const qint64 read = reply->read(buffer.data(), buffer.size())) {
            if (read < 0)
                break;
            size += read;
        }
    });
    QEventLoop loop;
    connect(reply.get(), &QNetworkReply::finished, &loop, &QEventLoop::quit);
    loop.exec();
    qInfo("%.1f MB in %lld ms, processor time of the client %lld ms, %d bursts, longest gap %lld us",
          double(size) / 1e6, clock.elapsed(), (processorMicroseconds() - before) / 1000, bursts,
          heartbeat.longestGap());
    QCOMPARE(reply->rawHeader("grpc-status"), QByteArray("0"));
    QVERIFY(size > Count * 1'400'000LL);
}

void TestNetworkAccessEtcd::openRequestSideKeepsWatchAlive()
{
    NetworkAccess access;
    OutgoingStream requests;
    // WatchRequest { create_request: { key: "w" } }
    requests.append(QByteArray::fromHex("00000000050a030a0177"));
    std::unique_ptr<QNetworkReply> reply(
        access.post(grpcRequest(m_server->url(), "etcdserverpb.Watch/Watch"), &requests));
    QByteArray received;
    connect(reply.get(), &QIODevice::readyRead, this, [&] { received += reply->readAll(); });
    QTRY_VERIFY(!received.isEmpty());
    received.clear();
    m_server->etcdctl({"put", "w", "seen"});
    QTRY_VERIFY(received.contains("seen"));

    // WatchRequest { progress_request: {} } on the same stream.
    received.clear();
    requests.append(QByteArray::fromHex("00000000021a00"));
    QTRY_VERIFY(!received.isEmpty());
    QVERIFY(!reply->isFinished());
    received.clear();
    m_server->etcdctl({"put", "w", "again"});
    QTRY_VERIFY(received.contains("again"));
}

void TestNetworkAccessEtcd::pingsWithinTheRulesOfEtcd()
{
    if (qEnvironmentVariableIsEmpty("ETCDSCOPE_SLOW_TESTS"))
        QSKIP("takes 40 s; set ETCDSCOPE_SLOW_TESTS");
    NetworkAccess access;
    OutgoingStream requests;
    requests.append(QByteArray::fromHex("00000000050a030a0177"));
    std::unique_ptr<QNetworkReply> reply(
        access.post(grpcRequest(m_server->url(), "etcdserverpb.Watch/Watch"), &requests));
    QByteArray received;
    connect(reply.get(), &QIODevice::readyRead, this, [&] { received += reply->readAll(); });
    QTRY_VERIFY(!received.isEmpty());
    // Seven PINGs; the fourth too many would bring GOAWAY.
    QSignalSpy finished(reply.get(), &QNetworkReply::finished);
    QVERIFY(!finished.wait(40'000));
    received.clear();
    m_server->etcdctl({"put", "w", "still here"});
    QTRY_VERIFY(received.contains("still here"));
}

void TestNetworkAccessEtcd::killedServerIsNoticedAtOnce()
{
    NetworkAccess access;
    OutgoingStream requests;
    requests.append(QByteArray::fromHex("00000000050a030a0177"));
    auto *posted = access.post(grpcRequest(m_server->url(), "etcdserverpb.Watch/Watch"), &requests);
    std::unique_ptr<Http2Reply> reply(qobject_cast<Http2Reply *>(posted));
    QTRY_VERIFY(reply->bytesAvailable() > 0);
    QElapsedTimer clock;
    clock.start();
    m_server->kill();
    QTRY_VERIFY(reply->isFinished());
    reportTime("killed server noticed", clock.elapsed(), 1'000);
    QCOMPARE(reply->failure(), Http2Reply::Failure::ConnectionClosed);

    std::unique_ptr<Http2Reply> refused(
        post(access, m_server->url(), "etcdserverpb.KV/Range", RangeEverything));
    QTRY_VERIFY(refused->isFinished());
    QCOMPARE(refused->failure(), Http2Reply::Failure::ConnectFailed);
    QCOMPARE(refused->fate(), RequestFate::NotSent);

    QVERIFY(m_server->restart());
    std::unique_ptr<Http2Reply> served(
        post(access, m_server->url(), "etcdserverpb.KV/Range", RangeEverything));
    QTRY_VERIFY(served->isFinished());
    QCOMPARE(served->rawHeader("grpc-status"), QByteArray("0"));
}

void TestNetworkAccessEtcd::tlsWithOwnAuthority()
{
    TlsCertificates certificates;
    QVERIFY(certificates.isValid());
    EtcdServer server({.tls = &certificates, .requireClientCertificate = true});
    QVERIFY(server.start());

    TlsIdentity tls;
    tls.configuration = QSslConfiguration::defaultConfiguration();
    tls.configuration.setCaCertificates(QSslCertificate::fromPath(certificates.caFile()));
    NetworkAccess access;
    access.setTlsIdentity(tls);
    std::unique_ptr<Http2Reply> nameless(
        post(access, server.url(), "etcdserverpb.KV/Range", RangeEverything));
    QTRY_VERIFY(nameless->isFinished());
#ifdef Q_OS_WIN
    // etcd resets the connection after its alert. If the reset comes first, Windows drops the unread alert.
    for (int tries = 5; nameless->failure() == Http2Reply::Failure::ConnectionClosed && tries > 0; --tries) {
        qInfo("the alert was lost: %s", qPrintable(nameless->errorString()));
        nameless.reset(post(access, server.url(), "etcdserverpb.KV/Range", RangeEverything));
        QTRY_VERIFY(nameless->isFinished());
    }
#endif
    QCOMPARE(nameless->failure(), Http2Reply::Failure::TlsFailed);
    QCOMPARE(nameless->fate(), RequestFate::NotSent);
    qInfo("without client certificate: %s", qPrintable(nameless->errorString()));

    QFile key(certificates.clientKeyFile());
    QVERIFY(key.open(QIODevice::ReadOnly));
    tls.configuration.setPrivateKey(QSslKey(&key, QSsl::Ec));
    tls.configuration.setLocalCertificate(QSslCertificate::fromPath(certificates.clientFile()).constFirst());
    access.setTlsIdentity(tls);
    std::unique_ptr<Http2Reply> reply(post(access, server.url(), "etcdserverpb.KV/Range", RangeEverything));
    QTRY_VERIFY(reply->isFinished());
    QVERIFY2(reply->failure() == Http2Reply::Failure::None, qPrintable(reply->errorString()));
    QCOMPARE(reply->rawHeader("grpc-status"), QByteArray("0"));

    QUrl url = server.url();
    url.setPath(QStringLiteral("/version"));
    std::unique_ptr<QNetworkReply> version(access.get(QNetworkRequest(url)));
    QTRY_VERIFY(version->isFinished());
    QVERIFY2(version->error() == QNetworkReply::NoError, qPrintable(version->errorString()));
    QVERIFY(version->readAll().contains("etcdserver"));

    // A kill leaves TLS without its close_notify: a lost connection all the same, no failure of TLS.
    OutgoingStream requests;
    requests.append(QByteArray::fromHex("00000000050a030a0177"));
    auto *posted = access.post(grpcRequest(server.url(), "etcdserverpb.Watch/Watch"), &requests);
    std::unique_ptr<Http2Reply> watch(qobject_cast<Http2Reply *>(posted));
    QTRY_VERIFY(watch->bytesAvailable() > 0);
    server.kill();
    QTRY_VERIFY(watch->isFinished());
    QVERIFY2(watch->failure() == Http2Reply::Failure::ConnectionClosed, qPrintable(watch->errorString()));
}

void TestNetworkAccessEtcd::unknownAuthorityIsRefused()
{
    TlsCertificates certificates;
    QVERIFY(certificates.isValid());
    EtcdServer server({.tls = &certificates});
    QVERIFY(server.start());
    NetworkAccess access;
    std::unique_ptr<Http2Reply> reply(post(access, server.url(), "etcdserverpb.KV/Range", RangeEverything));
    QTRY_VERIFY(reply->isFinished());
    QCOMPARE(reply->failure(), Http2Reply::Failure::TlsFailed);
    QCOMPARE(reply->error(), QNetworkReply::SslHandshakeFailedError);
    QCOMPARE(reply->fate(), RequestFate::NotSent);
    QVERIFY2(reply->errorString().contains(QLatin1String("certificate")), qPrintable(reply->errorString()));
}

void TestNetworkAccessEtcd::plaintextToTlsPortFailsClearly()
{
    TlsCertificates certificates;
    QVERIFY(certificates.isValid());
    EtcdServer server({.tls = &certificates});
    QVERIFY(server.start());
    NetworkAccess access;
    QUrl url = server.url();
    url.setScheme(QStringLiteral("http"));
    std::unique_ptr<Http2Reply> reply(post(access, url, "etcdserverpb.KV/Range", RangeEverything));
    QTRY_VERIFY(reply->isFinished());
    qInfo("%s", qPrintable(reply->errorString()));
    // etcd closes without an answer.
    QCOMPARE(reply->failure(), Http2Reply::Failure::ConnectionClosed);
    QCOMPARE(reply->fate(), RequestFate::NotSent);
    QVERIFY(reply->errorString().contains(QLatin1String("TLS")));
}

void TestNetworkAccessEtcd::tlsToPlaintextPortFailsClearly()
{
    NetworkAccess access;
    QUrl url = m_server->url();
    url.setScheme(QStringLiteral("https"));
    std::unique_ptr<Http2Reply> reply(post(access, url, "etcdserverpb.KV/Range", RangeEverything));
    QTRY_VERIFY(reply->isFinished());
    qInfo("%s", qPrintable(reply->errorString()));
    QCOMPARE(reply->failure(), Http2Reply::Failure::TlsFailed);
    QCOMPARE(reply->fate(), RequestFate::NotSent);
}

void TestNetworkAccessEtcd::silentAddressOfAHostIsPassedOver_data()
{
    QTest::addColumn<QByteArray>("name");
    QTest::addColumn<QByteArrayList>("addresses");
    QTest::newRow("the first") << QByteArray("first.test") << QByteArrayList{"127.0.0.2", "127.0.0.1"};
    QTest::newRow("after one that refuses")
        << QByteArray("second.test") << QByteArrayList{"127.0.0.3", "127.0.0.2", "127.0.0.1"};
}

/// Within the time that one connection has.
void TestNetworkAccessEtcd::silentAddressOfAHostIsPassedOver()
{
#ifdef Q_OS_WIN
    QSKIP("cannot answer the look-up of a host name");
#else
    QFETCH(const QByteArray, name);
    QFETCH(const QByteArrayList, addresses);
    const SilentPort silent(QHostAddress(QStringLiteral("127.0.0.2")), m_server->port());
    QVERIFY(silent.isSilent());
    const HostName host(name, addresses);
    NetworkAccess access;
    QUrl url = m_server->url();
    url.setHost(QString::fromLatin1(name));
    Http2Reply *reply = post(access, url, "etcdserverpb.KV/Range", RangeEverything);
    QTRY_VERIFY_WITH_TIMEOUT(reply->isFinished(), 15'000);
    QCOMPARE(reply->error(), QNetworkReply::NoError);
#endif
}

void TestNetworkAccessEtcd::certificateOfAHostIsForItsName_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<bool>("isAccepted");
    QTest::newRow("its name") << QStringLiteral("certified.test") << true;
    QTest::newRow("its address alone") << QStringLiteral("other.test") << false;
}

/// Whichever of the addresses answered.
void TestNetworkAccessEtcd::certificateOfAHostIsForItsName()
{
#ifdef Q_OS_WIN
    QSKIP("cannot answer the look-up of a host name");
#else
    QFETCH(QString, name);
    QFETCH(bool, isAccepted);
    const TlsCertificates certificates({QStringLiteral("127.0.0.1"), QStringLiteral("certified.test")});
    QVERIFY(certificates.isValid());
    EtcdServer server({.tls = &certificates});
    QVERIFY(server.start());
    const SilentPort silent(QHostAddress(QStringLiteral("127.0.0.2")), server.port());
    QVERIFY(silent.isSilent());
    const HostName host(name.toLatin1(), {"127.0.0.2", "127.0.0.1"});
    TlsIdentity tls;
    tls.configuration = QSslConfiguration::defaultConfiguration();
    tls.configuration.setCaCertificates(QSslCertificate::fromPath(certificates.caFile()));
    NetworkAccess access;
    access.setTlsIdentity(tls);
    QUrl url = server.url();
    url.setHost(name);
    Http2Reply *reply = post(access, url, "etcdserverpb.KV/Range", RangeEverything);
    QTRY_VERIFY(reply->isFinished());
    QCOMPARE(reply->failure(), isAccepted ? Http2Reply::Failure::None : Http2Reply::Failure::TlsFailed);
#endif
}

ETCDSCOPE_ETCD_TEST_MAIN(TestNetworkAccessEtcd, QCoreApplication)

#include "tst_networkaccessetcd.moc"
