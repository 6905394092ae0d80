// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/endpoints/pathprefix.h"
#include "core/client/net/requestheaders.h"
#include "tests/support/testclass.h"

#include <QNetworkInterface>
#include <QNetworkRequest>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#include <algorithm>

using namespace etcdscope;

class TestEndpointSet final : public QObject
{
    Q_OBJECT

private slots:
    void acceptedTexts_data();
    void acceptedTexts();
    void refusedTexts_data();
    void refusedTexts();
    void refusalNeverRepeatsAPassword();
    void listsKeepOrderAndDropRepetitions();
    void mixedSchemesAreRefused();
    void nothingGivenIsRefused();
    void nextPassesOverFailedOnes();
    void whenAllFailedEachGetsItsTurnAgain();
    void failedOnesAreTheLastInTurn();
    void removedOnesAreForgotten();
    void hostAndPortIsAlwaysWhole();
    void zoneOfAnAddressIsUsedHereAlone();
    void pathPrefixes_data();
    void pathPrefixes();
};

void TestEndpointSet::acceptedTexts_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("url");
    const auto row = [](const char *text, const char *url) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(url);
    };
    row("http://10.0.0.1:2379", "http://10.0.0.1:2379");
    row("https://etcd.example:443", "https://etcd.example:443");
    row("HTTPS://Etcd.Example:443", "https://etcd.example:443");
    row("https://etcd.example", "https://etcd.example:2379");
    row("http://etcd.example/", "http://etcd.example:2379");
    row("localhost:12379", "http://localhost:12379");
    row("localhost", "http://localhost:2379");
    row("127.0.0.1", "http://127.0.0.1:2379");
    row("  localhost:1 ", "http://localhost:1");
    row("etcd-0.etcd_headless", "http://etcd-0.etcd_headless:2379");
    row("[::1]", "http://[::1]:2379");
    row("[::1]:65535", "http://[::1]:65535");
    row("https://[fd00::1]:2379", "https://[fd00::1]:2379");
    row("[fe80::1%eth0]", "http://[fe80::1%25eth0]:2379");
    row("https://[fe80::1%25eth0]:1", "https://[fe80::1%25eth0]:1");
}

void TestEndpointSet::acceptedTexts()
{
    QFETCH(QString, text);
    QFETCH(QString, url);
    const Result<QUrl> result = EndpointSet::parseOne(text);
    QVERIFY2(result.ok(), qPrintable(result.ok() ? QString() : result.error().detail));
    QCOMPARE(result->toString(), url);
}

void TestEndpointSet::refusedTexts_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("reason");
    const auto row = [](const char *text, const char *reason) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(reason);
    };
    row("", "empty");
    row("   ", "empty");
    row("http://", "host is missing");
    row(":2379", "host is missing");
    row("http://h:2379/v3", "no path");
    row("h//", "no path");
    row("http://h:2379/?a=b", "query");
    row("http://h#x", "query or fragment");
    row("ftp://h", "scheme");
    row("tcp://socket", "scheme");
    row("unix://", "path");
    row("http://user:secret@h:2379", "separately");
    row("user@h", "separately");
    row("h:", "port");
    row("h:0", "port");
    row("h:65536", "port");
    row("h:-1", "port");
    row("h:+1", "port");
    row("h:http", "port");
    row("::1", "brackets");
    row("http://fd00::1:2379", "brackets");
    row("[::1", "not closed");
    row("[::1]2379", "only a port");
    row("[]", "host is missing");
    row("[localhost]", "not a host");
    row("a host", "not a host");
    row("h\\x", "not a host");
}

void TestEndpointSet::refusedTexts()
{
    QFETCH(QString, text);
    QFETCH(QString, reason);
    const Result<QUrl> result = EndpointSet::parseOne(text);
    QVERIFY2(!result.ok(), qPrintable(result.ok() ? result->toString() : QString()));
    QCOMPARE(result.error().kind, ErrorKind::Local);
    QVERIFY2(result.error().detail.contains(reason), qPrintable(result.error().detail));
}

void TestEndpointSet::refusalNeverRepeatsAPassword()
{
    for (const char *const text :
         {"https://root:secret@etcd:2379", "etcd://root:secret@h/k", "root:secret#1@h"}) {
        const Result<QUrl> result = EndpointSet::parseOne(QLatin1String(text));
        QVERIFY(!result.ok());
        QVERIFY(!result.error().detail.contains(QLatin1String("secret")));
    }
}

void TestEndpointSet::listsKeepOrderAndDropRepetitions()
{
    const auto set =
        EndpointSet::parse({QStringLiteral("b,a"), QStringLiteral("http://b:2379"), QStringLiteral("c")});
    QVERIFY(set.ok());
    QCOMPARE(set->urls(),
             QList<QUrl>({QUrl(QStringLiteral("http://b:2379")), QUrl(QStringLiteral("http://a:2379")),
                          QUrl(QStringLiteral("http://c:2379"))}));
    QCOMPARE(set->current(), QUrl(QStringLiteral("http://b:2379")));
}

void TestEndpointSet::mixedSchemesAreRefused()
{
    const auto set = EndpointSet::parse({QStringLiteral("https://a"), QStringLiteral("b")});
    QVERIFY(!set.ok());
    QVERIFY(set.error().detail.contains(QLatin1String("all https")));
}

void TestEndpointSet::nothingGivenIsRefused()
{
    QVERIFY(!EndpointSet::parse({}).ok());
    QVERIFY(!EndpointSet::parse({QStringLiteral("a,,b")}).ok());
    QVERIFY(EndpointSet().isEmpty());
    QVERIFY(EndpointSet().current().isEmpty());
}

