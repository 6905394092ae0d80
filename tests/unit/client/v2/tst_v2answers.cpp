// SPDX-License-Identifier: Apache-2.0
//
// Answers of servers that cannot be had here any more.
#include "core/client/v2/serverapi.h"
#include "core/client/v2/v2access.h"
#include "tests/support/testclass.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace etcdscope;

namespace {

Accounts listed(const char *answer)
{
    Accounts accounts;
    V2Access::takeListed(accounts, QJsonDocument::fromJson(answer).object());
    return accounts;
}

} // namespace

class TestV2Answers : public QObject
{
    Q_OBJECT

private slots:
    void users();
    void roles();
    void versions_data();
    void versions();
};

void TestV2Answers::users()
{
    QVERIFY(listed(R"({"users":null})").users.empty());
    // 2.2 and before.
    const auto names = listed(R"({"users":["alice","root"]})").users;
    QCOMPARE(names.size(), size_t(2));
    QVERIFY(names.contains("alice"));
    const auto users =
        listed(
            R"({"users":[{"user":"a","roles":[{"role":"r","permissions":{"kv":{"read":["/*"],"write":null}}}]},)"
            R"({"user":"b","roles":null},{"user":"c","roles":["r","s"]}]})")
            .users;
    QCOMPARE(users.at("a"), QByteArrayList{"r"});
    QVERIFY(users.at("b").isEmpty());
    QCOMPARE(users.at("c"), QByteArrayList({"r", "s"}));
}

void TestV2Answers::roles()
{
    QVERIFY(listed(R"({"roles":null})").roles.empty());
    QVERIFY(listed(R"({"roles":["guest"]})").roles.contains("guest"));
    const auto roles =
        listed(R"({"roles":[{"role":"r","permissions":{"kv":{"read":["/a*"],"write":null}}}]})").roles;
    QVERIFY(roles.at("r") == PermissionList({{.range = KeyRange::prefix("/a"), .reads = true}}));
}

void TestV2Answers::versions_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QString>("server");
    QTest::addColumn<bool>("canRefresh"); // since 2.3
    QTest::newRow("3.4") << QByteArray(R"({"etcdserver":"3.4.23","etcdcluster":"3.4.0"})")
                         << QStringLiteral("3.4.23") << true;
    QTest::newRow("2.3") << QByteArray(R"({"etcdserver":"2.3.0","etcdcluster":"not_decided"})")
                         << QStringLiteral("2.3.0") << true;
    QTest::newRow("2.10") << QByteArray(R"({"etcdserver":"2.10.0"})") << QStringLiteral("2.10.0") << true;
    QTest::newRow("2.2") << QByteArray(R"({"etcdserver":"2.2.5","etcdcluster":"2.2.0"})")
                         << QStringLiteral("2.2.5") << false;
    QTest::newRow("2.0") << QByteArray(R"({"releaseVersion":"2.0.13","internalVersion":"2"})")
                         << QStringLiteral("2.0.13") << false;
    QTest::newRow("0.4") << QByteArray("etcd 0.4.9\n") << QStringLiteral("0.4.9") << false;
}

void TestV2Answers::versions()
{
    QFETCH(QByteArray, body);
    const v2::ServerVersion version = v2::versionOf(body);
    QTEST(version.server, "server");
    QTEST(version.isAtLeast(2, 3), "canRefresh");
    QVERIFY(version.cluster != QLatin1String("not_decided"));
}

ETCDSCOPE_TEST_MAIN(TestV2Answers, QCoreApplication)
#include "tst_v2answers.moc"
