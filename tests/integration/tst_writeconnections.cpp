// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/clusteridentity.h"
#include "tests/integration/bulkjob.h"
#include "tests/integration/clustercontents.h"
#include "tests/support/otherclient.h"
#include "tests/support/requestbalancer.h"
#include "tests/support/tcprelay.h"
#include "tests/support/tlscertificates.h"

#include <QTemporaryDir>
#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A write goes only over a connection on which an answer has shown the cluster's ID.
class TestWriteConnections : public QObject
{
    Q_OBJECT

    using Request = RequestBalancer::Request;
    using Route = RequestBalancer::Route;

private slots:
    void initTestCase()
    {
        m_own.emplace(EtcdServer::hasV2() ? v2Options() : EtcdOptions());
        m_other.emplace(m_own->options());
        QVERIFY(m_own->start() && m_other->start());
    }

    void init() { m_folder = "/" + QByteArray::number(++m_tests) + '/'; }

    void cleanup()
    {
        m_session.reset();
        QThreadPool::globalInstance()->waitForDone();
    }

    void aNewConnectionToAnotherClusterGetsNoWrite_data()
    {
        QTest::addColumn<QString>("transport");
        QTest::addColumn<bool>("deletes");
        for (const char *transport : availableTransports()) {
            QTest::addRow("%s, put", transport) << QString::fromLatin1(transport) << false;
            QTest::addRow("%s, delete", transport) << QString::fromLatin1(transport) << true;
        }
    }
    /// Without a watch, no request fails when the connections are closed.
    void aNewConnectionToAnotherClusterGetsNoWrite()
    {
        QFETCH(const QString, transport);
        QFETCH(const bool, deletes);
        QVERIFY(open(m_other->url()) && awaited(put("key", "theirs")));
        TcpRelay balancer(m_own->port());
        QVERIFY(open(urlOf(balancer)) && awaited(put("key", "ours")));

        balancer.setTargets({m_other->port()});
        balancer.dropConnections();
        QCoreApplication::processEvents(); // gRPC sees the end of its connection
        const Result<TransactionResult> refused = awaited(deletes ? remove("key") : put("key", "lost"));
        QCOMPARE(contentsOf(*m_other).at(m_folder + "key"), "theirs");
        QVERIFY(!refused &&
                (ClusterIdentity::isMismatch(refused.error()) || refused.error().kind == ErrorKind::Network));

        balancer.setTargets({m_own->port()});
        balancer.dropConnections();
        // The first attempt may still meet a connection that was just closed.
        const auto write = [&] { return awaited(deletes ? remove("key") : put("key", "again")).ok(); };
        QVERIFY(write() || write());
        QCOMPARE(contentsOf(*m_own).count(m_folder + "key"), deletes ? 0U : 1U);
    }

    void aNewTlsConnectionToAnotherClusterGetsNoWrite_data() { addHttp1Transports(); }
    void aNewTlsConnectionToAnotherClusterGetsNoWrite()
    {
        TlsCertificates certificates({u"127.0.0.1"_s});
        if (!certificates.isValid())
            QSKIP("openssl is not on PATH");
        EtcdServer own({.arguments = m_own->options().arguments, .tls = &certificates});
        EtcdServer other(own.options());
        QVERIFY(own.start() && other.start());
        TlsSettings tls;
        tls.authorityFile = certificates.caFile();
        QVERIFY(open(other.url(), tls) && awaited(put("key", "theirs")));
        TcpRelay balancer(own.port());
        QUrl address = own.url();
        address.setPort(balancer.port());
        QVERIFY(open(address, tls) && awaited(put("key", "ours")));

        balancer.setTargets({other.port()});
        balancer.dropConnections();
        QVERIFY(!awaited(remove("key")));
        QVERIFY(open(other.url(), tls));
        const Result<ReadResult> read = awaited(m_session->firstLink()->keys().store().get(m_folder + "key"));
        QVERIFY(read && read->entry && read->entry->value == "theirs");
    }

    void aConnectionIsConfirmedOnce_data() { addHttp1Transports(); }
    void aConnectionIsConfirmedOnce()
    {
        const RequestBalancer balancer(m_own->port());
        QVERIFY(open(balancer.url()));
        for (int i = 0; i < 5; ++i)
            QVERIFY(awaited(put("key", "value")) && awaited(remove("key")));
        QCOMPARE(writeConnectionsOf(balancer), QStringList{u"rwwwwwwwwww"_s});
    }

    void aSaveTakesTheConnectionOfTheStatusPoll_data()
    {
        QTest::addColumn<QString>("transport");
        for (const char *transport : availableTransports())
            QTest::newRow(transport) << QString::fromLatin1(transport);
    }
    void aSaveTakesTheConnectionOfTheStatusPoll()
    {
        QVERIFY(open(m_own->url()));
        const QSignalSpy started(&m_session->network(), &NetworkAccess::operationStarted);
        QVERIFY(awaited(put("key", "value")));
        QCOMPARE(started.size(), 1);
    }

