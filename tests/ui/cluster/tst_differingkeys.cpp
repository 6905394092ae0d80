// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/heartbeat.h"
#include "core/base/threadclock.h"
#include "core/cluster/health/divergence/memberdiff.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"
#include "ui/widgets/editor/rowtextview.h"

#include <QApplication>
#include <QClipboard>
#include <QElapsedTimer>
#include <QFile>
#include <QFileDialog>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTimer>

#include <algorithm>
#include <utility>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Find Differing Keys, on real members of which one has had its database file changed.
class TestDifferingKeys : public QObject, ClusterFixture
{
    Q_OBJECT

private slots:
    void cleanup() { w.reset(); }

    void aChangedMemberGivesExactlyItsKeys()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        const QByteArray secret =
            "apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\ndata:\n  password: aHVudGVyMg==\n";
        for (const auto &[key, value] : {std::pair{"/app/port"_ba, "port: 5432"_ba},
                                         {"/app/lost"_ba, "1"_ba},
                                         {"/app/same"_ba, "2"_ba},
                                         {"/secret"_ba, secret}})
            cluster.at(0).etcdctl({"put", key, value});
        QVERIFY(damage(cluster,
                       {{"port: 5432", "port: 6543"}, {"/app/lost", "/app/<b>x"}, {"aHVudGVy", "YnJva2Vu"}}));
        open(settingsAt(cluster.at(0).port()));

        QVERIFY(w->trigger("view.cluster") && w->trigger("cluster.compareHashes"));
        ETCDSCOPE_SOON(w->says("findings", "m3 has different data"));
        QVERIFY(w->trigger("cluster.findDifferingKeys") &&
                w->says("memberDiffNothing", "reads all keys and values from every"));
        QVERIFY(!MemberDiff::lastOf(w->view->session().jobs()));
        QVERIFY(startComparison());
        ETCDSCOPE_SOON(w->says("memberDiffTitle", "The members differ in 4 key"));
        QCOMPARE(differingKeys(), "/app/<b>x /app/lost /app/port /secret");
        QVERIFY(w->says("memberDiffConclusions", "m3 differs from the majority in 4 key"));
        QVERIFY(w->says("memberDiffState", "Compared 5 key") && w->says("memberDiffState", "at revision 5") &&
                !w->has("memberDiffGaps"));
        QCOMPARE(w->row("memberDiffKeys", "/app/<b>x").count("Missing"), 2);
        QVERIFY(w->lists("memberDiffKeys", "/app/lost", "|m3|1 B, revision 3"));
        QCOMPARE(namelessWidgets(w->window) + misnamedButtons(w->window), QString());

        QVERIFY(w->select("memberDiffKeys", "/app/port"));
        ETCDSCOPE_SOON(shownValues().contains(u"5432") && shownValues().contains(u"6543"));
        QVERIFY(w->says("memberDiffValueTitle", "− m1, + m3"));
        if (const QString folder = qEnvironmentVariable("ETCDSCOPE_PICTURES"); !folder.isEmpty())
            QVERIFY(w->window.grab().save(folder + u"/differing-keys.png"_s));
        QVERIFY(w->select("memberDiffKeys", "/secret"));
        ETCDSCOPE_SOON(shownValues().contains(u"password"));
        QVERIFY(!shownValues().contains(u"aHVudGVy") && !shownValues().contains(u"YnJva2Vu") &&
                !shownValues().contains(u"hunter"));
        QVERIFY(w->has("memberDiffValueShowValues"));

