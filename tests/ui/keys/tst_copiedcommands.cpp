// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/maintenance/maintenanceplan.h"
#include "core/commands/quoting.h"
#include "core/commands/shellcommand.h"
#include "core/edit/writes/stage/changeset.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/window/transferfixture.h"
#include "ui/cluster/page/maintenance/plantext.h"
#include "ui/window/requests/operationtext.h"

#include <QApplication>
#include <QClipboard>
#include <QPlainTextEdit>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What the window copies runs in `sh` with the real etcdctl, for a user who has signed in. The shell's
/// variables are those for another cluster.
class TestCopiedCommands : public QObject, TransferFixture
{
    Q_OBJECT

    /// Returns what the shell has printed, after "failed" or "warned" if it has.
    QByteArray shell(const QString &text, const QStringList &variables = {}) const
    {
        QProcess process;
        process.start(u"env"_s, QStringList{u"ETCDCTL_ENDPOINTS="_s + other->url().toString(),
                                            u"ETCDCTL_API=2"_s, u"ETCDCTL_USER=stranger:guess"_s,
                                            u"ETCDCTL_PASSWORD=rootpw"_s, u"ETCDCTL_COMMAND_TIMEOUT=20s"_s} +
                                    variables + QStringList{u"sh"_s, u"-c"_s, text});
        const bool hasEnded =
            QTest::qWaitFor([&] { return process.state() == QProcess::NotRunning; }, 60'000);
        const QByteArray complaint = process.readAllStandardError();
        return (!hasEnded || process.exitCode() != 0 ? "failed " + complaint
                : complaint.contains("unrecognized") ? "warned " + complaint
                                                     : QByteArray()) +
               process.readAllStandardOutput();
    }
    QByteArray pasted(const QString &text) const
    {
        return shell(text, {u"ETCDCTL_CACERT=/missing"_s, u"ETCDCTL_CERT=/missing"_s,
                            u"ETCDCTL_KEY=/missing"_s, u"ETCDCTL_AUTH_JWT_TOKEN=x"_s})
            .simplified();
    }
    QString copiedBy(const char *action) const
    {
        QGuiApplication::clipboard()->clear();
        const auto text = [] { return QGuiApplication::clipboard()->text(); };
        return w->trigger(action) && QTest::qWaitFor([&] { return !text().isEmpty(); }, 30'000) ? text()
                                                                                                : u"false"_s;
    }
    QByteArray asRoot(const QByteArray &words) const
    {
        return ctl("--user=root:rootpw " + words).simplified();
    }

private slots:
    void initTestCase()
    {
        beginBoth();
        server->etcdctl({"put", "/binary"}, "a\0b"_ba);
        ctl("put /leased 1 --lease=" + QByteArray::number(leaseWithKeys(*server, 600, {"/plain"}), 16));
        QVERIFY(EtcdAccounts(*server).enable());
        settings.login = {u"root"_s, u"rootpw"_s};
        openTransfer();
    }
    void cleanup() { QCOMPARE(other->etcdctl({"get", "--prefix", "/"}), ""); }
    void cleanupTestCase() { end(); }

    void ofKeys()
    {
        QVERIFY(goTo("/binary"));
        const QString put = copiedBy("keys.copyPut");
        const QString get = copiedBy("keys.copyGet");
        QCOMPARE(pasted(copiedBy("keys.copyDelete")), "1");
        QCOMPARE(pasted(put), "OK");
        QCOMPARE(pasted(get), "/binary a\0b"_ba);
    }

    void ofTheScriptExport()
    {
        const QByteArray before = asRoot("get --prefix /");
        QVERIFY(exportAll("script", "etcdctl"));
        asRoot("del --prefix /");
        QCOMPARE(shell(u"sh "_s + shellWord(path("script")),
                       {u"ETCDCTL_ENDPOINTS="_s + server->url().toString(), u"ETCDCTL_USER=root"_s,
                        u"ETCDCTL_WRITE_OUT=json"_s}),
                 "");
        QCOMPARE(asRoot("get --prefix /"), before);
    }

    void ofATransaction()
    {
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.transaction") && w->click("txnAsText"));
        w->part<QPlainTextEdit>("txnText")->setPlainText(
            u"ver(\"/t\") = \"0\"\n\nput /t 1\ndel --range /x /y\n"_s);
        QVERIFY(pasted(copiedBy("txnCopyCommand")).startsWith("SUCCESS"));
        QCOMPARE(asRoot("get /t"), "/t 1");
    }

    void ofTheLog()
    {
        Session &session = w->view->session();
        std::optional<Operation> write;
        const QObject listener;
        connect(&session.network(), &NetworkAccess::operationFinished, &listener,
                [&](const Operation &operation) {
                    if (operation.mutates)
                        write = operation;
                });
        ChangeSet changes(keys());
        changes.add({Write::create("/log/a", "1"), Write::create("/log/b", "2")});
        changes.apply().start(StageApply::Manner::AtOnce);
        QTRY_VERIFY(write);
        asRoot("del --prefix /log/");
        QVERIFY(pasted(commandsOf(session)(*write).value_or(u"false"_s)).startsWith("SUCCESS"));
        QCOMPARE(asRoot("get --prefix /log/"), "/log/a 1 /log/b 2");
        Operation revocation;
        revocation.method = "etcdserverpb.Lease/LeaseRevoke";
        revocation.lease = asRoot("lease grant 600").split(' ').value(1).toLongLong(nullptr, 16);
        QVERIFY(pasted(commandsOf(session)(revocation).value_or(u"false"_s)).endsWith("revoked"));
    }

    void ofMaintenance()
    {
        using enum MaintenanceStep::Kind;
        ClusterState state;
        state.members.emplace_back().member.id = 1;
        state.members.back().endpoint = server->url();
        state.members.back().now[Figure::Quota] = 2e9;
        const MaintenancePlan plan{{{Compact}, {Defragment, 1}}, {2}};
        const QByteArray said = pasted(PlanText::commands(plan, state, etcdctlAccess(w->view->session())));
        QVERIFY2(said.startsWith("compacted revision 2 Finished defragmenting"), said.constData());

        // A repeated compaction is no failure, but every other error stops the commands.
        state.members.back().reach = MemberState::Reach::Answers;
        const auto recover = [&](qint64 revision) {
            return pasted(u"{ %1\n} 2>&1 || echo stopped"_s.arg(PlanText::commands(
                MaintenancePlan::recovery(state, {revision}), state, etcdctlAccess(w->view->session()))));
        };
        QCOMPARE(recover(2).count("Finished defragmenting"), 1);
        state.members.back().now[Figure::Quota] = qQNaN(); // a missing QUOTA_BYTES is no reason to compact
        QCOMPARE(recover(2).count("Finished defragmenting"), 1);
        state.members.back().now[Figure::Quota] = 1'000;
        QVERIFY(recover(2).endsWith("so the alarm stays. stopped"));
        QVERIFY(recover(1'000'000).endsWith("is a future revision stopped"));
    }

    /// This variable overrules --endpoints. It is only looked at here, because etcdctl would ask DNS.
    void discoveryAndTheApiVariable()
    {
        QFile program(path("etcdctl"));
        QVERIFY(program.open(QIODevice::WriteOnly) &&
                program.setPermissions(QFile::ReadOwner | QFile::ExeOwner));
        program.write("#!/bin/sh\necho \"$ETCDCTL_DISCOVERY_SRV|$ETCDCTL_API\"\n");
        program.close();
        const QStringList variables{u"ETCDCTL_DISCOVERY_SRV=x"_s,
                                    u"PATH=%1:%2"_s.arg(files->path(), qEnvironmentVariable("PATH"))};
        EtcdctlAccess access = etcdctlAccess(w->view->session());
        QCOMPARE(shell(*etcdctlGet("a", access), variables), "|\n");
        access.needsApiVariable = true;
        QCOMPARE(shell(*etcdctlGet("a", access), variables), "|3\n");
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCopiedCommands, QApplication)
#include "tst_copiedcommands.moc"
