// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/support/window/transferfixture.h"
#include "ui/cluster/access/accessworkspace.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/watch/watchworkspace.h"

#include <QApplication>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// An asterisk at the end of a prefix, in every form that takes one.
class TestPrefixFields : public QObject, TransferFixture
{
    Q_OBJECT

private slots:
    void init()
    {
        begin();
        files.emplace();
        settings.name = u"source"_s;
        ctl("put /db/a one");
        ctl("put /star/*x one");
        ctl("put /star/y one");
    }
    void cleanup() { end(); }

    void watch()
    {
        open({watchWorkspace()});
        QVERIFY(w->trigger("view.watch"));
        QVERIFY(w->trigger("watch.new"));
        QVERIFY(w->type("watchKey", "/db/*"));
        QVERIFY(w->says("watchKey.note", treated));
        QVERIFY(w->choose("watchExtent", "Single key"));
        QVERIFY(!w->has("watchKey.note"));
        QVERIFY(w->choose("watchExtent", "Key prefix"));
        QVERIFY(w->confirm("newWatch"));
        QVERIFY(w->select("watchList", "watching"));
        ctl("put /db/b two");
        QVERIFY(w->select("eventTable", "/db/b"));
    }

    void grantAndCheck()
    {
        ctl("role add reader");
        open({accessWorkspace()});
        QVERIFY(w->trigger("view.access"));
        QVERIFY(w->select("accessList", "reader"));
        QVERIFY(w->trigger("access.permit"));
        QVERIFY(w->type("permissionKey", "/db/*"));
        QVERIFY(w->says("permissionKey.note", treated));
        QVERIFY(w->confirm("account"));
        QVERIFY(ctl("role get reader").contains("[/db/, /db0)"));

        QVERIFY(w->type("questionKey", "/db*"));
        QVERIFY(w->says("mayRead", "no"));
        QVERIFY(w->choose("questionExtent", "As Prefix"));
        QVERIFY(w->says("mayRead", "partly"));
        QVERIFY(w->says("questionKey.note", "Treated as"));
    }

    void aKeyThatIsNotLoadedKeepsTheAsterisk()
    {
        ctl("role add reader");
        settings.prefixes = {"/db/"};
        open({accessWorkspace()});
        QVERIFY(w->trigger("view.access"));
        QVERIFY(w->select("accessList", "reader"));
        QVERIFY(w->trigger("access.permit"));
        QVERIFY(w->type("permissionKey", "/star/*"));
        QVERIFY(w->says("permissionKey.note", "A key begins"));
        QVERIFY(w->confirm("account"));
        QVERIFY(ctl("role get reader").contains("(prefix /star/*)"));
    }

    void exportKeys_data()
    {
        QTest::addColumn<QByteArray>("typed");
        QTest::addColumn<QByteArray>("note");
        QTest::addColumn<QByteArray>("exported");
        QTest::newRow("wildcard") << "/db/*"_ba << QByteArray(treated) << "/db/a"_ba;
        QTest::newRow("two") << " /db/** "_ba << QByteArray(treated) << "/db/a"_ba;
        QTest::newRow("alone") << "*"_ba
                               << "all keys"_ba
                               << "/db/a /star/*x /star/y"_ba;
        QTest::newRow("real") << "/star/*"_ba
                              << "A key begins"_ba
                              << "/star/*x"_ba;
        QTest::newRow("escaped") << "/star/\\x2a"_ba << QByteArray() << "/star/*x"_ba;
    }
    void exportKeys()
    {
        QFETCH(const QByteArray, typed);
        QFETCH(const QByteArray, note);
        QFETCH(const QByteArray, exported);
        openTransfer();
        QVERIFY(w->trigger("view.transfer"));
        QVERIFY(w->type("exportPrefix", typed));
        QVERIFY(note.isEmpty() ? !w->has("exportPrefix.note") : w->says("exportPrefix.note", note));
        QVERIFY(exportAll("keys"));
        QByteArrayList names;
        for (const QByteArray &line : bytesOf("keys").trimmed().split('\n').mid(1))
            names += QJsonDocument::fromJson(line)[u"key"].toString().toUtf8();
        QCOMPARE(names.join(' '), exported);
    }

    void anExportRecordsWhatLiesOutsideTheScope()
    {
        settings.prefixes = {"/star/y"};
        openTransfer();
        QVERIFY(w->trigger("view.transfer"));
        QVERIFY(w->type("exportPrefix", "/star/"));
        QVERIFY(exportAll("part"));
        const QByteArray head = bytesOf("part").split('\n').first();
        QVERIFY2(head.contains("\"unread\":[[\"/star/\",\"/star/y\"],[\"/star/z\",\"/star0\"]]"),
                 head.constData());
    }

    void copyKeys()
    {
        openTransfer();
        QVERIFY(preview("source", "/db/*", "/copy/*"));
        QVERIFY(copy());
        QCOMPARE(ctl("get --prefix /copy").simplified(), "/copy/a one");
    }

    void replaceInKeys()
    {
        open();
        QVERIFY(w->trigger("keys.replaceInKeys"));
        QVERIFY(w->type("replacePrefix", "/db/*"));
        QVERIFY(w->says("replacePrefix.note", treated));
        QVERIFY(w->type("replaceText", "one"));
        QVERIFY(w->type("replaceWith", "two"));
        QVERIFY(w->click("replaceStage"));
        ETCDSCOPE_SOON(keys().stage().find("/db/a") != nullptr);
        QVERIFY(apply());
        QCOMPARE(all(), "/db/a two /star/*x one /star/y one");
    }

    /// The text of a transaction is etcdctl's, so the form must not widen its prefix.
    void transaction()
    {
        open();
        QVERIFY(w->trigger("view.changes"));
        QVERIFY(w->trigger("changes.transaction"));
        QVERIFY(w->click("txnAsText"));
        w->part("txnText")->setProperty("plainText", u"\ndel /db/* --prefix\n\n"_s);
        QVERIFY(w->click("txnAsForm"));
        QVERIFY(w->says("txnKey", "/db/\\x2a"));
        QVERIFY(w->type("txnKey", "/db/*"));
        QVERIFY(w->says("txnKey.note", treated));
        QVERIFY(w->click("txnAsText"));
        QVERIFY(textOf("txnText").contains("/db/"));
        QVERIFY(!textOf("txnText").contains('*'));
    }

    void locks()
    {
        OtherClient holder(*server, "lock /far/job");
        QVERIFY(holder.says("\n"));
        settings.prefixes = {"/db/"};
        open({locksWorkspace()});
        QVERIFY(w->trigger("view.locks"));
        QVERIFY(w->click("locksPrefixLink"));
        QVERIFY(w->type("locksPrefixes", "/near/ /far/*\r"));
        QVERIFY(w->says("locksPrefixes.note", "“/far/”"));
        QVERIFY(w->select("locksList", "/far/job"));
    }

private:
    static constexpr const char *treated = "Treated as the prefix “/db/”";
};

ETCDSCOPE_ETCD_TEST_MAIN(TestPrefixFields, QApplication)
#include "tst_prefixfields.moc"
