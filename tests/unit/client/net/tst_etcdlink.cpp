// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/etcdlink.h"
#include "tests/support/testclass.h"

#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;
using Fault = EtcdLink::Fault;

class TestEtcdLink : public QObject
{
    Q_OBJECT

private slots:
    void saysWhereItLeads_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("endpoints");
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("prefix");
        const auto row = [](const char *text, const char *endpoints, const QByteArray &key,
                            const QByteArray &prefix) {
            QTest::newRow(text) << QString::fromLatin1(text) << QString::fromLatin1(endpoints) << key
                                << prefix;
        };
        row("etcd://10.0.0.4:2379", "http://10.0.0.4:2379", {}, {});
        row("etcd://host", "http://host:2379", {}, {});
        row("ETCDS://a:1,b:2/", "https://a:1 https://b:2", {}, {});
        row("etcds://a:1/k?endpoints=b:2,c", "https://a:1 https://b:2 https://c:2379", "k", {});
        row("etcd://[::1]:2379/app/x", "http://[::1]:2379", "app/x", {});
        row("etcd://h//app/x", "http://h:2379", "/app/x", {});
        row("etcd://h/%2Fapp%2fx%00%FF", "http://h:2379", QByteArray("/app/x\0\xff", 8), {});
        row("etcds://h?prefix=/app/", "https://h:2379", {}, "/app/");
        row("etcd://h/?prefix=a%26b%3D", "http://h:2379", {}, "a&b=");
        row("etcd://h/mail@home", "http://h:2379", "mail@home", {});
    }
    void saysWhereItLeads()
    {
        QFETCH(const QString, text);
        QVERIFY(EtcdLink::isLink(text));
        const auto link = EtcdLink::parse(text);
        QVERIFY(link);
        QStringList urls;
        for (const QUrl &url : link->endpoints.urls())
            urls += url.toString();
        QTEST(urls.join(u' '), "endpoints");
        QTEST(link->key.value_or(QByteArray()), "key");
        QTEST(link->prefix, "prefix");
        QCOMPARE(link->isSecure(), text.startsWith(QStringLiteral("etcds"), Qt::CaseInsensitive));
    }

    void isRefused_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<Fault>("why");
        const auto row = [](const char *text, Fault why) {
            QTest::newRow(text) << QString::fromLatin1(text) << why;
        };
        row("etcd://root:hunter2@h/x", Fault::Secret);
        row("etcd://hunter2@h", Fault::Secret);
        row("etcd://h1,root:hunter2@h2/", Fault::Secret);
        row("etcd://h?endpoints=root:hunter2%40h2", Fault::Secret);
        row("etcds://h?endpoints=http://h2", Fault::Hosts);
        row("etcd://h?endpoints=", Fault::Hosts);
        row("etcd:h", Fault::Scheme);
        row("http://h", Fault::Scheme);
        row("etcd://", Fault::Hosts);
        row("etcd:///key", Fault::Hosts);
        row("etcd://h:99999/", Fault::Hosts);
        row("etcd://h/a#b", Fault::Fragment);
        row("etcd://h/a%2", Fault::Encoding);
        row("etcd://h/a%zz", Fault::Encoding);
        row("etcd://h?prefix=%", Fault::Encoding);
        row("etcd://h?value=1", Fault::Query);
        row("etcd://h?prefix=a&put=b", Fault::Query);
        row("etcd://h?prefix=a&prefix=b", Fault::Query);
        row("etcd://h?prefix", Fault::Query);
        row("etcd://h?api=v4", Fault::Query);
        row("etcd://h?base-path=/a/../b", Fault::Query);
        row("etcd://h?version-prefix=v2", Fault::Query);
        row("etcd://h/a?prefix=b", Fault::KeyAndPrefix);
    }
    void isRefused()
    {
        QFETCH(const QString, text);
        QFETCH(const Fault, why);
        Fault fault = Fault::TooLong;
        QVERIFY(!EtcdLink::parse(text, &fault));
        QCOMPARE(int(fault), int(why));
    }
    void isWrittenAsPeopleWriteIt()
    {
        for (const char *text :
             {"etcd://h:2379//app/key", "etcds://a:1?endpoints=%5B::1%5D:2,c:3&prefix=/app/",
              "etcd://h:1/a%2F..%2Fb",
              "etcd://h:4001//a%20b?api=v2&base-path=/etcd&version-prefix=/old&via=bastion"})
            QCOMPARE(EtcdLink::parse(QLatin1String(text))->toString(), QLatin1String(text));
    }
    void anyLinkIsReadAsItWasWritten()
    {
        const QStringList hosts =
            QStringLiteral("a a.b:1 10.0.0.4:443 [::1]:80 [fe80::1%eth0] bücher.example").split(u' ');
        const QStringList paths = QStringLiteral(",,/etcd,/a%20b/c&d=e,/ü").split(u',');
        for (int seed = 0; seed < 2'000 * std::max(1, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS"));
             ++seed) {
            QRandomGenerator random(testSeed(seed));
            const auto pick = [&random](const auto &list) { return list.at(random.bounded(list.size())); };
            QByteArray bytes;
            for (int left = 1 + random.bounded(12); left > 0; --left)
                bytes += random.bounded(2) ? char(random.bounded(256)) : pick(QByteArray("//..%?#&=@+ ,"));
            const QString scheme = random.bounded(2) ? QStringLiteral("https://") : QStringLiteral("http://");
            EtcdLink link;
            link.endpoints = *EndpointSet::parse({scheme + pick(hosts), scheme + pick(hosts)});
            (random.bounded(2) ? link.key.emplace() : link.prefix) = bytes;
            link.isV2 = random.bounded(2);
            link.basePath = pick(paths);
            link.versionPrefix = pick(paths);
            link.via = pick(paths);
            const QString text = link.toString();
            QVERIFY2(QUrl(text, QUrl::StrictMode).isValid(), qPrintable(text));
            const auto read = EtcdLink::parse(text);
            QVERIFY2(read && read->endpoints.urls() == link.endpoints.urls() && read->key == link.key &&
                         read->prefix == link.prefix && read->isV2 == link.isV2 &&
                         read->basePath == link.basePath && read->versionPrefix == link.versionPrefix &&
                         read->via == link.via,
                     qPrintable(text));
        }
    }
    void endlessOnesAreNotRead()
    {
        Fault fault = Fault::Scheme;
        QVERIFY(!EtcdLink::parse(QStringLiteral("etcd://h/") + QString(100'000, u'x'), &fault));
        QCOMPARE(int(fault), int(Fault::TooLong));
    }
};

ETCDSCOPE_TEST_MAIN(TestEtcdLink, QCoreApplication)
#include "tst_etcdlink.moc"
