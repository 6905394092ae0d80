// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/divergence/divergence.h"
#include "tests/support/seeds.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"

#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QFileDialog>
#include <QPushButton>
#include <QRandomGenerator>
#include <QSet>
#include <QTemporaryDir>

#include <algorithm>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Follows the window's advice on real clusters whose members were each restored from a snapshot of their
/// own. In the end, each key that any member had must be in the cluster, or in a snapshot that the advice
/// asked for.
class TestDivergedGuides : public QObject, private ClusterFixture
{
    Q_OBJECT
    using Keys = QSet<QByteArray>;

private slots:
    void cleanup() { w.reset(); }

    void noKeyIsLost_data()
    {
        // A letter stands for five keys. The seed decides which member gets which data.
        QTest::addColumn<QByteArrayList>("data");
        QTest::newRow("no two agree") << QByteArrayList{"a", "ab", "abc"};
        QTest::newRow("the odd one has most") << QByteArrayList{"a", "a", "abc"};
        QTest::newRow("other keys at the same revision") << QByteArrayList{"a", "a", "b"};
    }

    void noKeyIsLost()
    {
        QFETCH(QByteArrayList, data);
        const bool hasMajority = data[0] == data[1];
        const QByteArray oddData = data[2];
        QRandomGenerator random(testSeed(121) + quint32(oddData.size() + data[1].size()));
        std::shuffle(data.begin(), data.end(), random);
        const int odd = int(data.indexOf(oddData));
        const int other = (odd + 1) % 3;
        EtcdCluster cluster;
        QVERIFY(cluster.start() && diverge(cluster, data));
        Keys lost = keysOf(cluster.at(0)) + keysOf(cluster.at(1)) + keysOf(cluster.at(2));
        QCOMPARE(lost.size(), oddData.size() == 3 ? 15 : 10);

        // Each way must find the difference by itself, so it gets a tab that has not compared hashes.
        reopen(cluster.at(other));
        QVERIFY(w->select("clusterMembers", cluster.at(odd).endpoint()) && w->trigger("cluster.remove"));
        QVERIFY(!w->part("memberConfirm")->isEnabled());
        QVERIFY(w->says("memberProblem", hasMajority ? "Save a snapshot of it" : "No majority"));
        reopen(cluster.at(other));
        checkSurvivorsAreNotRanked();
        reopen(cluster.at(other));

        // Until a snapshot is saved, neither the guide nor the plain removal discards any member.
        for (int member = 0; member < 3; ++member) {
            const QByteArray reason = !hasMajority    ? "No majority"
                                      : member == odd ? "Save a snapshot of it"
                                                      : "data of the majority";
            QVERIFY(w->select("clusterMembers", cluster.at(member).endpoint()) &&
                    w->trigger("cluster.replace"));
            QVERIFY(w->says("replaceMemberState", reason) && !w->part("replaceMemberNext")->isEnabled());
            QVERIFY(w->click("replaceMemberClose") && w->trigger("cluster.remove"));
            QVERIFY(w->says("memberProblem", reason) && !w->part("memberConfirm")->isEnabled());
            QVERIFY(w->click("memberCancel"));
        }
        QVERIFY(w->says("findings", hasMajority ? nameOf(odd) + " has different data" : "No two members"));
        QVERIFY(w->says("findings", nameOf(odd) + ": revision " + QByteArray::number(5 * oddData.size() + 1) +
                                        ", " + QByteArray::number(5 * oddData.size()) + " key"));

        const QTemporaryDir folder;
        const auto pathOf = [&folder](int member) { return folder.filePath(u"%1.db"_s.arg(member)); };
        for (int member = 0; member < 3; ++member) {
            if (hasMajority && member != odd)
                continue;
            QVERIFY(saveSnapshot(member, pathOf(member)) && w->trigger("cluster.showBoard"));
            EtcdServer reader;
            QVERIFY(reader.start() && reader.restoreFrom(pathOf(member)));
            QCOMPARE(keysOf(reader), keysOf(cluster.at(member)));
            lost -= keysOf(reader);
        }
        QVERIFY(w->says("findingStep", "Find Differing Keys"));
        if (hasMajority) {
            replace(cluster.at(odd));
        } else {
            QVERIFY(w->select("clusterMembers", cluster.at(odd).endpoint()) && w->trigger("cluster.replace"));
            QVERIFY(w->says("replaceMemberState", "restore the cluster") &&
                    !w->part("replaceMemberNext")->isEnabled());
            QVERIFY(restore(cluster, {pathOf(odd), pathOf(odd), pathOf(odd)}));
        }
        QCOMPARE(keysOf(cluster.at(odd)), keysOf(cluster.at(other)));
        QCOMPARE(lost - keysOf(cluster.at(other)), Keys());
    }

private:
    static QByteArray nameOf(int member) { return 'm' + QByteArray::number(member + 1); }

