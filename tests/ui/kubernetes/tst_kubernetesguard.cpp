// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/foreachcall.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/transferfixture.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/messagebar.h"

#include <QApplication>
#include <QDateTime>
#include <QProcess>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Every command asks before it writes what a Kubernetes API server owns.
class TestKubernetesGuard : public QObject, TransferFixture
{
    Q_OBJECT

    const QByteArray web = "/registry/services/specs/shop/web";
    const QByteArray service = testing::protobufObject("Service", "shop", "web");

    void store(const QByteArray &key, const QByteArray &value) const { server->etcdctl({"put", key}, value); }
    [[nodiscard]] bool exists(const QByteArray &key) const { return field(key, "Version") > 0; }
    [[nodiscard]] bool asks(const QByteArray &text) const { return w->says("writeQuestion", text); }
    [[nodiscard]] bool goOn() const { return w->click("writeConfirm"); }
    [[nodiscard]] bool decline() const { return w->click("writeCancel"); }
    /// The bar tells of a choice, not of a failure.
    [[nodiscard]] bool saysDeclined(const char *bar) const
    {
        return w->says(bar, "anceled") && !w->says(bar, "Nothing was written") &&
               w->part<MessageBar>(bar)->severity() == Severity::Note;
    }
    [[nodiscard]] qint64 revision() const { return field("/", "Revision"); }
    [[nodiscard]] bool rename(const char *action, const QByteArray &key, const QByteArray &name) const
    {
        return goTo(key) && w->trigger(action) && w->type("renameName", name) && w->confirm("rename");
    }
    [[nodiscard]] bool runTransaction(const QByteArray &text) const
    {
        if (!w->part("txnText") &&
            !(w->trigger("view.changes") && w->trigger("changes.transaction") && w->click("txnAsText")))
            return false;
        w->part("txnText")->setProperty("plainText", QString::fromUtf8(text));
        const auto isValidated = [this] {
            return w->part("txnAskConfirm") || w->part("writeConfirm") || w->part("txnOutcome");
        };
        return w->click("txnRun") && QTest::qWaitFor(isValidated, 30'000) &&
               (!w->part("txnAskConfirm") || w->confirm("txnAsk", text.contains("--prefix")));
    }

private slots:
    void init()
    {
        begin();
        settings.name = u"source"_s;
        store(web, service);
    }
    void cleanup() { end(); }

    void aDuplicateAndItsUndoAreAskedAbout()
    {
        open();
        QVERIFY(rename("keys.duplicate", web, web + '2'));
        QVERIFY(asks("web2 (Service shop/web)\nThe name inside") && asks("also with Undo"));
        QVERIFY(decline() && saysDeclined("bulkRunMessage"));
        QVERIFY(!exists(web + '2') && keys().journal().runs().empty());
        QVERIFY(w->click("bulkRunAction") && asks("web2") && goOn());
        ETCDSCOPE_SOON(exists(web + '2') && w->says("status.offer", "Undo"));
        QVERIFY(w->click("status.offer") && asks("announces the original") && asks("the same bytes"));
        QVERIFY(exists(web + '2') && goOn());
        ETCDSCOPE_SOON(!exists(web + '2'));
    }

    void theUndoOfARenamingDeletesFirst()
    {
        open();
        QVERIFY(rename("keys.rename", web, web + '2') && asks("web2") && goOn());
        ETCDSCOPE_SOON(!exists(web) && w->says("status.offer", "Undo"));
        const qint64 renamedAt = revision();
        QVERIFY(w->click("status.offer"));
        ETCDSCOPE_SOON(keys().stage().find(web));
        keys().apply().start(StageApply::Manner::AtOnce);
        ETCDSCOPE_SOON(exists(web));
        QProcess watch;
        watch.start(u"etcdctl"_s, {u"--endpoints"_s, server->url().toString(), u"watch"_s, u"--prefix"_s,
                                   u"/registry/"_s, u"--rev"_s, QString::number(renamedAt + 1)});
        QByteArray events;
        while (!(events.contains("PUT") && events.contains("DELETE")) && watch.waitForReadyRead())
            events += watch.readAll();
        watch.kill();
        watch.waitForFinished();
        QVERIFY2(events.startsWith("DELETE") && events.contains("PUT"), events.constData());
    }

    void aRedoAsksLikeTheFirstWrite()
    {
        const QByteArray secret = "/registry/secrets/shop/db";
        store(secret, "k8s:enc:aesgcm:v1:key2:\xff\x01");
        open();
        QVERIFY(rename("keys.duplicate", secret, secret + '2') && asks("decrypted only") && goOn());
        ETCDSCOPE_SOON(exists(secret + '2') && w->says("status.offer", "Undo"));
        QVERIFY(w->click("status.offer"));
        ETCDSCOPE_SOON(!exists(secret + '2') && w->says("status.offer", "Redo"));
        QVERIFY(w->click("status.offer") && asks("decrypted only") && decline());
        ETCDSCOPE_SOON(keys().writer().writesUnderWay() == 0);
        QVERIFY(!exists(secret + '2') && !keys().stage().find(secret + '2'));
    }

    void aBuiltInResourceNeedsNoNeighbours()
    {
        open();
        keys().writer().start(Write::create("/registry/events/shop/note", "hello"));
        QVERIFY(asks("note\nThe new value is not an object") && decline());
    }

    void theLeaseOfEventsIsReused()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/mine"});
        server->etcdctl({"put", "--lease", QByteArray::number(lease, 16), "/registry/events/shop/e"},
                        testing::protobufObject("Event", "shop", "e"));
        open({leasesWorkspace()});
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/mine") &&
                w->trigger("leases.revoke") && w->confirm("revoke") && asks("new Events may fail") &&
                decline());
    }

    void aCopyAsksAgainAboutWorseHarm()
    {
        openTransfer();
        putMany();
        put({{"/many/0/shop/a", testing::storedWidget("a")}, {"/many/z/shop/b", testing::storedWidget("c")}});
        QVERIFY(preview("source", "/many/", "/new/") && startCopy() && asks("/new/0/shop/a") && goOn());
        QVERIFY(asks("The name inside") && decline() && saysDeclined("copyMessage"));
        QVERIFY(!w->says("copyMessage", "could not") && !exists("/new/z/shop/b"));
    }

    void enterNeverConfirms()
    {
        open();
        const auto ask = [this] {
            keys().writer().start(Write::remove(entry(web)));
            return asks("announces the object as deleted");
        };
        for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Escape}) {
            QVERIFY(ask());
            QTest::keyClick(w->part("writeQuestion")->focusWidget(), key);
            ETCDSCOPE_SOON(keys().writer().writesUnderWay() == 0);
            QVERIFY(exists(web));
        }
        QVERIFY(ask());
        QWidget *const confirm = w->part("writeConfirm");
        confirm->setFocus();
        QTest::keyClick(confirm, Qt::Key_Return);
        QTest::keyClick(confirm, Qt::Key_Enter, Qt::KeypadModifier);
        QVERIFY(w->has("writeQuestion") && exists(web));
        QTest::keyClick(confirm, Qt::Key_Space);
        ETCDSCOPE_SOON(!exists(web));
    }

    void anEncryptedSecretCannotMove()
    {
        store("/k/saved/shop/db", "k8s:enc:aesgcm:v1:key2:\xff\x01");
        open();
        QVERIFY(rename("keys.rename", "/k/saved/shop/db", "/k/saved/shop/other"));
        QVERIFY(asks("other (encrypted with aesgcm)\nThis is not the usual") &&
                asks("uses it.\nThis value can be decrypted only") &&
                asks("uses it.\nIf the API server can decrypt"));
        QVERIFY(decline() && saysDeclined("bulkRunMessage") && exists("/k/saved/shop/db"));
    }

    void theLeaseOfATimeToLiveIsGrantedAfterTheAnswer()
    {
        open();
        QVERIFY(goTo(web) && w->click("timeToLiveOpen") && w->type("timeToLiveField", "1 h") &&
                w->click("timeToLiveSet") && asks("etcd deletes the object"));
        QVERIFY(ctl("lease list").startsWith("found 0"));
        QVERIFY(decline() && saysDeclined("timeToLiveMessage"));
        QVERIFY(w->trigger("keys.setTimeToLive") && w->click("timeToLiveSet") &&
                asks("etcd deletes the object") && goOn());
        ETCDSCOPE_SOON(field(web, "Lease") > 0);
        QVERIFY(w->trigger("keys.setTimeToLive") && w->click("timeToLiveRemove") &&
                asks("no longer expires") && goOn());
        ETCDSCOPE_SOON(field(web, "Lease") == 0);
    }

    void attachingAndRevoking()
    {
        const qint64 lease = leaseWithKeys(*server, 600, {"/mine"});
        open({leasesWorkspace()});
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/mine") &&
                w->trigger("leases.attach") && w->type("attachField", web) && w->click("attachConfirm") &&
                asks("etcd deletes") && decline() && saysDeclined("leasesMessage"));
        QVERIFY(w->trigger("leases.attach") && w->type("attachField", web) && w->click("attachConfirm") &&
                asks("etcd deletes") && goOn());
        ETCDSCOPE_SOON(field(web, "Lease") == lease);
        QVERIFY(w->trigger("leases.revoke") && w->confirm("revoke") && asks("(Service shop/web)") &&
                decline());
        QVERIFY(saysDeclined("leasesMessage") && exists(web));
        QVERIFY(w->trigger("leases.revoke") && w->confirm("revoke") && asks("as deleted") && goOn());
        ETCDSCOPE_SOON(!exists(web));
    }

    void aRevocationIsCheckedBeyondItsFirstKeys_data()
    {
        QTest::addColumn<int>("count");
        QTest::addColumn<int>("valueSize");
        QTest::addColumn<bool>("isUndoable");
        QTest::newRow("many keys") << 600 << 1 << true;
        QTest::newRow("too large to keep") << 68 << 1'000'000 << false;
    }
    void aRevocationIsCheckedBeyondItsFirstKeys()
    {
        QFETCH(const int, count);
        QFETCH(const int, valueSize);
        QFETCH(const bool, isUndoable);
        const qint64 lease = leaseWithKeys(*server, 600, {"/mine"});
        server->etcdctl({"put", "--lease", QByteArray::number(lease, 16), web}, service);
        open({leasesWorkspace()});
        QVERIFY(awaited(forEachCall(size_t(count), 4, &keys(), [&](size_t i) {
            Transaction write;
            write.success.emplace_back(PutStep{"/plain/" + QByteArray::number(i), QByteArray(valueSize, 'x'),
                                               LeaseChoice::of(lease)});
            return withoutValue(keys().store().commit(write));
        })));
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/mine") && w->trigger("leases.revoke"));
        QVERIFY(w->says("revokeFacts", "This deletes"));
        QVERIFY(isUndoable ? !w->says("revokeFacts", "undone")
                           : w->says("revokeFacts", "cannot be fully undone"));
        QVERIFY(w->confirm("revoke", w->part("revokeTyped") != nullptr) && asks("(Service shop/web)") &&
                decline());
        QVERIFY(exists(web));
    }

    void aFolderIsAskedAboutOnce()
    {
        open({transferWorkspace()});
        std::vector<SampleKey> widgets;
        widgets.reserve(300);
        for (int i = 0; i < 300; ++i)
            widgets.push_back(
                {"/w/shop/" + QByteArray::number(i), testing::storedWidget(QByteArray::number(i))});
        put(widgets);
        ETCDSCOPE_SOON(keys().feed().changesSeen() >= 300);
        QVERIFY(goTo("/w/") && w->trigger("keys.delete") && w->confirm("bulkDelete", true));
        QVERIFY(asks("/w/shop/0 (Widget shop/0) and 299 more") && exists("/w/shop/0") && goOn());
        ETCDSCOPE_SOON(w->part("bulkRunUndo"));
        QVERIFY(contentsOf(*server, "/w/").empty());
        QVERIFY(w->click("bulkRunUndo") && apply());
        QCOMPARE(contentsOf(*server, "/w/").size(), 300u);
    }

    void runsWithoutValuesAreJudgedBySamples()
    {
        open({transferWorkspace()});
        std::vector<SampleKey> others;
        others.reserve(1'000);
        for (int i = 0; i < 1'000; ++i)
            others.push_back({"/app/" + QByteArray::number(i) + "/key", "value"});
        put(others);
        BulkPreview preview(keys().store(), BulkScope({BulkPart::directory("/", '/')}), BulkKind::Delete,
                            100);
        preview.start();
        ETCDSCOPE_SOON(preview.state() == BulkPreview::State::Ready);
        QVERIFY(!preview.plan()->hasValues());
        const BulkRun *const run = keys().bulk().remove(preview.plan());
        QVERIFY(asks("(Service shop/web)") && asks("there may be more") && decline());
        ETCDSCOPE_SOON(!run->isActive());
        QCOMPARE(contentsOf(*server).size(), 1'001u);
    }

    void ownKeysManifestsAndBrokenObjectsPass()
    {
        store("/registry/mine/a", "1");
        store("/deploy/widget",
              testing::storedWidget("a").replace("\"uid\"", "\"resourceVersion\":\"7\",\"uid\""));
        store(web + "-broken", service + '\n');
        open();
        QVERIFY(save("/registry/mine/a", "2") && goTo("/deploy/widget"));
        ETCDSCOPE_SOON(textOf("valueReader").contains("\"size\": 3"));
        QVERIFY(!w->has("noteUnlock") && !w->part<CodeEditor>("valueReader")->isReadOnly());
        for (const QByteArray &key : {"/deploy/widget"_ba, QByteArray(web + "-broken")}) {
            QVERIFY(goTo(key) && w->trigger("keys.delete") && w->confirm("bulkDelete"));
            ETCDSCOPE_SOON(!exists(key));
        }
    }

    void theEditorLocksByContentInEveryFormat()
    {
        store("/w/shop/a", testing::storedWidget("a"));
        open();
        QVERIFY(goTo("/w/shop/a") && w->click("valueFormat") && w->pick("JSON") &&
                w->says("valueNote", "bypasses the Kubernetes API server"));
        QVERIFY(w->part<CodeEditor>("valueReader")->isReadOnly() && w->click("noteUnlock"));
        ETCDSCOPE_SOON(!w->part<CodeEditor>("valueReader")->isReadOnly());
    }

    void aNewValueAmongObjectsIsAskedAbout()
    {
        open();
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", web + "2") &&
                w->type("newKeyValueText", "hello") && w->click("newKeyCreate") &&
                asks("web2\nThe new value is not an object") && decline() && saysDeclined("newKeyMessage"));
        ETCDSCOPE_SOON(keys().writer().writesUnderWay() == 0);
        QVERIFY(!exists(web + '2'));
    }

    void applyAsksForAllButUndo()
    {
        store("/w/shop/a", testing::storedWidget("a"));
        open();
        const quint64 run = keys().writer().start(Write::remove(entry("/w/shop/a")));
        QVERIFY(asks("Widget") && goOn());
        ETCDSCOPE_SOON(keys().writer().writesUnderWay() == 0);
        const SharedChange undo = sharedChange({Write::create("/w/shop/a", testing::storedWidget("a")), run});
        (void)keys().pending().add({undo});
        putOnStage(keys(), {Write::save(entry(web), "text")});
        QVERIFY(startApply() && asks("The new value is not an object") &&
                !w->says("writeQuestion", "Widget"));
        QVERIFY(decline() && saysDeclined("changesMessage"));
        QCOMPARE(keys().stage().counts().changes, 2);
        putOnStage(keys(), {Write::save(entry(web), service), Write::create("/mine", "1")});
        QVERIFY(apply() && exists("/w/shop/a") && exists("/mine"));
    }

    void restoringAnOldRevision()
    {
        ctl("del " + web);
        store("/registry/a", "1");
        open();
        QVERIFY(goTo("/registry/") && w->trigger("keys.travel") && w->type("travelRevision", "2\r") &&
                w->says("travelTitle", "revision 2") && w->click("travelRestore") && w->click("restoreAll") &&
                w->click("restoreKeys") && w->click("restoreStage"));
        ETCDSCOPE_SOON(keys().stage().find(web));
        keys().apply().start(StageApply::Manner::AtOnce);
        QVERIFY(asks("serves the object without validating") && goOn());
        ETCDSCOPE_SOON(exists(web));
    }

    void aCopyOfSeveralPartsAsksOnce()
    {
        openTransfer();
        putMany();
        put({{"/many/0/shop/a", testing::storedWidget("a")}, {"/many/z/shop/b", testing::storedWidget("b")}});
        QVERIFY(preview("source", "/many/", "/new/") && startCopy());
        QVERIFY(asks("/new/0/shop/a (Widget shop/a)") && asks("there may be more") && decline());
        QVERIFY(saysDeclined("copyMessage") && contentsOf(*server, "/new/").empty());
        QVERIFY(w->click("copyResume") && asks("Widget") && goOn() && w->says("copyMessage", "Copied"));
        QCOMPARE(contentsOf(*server, "/new/").size(), 3'002u);
    }

    void importingOverAnObject()
    {
        files.emplace();
        openTransfer();
        QVERIFY(exportAll("all"));
        store(web, "broken");
        QVERIFY(previewImport("all") && w->says("copyEffect", "1 key(s) conflict") &&
                w->choose("copyExisting", "Overwrite al") && startCopy());
        QVERIFY(asks("serves the change without validating") && !w->says("writeQuestion", "may be more"));
        QVERIFY(goOn() && w->says("copyMessage", "Imported"));
        QCOMPARE(entry(web).value, service);
    }

    void stoppingWithdrawsTheQuestion()
    {
        open();
        QVERIFY(rename("keys.duplicate", web, web + '2') && asks("web2"));
        keys().bulk().current()->stop();
        ETCDSCOPE_SOON(!w->part("writeQuestion") && !keys().bulk().isBusy());
        keys().bulk().current()->resume();
        QVERIFY(asks("web2"));
        w.reset();
        QVERIFY(!exists(web + '2'));
    }

    void aTransactionIsJudgedInAllBranches()
    {
        fill(1'200);
        open();
        const qint64 before = revision();
        for (const QByteArray &text : QByteArrayList{"\nput " + web + " text", "\nput /a 1\n\ndel " + web,
                                                     "\ndel --prefix /", "\ntxn {\n\ndel " + web + "\n}"}) {
            QVERIFY2(runTransaction(text) && asks("(Service shop/web)") && decline(), text.constData());
            QVERIFY(saysDeclined("txnOutcome"));
        }
        QCOMPARE(revision(), before);
        QVERIFY(runTransaction("\ndel --prefix /many/\nget " + web) && w->says("txnOutcome", "It ran"));
        QVERIFY(runTransaction("\ndel " + web) && asks("as deleted") && goOn());
        ETCDSCOPE_SOON(!exists(web));
    }

    void aLeaderThatStopsRenewingLeavesHeld()
    {
        open({locksWorkspace()});
        const auto renew = [this](int seconds) {
            store("/registry/leases/kube-system/scheduler",
                  "{\"kind\":\"Lease\",\"apiVersion\":\"coordination.k8s.io/"
                  "v1\",\"spec\":{\"holderIdentity\":\"cp2\","
                  "\"leaseDurationSeconds\":" +
                      QByteArray::number(seconds) + ",\"renewTime\":\"" +
                      QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs).toLatin1() + "\"}}");
        };
        const auto has = [this](const QByteArray &group) { return w->lists("locksList", group); };
        QVERIFY(w->trigger("view.locks"));
        renew(2);
        ETCDSCOPE_SOON(has("Expired") && !has("Held"));
        renew(600);
        ETCDSCOPE_SOON(has("Held") && !has("Expired"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestKubernetesGuard, QApplication)
#include "tst_kubernetesguard.moc"