    void aClosedConnectionIsReplacedWithoutAnError_data() { addHttp1Transports(); }
    void aClosedConnectionIsReplacedWithoutAnError()
    {
        RequestBalancer balancer(m_own->port());
        QVERIFY(open(balancer.url()));
        int writes = 0;
        balancer.setRouter([&](const Request &request) {
            return Route{.port = m_own->port(), .closes = request.isWrite() && ++writes == 2};
        });
        for (int i = 0; i < 4; ++i)
            QVERIFY(awaited(put("key", "value")));
        QCOMPARE(writeConnectionsOf(balancer), QStringList({u"rww"_s, u"rww"_s}));
    }

    void oneCloseAfterAConfirmationLetsNoWritePass_data() { addHttp1Transports(); }
    /// A balancer that is being reloaded closes its old connections after their next answer.
    void oneCloseAfterAConfirmationLetsNoWritePass()
    {
        RequestBalancer balancer(m_own->port());
        QVERIFY(open(balancer.url()));
        int requests = 0;
        balancer.setRouter([&](const Request &) {
            ++requests;
            return Route{.port = requests <= 2 ? m_own->port() : m_other->port(), .closes = requests <= 2};
        });
        QVERIFY(awaited(put("key", "value")));
        const Result<TransactionResult> refused = awaited(remove("key"));
        QVERIFY(!refused && ClusterIdentity::isMismatch(refused.error()) &&
                !refused.error().mayHaveHappened());
        QCOMPARE(writeConnectionsOf(balancer), QStringList{u"rw"_s});
    }

    void aServerThatAlwaysClosesIsConfirmedBeforeEachWrite_data() { addHttp1Transports(); }
    void aServerThatAlwaysClosesIsConfirmedBeforeEachWrite()
    {
        RequestBalancer balancer(m_own->port());
        quint16 target = m_own->port();
        QString order;
        balancer.setRouter([&](const Request &request) {
            order += request.isWrite() ? u'w' : u'r';
            return Route{.port = target, .closes = true};
        });
        QVERIFY(open(balancer.url()));
        std::vector<Call<TransactionResult>> writes;
        writes.reserve(8);
        for (int i = 0; i < 8; ++i)
            writes.push_back(put(QByteArray::number(i), "value"));
        for (Call<TransactionResult> &write : writes)
            QVERIFY(awaited(std::move(write)));
        QVERIFY2(order.count(u"rw") == 8 && order.count(u'w') == 8, qPrintable(order));

        target = m_other->port();
        const Result<TransactionResult> refused = awaited(put("lost", "value"));
        QVERIFY(!refused && ClusterIdentity::isMismatch(refused.error()));
        QCOMPARE(order.count(u'w'), 8);
    }

    void anImportStopsAtTheFirstForeignAnswer_data() { addHttp1Transports(); }
    /// Only writes reach the other cluster, so nothing else can give a warning.
    void anImportStopsAtTheFirstForeignAnswer()
    {
        QFETCH(const QString, transport);
        const int count = transport == u"v2" ? 100 : 3'000;
        QVERIFY(writeImport(count));
        RequestBalancer balancer(m_own->port());
        int writes = 0;
        balancer.setRouter([&](const Request &request) {
            return Route{.port = request.isWrite() && ++writes % 2 == 0 ? m_other->port() : m_own->port()};
        });
        BulkJob import(u"import"_s, settingsOver(transport, balancer.url()), m_files->path());
        QVERIFY(import.open() && import.preview());
        QSet<QByteArray> named;
        connect(&import.session().identity(), &ClusterIdentity::writesInterrupted, &import.session(),
                [&](const QUrl &, const QByteArrayList &keys) { named += QSet(keys.begin(), keys.end()); });
        import.start();
        ETCDSCOPE_SOON(!import.job()->isActive());
        QVERIFY(import.job()->state() == Job::State::Failed && import.session().isReadOnly());
        QVERIFY2(writes <= 16, "only the writes that were under way");

        int strays = 0;
        for (const auto &[key, value] : contentsOf(*m_other, "/l" + m_folder)) {
            QVERIFY2(named.contains(key), key.constData());
            ++strays;
        }
        QVERIFY(strays > 0);

        balancer.setRouter([&](const Request &) { return Route{.port = m_own->port()}; });
        import.session().setReadOnly(false);
        QVERIFY(import.comesToRest() && import.complete());
        QCOMPARE(int(contentsOf(*m_own, "/l" + m_folder).size()), count);
    }