    void reopen(const EtcdServer &server)
    {
        w.reset();
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster"));
        ETCDSCOPE_SOON(state().runningVoters().size() == 3 && state().leaderId != 0);
        QVERIFY(state().hashes.hashes.empty());
    }

    static Keys keysOf(const EtcdServer &server)
    {
        QByteArrayList keys = server.etcdctl({"get", "/", "--prefix", "--keys-only"}).split('\n');
        keys.removeAll(QByteArray());
        return {keys.begin(), keys.end()};
    }

    /// Restores each member from its file, by putting that in the place of the member's backup.
    [[nodiscard]] static bool restore(EtcdCluster &cluster, const QStringList &snapshots)
    {
        for (int member = 0; member < cluster.size(); ++member) {
            const QString backup = QFileInfo(cluster.at(member).dataDirectory()).dir().filePath(u"backup"_s);
            QFile::remove(backup);
            if (!QFile::copy(snapshots[member], backup))
                return false;
        }
        return cluster.restoreBackup(-1);
    }

    [[nodiscard]] static bool diverge(EtcdCluster &cluster, const QByteArrayList &data)
    {
        const QTemporaryDir folder;
        QStringList snapshots;
        for (const QByteArray &letters : data) {
            snapshots += folder.filePath(QString::fromLatin1(letters));
            if (QFile::exists(snapshots.last()))
                continue;
            EtcdServer source;
            if (!source.start())
                return false;
            for (qsizetype i = 0; i < 5 * letters.size(); ++i)
                source.etcdctl({"put", '/' + letters.mid(i / 5, 1) + QByteArray::number(i), "1"});
            source.etcdctl({"snapshot", "save", snapshots.last().toUtf8()});
        }
        return restore(cluster, snapshots);
    }

    void checkSurvivorsAreNotRanked() const
    {
        QVERIFY(w->trigger("cluster.recoverQuorum") && w->click("quorumNext"));
        QVERIFY(w->says("quorumGuide", "have diverged"));
        QVERIFY(w->click("quorumClose"));
    }

    [[nodiscard]] bool saveSnapshot(int member, const QString &path) const
    {
        if (!(w->says("findingStep", "Save Snapshot") && w->click("findingStep") &&
              w->has("snapshotOfMember")))
            return false;
        for (QPushButton *button : w->part("snapshotSource")->findChildren<QPushButton *>()) {
            if (button->text().toUtf8() == nameOf(member))
                button->click();
        }
        if (!QTest::qWaitFor([this] { return w->part("fileDialog") != nullptr; }))
            return false;
        emit w->part<QFileDialog>("fileDialog")->fileSelected(path);
        w->part("fileDialog")->close();
        return QTest::qWaitFor([&] { return state().members[size_t(member)].hasSnapshot(); }, 30'000);
    }

    /// Takes the guide's five steps, and does not keep the old data directory.
    void replace(EtcdServer &old) const
    {
        QVERIFY(w->select("clusterMembers", old.endpoint()) && w->trigger("cluster.replace"));
        QVERIFY(takeStep(1) && confirm());
        QVERIFY(takeStep(2) && confirm() && takeStep(3));
        old.addArguments(
            QProcess::splitCommand(QGuiApplication::clipboard()->text().remove(u'\\').remove(u'\'')));
        old.kill();
        QVERIFY(QDir(old.dataDirectory()).removeRecursively() && old.launch());
        QVERIFY(takeStep(4) && confirm());
        ETCDSCOPE_SOON(state().runningVoters().size() == 3);
        QVERIFY(takeStep(5));
        ETCDSCOPE_SOON(state().hashes.hashes.size() == 3);
        QVERIFY(Divergence::of(state()).members.empty());
    }

    [[nodiscard]] bool takeStep(int step) const
    {
        return QTest::qWaitFor(
                   [&] { return w->says("replaceMemberTitle", "step " + QByteArray::number(step)); },
                   30'000) &&
               w->click("replaceMemberNext");
    }

    /// Retries, because etcd refuses changes until its members have been connected for five seconds.
    [[nodiscard]] bool confirm() const
    {
        return QTest::qWaitFor(
            [this] {
                if (auto *const button = w->part<QAbstractButton>("memberConfirm"))
                    button->click();
                return !w->part("memberConfirm");
            },
            30'000);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestDivergedGuides, QApplication)
#include "tst_divergedguides.moc"
