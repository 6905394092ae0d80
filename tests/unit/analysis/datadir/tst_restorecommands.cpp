// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/storedfiles.h"
#include "core/analysis/datadir/survivorcomparison.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/commands/restorecommands.h"
#include "tests/support/shareddata.h"
#include "tests/unit/analysis/datadir/pastedcommands.h"

#include <QRegularExpression>
#include <QSet>
#include <QStandardPaths>

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

class TestRestoreCommands : public QObject
{
    Q_OBJECT

    using Goal = RestoreTask::Goal;
    using Kind = RestoreStep::Kind;

    static std::vector<Member> threeMembers()
    {
        std::vector<Member> members;
        for (int i = 1; i <= 3; ++i) {
            members.push_back({quint64(0xa0 + i),
                               u"m%1"_s.arg(i),
                               {u"https://m%1.invalid:2380"_s.arg(i)},
                               {u"https://m%1.invalid:2379"_s.arg(i)}});
        }
        return members;
    }

    static std::vector<Member> membersOf(const EtcdServer &server)
    {
        std::vector<Member> members;
        for (const QString &line :
             QString::fromUtf8(server.etcdctl({"member", "list"})).trimmed().split(u'\n')) {
            const QStringList fields = line.split(u", "_s);
            members.push_back(
                {fields[0].toULongLong(nullptr, 16), fields.value(2), {fields.value(3)}, {fields.value(4)}});
        }
        std::ranges::sort(members, {}, &Member::name);
        return members;
    }

    static QByteArray versionOf(const EtcdServer &server)
    {
        return server.etcdctl({"endpoint", "status"}).split(',').value(2).trimmed();
    }

    static QString commandsOf(const RestoreTask &task, Installation installation,
                              std::optional<Kind> kind = {})
    {
        QStringList all;
        for (const RestoreStep &step : restoreSteps(task, installation)) {
            if (!kind || step.kind == kind)
                all += step.commands;
        }
        return all.join(u'\n');
    }

    /// Runs in `folder`, where `tools` are the only programs. Returns the output, or nothing after a failure.
    static std::optional<QByteArray> runWith(const QStringList &tools, const QString &commands,
                                             const QTemporaryDir &folder)
    {
        QDir().mkdir(folder.filePath(u"bin"_s));
        for (const QString &tool : tools)
            QFile::link(QStandardPaths::findExecutable(tool), folder.filePath(u"bin/"_s + tool));
        QProcess shell;
        shell.setEnvironment({u"PATH="_s + folder.filePath(u"bin"_s)});
        shell.setWorkingDirectory(folder.path());
        shell.start(u"/bin/sh"_s, {u"-c"_s, commands});
        return shell.waitForFinished() && shell.exitCode() == 0 ? std::optional(shell.readAll())
                                                                : std::nullopt;
    }

    static QByteArray contentsOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private slots:
    void toolAndFlagsFollowTheVersion_data()
    {
        QTest::addColumn<QByteArray>("version");
        QTest::addColumn<QString>("tool");
        QTest::newRow("a file of 3.4") << "3.4.0"_ba << u"etcdctl"_s;
        QTest::newRow("3.4.27") << "3.4.27"_ba << u"etcdctl"_s;
        QTest::newRow("a file of 3.5") << "3.5.0"_ba << u"etcdutl"_s;
        QTest::newRow("3.7") << "3.7.0"_ba << u"etcdutl"_s;
    }
    void toolAndFlagsFollowTheVersion()
    {
        QFETCH(QByteArray, version);
        QFETCH(QString, tool);
        RestoreTask task{.members = threeMembers(), .version = version, .snapshotPath = u"/a.db"_s};
        for (const Installation installation : {Installation::Plain, Installation::Kubeadm}) {
            const QString all = commandsOf(task, installation);
            QCOMPARE(all.count(tool + u" snapshot restore /a.db"_s), 3);
            QCOMPARE(all.count(u"--bump-revision=1000000000 --mark-compacted"), 3);
            QCOMPARE(all.count(u"--initial-cluster-token="_s + task.token), 3);
            QVERIFY(!all.contains(u"--skip-hash-check") && !all.contains(u"cert-auth"));
        }
        QVERIFY(task.token != RestoreTask().token);
        QCOMPARE(restoreSteps(task, Installation::Plain).front().kind, Kind::StopClients);
        task.hasChecksum = false;
        QCOMPARE(commandsOf(task, Installation::Plain).count(u"--skip-hash-check"), 3);
    }