        QVERIFY(w->click("memberDiffCopy"));
        ETCDSCOPE_SOON(QApplication::clipboard()->text().contains(u"/app/lost\tm3\tmissing\tdiffers\t5"));
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"keys.csv"_s));
        QVERIFY(w->click("memberDiffExport"));
        emit w->part<QFileDialog>("fileDialog")->fileSelected(file.fileName());
        w->part("fileDialog")->close();
        ETCDSCOPE_SOON(file.exists());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray csv = file.readAll();
        QCOMPARE(csv.count('\n'), 1 + 4 * 3);
        QVERIFY2(csv.contains("/app/port,m2,present,agrees,5,10,2,2,1,,m1\r\n") && !csv.contains("5432"),
                 csv.constData());

        // The alarm leads to the same page, and etcd still answers reads.
        QVERIFY(awaited(link().maintenance()->setAlarm({state().members[2].member.id, "CORRUPT"}, true)));
        QVERIFY(w->trigger("cluster.showBoard"));
        ETCDSCOPE_SOON(w->says("findings", "m3 has raised a CORRUPT alarm"));
        QVERIFY(w->click("findingStep") && w->click("memberDiffRun"));
        ETCDSCOPE_SOON(w->says("memberDiffTitle", "The members differ in 4 key"));

        cluster.killMember(1);
        QVERIFY(w->click("memberDiffRun"));
        ETCDSCOPE_SOON(w->says("memberDiffTitle", "at least 4 key"));
        QVERIFY(w->says("memberDiffGaps", "m2 was not read"));
        QVERIFY(w->lists("memberDiffKeys", "/app/port", "No majority"));
    }

    void aMemberThatLacksWritesGivesAllItsKeys()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        for (const char *key : {"/a", "/b", "/c", "/d", "/e"}) {
            cluster.at(0).etcdctl({"put", key, "1"});
            for (int i = 0; i < (key == "/a"_ba ? 3 : 2); ++i)
                QVERIFY(!cluster.at(i).etcdctl({"get", key}).isEmpty() && cluster.at(i).saveBackup());
        }
        QVERIFY(cluster.restoreBackup(-1));
        open(settingsAt(cluster.at(0).port()));
        ETCDSCOPE_SOON(tabWord() == u"Data differs");
        QVERIFY(w->trigger("view.cluster") && w->says("findings", "m3 has different data"));
        QVERIFY(w->says("findingStep", "Save Snapshot"));
        QVERIFY(w->trigger("cluster.findDifferingKeys") && startComparison());
        ETCDSCOPE_SOON(w->says("memberDiffTitle", "The members differ in 4 key"));
        QCOMPARE(differingKeys(), "/b /c /d /e");
    }

    void aDifferenceInHistoryIsNotCalledNone()
    {
        EtcdCluster cluster;
        QVERIFY(cluster.start());
        for (const char *value : {"the former value", "the current value"})
            cluster.at(0).etcdctl({"put", "/a", value});
        QVERIFY(damage(cluster, {{"former value", "broken value"}}));
        open(settingsAt(cluster.at(0).port(), Transport::Gateway));
        QVERIFY(w->trigger("view.cluster") && w->trigger("cluster.findDifferingKeys") && startComparison());
        ETCDSCOPE_SOON(w->says("memberDiffTitle", "the same current keys"));
        QVERIFY(w->says("memberDiffNothing", "Older revisions, deleted keys, leases and users were not"));

        open(settingsAt(cluster.at(0).port(), Transport::Grpc));
        QVERIFY(w->trigger("view.cluster") && w->trigger("cluster.compareHashes"));
        ETCDSCOPE_SOON(state().hashes.differs());
        QVERIFY(w->trigger("cluster.findDifferingKeys") && startComparison());
        ETCDSCOPE_SOON(w->says("memberDiffTitle", "equal, but the hashes differed"));
        QVERIFY(w->says("memberDiffNothing", "differed in their history"));
    }

    void theLoginGoesOnlyWhereTheUserAllows()
    {
        EtcdCluster cluster({.arguments = {u"--bcrypt-cost=4"_s}});
        QVERIFY(cluster.start());
        cluster.at(0).etcdctl({"put", "/open", "the first value"});
        cluster.at(0).etcdctl({"put", "closed", "the other value"});
        QVERIFY(damage(cluster, {{"first value", "first VALUE"}, {"other value", "other VALUE"}}));
        enableAuthentication(cluster.at(0));
        SessionSettings settings = settingsAt(cluster.at(0).port());
        settings.login = {u"ada"_s, u"pw"_s};
        open(settings);
        ETCDSCOPE_SOON(link().rights().rights());

        QVERIFY(w->trigger("view.cluster") && w->trigger("cluster.findDifferingKeys") && startComparison());
        ETCDSCOPE_SOON(w->says("memberDiffTitle", "Nothing was compared"));
        QVERIFY(w->says("memberDiffGaps", "Your credentials were not sent to") &&
                w->says("memberDiffGaps", cluster.at(2).endpoint()));
        QVERIFY(w->click("memberDiffGapsLink"));
        ETCDSCOPE_SOON(w->says("memberDiffTitle", "at least 1 key"));
        QCOMPARE(differingKeys(), "/open");
        QVERIFY(w->says("memberDiffGaps", "may not read"));
    }

    /// ETCDSCOPE_TEST_KEYS gives another number of keys, to measure with.
    void manyKeysAreComparedInTheBackground()
    {
        const int count = std::max(qEnvironmentVariableIntValue("ETCDSCOPE_TEST_KEYS"), 20'000);
        EtcdCluster cluster({.arguments = {u"--max-txn-ops=5000"_s, u"--election-timeout=3000"_s}});
        QVERIFY(cluster.start());
        open(settingsAt(cluster.at(0).port()));
        for (int key = 0; key < count;) {
            Transaction writes;
            for (; key < count && writes.success.size() < 5'000; ++key)
                writes.success.emplace_back(
                    PutStep{"/k/" + QByteArray::number(key), QByteArray(100, 'x'), LeaseChoice::detach()});
            QVERIFY(awaited(link().keys().store().commit(writes)));
        }
        QVERIFY(w->trigger("view.cluster") && w->trigger("cluster.findDifferingKeys") && startComparison());
        const JobList &jobs = w->view->session().jobs();
        QVERIFY(w->click("memberDiffRun") && !jobs.isRunning(Job::Type::MemberDiff));
        QVERIFY(w->says("memberDiffTitle", "Nothing was compared"));

        QVERIFY(w->click("memberDiffRun") && w->trigger("view.keys"));
        Heartbeat heartbeat;
        heartbeat.start();
        // On a busy machine, only the processor's time tells what this thread has done in a gap.
        qint64 longestWork = 0;
        QTimer beat;
        beat.callOnTimeout(this, [&, last = threadTime()]() mutable {
            const qint64 now = threadTime();
            longestWork = std::max(longestWork, now - std::exchange(last, now));
        });
        beat.start(1);
        QElapsedTimer clock;
        clock.start();
        QSignalSpy finished(MemberDiff::lastOf(jobs), &Job::finished);
        QVERIFY(finished.wait(100'000));
        qInfo("%d keys in %lld ms, longest gap %lld ms, longest work %lld ms", count, clock.elapsed(),
              heartbeat.longestGap() / 1'000, longestWork / 1'000'000);
        const DifferingKeys &result = MemberDiff::lastOf(jobs)->result();
        QVERIFY(result.isComplete());
        QCOMPARE(result.count, 0);
        QCOMPARE(result.compared, count);
        QCOMPARE(MemberDiff::lastOf(jobs)->total(), count);
    }

private:
    /// Stops the third member, replaces bytes in its database file by as many others, and starts it again.
    [[nodiscard]] static bool damage(EtcdCluster &cluster,
                                     const std::vector<std::pair<QByteArray, QByteArray>> &replacements)
    {
        EtcdServer &member = cluster.at(2);
        member.etcdctl({"get", "/"}); // a linearizable read waits until the member has all writes
        member.stop();
        QFile file(member.databasePath());
        if (!file.open(QIODevice::ReadWrite))
            return false;
        QByteArray bytes = file.readAll();
        for (const auto &[before, after] : replacements) {
            if (!bytes.contains(before) || before.size() != after.size())
                return false;
            bytes.replace(before, after);
        }
        const bool isWritten = file.seek(0) && file.write(bytes) == bytes.size();
        file.close();
        return isWritten && member.restart();
    }
    [[nodiscard]] bool startComparison() const
    {
        auto *const button = w->part("memberDiffNothing")->findChild<QAbstractButton *>();
        button->click();
        return w->says("memberDiffTitle", "Comparing") && w->says("memberDiffRun", "Stop");
    }
    [[nodiscard]] QByteArray differingKeys() const
    {
        QByteArrayList keys;
        for (const DifferingKey &key : MemberDiff::lastOf(w->view->session().jobs())->result().keys)
            keys += key.key;
        return keys.join(' ');
    }
    [[nodiscard]] QString shownValues() const
    {
        const auto *const view = w->part<RowTextView>("memberDiffValueRows");
        QString text;
        for (const TextRow &row : view ? view->rows() : QList<TextRow>())
            text += row.text;
        return text;
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestDifferingKeys, QApplication)
#include "tst_differingkeys.moc"
