// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"
#include "tests/support/askedquestion.h"
#include "tests/support/etcdserver.h"
#include "tests/support/testclass.h"
#include "tests/support/window/drivenwindow.h"
#include "tests/support/window/rafttrace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/transfer/transferworkspace.h"

#include <QApplication>
#include <QFileDialog>
#include <QTemporaryDir>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What the window says and asks about the v2 API.
class TestV2Window : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        QVERIFY(m_server.start());
        for (const char *key : {"a", "dir/b", "dir/c"})
            curlAt(m_server, "/v2/keys/"_ba + key, "-X PUT -d value=1");
    }

    void init()
    {
        w = std::make_unique<DrivenWindow>(
            std::vector{keysWorkspace(), clusterWorkspace(), transferWorkspace()},
            settingsAt(m_server.port()));
        ETCDSCOPE_SOON(w->says("status.reads", "v2 reads from one member"));
    }

    void cleanup() { w.reset(); }

    void quorumReadsAreAChoiceThatSaysItsCost()
    {
        const qint64 begin = committedEntries(m_server);
        QVERIFY(w->trigger("session.quorumReads"));
        QVERIFY(w->says("v2Question", "etcd 3.6 panics"));
        QVERIFY(w->click("v2Cancel"));
        QVERIFY(!w->view->findChild<QAction *>(u"session.quorumReads"_s)->isChecked());
        QTRY_VERIFY(!askedQuestion(w->window));
        QCOMPARE(committedEntries(m_server), begin);

        QVERIFY(w->trigger("session.quorumReads") && w->click("v2Confirm"));
        ETCDSCOPE_SOON(w->says("status.reads", "v2 quorum reads"));
        QTRY_VERIFY_WITH_TIMEOUT(committedEntries(m_server) > begin, 30'000);
        QVERIFY(requestsInWal(m_server, begin).value(0).startsWith(u"v2-get"));
        QVERIFY(w->trigger("session.quorumReads"));
        ETCDSCOPE_SOON(w->says("status.reads", "v2 reads from one member"));
    }

    void theFlagIsAChoiceToo()
    {
        const qint64 begin = committedEntries(m_server);
        const QStringList get{u"get"_s, u"/a"_s, u"--api=v2"_s, u"--endpoint"_s, m_server.url().toString()};
        QCOMPARE(outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM), get), "1\n");
        QCOMPARE(committedEntries(m_server), begin);
        QCOMPARE(outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM), get + QStringList{u"--quorum"_s}), "1\n");
        QCOMPARE(requestsInWal(m_server, begin), QStringList{u"v2-get /1/a"_s});
    }

    void aSnapshotSaysThatItLacksTheV2Keys()
    {
        const QTemporaryDir folder;
        QVERIFY(w->trigger("view.cluster") && w->trigger("maintenance.snapshot"));
        auto *const dialog = w->window.findChild<QFileDialog *>();
        QVERIFY(dialog);
        dialog->selectFile(folder.filePath(u"a.db"_s));
        QMetaObject::invokeMethod(dialog, "accept");
        ETCDSCOPE_SOON(w->says("snapshotTitle", "Snapshot saved"));
        QVERIFY(w->says("snapshotV2", "does not include the 3 v2 key"));
        QVERIFY(w->click("snapshotV2Link"));
        ETCDSCOPE_SOON(w->part("export") && w->says("export", "3 key"));
    }

private:
    EtcdServer m_server{v2Options()};
    std::unique_ptr<DrivenWindow> w;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestV2Window, QApplication)
#include "tst_v2window.moc"
