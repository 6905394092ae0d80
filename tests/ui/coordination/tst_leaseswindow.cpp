// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/openkey.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/coordination/leases/leasetext.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/text/storetext.h"
#include "ui/workspace/fields/typedtext.h"

#include <QAction>
#include <QApplication>
#include <QByteArrayList>
#include <QClipboard>
#include <QComboBox>
#include <QDate>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QGuiApplication>
#include <QMouseEvent>
#include <QStyle>
#include <QTest>
#include <QTime>

#include <array>
#include <memory>
#include <optional>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Times to live, leases and the locks of v3 in the window of a real cluster. etcdctl says what has happened.
class TestLeasesWindow : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase() { QVERIFY(m_server.start()); }
    void init()
    {
        m_server.etcdctl({"del", "--prefix", ""});
        open({});
    }
    void cleanup() { w.reset(); }

    void aTimeOfDayIsATimeToLive()
    {
        const QDateTime now(QDate(2030, 1, 15), QTime(14, 0));
        QCOMPARE(readDeadline(u"at 14:30"_s, now), 1'800);
        QCOMPARE(readDeadline(u"13:59:59"_s, now), 86'399);
        QCOMPARE(readDeadline(u"2030-01-16 15:00"_s, now), 90'000);
        QCOMPARE(readDeadline(u"16.1.2030, 15:00"_s, now), 90'000);
        QCOMPARE(readDeadline(u"2030/1/16 15：00"_s, now), 90'000);
        QVERIFY(!readDeadline(u"02/03/2030 15:00"_s, now));
        for (const QString &wrong : {u"2030-01-15 13:00"_s, u"25:00"_s, u"2030-02-30 10:00"_s, u"soon"_s})
            QVERIFY(!readDeadline(wrong, now));
    }

    void theEndOfATimeToLiveIsShownBeforeItIsUsed()
    {
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "/long") &&
                w->type("newKeyTimeToLive", "00:10:00"));
        ETCDSCOPE_SOON(w->says("newKeyTimeToLive.note", "expires in 10 min"));
        w->view->findChild<QComboBox *>(u"newKeyTimeToLive"_s)->setEditText(u"9,000,000,000"_s);
        ETCDSCOPE_SOON(w->says("newKeyTimeToLive.note", "expires in 104166 d 16 h"));
        QVERIFY(w->click("newKeyCreate"));
        ETCDSCOPE_SOON(w->says("timeToLiveLeft", "Expires in 104166 d"));
    }

    void aNewKeyExpires()
    {
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "/new") &&
                w->type("newKeyTimeToLive", "10 min") && w->click("newKeyCreate"));
        ETCDSCOPE_SOON(w->says("timeToLiveLeft", "Expires in 9 min"));
        QVERIFY(leaseReport(m_server, leaseOf("/new")).contains("TTL(600s)"));
        const QRect editor = w->part("valueEditor")->geometry();
        QVERIFY(!w->has("timeToLiveField") && w->click("timeToLiveOpen"));
        ETCDSCOPE_SOON(w->says("timeToLiveNewExpiry", "New expiry"));
        QCOMPARE(w->part("valueEditor")->geometry(), editor);
        QVERIFY(w->click("timeToLiveRefresh"));
        ETCDSCOPE_SOON(w->says("timeToLiveNote", "Refreshed to 10 min"));
        QVERIFY(w->click("timeToLiveKeep"));
        const Leases &leases = *w->view->session().firstLink()->leases();
        QVERIFY(leases.isKeptAlive(leaseOf("/new")));
        QTest::keyClick(w->part("timeToLiveKeep"), Qt::Key_Escape);
        QVERIFY(!w->has("timeToLivePopover") && w->says("timeToLiveOpen", "Keeping Alive"));

        m_server.etcdctl({"put", "/plain", "1"});
        goTo("/plain");
        ETCDSCOPE_SOON(!leases.isKeptAlive(leaseOf("/new")));
        QVERIFY(w->click("timeToLiveOpen") && w->type("timeToLiveField", "soon"));
        ETCDSCOPE_SOON(w->says("timeToLiveProblem", "not a valid TTL"));
        QVERIFY(w->type("timeToLiveField", "1,5 min") && !w->has("timeToLiveProblem") &&
                w->click("timeToLiveSet"));
        ETCDSCOPE_SOON(leaseOf("/plain") > 0);
        QVERIFY(w->click("timeToLiveRemove"));
        ETCDSCOPE_SOON(w->says("timeToLiveOpen", "no TTL") && !w->part("timeToLiveLeft"));
        QCOMPARE(leaseOf("/plain"), 0);
        QCOMPARE(m_server.etcdctl({"get", "/plain"}), "/plain\n1\n");
    }

    void severalLeasesAreCopiedWithTheirIds()
    {
        const qint64 first = leaseWithKeys(m_server, 600, {"/copied/a"});
        const qint64 second = leaseWithKeys(m_server, 600, {"/copied/b"});
        QVERIFY(w->trigger("view.leases"));
        QVERIFY(w->type("leasesFilter", "/copied/"));
        ETCDSCOPE_SOON(w->lists("leasesList", "/copied/b"));
        QVERIFY(w->select("leasesList", "/copied/a"));
        QTest::keyClick(w->part("leasesList"), Qt::Key_Down, Qt::ShiftModifier);
        QGuiApplication::clipboard()->clear();
        QTest::keySequence(w->part("leasesList"), QKeySequence::Copy);
        ETCDSCOPE_SOON(!QGuiApplication::clipboard()->text().isEmpty());
        QStringList rows = QGuiApplication::clipboard()->text().split(u'\n');
        for (QString &row : rows)
            row = row.section(u'\t', 0, 1);
        QCOMPARE(rows,
                 QStringList({leaseText(first) + u"\t/copied/a"_s, leaseText(second) + u"\t/copied/b"_s}));
    }

    void aNarrowWindowLeadsBackFromALeaseToTheList()
    {
        leaseWithKeys(m_server, 600, {"/narrow"});
        w->window.resize(683, 700);
        QVERIFY(w->trigger("view.leases"));
        QVERIFY(w->select("leasesList", "/narrow"));
        QVERIFY(!w->part("leasesBack"));
        QTest::keyClick(w->part("leasesList"), Qt::Key_Return);
        ETCDSCOPE_SOON(!w->part("leasesList"));
        QVERIFY(w->click("leasesBack"));
        ETCDSCOPE_SOON(w->part("leasesList"));
    }

    void oneKeyOfALeaseChangesOrAllDo()
    {
        const qint64 shared = leaseWithKeys(m_server, 600, {"/a", "/b", "/c"});
        openTimeToLive("/a");
        ETCDSCOPE_SOON(w->says("leaseOthers", "2 other key"));
        QVERIFY(w->type("timeToLiveField", "1 h") && w->click("timeToLiveSet"));
        ETCDSCOPE_SOON(w->says("leaseOthers", "No other key"));
        QVERIFY(leaseReport(m_server, leaseOf("/a")).contains("TTL(3600s)"));
        QCOMPARE(leaseOf("/b"), shared);

        openTimeToLive("/b");
        ETCDSCOPE_SOON(w->says("leaseOthers", "1 other key"));
        w->part<QComboBox>("leaseScope")->setCurrentIndex(1);
        QVERIFY(w->type("timeToLiveField", "2 h") && w->click("timeToLiveSet"));
        ETCDSCOPE_SOON(w->says("timeToLiveNote", "2 key"));
        QCOMPARE(leaseOf("/b"), leaseOf("/c"));
        QVERIFY(leaseReport(m_server, leaseOf("/c")).contains("TTL(7200s)"));
    }

    void aLeaseIsGrantedFilledAndHeld()
    {
        m_server.etcdctl({"put", "/key", "1"});
        QVERIFY(w->trigger("view.leases") && w->trigger("leases.grant") && w->type("grantId", "abc") &&
                w->click("grantKeep") && w->click("grantConfirm"));
        ETCDSCOPE_SOON(w->lists("leasesList", "0000000000000abc", "this window"));
        QVERIFY(w->trigger("leases.attach") && w->type("attachField", "/typo") && w->click("attachConfirm"));
        ETCDSCOPE_SOON(w->says("leasesMessage", "does not exist"));
        QVERIFY(w->type("attachField", "/key") && w->click("attachConfirm") &&
                w->select("leaseKeys", "/key"));
        QCOMPARE(leaseOf("/key"), 0xabc);
        QCOMPARE(namelessWidgets(w->window) + misnamedButtons(w->window), QString());
        QVERIFY(w->trigger("leases.detach"));
        ETCDSCOPE_SOON(leaseOf("/key") == 0);

        w->window.close();
        QVERIFY(w->says("unsaved", "1 lease") && w->click("unsaved.keep") && w->trigger("leases.letGo"));
        QVERIFY(w->window.close());
    }

    void aLeaseChangeInProductionAsks()
    {
        const qint64 lease = leaseWithKeys(m_server, 600, {"/key"});
        open({}, Environment::Kind::Production);
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", QByteArray::number(lease, 16)) &&
                w->select("leaseKeys", "/key") && w->trigger("leases.detach"));
        ETCDSCOPE_SOON(w->part("writeQuestion"));
        QCOMPARE(leaseOf("/key"), lease);
        QVERIFY(w->click("writeConfirm"));
        ETCDSCOPE_SOON(leaseOf("/key") == 0);
    }

    void revokingShowsAllKeysAndTheyCanComeBack()
    {
        const qint64 id = leaseWithKeys(m_server, 600, {"/app/a", "/app/needle", "/far/b"});
        leaseWithKeys(m_server, 600, {"/app/other"});
        open({"/app/"});
        QVERIFY(w->trigger("view.leases") && w->type("leasesFilter", "NEEDLE") &&
                w->select("leasesList", "/app/a"));
        QCOMPARE(w->row("leasesList", "/app/other"), "");
        ETCDSCOPE_SOON(w->lists("leasesList", "/app/a", "no renewal seen yet"));
        QVERIFY(!w->lists("leasesList", "/app/a", "nobody"));
        QVERIFY(w->trigger("leases.revoke"));
        ETCDSCOPE_SOON(w->says("revokeFacts", "includes 1 key"));
        QVERIFY(w->lists("revokeKeys", "/far/b", "of /far/b"));
        m_server.etcdctl({"put", "--lease=" + QByteArray::number(id, 16), "/late", "x"});
        QVERIFY(w->click("revokeConfirm"));
        ETCDSCOPE_SOON(w->says("leasesMessage", "more keys") && w->says("revokeFacts", "4 key"));
        QVERIFY(w->click("revokeConfirm"));
        ETCDSCOPE_SOON(w->lists("leasesList", "revoked", "4 key"));
        QCOMPARE(leaseOf("/far/b"), -1);

        QVERIFY(w->trigger("leases.putBack") && w->click("putBackConfirm"));
        ETCDSCOPE_SOON(leaseOf("/far/b") > 0);
        QCOMPARE(m_server.etcdctl({"get", "/far/b", "--print-value-only"}), "of /far/b\n");
    }

    void aLockLeadsToItsKeyAndCanFence()
    {
        OtherClient holder(m_server, "lock /jöb\"");
        QVERIFY(holder.says("\n"));
        const QByteArray key = holder.output().trimmed();
        m_server.etcdctl({"put", "--lease=" + key.split('/').last(), "/agents/agent-3", "x"});
        ETCDSCOPE_SOON(w->view->session().firstLink()->keys().index().keyCount() == 2);
        goTo(key);
        QVERIFY(w->click("keyLockLink"));
        ETCDSCOPE_SOON(w->says("lockFacts", "Held by agent-3"));
        QVERIFY(w->lists("locksList", "agent-3", "etcd lock"));
        QVERIFY(w->trigger("locks.copyCompare"));
        const QByteArray fenced = QGuiApplication::clipboard()->text().toUtf8() + "\n\nput /guarded 1\n\n\n";
        QVERIFY(m_server.etcdctl({"txn"}, fenced).startsWith("SUCCESS"));

        QVERIFY(w->trigger("locks.join") && w->click("acquireConfirm") &&
                w->select("locksList", "1 waiting"));
        ETCDSCOPE_SOON(w->says("lockClaims", "is waiting"));
        QVERIFY(w->trigger("locks.break"));
        QVERIFY(w->says("breakFacts", "revokes") && w->says("breakFacts", "Next in queue: this window"));
        QVERIFY(w->select("breakKeys", "/agents/agent-3") && w->confirm("break"));
        ETCDSCOPE_SOON(w->says("lockClaims", "holds the lock") && leaseOf("/agents/agent-3") == -1);
        QVERIFY(m_server.etcdctl({"txn"}, fenced).startsWith("FAILURE"));

        w->view->session().setReadOnly(true);
        QVERIFY(w->click("locks.releaseButton"));
        ETCDSCOPE_SOON(w->says("lockFacts", "Not held"));
    }

    void aWaiterThatWouldNotNoticeStaysInTheQueue_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::newRow("election") << "elect /job candidate"_ba;
        QTest::newRow("lock") << "lock /job"_ba;
    }
    void aWaiterThatWouldNotNoticeStaysInTheQueue()
    {
        QFETCH(const QByteArray, command);
        std::array<std::optional<OtherClient>, 3> clients;
        for (size_t i = 0; i < clients.size(); ++i) {
            clients[i].emplace(m_server, command);
            ETCDSCOPE_SOON(
                size_t(m_server.etcdctl({"get", "--prefix", "--keys-only", "/job/"}).count("/job/")) > i);
        }
        QVERIFY(w->trigger("view.locks") && w->select("locksList", "/job") && w->lists("lockQueue", "3|"));
        QVERIFY(w->select("lockQueue", "waiting since") && w->says("lockAdvice", "Stop its process"));
        QVERIFY(!w->view->findChild<QAction *>(u"locks.break"_s)->isEnabled() &&
                !w->part("locks.breakButton"));

        clients[0]->send(SIGINT);
        QVERIFY(clients[1]->says("/job/"));
        QCOMPARE(clients[2]->output(), "");
    }

    void aRemovedHolderNotices_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::newRow("election") << "elect /job candidate"_ba;
        QTest::newRow("lock") << "lock --ttl=10 /job"_ba;
    }
    void aRemovedHolderNotices()
    {
        QFETCH(const QByteArray, command);
        OtherClient holder(m_server, command);
        QVERIFY(holder.says("/job/"));
        QVERIFY(w->trigger("view.locks") && w->select("locksList", "/job") && w->trigger("locks.break"));
        QVERIFY(w->says("breakLeaseFacts", "no other keys") && w->confirm("break"));
        // A candidate of etcdctl renews its lease every 20 seconds.
        QTRY_VERIFY_WITH_TIMEOUT(holder.output().contains("session expired"), 90'000);
    }

    void breakingALockRevokesNoKeyThatWasNotShown()
    {
        const QByteArray lease = holdLock("/job");
        QVERIFY(w->trigger("locks.break") && w->says("breakLeaseFacts", "no other keys"));
        m_server.etcdctl({"put", "--lease=" + lease, "/late", "1"});
        QVERIFY(w->confirm("break") && w->click("lockRevokeAgain") && w->select("revokeKeys", "/late"));
        QVERIFY(leaseOf("/late") > 0);
    }

    void aLeaseThatWaitsIsNotRevoked()
    {
        const QByteArray lease = holdLock("/job");
        QVERIFY(w->trigger("locks.break") && w->says("breakLeaseFacts", "no other keys"));
        m_server.etcdctl({"del", "/job/" + lease}); // the holder releases the lock, and waits for it again
        const QByteArray next = QByteArray::number(leaseWithKeys(m_server, 600, {}), 16);
        for (const QByteArray &id : {next, lease})
            m_server.etcdctl({"put", "--lease=" + id, "/job/" + id, ""});
        QVERIFY(w->confirm("break") && w->has("lockBreakAgain"));
        QVERIFY(leaseOf("/job/" + lease) > 0);

        m_server.etcdctl({"put", "--lease=" + lease, "/other/" + lease, ""});
        QVERIFY(w->select("locksList", "/other") && w->says("lockAdvice", "also waits in another queue"));
        QVERIFY(!w->view->findChild<QAction *>(u"locks.break"_s)->isEnabled());
    }

    void hiddenKeysDoNotTakeTheKeyboard()
    {
        QVERIFY(w->trigger("keys.goto"));
        QTest::keyClicks(w->window.focusWidget(), u"/ghost\r"_s);
        ETCDSCOPE_SOON(w->says("keyNotice", "does not exist"));
        QVERIFY(w->trigger("view.locks") && w->trigger("locks.filter"));
        m_server.etcdctl({"put", "/ghost", "v"});
        ETCDSCOPE_SOON(w->view->session().firstLink()->keys().index().find("/ghost"));
        QCOMPARE(w->window.focusWidget(), w->part("locksFilter"));
        QVERIFY(w->trigger("view.keys"));
        ETCDSCOPE_SOON(w->view->findChild<KeysWorkspace *>()->current().current());
    }

    void tabReachesTheButtonsOfASheet()
    {
        QVERIFY(w->trigger("view.leases") && w->trigger("leases.grant"));
        const int platform = w->window.style()->styleHint(QStyle::SH_DialogButtonLayout);
        const bool cancelIsLast =
            platform == QDialogButtonBox::WinLayout || platform == QDialogButtonBox::KdeLayout;
        const char *const left = cancelIsLast ? "grantConfirm" : "grantCancel";
        const char *const right = cancelIsLast ? "grantCancel" : "grantConfirm";
        QTRY_VERIFY(w->part(left) && w->part(left)->x() < w->part(right)->x());
        for (const char *next : {"grantId", "grantKeep", left, right}) {
            QTest::keyClick(w->window.focusWidget(), Qt::Key_Tab);
            QCOMPARE(w->window.focusWidget(), w->part(next));
        }
    }

    void endedLeasesComeAfterLiveOnes()
    {
        const qint64 ending = leaseWithKeys(m_server, 600, {"/order/a"});
        leaseWithKeys(m_server, 600, {"/order/b"});
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/order/a"));
        const auto *const list = w->part<QAbstractItemView>("leasesList");
        const auto rowOf = [&](const QByteArray &key) {
            return w->select("leasesList", key) ? list->currentIndex().row() : -1;
        };
        QVERIFY(rowOf("/order/a") < rowOf("/order/b"));
        m_server.etcdctl({"lease", "revoke", QByteArray::number(ending, 16)});
        ETCDSCOPE_SOON(w->lists("leasesList", "Recently ended"));
        QVERIFY(rowOf("/order/a") > rowOf("/order/b"));
    }

    void revokingAsksInACompactCard()
    {
        leaseWithKeys(m_server, 600, {"/card/a", "/card/b"});
        QVERIFY(w->trigger("view.leases") && w->select("leasesList", "/card/a") &&
                w->trigger("leases.revoke") && w->select("revokeKeys", "/card/b"));
        const auto topOf = [this](const char *name) {
            return w->part(name)->mapTo(&w->window, QPoint()).y();
        };
        ETCDSCOPE_SOON(topOf("revokeKeys") > topOf("revokeTitle") &&
                       topOf("revokeConfirm") - topOf("revokeTitle") < w->window.height() / 3);
    }

    void aDoubleClickConfirmsNothing()
    {
        OtherClient holder(m_server, "lock /job");
        QVERIFY(w->trigger("view.locks") && w->select("locksList", "/job"));
        QCoreApplication::sendPostedEvents();
        const QWidget *const button = w->part("locks.breakButton");
        const QPoint place = button->mapTo(&w->window, QPoint(button->width() - 10, 10));
        QTest::mouseDClick(w->window.windowHandle(), Qt::LeftButton, {}, place);
        QVERIFY(w->has("breakConfirm"));

        // In a low window, the sheet's button appears under the pointer and gets the second click.
        QWidget *const confirm = w->part("breakConfirm");
        const QPoint middle = confirm->rect().center();
        QMouseEvent second(QEvent::MouseButtonDblClick, middle, confirm->mapToGlobal(middle), Qt::LeftButton,
                           Qt::LeftButton, {});
        QCoreApplication::sendEvent(confirm, &second);
        QTest::mouseRelease(confirm, Qt::LeftButton);
        QVERIFY(w->has("breakConfirm"));
    }

    void aKeyStaysOnALeaseThatMatters()
    {
        OtherClient holder(m_server, "lock /job");
        QVERIFY(w->trigger("view.locks") && w->select("locksList", "/job") && w->trigger("locks.showKey") &&
                w->click("timeToLiveOpen") && w->click("timeToLiveRemove"));
        QVERIFY(w->says("timeToLiveMessage", "Nothing was written"));
        leaseWithKeys(m_server, 600, {"/kept"});
        openTimeToLive("/kept");
        QVERIFY(w->click("timeToLiveKeep") && w->click("timeToLiveSet"));
        QVERIFY(w->says("timeToLiveMessage", "Stop the keep-alive"));
    }

    void aKubernetesLeaseIsOnlyShown()
    {
        const QByteArray object = "{'kind':'Lease','apiVersion':'coordination.k8s.io/"
                                  "v1','spec':{'holderIdentity':'master-2','leaseDurationSeconds':15,'"
                                  "renewTime':'2020-01-01T00:00:00Z'}}";
        m_server.etcdctl(
            {"put", "/registry/leases/kube-system/scheduler", QByteArray(object).replace('\'', '"')});
        QVERIFY(w->trigger("view.locks") && w->select("locksList", "master-2, not renewed for"));
        for (const QString &id : {u"locks.break"_s, u"locks.join"_s})
            QVERIFY(!w->view->findChild<QAction *>(id)->isEnabled());
    }

    void kubernetesLeasesAreListedBelowAnyPrefix()
    {
        const QByteArray object =
            "{'kind':'Lease','apiVersion':'coordination.k8s.io/v1','spec':{'holderIdentity':'of-%'}}";
        for (const QByteArray &prefix : QByteArrayList{"kubernetes.io", "tenant"})
            m_server.etcdctl({"put", '/' + prefix + "/leases/kube-system/scheduler",
                              QByteArray(object).replace('\'', '"').replace('%', prefix)});
        QVERIFY(w->trigger("view.locks") && w->select("locksList", "of-kubernetes.io") &&
                w->select("locksList", "of-tenant"));
    }

    void leasesOfKubernetesAreLabelledBelowAnyPrefix()
    {
        const auto purposeOf = [](const QByteArray &key) {
            KnownLease lease;
            lease.firstKey = key;
            return LeaseText::purpose(lease);
        };
        for (const QByteArray &prefix : QByteArrayList{"/registry/", "/kubernetes.io/", "/tenants/a/"}) {
            QCOMPARE(purposeOf(prefix + "events/shop/web.17a8b3c2d4e5f607"), u"Kubernetes events"_s);
            QCOMPARE(purposeOf(prefix + "masterleases/10.0.0.1"), u"a Kubernetes API server"_s);
        }
        QCOMPARE(purposeOf("/app/events/orders/7"), QString());
    }

    void locksOutOfSightAreNotCalledNobody()
    {
        OtherClient holder(m_server, "lock /far/job");
        QVERIFY(holder.says("\n"));
        open({"/app/"});
        QVERIFY(w->trigger("view.locks"));
        ETCDSCOPE_SOON(w->says("locksNothing", "No locks found so far") &&
                       w->says("locksDoubt", "only some v3 keys"));
        QVERIFY(w->click("locksPrefixLink") && w->type("locksPrefixes", "/far/\r") &&
                w->select("locksList", "/far/job"));
    }

private:
    void openTimeToLive(const QByteArray &key)
    {
        goTo(key);
        ETCDSCOPE_SOON(w->view->findChild<KeysWorkspace *>()->current().key() == key);
        QVERIFY(w->click("timeToLiveOpen"));
    }

    void open(const QByteArrayList &prefixes, Environment::Kind kind = Environment::Kind::Unspecified)
    {
        SessionSettings settings = sessionOn(QString::fromLatin1(m_server.endpoint()))->settings();
        settings.prefixes = prefixes;
        settings.environment.kind = kind;
        w.reset();
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), leasesWorkspace(), locksWorkspace()},
                                           settings);
    }
    /// Writes the key of a holder, and selects its lock. Returns the lease in hexadecimal.
    QByteArray holdLock(const QByteArray &name)
    {
        QByteArray lease = QByteArray::number(leaseWithKeys(m_server, 600, {}), 16);
        m_server.etcdctl({"put", "--lease=" + lease, name + '/' + lease, ""});
        return w->trigger("view.locks") && w->select("locksList", name) ? lease : QByteArray();
    }
    void goTo(const QByteArray &key) { w->view->findChild<KeysWorkspace *>()->goToKey(key); }
    [[nodiscard]] qint64 leaseOf(const QByteArray &key) const { return fieldOfKey(m_server, key, "Lease"); }

    EtcdServer m_server;
    std::unique_ptr<DrivenWindow> w;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestLeasesWindow, QApplication)
#include "tst_leaseswindow.moc"