    void anImportDoesNotFollowABalancer_data() { addHttp1Transports(); }
    /// The connections of the preview stay open, so no request fails.
    void anImportDoesNotFollowABalancer()
    {
        QFETCH(const QString, transport);
        QVERIFY(writeImport(transport == u"v2" ? 12 : 1'000));
        TcpRelay balancer(m_own->port());
        BulkJob import(u"import"_s, settingsOver(transport, urlOf(balancer)), m_files->path());
        QVERIFY(import.open() && import.preview());
        balancer.setTargets({m_other->port()});
        import.start();
        ETCDSCOPE_SOON(!import.job()->isActive());
        QCOMPARE(contentsOf(*m_other, "/l" + m_folder).size(), 0U);
        QVERIFY(import.job()->state() == Job::State::Failed && import.session().isReadOnly());
    }

    void aProxyThatPassesOnlyKeysTakesWrites_data()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        QTest::addColumn<QString>("transport");
        QTest::newRow("v2") << u"v2"_s;
    }
    void aProxyThatPassesOnlyKeysTakesWrites()
    {
        RequestBalancer balancer(m_own->port());
        QVERIFY(open(balancer.url()) && awaited(put("key", "1")));
        balancer.setRouter([&](const Request &request) {
            return request.head.contains("/v2/members")
                       ? Route()
                       : Route{.port = m_own->port(), .closes = request.isWrite()};
        });
        QVERIFY(awaited(put("key", "2")) && awaited(put("key", "3")));
        QCOMPARE(writeConnectionsOf(balancer), QStringList({u"rww"_s, u"rrw"_s}));
    }

    void theGatewayIsAskedForJson_data()
    {
        QTest::addColumn<QString>("transport");
        QTest::newRow("gateway") << u"gateway"_s;
    }
    void theGatewayIsAskedForJson()
    {
        const RequestBalancer balancer(m_own->port());
        QVERIFY(open(balancer.url()) && awaited(put("key", "value")));
        for (const Request &request : balancer.requests()) {
            QVERIFY2(!request.head.startsWith("POST ") ||
                         request.head.toLower().contains("\r\naccept: application/json\r\n"),
                     request.head.constData());
        }
    }

private:
    static void addHttp1Transports()
    {
        QTest::addColumn<QString>("transport");
        for (const char *transport : availableTransports().sliced(1))
            QTest::newRow(transport) << QString::fromLatin1(transport);
    }

    static QUrl urlOf(const TcpRelay &relay) { return QUrl(u"http://127.0.0.1:%1"_s.arg(relay.port())); }

    /// The requests of each connection that has carried a write: "r" for a read, and "w" for a write.
    static QStringList writeConnectionsOf(const RequestBalancer &balancer)
    {
        QMap<int, QString> connections;
        for (const Request &request : balancer.requests())
            connections[request.connection] += request.isWrite() ? u'w' : u'r';
        return connections.values().filter(u"w"_s);
    }

    /// Opens a session over the row's transport. It has no watch, and polls the status only once.
    [[nodiscard]] bool open(const QUrl &url, const TlsSettings &tls = {})
    {
        QFETCH(const QString, transport);
        SessionSettings settings = settingsOver(transport, url);
        settings.tls = tls;
        settings.loadsKeys = false;
        m_session.emplace(settings);
        m_runningRequests = 0;
        const NetworkAccess *const network = &m_session->network();
        connect(network, &NetworkAccess::operationStarted, network, [this] { ++m_runningRequests; });
        connect(network, &NetworkAccess::operationFinished, network, [this] { --m_runningRequests; });
        m_session->open();
        if (!soon([this] { return m_session->firstLink() && m_session->firstLink()->pulse().status(); }))
            return false;
        m_session->firstLink()->pulse().stop();
        return soon([this] { return m_runningRequests == 0; });
    }

    [[nodiscard]] Call<TransactionResult> commit(const Step &step)
    {
        Transaction write;
        write.success.push_back(step);
        return m_session->firstLink()->keys().store().commit(write);
    }
    [[nodiscard]] Call<TransactionResult> put(const QByteArray &name, const QByteArray &value)
    {
        return commit(PutStep{.key = m_folder + name,
                              .value = value,
                              .lease = LeaseChoice::detach(),
                              .timeToLive = TimeToLive::none()});
    }
    [[nodiscard]] Call<TransactionResult> remove(const QByteArray &name)
    {
        return commit(RemoveStep{.range = KeyRange::single(m_folder + name)});
    }

    [[nodiscard]] static BulkJob::Contents contentsOf(const EtcdServer &server, const QByteArray &prefix = {})
    {
        QFETCH(const QString, transport);
        BulkJob::Contents keys = clusterContents(server, transport == u"v2");
        std::erase_if(keys, [&prefix](const auto &entry) { return !entry.first.startsWith(prefix); });
        return keys;
    }

    [[nodiscard]] bool writeImport(int count)
    {
        QByteArray lines;
        for (int i = 10'000; i < 10'000 + count; ++i)
            lines += "{\"key\":\"/k" + m_folder + QByteArray::number(i) + "\",\"value\":\"imported\"}\n";
        QFile file(m_files.emplace().filePath(u"keys.jsonl"_s));
        return file.open(QIODevice::WriteOnly) && file.write(lines) == lines.size();
    }

    std::optional<EtcdServer> m_own;
    std::optional<EtcdServer> m_other;
    std::optional<QTemporaryDir> m_files;
    std::optional<Session> m_session;
    int m_runningRequests = 0;
    int m_tests = 0;
    QByteArray m_folder; // each test has its own in both clusters
};

ETCDSCOPE_ETCD_TEST_MAIN(TestWriteConnections, QCoreApplication)
#include "tst_writeconnections.moc"
