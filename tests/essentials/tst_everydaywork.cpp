// SPDX-License-Identifier: Apache-2.0
#include "tests/support/etcdserver.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/coordination/locks/locksworkspace.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The live tree, an edit, a TTL and a lock in the window, on both APIs of a real etcd. The other client and
/// the judge is etcdctl in v3, and curl in v2. The window stands still while they run.
class TestEverydayWork : public QObject, ChangesFixture
{
    Q_OBJECT

    static constexpr int wholeTtl = 600;

    [[nodiscard]] bool isV2() const { return settings.api == Profile::ApiChoice::V2; }

    QJsonObject v2Node(const QByteArray &key, const QByteArray &options = {}) const
    {
        QProcess curl;
        curl.startCommand(QString::fromUtf8("curl -s --noproxy * " + options + ' ' + server->endpoint() +
                                            "/v2/keys" + key));
        curl.waitForFinished();
        return QJsonDocument::fromJson(curl.readAllStandardOutput())[u"node"].toObject();
    }
    void put(const QByteArray &key, const QByteArray &value) const
    {
        if (isV2())
            v2Node(key, "-X PUT -d value=" + value);
        else
            ctl("put " + key + ' ' + value);
    }
    void putWithTtl(const QByteArray &key) const
    {
        if (isV2())
            v2Node(key, "-X PUT -d value=1&ttl=" + QByteArray::number(wholeTtl));
        else
            leaseWithKeys(*server, wholeTtl, {key});
    }
    void remove(const QByteArray &key) const
    {
        if (isV2())
            v2Node(key, "-X DELETE");
        else
            ctl("del " + key);
    }
    [[nodiscard]] QByteArray stored(const QByteArray &key) const
    {
        return isV2() ? v2Node(key)[u"value"].toString().toUtf8()
                      : ctl("get --print-value-only " + key).trimmed();
    }
    [[nodiscard]] int secondsLeft(const QByteArray &key) const
    {
        if (isV2())
            return v2Node(key)[u"ttl"].toInt();
        const QByteArray lease = QByteArray::number(field(key, "Lease"), 16);
        return QJsonDocument::fromJson(ctl("lease timetolive -w json " + lease))[u"ttl"].toInt();
    }
    [[nodiscard]] qsizetype contenders(const QByteArray &lock) const
    {
        return isV2() ? v2Node("/_locks/" + lock)[u"nodes"].toArray().size()
                      : ctl("get --prefix --keys-only " + lock + '/').count(lock);
    }
    [[nodiscard]] bool treeShows(const QString &name) const
    {
        const QAbstractItemModel *const model = w->part<QAbstractItemView>("keyTree")->model();
        const Qt::MatchFlags anywhere = Qt::MatchEndsWith | Qt::MatchRecursive;
        return !model->match(model->index(0, 0), Qt::DisplayRole, name, 1, anywhere).isEmpty();
    }

private slots:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("v2");
        QTest::newRow("v3") << false;
        QTest::newRow("v2") << true;
    }
    void init()
    {
        QFETCH_GLOBAL(const bool, v2);
        if (v2 && !EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2 ? v2Options().arguments : QStringList());
        settings.api = v2 ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
    }
    void cleanup() { end(); }

    void theTreeFollowsAnotherClient()
    {
        put("/first", "1");
        open();
        ETCDSCOPE_SOON(w->has("keyTree") && treeShows(u"first"_s));
        put("/second", "2");
        remove("/first");
        ETCDSCOPE_SOON(treeShows(u"second"_s) && !treeShows(u"first"_s));
    }

    void aSaveDoesNotOverwriteWhatWasWrittenMeanwhile()
    {
        put("/k", "base");
        open();
        QVERIFY(edit("/k", "mine") && w->trigger("keys.save"));
        ETCDSCOPE_SOON(w->has("saveConfirm") && w->part("saveConfirm")->isEnabled());
        put("/k", "theirs"); // the window has not heard of this when it saves
        QVERIFY(w->click("saveConfirm") && w->says("resolveCause", "Another client changed this key"));
        QVERIFY(w->says("resolveStatus", "1 unresolved"));
        QCOMPARE(stored("/k"), "theirs");

        QVERIFY(w->click("resolveMine") && w->click("resolveSave") && w->click("saveConfirm"));
        ETCDSCOPE_SOON(stored("/k") == "mine");
    }

    void aRefreshRestoresTheWholeTtl()
    {
        putWithTtl("/k");
        open();
        QVERIFY(goTo("/k") && w->says("timeToLiveLeft", "Expires in 9 min") && w->click("timeToLiveOpen"));
        ETCDSCOPE_SOON(secondsLeft("/k") <= wholeTtl - 4);
        QElapsedTimer sinceRefresh;
        sinceRefresh.start();
        QVERIFY(w->click("timeToLiveRefresh") && w->says("timeToLiveNote", "Refreshed"));
        const int left = secondsLeft("/k");
        QVERIFY(sinceRefresh.elapsed() / 1'000 >= wholeTtl - left - 1);
    }

    void aLockIsAcquiredAndReleased()
    {
        open({locksWorkspace()});
        QVERIFY(w->trigger("view.locks") && w->trigger("locks.acquire") &&
                w->type("acquireName", "nightly") && w->click("acquireConfirm"));
        QVERIFY(w->says("lockClaims", "This window holds the lock."));
        QCOMPARE(contenders("nightly"), 1);
        QVERIFY(w->trigger("locks.release") && w->says("lockFacts", "Not held."));
        QCOMPARE(contenders("nightly"), 0);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestEverydayWork, QApplication)
#include "tst_everydaywork.moc"