    void aStaleDatabaseGivesOneStepPerPeer()
    {
        for (const auto &[name, port] :
             {std::pair{u"grown-3.5.16"_s, 30013}, {u"restored-once-3.4.23"_s, 30033}}) {
            SnapshotProgress progress;
            const StoredFiles files =
                readStoredFiles(dataPath(u"recovery/%1.db.gz"_s.arg(name)), {}, progress);
            QVERIFY(files.contents);
            const QString all = commandsOf(
                {.members = files.contents->members, .version = files.contents->facts.clusterVersion},
                Installation::Plain, Kind::Restore);
            for (const int one : {port, port + 2, port + 4}) {
                QCOMPARE(all.count(u"peer-urls=http://127.0.0.1:%1"_s.arg(one)), 1);
                QCOMPARE(all.count(u"=http://127.0.0.1:%1"_s.arg(one)), 4);
            }
        }
    }

    void rolesComeFromTheWal()
    {
        for (const QString &name : {u"m1"_s, u"m2"_s}) {
            SnapshotProgress progress;
            const StoredFiles files =
                readStoredFiles(dataPath(u"recovery/grown-3.5.16-%1.tar.zst"_s.arg(name)),
                                {.apply = RecoveryChoice::Apply::Agreed}, progress);
            QVERIFY(files.member && !files.member->mayHaveV2Keys && !files.member->isOnlyVoter());
            const auto alone =
                SurvivorComparison::of({Survivor::of(*files.member, progress.stop)}, progress.stop);
            QCOMPARE(alone.survivors[0].name, name);
            QCOMPARE(alone.survivors[0].flaw, Survivor::Flaw::None);
            QCOMPARE(alone.missing.size(), 2U);
            QVERIFY(!alone.isMajority && std::ranges::none_of(alone.members, &Member::isLearner));
        }
    }

    void learnersAndUnstartedMembersAreKeptOut()
    {
        RestoreTask task{.members = threeMembers(), .version = "3.6.0"};
        task.members[1].isLearner = true;
        task.members[2].name.clear();
        QCOMPARE(commandsOf(task, Installation::Plain, Kind::Retire).count(u"systemctl disable"), 2);
        QVERIFY(commandsOf(task, Installation::Plain)
                    .contains(u"--initial-cluster='m1=https://m1.invalid:2380' "));
    }