void TestEndpointSet::nextPassesOverFailedOnes()
{
    EndpointSet set = EndpointSet::parse({QStringLiteral("a,b,c")}).value();
    const QList<QUrl> urls = set.urls();
    set.markFailed(urls[1]);
    QCOMPARE(set.current(), urls[0]);
    QCOMPARE(set.next(), urls[2]);
    QCOMPARE(set.next(), urls[0]);
    set.markWorking(urls[1]);
    QCOMPARE(set.next(), urls[1]);
}

void TestEndpointSet::whenAllFailedEachGetsItsTurnAgain()
{
    EndpointSet set = EndpointSet::parse({QStringLiteral("a,b")}).value();
    const QList<QUrl> urls = set.urls();
    set.markFailed(urls[0]);
    set.markFailed(urls[1]);
    QVERIFY(set.allFailed());
    QCOMPARE(set.next(), urls[1]);
    QVERIFY(!set.allFailed());
    QCOMPARE(set.next(), urls[0]);
}

void TestEndpointSet::failedOnesAreTheLastInTurn()
{
    EndpointSet set = EndpointSet::parse({QStringLiteral("a,b,c")}).value();
    const QList<QUrl> urls = set.urls();
    set.use(urls[1]);
    QCOMPARE(set.current(), urls[1]);
    QCOMPARE(set.inTurn(), QList<QUrl>({urls[1], urls[2], urls[0]}));
    set.markFailed(urls[1]);
    QCOMPARE(set.inTurn(), QList<QUrl>({urls[2], urls[0], urls[1]}));
    set.use(urls[1]);
    QCOMPARE(set.inTurn(), QList<QUrl>({urls[1], urls[2], urls[0]}));
    set.use(QUrl(QStringLiteral("http://d:2379")));
    QCOMPARE(set.current(), urls[1]);
}

void TestEndpointSet::removedOnesAreForgotten()
{
    EndpointSet set = EndpointSet::parse({QStringLiteral("a,b,c")}).value();
    const QList<QUrl> urls = set.urls();
    set.use(urls[1]);
    set.remove(urls[0]);
    QCOMPARE(set.current(), urls[1]);
    set.use(urls[2]);
    set.remove(urls[2]);
    QCOMPARE(set.urls(), QList<QUrl>({urls[1]}));
    QCOMPARE(set.current(), urls[1]);
    QVERIFY(set.add(urls[0]));
    QCOMPARE(set.current(), urls[1]);
}

void TestEndpointSet::hostAndPortIsAlwaysWhole()
{
    QCOMPARE(EndpointSet::hostAndPort(QUrl(QStringLiteral("https://a/x"))), QByteArray("a:443"));
    QCOMPARE(EndpointSet::hostAndPort(QUrl(QStringLiteral("http://a"))), QByteArray("a:80"));
    QCOMPARE(EndpointSet::hostAndPort(QUrl(QStringLiteral("http://[::1]:2379"))), QByteArray("[::1]:2379"));
}

void TestEndpointSet::zoneOfAnAddressIsUsedHereAlone()
{
    QTcpServer server;
    if (!server.listen(QHostAddress::LocalHostIPv6))
        QSKIP("there is no IPv6 here");
    const auto interfaces = QNetworkInterface::allInterfaces();
    const auto loopback = std::ranges::find_if(
        interfaces, [](const QNetworkInterface &one) { return one.flags() & QNetworkInterface::IsLoopBack; });
    QVERIFY(loopback != interfaces.end());
    const auto url =
        EndpointSet::parseOne(QStringLiteral("[::1%%1]:%2").arg(loopback->name()).arg(server.serverPort()));
    QVERIFY(url);
    QCOMPARE(EndpointSet::parseOne(url->toString()).value(), *url);
    QTcpSocket socket;
    socket.connectToHost(url->host(), quint16(url->port()));
    QTRY_COMPARE(socket.state(), QAbstractSocket::ConnectedState);

    const HeaderFields fields = requestHeaders(QNetworkRequest(*url));
    const auto authority =
        std::ranges::find_if(fields, [](const auto &field) { return field.first == ":authority"; });
    QVERIFY(authority != fields.end());
    QCOMPARE(authority->second, "[::1]:" + QByteArray::number(server.serverPort()));
}

void TestEndpointSet::pathPrefixes_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("path"); // null: refused
    const auto row = [](const char *text, const char *path) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(path);
    };
    row("", "");
    row(" / ", "");
    row("/etcd", "/etcd");
    row("/old/etcd//", "/old/etcd");
    row("/caf\xc3\xa9/a%20b/..c/@x", "/caf\xc3\xa9/a%20b/..c/@x");
    for (const char *wrong : {"@evil.example", ":1@evil.example/", ".evil.example", "etcd", "//evil.example",
                              "/a b", "/a?b", "/a#b", "/a\\b", "/a%2", "/a\tb", "/..", "/a/../b", "/./a"})
        row(wrong, nullptr);
}

void TestEndpointSet::pathPrefixes()
{
    QFETCH(QString, text);
    QFETCH(QString, path);
    const auto prefix = parsePathPrefix(text);
    QCOMPARE(prefix.has_value(), !path.isNull());
    QCOMPARE(prefix.value_or(QString()), path);
}

ETCDSCOPE_TEST_MAIN(TestEndpointSet, QCoreApplication)

#include "tst_endpointset.moc"
