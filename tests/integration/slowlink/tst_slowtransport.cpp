// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/grpcchannel.h"
#include "core/client/rpc/grpcframes.h"
#include "core/client/rpc/methods.h"
#include "tests/integration/slowlink/slowlink.h"
#include "tests/integration/storefixture.h"
#include "tests/support/scriptedhttp2server.h"
#include "tests/support/seeds.h"

#include <QRandomGenerator>

using namespace etcdscope;

/// Compression, flow control and deadlines behind a slow link.
class TestSlowTransport : public QObject
{
    Q_OBJECT

    static constexpr int patience = 60'000;

    static QByteArray noise(qsizetype size)
    {
        QByteArray bytes(size, Qt::Uninitialized);
        QRandomGenerator random(testSeed(7));
        for (char &byte : bytes)
            byte = char(random.bounded(256));
        return bytes;
    }

    /// On a busy machine, one response may not be enough to tell the link's delay from our own.
    static bool openRemote(StoreFixture &fixture, const SlowLink &link, Transport transport = Transport::Grpc)
    {
        if (!link.isListening() || !fixture.open(link.url(), transport))
            return false;
        for (int read = 0; read < 20 && !fixture.store().linkSpeed().isRemote; ++read)
            (void)fixture.wait(fixture.store().get("/none"));
        return fixture.store().linkSpeed().isRemote;
    }

    static bool completes(Listing &listing)
    {
        std::optional<bool> isComplete;
        const QObject context;
        connect(&listing, &Listing::finished, &context,
                [&isComplete](const std::optional<Error> &error) { isComplete = !error; });
        return QTest::qWaitFor([&] { return isComplete.has_value(); }, patience) && *isComplete;
    }

    EtcdServer m_server;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        StoreFixture direct;
        QVERIFY(direct.open(m_server.url()));
        std::vector<std::pair<QByteArray, QByteArray>> entries;
        entries.reserve(2'100);
        for (int i = 0; i < 2'000; ++i)
            entries.emplace_back("/text/" + QByteArray::number(10'000 + i),
                                 QByteArray("host=db ").repeated(25));
        const QByteArray random = noise(1'000'000);
        for (qsizetype i = 0; i < 100; ++i)
            entries.emplace_back("/noise/" + QByteArray::number(i), random.mid(i * 10'000, 10'000));
        QVERIFY(direct.put(entries));
    }

    /// Passes with and without gzip in the server.
    void aServerIsAskedForGzipUntilItRefuses()
    {
        const SlowLink link(m_server.port(), 100, 20);
        StoreFixture fixture;
        QVERIFY(openRemote(fixture, link));
        int refused = 0;
        const QObject context;
        connect(&fixture.network(), &NetworkAccess::operationFinished, &context,
                [&refused](const Operation &operation) { refused += operation.error ? 1 : 0; });
        const auto bytesOfListing = [&] {
            const qint64 before = link.tell()[u"down"].toInteger();
            const auto listing = fixture.store().list({.range = KeyRange::prefix("/text/")});
            const bool isWhole = completes(*listing) && listing->pending().size() == 2'000 &&
                                 listing->pending().value(1'999) == QByteArray("host=db ").repeated(25);
            return isWhole ? link.tell()[u"down"].toInteger() - before : -1;
        };
        const qint64 first = bytesOfListing();
        QVERIFY(first > 0 && bytesOfListing() > 0);
        fixture.network().setAllowsCompression(false);
        const qint64 plain = bytesOfListing();
        qInfo() << "bytes:" << first << "and without compression:" << plain;
        QVERIFY(plain > 400'000);
        QCOMPARE(refused, first < plain / 5 ? 0 : 1);
    }

    void gzipIsUsedBothWaysOnceAServerHasIt()
    {
        ScriptedHttp2Server server;
        etcdserverpb::RangeResponse response;
        response.add_kvs()->set_value(std::string(200'000, 'v'));
        server.onRequestEnded = [&](int number) {
            if (server.request(number).header("grpc-encoding") != "gzip")
                return server.answer(number, {});
            server.respond(
                number,
                {{":status", "200"}, {"content-type", "application/grpc"}, {"grpc-encoding", "gzip"}});
            server.send(number, compressedFrame(grpcFrame(response)));
            server.sendTrailers(number, {{"grpc-status", "0"}});
        };
        const SlowLink link(server.port(), 100, 20);
        StoreFixture fixture;
        GrpcChannel channel(fixture.network(), link.url());
        for (int read = 0; read < 20 && !channel.linkSpeed().isRemote; ++read)
            (void)fixture.wait(
                channel.call<etcdserverpb::StatusResponse>(methods::status, etcdserverpb::StatusRequest()));
        const auto range = [&](bool isBulk) {
            etcdserverpb::RangeRequest request;
            request.set_key(std::string(5'000, 'k'));
            CallOptions options;
            options.isBulk = isBulk;
            const auto answer =
                fixture.wait(channel.call<etcdserverpb::RangeResponse>(methods::range, request, options));
            return answer && *answer && (*answer)->SerializeAsString() == response.SerializeAsString();
        };
        const auto lastRequest = [&server] { return server.request(server.requestCount() - 1); };

        QVERIFY(!range(false)); // a small read does not risk a refusal
        QVERIFY(range(true));
        QVERIFY(lastRequest().body.size() > 5'000);
        QVERIFY(range(false));
        QVERIFY(lastRequest().body.startsWith('\1') && lastRequest().body.size() < 200);
        QCOMPARE(lastRequest().header("grpc-timeout"), QByteArray());
    }

    void aLongReadOutlastsItsDeadline_data()
    {
        QTest::addColumn<bool>("isGateway");
        QTest::newRow("gRPC") << false;
        QTest::newRow("gateway") << true;
    }

    void aLongReadOutlastsItsDeadline()
    {
        QFETCH(const bool, isGateway);
        const SlowLink link(m_server.port(), 100, isGateway ? 1.6 : 1.2); // over 6 s
        StoreFixture fixture;
        QVERIFY(openRemote(fixture, link, isGateway ? Transport::Gateway : Transport::Grpc));
        const auto listing = fixture.store().list({.range = KeyRange::prefix("/noise/"), .deadline = 5'000});
        QVERIFY(completes(*listing));
        QCOMPARE(listing->pending().size(), 100);
    }

    void aClickPassesABulkRead()
    {
        const SlowLink link(m_server.port(), 300, 2);
        StoreFixture fixture;
        QVERIFY(openRemote(fixture, link));
        const auto listing = fixture.store().list({.range = KeyRange::prefix("/noise/")});
        QTRY_VERIFY_WITH_TIMEOUT(listing->pending().size() >= 20, patience);
        QVERIFY(fixture.network().isBusy());
        const qsizetype before = listing->pending().size();
        qsizetype passed = -1; // values of 10 KB; without flow control, all the others
        Call<ReadResult> click = fixture.store().get("/text/10000");
        click.then(this, [&](const Result<ReadResult> &read) {
            passed = read && read->entry ? listing->pending().size() - before : 100;
        });
        QTRY_VERIFY_WITH_TIMEOUT(passed >= 0, patience);
        qInfo() << "the click waited for" << passed * 10 << "KB; one round trip carries 75 KB";
        QVERIFY(before + passed < 100);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestSlowTransport, QCoreApplication)
#include "tst_slowtransport.moc"
