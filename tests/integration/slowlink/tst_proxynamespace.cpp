// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/sessionusage.h"
#include "core/connections/session/session.h"
#include "core/playground/loopbackports.h"
#include "tests/support/otherclient.h"

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Estimates usage through a real `etcd grpc-proxy`.
class TestProxyNamespace final : public QObject
{
    Q_OBJECT

private slots:
    void otherNamespacesAreNoHistory_data()
    {
        QTest::addColumn<bool>("hasNamespace");
        QTest::newRow("a namespace") << true;
        QTest::newRow("all keys") << false;
    }

    void otherNamespacesAreNoHistory()
    {
        QFETCH(const bool, hasNamespace);
        constexpr qint64 valueBytes = 200'000;
        EtcdServer server;
        QVERIFY(server.start());
        server.etcdctl({"put", "ours/k", "small"});
        for (int i = 0; i < 5; ++i)
            server.etcdctl({"put", "theirs/" + QByteArray::number(i)}, QByteArray(valueBytes, 'x'));

        const QTemporaryDir folder;
        const QString address = u"127.0.0.1:%1"_s.arg(freeLoopbackPorts(1).at(0));
        OtherClient proxy(u"etcd"_s, {u"grpc-proxy"_s, u"start"_s, u"--data-dir="_s + folder.path(),
                                      u"--endpoints="_s + server.url().authority(),
                                      u"--listen-addr="_s + address, u"--advertise-client-url="_s + address,
                                      hasNamespace ? u"--namespace=ours/"_s : u"--namespace="_s});
        SessionSettings settings;
        settings.endpoints.add(QUrl(u"http://"_s + address));
        settings.api = Profile::ApiChoice::V3;
        Session session(settings);
        session.open();
        ETCDSCOPE_SOON(session.firstLink() &&
                       session.firstLink()->keys().feed().state() == LiveFeed::State::Live);
        const StorePulse &pulse = session.firstLink()->pulse();
        ETCDSCOPE_SOON(pulse.status() && pulse.status()->databaseInUse > 5 * valueBytes);

        SessionUsage usage(session);
        usage.refresh();
        ETCDSCOPE_SOON(usage.unfilteredReport());
        const std::shared_ptr<const UsageReport> report = usage.unfilteredReport();
        QCOMPARE(report->total.keys, hasNamespace ? 1 : 6);
        QCOMPARE(report->isNamespaced, hasNamespace);
        QCOMPARE(report->isPartial, hasNamespace);
        QCOMPARE(report->compactionGain(report->at.value), 0);
        if (hasNamespace)
            QCOMPARE(usage.largestSpaceConsumer().kind, UsageCulprit::Kind::Uncounted);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestProxyNamespace, QCoreApplication)
#include "tst_proxynamespace.moc"
