// SPDX-License-Identifier: Apache-2.0
//
// The test of a connection where a port that nobody named, etcd's of before 2.0, may be the one that answers.
#include "tests/integration/sessionfixture.h"
#include "tests/support/etcdserver.h"
#include "tests/support/timing.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QTcpServer>

using namespace etcdscope;
using TestStage = ConnectionTest::Stage;
using StageState = ConnectionTest::State;

namespace {

QUrl unusedUrl()
{
    QTcpServer server;
    server.listen(QHostAddress::LocalHost);
    return QUrl(QStringLiteral("http://127.0.0.1:%1").arg(server.serverPort()));
}

SessionSettings settingsOf(const QUrl &named, const QUrl &older,
                           Profile::ApiChoice api = Profile::ApiChoice::Auto)
{
    SessionSettings settings = settingsFor({named});
    settings.transport = Transport::Auto;
    settings.api = api;
    settings.olderEndpoints = {older};
    return settings;
}

} // namespace

class TestOlderPort : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void itIsTestedWhereTheNamedPortIsDead_data();
    void itIsTestedWhereTheNamedPortIsDead();
    void itIsLeftAloneWhereTheNamedPortAnswers();
    void whereBothAreDeadTheNamedOneFails();
    void whoCancelsWaitsForNeither();
    void v3AloneKnowsNoOlderPort();

private:
    EtcdServer m_server{EtcdServer::hasV2() ? v2Options() : EtcdOptions()};
};

void TestOlderPort::initTestCase()
{
    QVERIFY(m_server.start());
}

void TestOlderPort::itIsTestedWhereTheNamedPortIsDead_data()
{
    QTest::addColumn<Profile::ApiChoice>("api");
    QTest::newRow("whatever there is") << Profile::ApiChoice::Auto;
    QTest::newRow("v2") << Profile::ApiChoice::V2;
}

void TestOlderPort::itIsTestedWhereTheNamedPortIsDead()
{
    if (!EtcdServer::hasV2())
        QSKIP("this etcd has no v2 API");
    QFETCH(const Profile::ApiChoice, api);
    const auto test = tested(settingsOf(unusedUrl(), m_server.url(), api));
    QCOMPARE(test->results().size(), size_t(2));
    QCOMPARE(outcome(test->results()[0]), QStringLiteral("Tcp ConnectionRefused"));
    QVERIFY(!test->results()[0].isOlder);
    const ConnectionTest::EndpointResult &older = test->results()[1];
    QVERIFY(older.isOlder);
    QCOMPARE(older.endpoint, m_server.url());
    QCOMPARE(outcome(older), QStringLiteral("works"));
    QCOMPARE(older.transport, QStringLiteral("HTTP")); // v3, which this server has too, is not looked for
    QCOMPARE(test->firstFailing(), -1);                // a silent usual port is no failure then
    QCOMPARE(test->deciding(), std::vector<const ConnectionTest::EndpointResult *>{&older});
}

void TestOlderPort::itIsLeftAloneWhereTheNamedPortAnswers()
{
    QTcpServer silent; // as behind a firewall that swallows everything
    QVERIFY(silent.listen(QHostAddress::LocalHost));
    QSignalSpy tried(&silent, &QTcpServer::newConnection);
    const QUrl older(QStringLiteral("http://127.0.0.1:%1").arg(silent.serverPort()));
    const auto test = tested(settingsOf(m_server.url(), older));
    QCOMPARE(outcome(test->results()[0]), QStringLiteral("works"));
    QCOMPARE(outcome(test->results()[1]), QStringLiteral("undecided"));
    for (const ConnectionTest::StageResult &stage : test->results()[1].stages)
        QCOMPARE(stage.state, StageState::Skipped);
    QCOMPARE(test->firstFailing(), -1);
    QCOMPARE(test->deciding().size(), size_t(1));
    QCOMPARE(tried.size(), 0);
}

void TestOlderPort::whereBothAreDeadTheNamedOneFails()
{
    const auto test = tested(settingsOf(unusedUrl(), unusedUrl()));
    QCOMPARE(outcome(test->results()[0]), QStringLiteral("Tcp ConnectionRefused"));
    QCOMPARE(outcome(test->results()[1]), QStringLiteral("Tcp ConnectionRefused"));
    QCOMPARE(test->firstFailing(), 0);
}

void TestOlderPort::whoCancelsWaitsForNeither()
{
    QTcpServer silent;
    QVERIFY(silent.listen(QHostAddress::LocalHost));
    const QUrl url(QStringLiteral("http://127.0.0.1:%1").arg(silent.serverPort()));
    for (const bool inTheSecond : {false, true}) {
        ConnectionTest test(settingsOf(inTheSecond ? unusedUrl() : url, url));
        QSignalSpy finished(&test, &ConnectionTest::finished);
        test.start();
        QTRY_COMPARE_WITH_TIMEOUT(test.results()[inTheSecond].stage(TestStage::Http).state,
                                  StageState::Running, 30'000);
        QElapsedTimer clock;
        clock.start();
        test.cancel();
        QTRY_COMPARE(finished.size(), 1);
        reportTime(inTheSecond ? "cancel a connection test at the older port" : "cancel a connection test",
                   clock.elapsed(), 1'000);
        QVERIFY(test.results()[1].isDone());
        QVERIFY(!test.isRunning());
    }
}

void TestOlderPort::v3AloneKnowsNoOlderPort()
{
    const auto test = tested(settingsOf(m_server.url(), unusedUrl(), Profile::ApiChoice::V3));
    QCOMPARE(test->results().size(), size_t(1));
    QCOMPARE(outcome(test->results()[0]), QStringLiteral("works"));
}

ETCDSCOPE_ETCD_TEST_MAIN(TestOlderPort, QCoreApplication)
#include "tst_olderport.moc"
