// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/systemproxies.h"

#include "core/connections/session/session.h"
#include "tests/support/scriptedhttpserver.h"
#include "tests/support/testclass.h"
#include "tests/support/testproxy.h"

#include <QSemaphore>
#include <QTest>
#include <QThread>
#include <QThreadPool>

#include <atomic>
#include <chrono>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestSystemProxies : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        m_proxy = std::make_unique<TestProxy>(TestProxy::Kind::Socks5);
        m_port = m_proxy->port();
        m_lookups = 0;
        m_hasBlocked = false;
        useSlowSystem(std::chrono::hours(1));
    }

    void cleanup()
    {
        m_answers.release(100);
        QThreadPool::globalInstance()->waitForDone();
        m_answers.acquire(m_answers.available());
        QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy);
        QVERIFY(!m_hasBlocked);
    }

    void sessionWaitsForItsProxyWithoutBlocking_data()
    {
        QTest::addColumn<bool>("isGateway");
        QTest::newRow("our HTTP/2") << false;
        QTest::newRow("Qt's HTTP") << true;
    }

    void sessionWaitsForItsProxyWithoutBlocking()
    {
        QFETCH(bool, isGateway);
        Session session(settingsFor(isGateway ? Transport::Gateway : Transport::Grpc));
        session.open();
        QTRY_COMPARE(m_lookups.load(), 1);
        QCOMPARE(session.state(), Session::State::Connecting);
        QVERIFY(m_proxy->targets().isEmpty());
        m_answers.release(100);
        QTRY_VERIFY(m_proxy->targets().contains(endpoint().authority().toLatin1()));
    }

    void closedSessionStaysClosed()
    {
        Session session(settingsFor(Transport::Gateway));
        session.open();
        session.close();
        m_answers.release(100);
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::sendPostedEvents();
        QVERIFY(areProxiesKnown({endpoint()}));
        QCOMPARE(session.state(), Session::State::Closed);
    }

    void oldAnswerServesUntilTheNewOneIsThere()
    {
        useSlowSystem(std::chrono::milliseconds(0));
        m_answers.release();
        const Call<void> lookup = lookUpProxies({endpoint()}, this);
        QTRY_VERIFY(areProxiesKnown({endpoint()}));
        const auto portInUse = [this] {
            return QNetworkProxyFactory::proxyForQuery(QNetworkProxyQuery(endpoint())).front().port();
        };
        m_port = 1;
        QCOMPARE(portInUse(), m_proxy->port());
        m_answers.release();
        QTRY_COMPARE(portInUse(), 1);
    }

    void nothingIsAskedForThisComputerOrWithAnotherProxy()
    {
        QVERIFY(areProxiesKnown({m_server.url(), QUrl(u"https://localhost:2379"_s)}));
        QVERIFY(!areProxiesKnown({endpoint()}));
        QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy);
        QVERIFY(areProxiesKnown({endpoint()}));
    }

private:
    /// The system answers only when the test lets it.
    void useSlowSystem(std::chrono::milliseconds maxAge)
    {
        const auto lookup = [this](const QNetworkProxyQuery &) {
            ++m_lookups;
            if (QThread::currentThread() == thread())
                m_hasBlocked = true;
            else
                m_answers.acquire();
            return QList{QNetworkProxy(QNetworkProxy::Socks5Proxy, u"127.0.0.1"_s, m_port)};
        };
        useCachedProxies(lookup, maxAge);
    }

    /// The proxy leads every name to this computer.
    [[nodiscard]] QUrl endpoint() const
    {
        return QUrl(u"https://etcd.invalid:%1"_s.arg(m_server.url().port()));
    }

    [[nodiscard]] SessionSettings settingsFor(Transport transport) const
    {
        SessionSettings result;
        result.endpoints.add(endpoint());
        result.transport = transport;
        return result;
    }

    ScriptedHttpServer m_server;
    std::unique_ptr<TestProxy> m_proxy;
    QSemaphore m_answers;
    std::atomic<quint16> m_port = 0;
    std::atomic<int> m_lookups = 0;
    std::atomic<bool> m_hasBlocked = false;
};

ETCDSCOPE_TEST_MAIN(TestSystemProxies, QCoreApplication)
#include "tst_systemproxies.moc"
