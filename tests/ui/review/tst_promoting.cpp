// SPDX-License-Identifier: Apache-2.0
#include "core/preferences/preferences.h"
#include "tests/ui/window/transferfixture.h"

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Compare with ignore rules, between two clusters.
class TestPromoting : public QObject, TransferFixture
{
    Q_OBJECT

    [[nodiscard]] bool compare(const char *left, const char *right) const
    {
        return w->trigger("view.transfer") && w->click("transferDifferences") &&
               w->choose("leftPlace", left) && w->choose("rightPlace", right) && w->click("differencesStart");
    }

private slots:
    void init() { beginBoth(); }
    void cleanup() { end(); }

    void aPromotionLeavesWhatIsIgnored()
    {
        const QByteArray source = "{\"db\":\"db.stg\",\"password\":\"one\",\"replicas\":1,\"timeout\":30}";
        const QByteArray target = "{\"db\":\"db.prod\",\"password\":\"two\",\"replicas\":5,\"timeout\":10}";
        for (const auto &[key, value] : Contents{{"/stg/web", source}, {"/stg/token", "t"}, {"/leader", "a"}})
            server->etcdctl({"put", key}, value);
        for (const auto &[key, value] : Contents{{"/prod/web", target}, {"/leader", "b"}})
            other->etcdctl({"put", key}, value);
        openTransfer();
        openOther();
        keys().preferences().keepIn(path("preferences.ini"), false);
        QVERIFY(compare("source", "destination") && tells("differencesStatus", "1 different · 2 only left"));
        QVERIFY(!w->part("ignoreOn"));
        QVERIFY(w->type("ignoreKeys", "*/leader") && w->type("ignoreFields", "replicas") &&
                w->click("ignoreSecrets") && w->type("ignoreWords", "prod"));
        QVERIFY(tells("differencesStatus", "“prod” is not valid") && !w->part("differencesToRight"));
        QVERIFY(w->type("ignoreWords", "prod=stg"));
        QVERIFY(tells("differencesStatus", "1 different · 1 only left · 0 only right · 1 ignored"));
        QVERIFY(tells("differencesIgnored",
                      "1 key(s) by pattern, fields in 1 key(s), secrets in 1 key(s), words in 1"));
        QVERIFY(!w->part("differencesUnmatched"));
        QVERIFY(w->type("ignoreFields", "replica") &&
                tells("differencesUnmatched", "matched nothing in the keys that differ: replica."));
        QVERIFY(w->type("ignoreFields", "replicas") && tells("differencesIgnored", "fields in 1 key(s)"));
        QVERIFY(!w->part("differencesUnmatched"));

        QVERIFY(w->click("differencesStart") && w->select("differencesRows", "stg/web"));
        ETCDSCOPE_SOON(textOf("differencesValueRows").contains("timeout"));
        QVERIFY(!textOf("differencesValueRows").contains("db.stg"));
        QVERIFY(!w->part("differencesSideBySide")->isEnabled());
        w->part<QAbstractItemView>("differencesRows")->selectAll();
        QVERIFY(w->click("differencesToRight") &&
                tells("differencesMessage", "/prod/token: A secret has no"));
        QVERIFY(w->trigger("view.changes") && apply());
        QCOMPARE(contentsOf(*other),
                 (Contents{{"/prod/web", QByteArray(target).replace("10", "30")}, {"/leader", "b"}}));

        // The rules belong to the pair, in either order.
        ctl("del /stg/token");
        QVERIFY(compare("destination", "destination") && !w->part("ignoreOn"));
        QVERIFY(compare("destination", "source") && tells("differencesEmpty", "No differences") &&
                tells("differencesEmpty", "Ignored: 1 key(s) by pattern"));
        QVERIFY(w->click("ignoreOn") &&
                tells("differencesStatus", "1 different · 1 only left · 1 only right"));
        ETCDSCOPE_SOON(bytesOf("preferences.ini").contains("prod=stg"));
        QVERIFY(!bytesOf("preferences.ini").contains("db.stg"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestPromoting, QApplication)
#include "tst_promoting.moc"