    void theVerificationRefusesEachDifference()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        const QTemporaryDir folder;
        const auto passes = [&](const QStringList &differing) {
            QString reply;
            for (int i = 1; i <= 3; ++i) {
                for (const QString &field : u"ClusterID MemberID Revision Leader Hash"_s.split(u' '))
                    reply += u"\"%1\" : %2\n"_s.arg(field).arg(differing.contains(field) ? i : 7);
            }
            const QString check =
                commandsOf({Goal::ReplaceMember, threeMembers(), 0xa1}, Installation::Plain, Kind::Check);
            return runWith(u"grep cut sort wc tail"_s.split(u' '),
                           u"etcdctl() { echo '%1'; }\n"_s.arg(reply) + check, folder)
                .has_value();
        };
        QVERIFY(passes({u"MemberID"_s}) && passes({u"MemberID"_s, u"Revision"_s}));
        QVERIFY(!passes({})); // one member behind all endpoints
        for (const QString &field : {u"ClusterID"_s, u"Leader"_s, u"Hash"_s})
            QVERIFY2(!passes({u"MemberID"_s, field}), qPrintable(field));
    }

    void aPathOfWindowsIsNotHandedToAMember()
    {
        QCOMPARE(pathOnMember(u"C:/My Files/-a.db"_s, PathRules::Windows), u"./-a.db"_s);
        QCOMPARE(pathOnMember(u"//server/share/a.db"_s, PathRules::Windows), u"./a.db"_s);
        QCOMPARE(pathOnMember(u"/backup/a.db"_s, PathRules::Posix), u"/backup/a.db"_s);
    }

    void k3sAndRke2ResetOneServer()
    {
        RestoreTask task{.members = threeMembers(), .memberId = 0xa2, .snapshotPath = u"/a b.db"_s};
        QVERIFY(commandsOf(task, Installation::K3s, Kind::Restore).contains(u"realpath '/a b.db'"));
        task.hasChecksum = false;
        QCOMPARE(restoreSteps(task, Installation::Rke2).front().kind, Kind::AddChecksum);
        QVERIFY(!commandsOf(task, Installation::Rke2).contains(u"a b.db"));

        task.goal = Goal::KeepSurvivor;
        const QString all = commandsOf(task, Installation::Rke2);
        const qsizetype copy = all.indexOf(u"cp -a /var/lib/rancher/rke2/server/db/etcd/member");
        QVERIFY(copy > all.indexOf(u"rke2-killall.sh") &&
                copy < all.indexOf(u"rke2 server \"$@\" --cluster-reset"));
        QCOMPARE(all.count(u"mv /var/lib/rancher/rke2/server/db "), 2);
    }

    void k3sGetsItsFlagsAndAnAbsoluteLocalPath()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        const QTemporaryDir folder;
        const QString spy = u"k3s() { printf '<%s>' \"$@\"; }\nSERVER_FLAGS=\"--node-label 'a b'\"\n"_s;
        const QString commands = commandsOf({.snapshotPath = u"a b.db"_s}, Installation::K3s, Kind::Restore);
        QCOMPARE(runWith({u"realpath"_s}, spy + commands, folder).value_or(""),
                 "<server><--node-label><a b><--cluster-reset><--cluster-reset-restore-path=" +
                     QDir(folder.path()).canonicalPath().toUtf8() + "/a b.db><--etcd-s3=false>");
    }

    void nothingDeletesAndNothingRunsWithoutItsVariables()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        const QTemporaryDir folder;
        static const QRegularExpression deleting(uR"(\b(rm|delete|shred|truncate)\b|kubeadm reset)"_s);
        static const QRegularExpression used(uR"(\$([A-Z_]+))"_s);
        QSet<QString> seen;
        for (const Goal goal : {Goal::RestoreSnapshot, Goal::KeepSurvivor, Goal::ReplaceMember}) {
            for (int variant = 0; variant < 8; ++variant) {
                const RestoreTask task =
                    variant < 4 ? RestoreTask{goal} : RestoreTask{goal, threeMembers(), 0xa1};
                for (const RestoreStep &step : restoreSteps(task, Installation(variant % 4))) {
                    if (seen.contains(step.commands))
                        continue;
                    seen += step.commands;
                    QVERIFY2(!step.commands.contains(deleting), qPrintable(step.commands));
                    QCOMPARE(QProcess::execute(u"sh"_s, {u"-n"_s, u"-c"_s, step.commands}), 0);
                    for (const QRegularExpressionMatch &match : used.globalMatch(step.commands))
                        QVERIFY2(step.variables.contains(match.captured(1)), qPrintable(step.commands));
                    if (step.variables.isEmpty())
                        continue;
                    // The user's shell goes on, and the first complaint is the last.
                    const QByteArray said =
                        runWith({}, u"exec 2>&1\n%1\necho alive"_s.arg(step.commands), folder).value_or("");
                    QVERIFY2(said.count('\n') == 2 && said.contains(step.variables[0].toLatin1() + ": ") &&
                                 said.endsWith("alive\n"),
                             said.constData());
                }
            }
        }
    }

    void theLastStepAsksEveryVoter()
    {
        for (const Goal goal : {Goal::RestoreSnapshot, Goal::KeepSurvivor, Goal::ReplaceMember}) {
            QCOMPARE(commandsOf({goal, threeMembers(), 0xa1}, Installation::Plain, Kind::Check)
                         .count(u".invalid:2379"),
                     3);
            for (int installation = 0; installation < 4; ++installation)
                QVERIFY(restoreSteps({goal, threeMembers(), 0xa1}, Installation(installation))
                            .back()
                            .commands.contains(u"same Hash"));
        }
        RestoreTask task{Goal::KeepSurvivor, threeMembers(), 0xa1};
        task.members[2].isLearner = true;
        const QString check = commandsOf(task, Installation::Kubeadm, Kind::Check);
        QVERIFY(check.contains(u"m2.invalid") && !check.contains(u"m3.invalid") &&
                !check.contains(u"--cluster"));
    }

    void namesStayText()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        const QTemporaryDir folder;
        RestoreTask task{Goal::ReplaceMember, threeMembers(), 0xa1};
        task.members[0].name = u"-it's %1 %2 $(echo x) `y`\n;z"_s;
        const QString spy = u"etcdctl() { printf '<%s>' \"$@\"; }\n"_s;
        QCOMPARE(runWith({}, spy + commandsOf(task, Installation::Plain, Kind::Add), folder).value_or(""),
                 "<member><add><--learner><--peer-urls=https://m1.invalid:2380><--><" +
                     task.members[0].name.toUtf8() + '>');
        QVERIFY(commandsOf(task, Installation::Kubeadm, Kind::Join).contains(u"=\"$INITIAL_CLUSTER\""));
    }

    void kubeadmGetsAChangedCopyOfItsManifest()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        const QTemporaryDir folder;
        for (const char *path :
             {"etc/kubernetes/stopped", "etc/kubernetes/manifests", "var/lib/etcd/member/wal"})
            QVERIFY(QDir().mkpath(folder.filePath(QLatin1String(path))));
        const QByteArray head = "metadata:\n  name: etcd\nspec:\n  containers:\n  - command:\n    - etcd\n";
        const QByteArray own = "    - --initial-cluster=m1=https://m1.invalid:2380\n";
        const QByteArray tail = "    - --name=m1\n    image: etcd\n";
        QFile original(folder.filePath(u"etc/kubernetes/stopped/etcd.yaml"_s));
        QVERIFY(original.open(QIODevice::WriteOnly) && original.write(head + own + tail) > 0 &&
                original.flush());
        const auto manifestAfter = [&](Goal goal, Kind kind) {
            QString commands = commandsOf({goal, threeMembers(), 0xa1}, Installation::Kubeadm, kind);
            commands.replace(u" /etc/"_s, u' ' + folder.filePath(u"etc/"_s))
                .replace(u" /var/"_s, u' ' + folder.filePath(u"var/"_s));
            return runWith({u"ls"_s, u"awk"_s, u"mv"_s, u"mktemp"_s, u"date"_s}, commands, folder)
                       ? contentsOf(folder.filePath(u"etc/kubernetes/manifests/etcd.yaml"_s))
                       : "failed"_ba;
        };
        QCOMPARE(manifestAfter(Goal::KeepSurvivor, Kind::ForceNewCluster),
                 head + "    - --force-new-cluster=true\n" + own + tail);
        QCOMPARE(manifestAfter(Goal::ReplaceMember, Kind::Join),
                 head +
                     "    - --initial-cluster=m2=https://m2.invalid:2380,m3=https://m3.invalid:2380,"
                     "m1=https://m1.invalid:2380\n    - --initial-cluster-state=existing\n" +
                     tail);
        QCOMPARE(contentsOf(original.fileName()), head + own + tail);
        // The data is moved aside by now, and an empty cluster must not take its place.
        QCOMPARE(manifestAfter(Goal::KeepSurvivor, Kind::ForceNewCluster), "failed"_ba);
    }

    void aPackedFileIsUnpackedBesideItself_data()
    {
        QTest::addColumn<QString>("packing");
        QTest::addColumn<QString>("packer");
        QTest::addColumn<QStringList>("tools");
        QTest::newRow("zstd") << u"zstd"_s << u"zstd -q -o packed -- -*"_s << QStringList{u"zstd"_s};
        QTest::newRow("tar.gz") << u"tar.gz"_s << u"tar czf packed -- -*"_s
                                << QStringList{u"tar"_s, u"gzip"_s};
        QTest::newRow("zip") << u"zip"_s << u"python3 -m zipfile -c packed ./-*"_s
                             << QStringList{u"python3"_s, u"unzip"_s};
    }
    void aPackedFileIsUnpackedBesideItself()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        QFETCH(QString, packing);
        QFETCH(QString, packer);
        QFETCH(QStringList, tools);
        if (std::ranges::any_of(
                tools, [](const QString &tool) { return QStandardPaths::findExecutable(tool).isEmpty(); }))
            QSKIP("a tool for this packing is not installed");
        const QTemporaryDir folder;
        QCOMPARE(
            QProcess::execute(
                u"sh"_s, {u"-c"_s, u"cd \"$0\" && echo data > './-a [1].db' && "_s + packer, folder.path()}),
            0);
        const QString unpack =
            commandsOf({.snapshotPath = u"packed"_s, .packing = packing, .nameInArchive = u"-a [1].db"_s},
                       Installation::Plain, Kind::Unpack);
        QVERIFY(runWith(tools, unpack, folder));
        QVERIFY(!runWith(tools, unpack, folder)); // it overwrites nothing
        QCOMPARE(contentsOf(folder.filePath(u"packed.unpacked.db"_s)), "data\n"_ba);
    }

    void aClusterComesBackFromAPackedDatabase()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        ETCDSCOPE_NEEDS_ETCD();
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const QTemporaryDir folder;
        const RestoreTask task{.members = membersOf(cluster.at(0)),
                               .version = versionOf(cluster.at(0)),
                               .snapshotPath = folder.filePath(u"it's old.gz"_s),
                               .hasChecksum = false,
                               .packing = u"gzip"_s};
        QVERIFY(letFirstMemberFallBehind(cluster));
        cluster.killMember(1);
        cluster.killMember(2);
        std::array shells{MemberShell(cluster.at(0)), MemberShell(cluster.at(1)), MemberShell(cluster.at(2))};
        QVERIFY(shells[0].run(u"gzip < \"$DATA_DIR/member/snap/db\" > \"%1\""_s.arg(task.snapshotPath)));

        for (const RestoreStep &step : restoreSteps(task, Installation::Plain)) {
            for (int i = 0; step.kind == Kind::StartRestored && i < 3; ++i)
                shells[size_t(i)].startService(task.members[size_t(i)].name);
            const size_t host = step.member.isEmpty() ? 0 : step.member.mid(1).toUInt() - 1;
            QVERIFY(shells[host].run(step.commands, step.kind == Kind::Check));
        }
        for (int i = 0; i < 3; ++i) {
            QCOMPARE(keysOfMember(cluster.at(i)), keysBeforeFalling);
            QVERIFY(shells[size_t(i)].run(u"test -s \"$DATA_DIR\"/old-*/member/snap/db"_s));
        }
    }

    void aMemberIsReplacedWhileTheOthersServe()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        ETCDSCOPE_NEEDS_ETCD();
        EtcdCluster cluster(impatientMembers());
        QVERIFY(cluster.start());
        const std::vector<Member> members = membersOf(cluster.at(0));
        const RestoreTask task{Goal::ReplaceMember, members, members[0].id, versionOf(cluster.at(0))};
        QVERIFY(letFirstMemberFallBehind(cluster));
        MemberShell wrongHost(cluster.at(1));
        const std::vector<RestoreStep> steps = restoreSteps(task, Installation::Plain);
        const QString configure =
            u"printf -- '--%s\\n' "_s +
            std::ranges::find(steps, Kind::Join, &RestoreStep::kind)->settings.join(u' ') + u" > flags"_s;
        QVERIFY(wrongHost.run(configure));
        QVERIFY(!wrongHost.run(commandsOf(task, Installation::Plain, Kind::Join)));
        QVERIFY(wrongHost.run(uR"(test -d "$DATA_DIR/member" && ! ls -d "$DATA_DIR"/old-*)"_s));

        MemberShell shell(cluster.at(0));
        QVERIFY(shell.run(u"echo --initial-cluster-state=new > flags"_s));
        QVERIFY(!shell.run(commandsOf(task, Installation::Plain, Kind::Join)));
        QVERIFY(shell.run(uR"(test -d "$DATA_DIR/member")"_s) && shell.run(configure));
        for (const RestoreStep &step : steps) {
            QVERIFY(shell.run(step.commands, step.kind == Kind::Promote || step.kind == Kind::Check));
            if (step.kind == Kind::Join)
                shell.startService(step.member);
        }
        QTRY_COMPARE(keysOfMember(cluster.at(0)), keysAfterFalling);
        QVERIFY(membersOf(cluster.at(1))[0].id != members[0].id);
        QCOMPARE(cluster.at(1).etcdctl({"member", "list"}).count(", false"), 3);
    }
};

ETCDSCOPE_TEST_MAIN(TestRestoreCommands, QCoreApplication)
#include "tst_restorecommands.moc"
