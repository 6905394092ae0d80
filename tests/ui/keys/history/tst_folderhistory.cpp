// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/foreachcall.h"
#include "core/history/revisions/folderhistory.h"
#include "tests/support/seeds.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/history/historymodel.h"
#include "ui/watch/watchworkspace.h"

#include <QApplication>
#include <QClipboard>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRandomGenerator>
#include <QScrollBar>
#include <QTest>

#include <algorithm>
#include <map>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Each Change in the History of a folder, beside `etcdctl watch --rev --prev-kv`.
class TestFolderHistory : public QObject, ChangesFixture
{
    Q_OBJECT

    [[nodiscard]] QAbstractItemView &table() const
    {
        return *w->view->findChild<QWidget *>(u"historyPage"_s)
                    ->findChild<QAbstractItemView *>(u"historyTable"_s);
    }
    [[nodiscard]] const HistoryModel &model() const { return *static_cast<HistoryModel *>(table().model()); }
    [[nodiscard]] qint64 revision() const { return awaited(keys().store().get("/"))->position.value; }
    [[nodiscard]] QByteArray grant(int seconds) const
    {
        return ctl("lease grant " + QByteArray::number(seconds)).split(' ').value(1);
    }
    void show(const QByteArray &folder) const
    {
        Workspace::lead(w->view->workspace("keys"),
                        ToFolderHistory{.folder = folder, .api = keys().store().api()});
    }
    void putMany(int revisions, const QByteArray &key, const QByteArray &value = {})
    {
        QVERIFY(awaited(forEachCall(size_t(revisions), 32, this, [&](size_t) {
            return withoutValue(
                keys().store().commit({{}, {PutStep{key, value, LeaseChoice::detach()}}, {}}));
        })));
    }

    static QByteArray line(qint64 revision, const QByteArray &key, const std::optional<QByteArray> &before,
                           const std::optional<QByteArray> &after)
    {
        return QByteArray::number(revision) + ' ' + key + ' ' + before.value_or("none") + " > " +
               after.value_or("none");
    }

    /// One line for each change after `since`, sorted. The last change must be at the newest revision.
    [[nodiscard]] QByteArrayList watchedByEtcdctl(const QByteArray &prefix, qint64 since) const
    {
        const qint64 last = revision();
        QProcess watch;
        watch.start(u"etcdctl"_s,
                    {u"--endpoints="_s + QString::fromLatin1(server->endpoint()), u"watch"_s, u"--prefix"_s,
                     QString::fromLatin1(prefix), u"--prev-kv"_s, u"--rev=%1"_s.arg(since + 1), u"-wjson"_s});
        QByteArrayList lines;
        for (qint64 reached = 0; reached < last && (watch.canReadLine() || watch.waitForReadyRead());) {
            const QJsonArray events = watch.canReadLine()
                                          ? QJsonDocument::fromJson(watch.readLine())[u"Events"].toArray()
                                          : QJsonArray();
            for (const auto &one : events) {
                const QJsonValue event = one;
                const auto bytes = [&event](QStringView side, QStringView name) {
                    return QByteArray::fromBase64(event[side][name].toString().toLatin1());
                };
                reached = event[u"kv"][u"mod_revision"].toInteger();
                lines += line(
                    reached, bytes(u"kv", u"key"),
                    event[u"prev_kv"].isObject() ? std::optional(bytes(u"prev_kv", u"value")) : std::nullopt,
                    event[u"type"].toInt() == 1 ? std::nullopt : std::optional(bytes(u"kv", u"value")));
            }
        }
        watch.kill();
        watch.waitForFinished();
        std::ranges::sort(lines);
        return lines;
    }

    [[nodiscard]] QByteArrayList listed(qint64 since) const
    {
        QByteArrayList lines;
        for (int row = 0; row < model().rowCount(); ++row) {
            if (const KeyVersion &change = model().versionAt(row);
                !model().isHeading(row) && change.revision > since)
                lines += line(change.revision, change.key, model().valueBefore(row).bytes,
                              model().valueAfter(row).bytes);
        }
        std::ranges::sort(lines);
        return lines;
    }

    /// Notes in `isRevoke` for each revision whether it has ended a lease.
    void writeRandomly(QRandomGenerator &random, int count, std::map<qint64, bool> &isRevoke)
    {
        const auto anyKey = [&random] {
            return (random.bounded(5) == 0 ? "/other/"_ba : "/f/"_ba) + QByteArray::number(random.bounded(6));
        };
        for (int i = 0; i < count; ++i) {
            const int kind = random.bounded(10);
            if (m_leases.empty() || kind == 0)
                m_leases.push_back(awaited(keys().leases()->grant(600))->id);
            const LeaseChoice lease =
                random.bounded(2) == 0 ? LeaseChoice::of(m_leases.back()) : LeaseChoice::detach();
            const QByteArray value = 'v' + QByteArray::number(random.bounded(3));
            const qint64 before = revision();
            if (kind == 1) {
                if (m_isLive) // a revoke right after a delete cannot be told from the end of the lease
                    waitUntilIdle();
                QVERIFY(awaited(keys().leases()->revoke(m_leases.back())));
                m_leases.pop_back();
            } else if (kind == 2) {
                QVERIFY(awaited(
                    keys().store().commit({{},
                                           {PutStep{"/f/b", value, lease}, PutStep{"/f/a", value, lease},
                                            RemoveStep{KeyRange::single(anyKey())}},
                                           {}})));
            } else {
                const Step step = kind < 6 ? Step(RemoveStep{KeyRange::single(anyKey())})
                                           : Step(PutStep{anyKey(), value, lease});
                QVERIFY(awaited(keys().store().commit({{}, {step}, {}})));
            }
            const qint64 after = revision();
            if (after > before)
                isRevoke[after] = kind == 1;
            ETCDSCOPE_SOON(keys().feed().position().value >= after);
        }
    }

    std::vector<qint64> m_leases;
    bool m_isLive = false;

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void rowsEqualThoseOfEtcdctl_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 0; seed < std::max(4, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed)
            QTest::addRow("%d", seed) << seed;
    }
    void rowsEqualThoseOfEtcdctl()
    {
        QFETCH(const int, seed);
        QRandomGenerator random(testSeed(seed));
        if (seed % 4 >= 2)
            settings.prefixes = {"/f/", "/other/"}; // only a watch of the folder can replay
        m_leases.clear();
        m_isLive = false;
        std::map<qint64, bool> isRevoke;
        open();
        writeRandomly(random, 20, isRevoke);
        const qint64 compacted = seed % 2 == 1 ? revision() : 1;
        if (compacted > 1)
            ctl("compact " + QByteArray::number(compacted));
        writeRandomly(random, 30, isRevoke);
        open();
        ETCDSCOPE_SOON(keys().feed().isCurrent());
        const qint64 connected = revision();
        m_isLive = true;
        writeRandomly(random, 10, isRevoke);
        show("/f/");
        writeRandomly(random, 15, isRevoke);
        ctl("put /f/last 1");

        const QByteArrayList expected = watchedByEtcdctl("/f/", compacted);
        QVERIFY(expected.size() > 10);
        QTRY_COMPARE_WITH_TIMEOUT(listed(compacted), expected, 30'000);
        QCOMPARE(w->says("historyNote", "was compacted"), compacted > 1);
        for (int row = 0; row < model().rowCount(); ++row) {
            const KeyVersion &change = model().versionAt(row);
            if (!change.isDeletion || model().isHeading(row))
                continue;
            const QString event = model().index(row, HistoryModel::EventColumn).data().toString();
            const bool saysDoubt =
                model().index(row, HistoryModel::ChangeColumn).data().toString().startsWith(u"had a lease");
            const bool endedLease = isRevoke.at(change.revision);
            QCOMPARE(event, endedLease && !saysDoubt ? u"− Lease ended"_s : u"− Deleted"_s);
            if (change.revision <= connected) // none of these has been selected
                QCOMPARE(saysDoubt, model().valueBefore(row).lease != 0);
        }
    }

    void aLockThatCameAndWentIsListed()
    {
        for (const char *words : {"put /locks/keep 1", "put /locks/a me", "del /locks/a"})
            ctl(words);
        server->etcdctl({"txn"}, "\nput /locks/x 1\nput /locks/y 2\n\n\n");
        ctl("put /locks/keep 1");
        open();
        QVERIFY(goTo("/locks/") && w->trigger("keys.history"));
        QVERIFY(w->lists("historyTable", "6|", "keep|= Written again|same value"));
        QVERIFY(w->lists("historyTable", "5|", "2 key(s) at once"));
        QVERIFY(w->lists("historyTable", "a|− Deleted|was me"));
        QVERIFY(w->lists("historyTable", "a|+ Created|me"));
        QVERIFY(w->says("historyFacts", "6 change"));
        QVERIFY(!w->has("historyNote"));
        QVERIFY(w->type("sinceFilter", "locks/a"));
        QVERIFY(w->says("historyFacts", "2 change"));
        QVERIFY(w->type("sinceRevision", "4\r"));
        QVERIFY(w->says("historyEmpty", "No matching changes"));
    }

    void theNameOfAFreeLockLeadsToItsKeys()
    {
        for (const char *words : {"put /locks/job/1 me", "del /locks/job/1", "put /locks/other/1 you"})
            ctl(words);
        open();
        QVERIFY(goTo("/locks/job") && w->trigger("keys.history") && w->click("historyNoteLink"));
        QVERIFY(w->lists("historyTable", "job/1|− Deleted|was me"));
        QVERIFY(w->says("historyFacts", "2 change"));
        QVERIFY(goTo("/locks/job/"));
        waitUntilIdle();
        QVERIFY(w->trigger("keys.history"));
        QVERIFY(w->lists("historyTable", "|1|− Deleted|was me"));
    }

    void aSummaryWithoutDifferencesLeadsToEachChange()
    {
        for (const char *words : {"put /locks/keep 1", "put /locks/a me", "del /locks/a"})
            ctl(words);
        open();
        QVERIFY(goTo("/locks/") && w->trigger("keys.folderChangesSince") && w->type("sinceRevision", "2\r"));
        QVERIFY(w->says("sinceEmpty", "No differences"));
        w->part("sinceEmpty")->findChild<QAbstractButton *>()->click();
        QVERIFY(w->lists("historyTable", "a|+ Created|me"));
    }

    void aCommandMeansTheSelectedRow()
    {
        for (const char *words : {"put /f/a 1", "put /f/b 1"})
            ctl(words);
        open();
        show("/f/");
        QVERIFY(w->select("historyTable", "a|+ Created"));
        QVERIFY(w->trigger("keys.copyKey"));
        QCOMPARE(QGuiApplication::clipboard()->text(), u"/f/a"_s);
        QVERIFY(w->trigger("keys.history"));
        QVERIFY(w->says("historyFacts", "Versions: 1"));
        QVERIFY(w->trigger("go.back"));
        QVERIFY(w->says("historyFacts", "2 change") && w->says("historyTitle", "/f/a · revision 2"));
    }

    void onlyTheLatestRevisionsAreReplayedUnasked()
    {
        ctl("put /f/old 1");
        open();
        putMany(2'100, "/busy");
        open();
        ctl("put /f/seen 1");
        putMany(2'100, "/busy");
        ETCDSCOPE_SOON(keys().feed().position().value == revision());
        show("/f/");
        QVERIFY(w->says("historyNote", "can delay other clients' writes"));
        QVERIFY(w->lists("historyTable", "seen|+ Created"));
        QVERIFY(!w->lists("historyTable", "old|"));
        QVERIFY(w->type("sinceRevision", "1\r") && w->click("historyNoteLink"));
        QVERIFY(w->lists("historyTable", "old|+ Created"));
        ETCDSCOPE_SOON(!w->part("historyNote"));
        // Back does not lose what the user has asked for.
        QVERIFY(w->select("historyTable", "old|+ Created") && w->trigger("keys.history") &&
                w->says("historyFacts", "Versions"));
        QVERIFY(w->trigger("go.back") && w->says("historyTitle", "/f/old · revision 2") &&
                w->says("historyFacts", "after revision 1"));
    }

    void largeOrManyValuesShortenTheReplay()
    {
        constexpr qint64 mebibyte = qint64(1024) * 1024;
        QCOMPARE(harmlessReplayLength(mebibyte, 100, {1, 10'000}), 2'000);
        QVERIFY(harmlessReplayLength(120 * mebibyte, 100, {1, 10'000}) < 1'000);
        QVERIFY(harmlessReplayLength(1'000 * mebibyte, 10, {1, 1'000}) < 20);
        QVERIFY(harmlessReplayLength(200 * mebibyte, 1'000'000, {1, 8'000}) < 50);
        QVERIFY(harmlessReplayLength(0, 100, {1, 10'000}) < 1'000);
    }

    void noChangesNeedsEvidence()
    {
        ctl("put /other 1");
        open();
        show("/f/");
        QVERIFY(w->says("historyEmpty", "No changes\n"));
        settings.prefixes = {"/"};
        open();
        ETCDSCOPE_SOON(keys().feed().isCurrent());
        show("/f/");
        QVERIFY(w->says("historyNote", "does not confirm"));
        QVERIFY(w->says("historyEmpty", "No changes found"));
        ctl("put /f/new 1");
        QVERIFY(w->lists("historyTable", "new|+ Created"));
    }

    void newRowsMoveNeitherTheSelectionNorTheRowsOnScreen()
    {
        open();
        putMany(200, "/f/a");
        show("/f/");
        QVERIFY(w->says("historyFacts", "200 change"));
        waitUntilIdle();
        table().setCurrentIndex(model().index(100, 0));
        const auto topRevision = [this] { return model().versionAt(table().indexAt({5, 5}).row()).revision; };
        const qint64 top = topRevision();
        putMany(30, "/f/b");
        QVERIFY(w->says("historyFacts", "230 change"));
        QCOMPARE(table().currentIndex().row(), 130);
        QTRY_COMPARE(topRevision(), top);
    }

    void theOldestRowsAreDropped()
    {
        open();
        ETCDSCOPE_SOON(keys().feed().isCurrent());
        show("/f/");
        QVERIFY(w->says("historyEmpty", "No changes"));
        Transaction many;
        for (int i = 0; i < 125; ++i)
            many.success.emplace_back(PutStep{"/f/" + QByteArray::number(i), {}, LeaseChoice::detach()});
        QVERIFY(awaited(
            forEachCall(900, 4, this, [&](size_t) { return withoutValue(keys().store().commit(many)); })));
        QVERIFY(w->says("historyNote", "were dropped"));
        QVERIFY(model().rowCount() < 112'000);
    }

    void historyAndWatchAgreeOnWhyAKeyWent()
    {
        const QByteArray living = grant(600);
        const QByteArray revoked = grant(600);
        open({watchWorkspace()});
        ETCDSCOPE_SOON(keys().feed().isCurrent() && w->view->workspace("watch"));
        ctl("put /f/deleted 1 --lease=" + living);
        ctl("put /f/revoked 1 --lease=" + revoked);
        Workspace::lead(w->view->workspace("keys"), ToWatch{.item = "/f/", .isFolder = true});
        waitUntilIdle();
        ctl("del /f/deleted");
        ctl("lease revoke " + revoked);
        QVERIFY(w->lists("eventTable", "/f/revoked|lease ended"));
        QVERIFY(w->lists("eventTable", "/f/deleted|deleted"));
        show("/f/");
        QVERIFY(w->select("historyTable", "deleted|− Deleted|was 1"));
        QVERIFY(w->says("historyCause", "A client deleted the key"));
        QVERIFY(w->select("historyTable", "revoked|− Lease ended"));
        QVERIFY(w->says("historyCause", "has expired, or was revoked"));
    }

    void v2ListsWhatWasSeen()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin({u"--enable-v2"_s});
        settings.api = Profile::ApiChoice::V2;
        open();
        ETCDSCOPE_SOON(keys().feed().isCurrent());
        for (const Step &step : {Step(PutStep{"/f/a", "1"}), Step(PutStep{"/f/a", "2"}),
                                 Step(RemoveStep{KeyRange::single("/f/a")})}) {
            const auto written = awaited(keys().store().commit({{}, {step}, {}}));
            QVERIFY(written);
            ETCDSCOPE_SOON(keys().feed().position() >= written->position);
        }
        show("/f/");
        QVERIFY(w->lists("historyTable", "a|~ Changed|1 → 2"));
        QVERIFY(w->lists("historyTable", "a|− Deleted|was 2"));
        QVERIFY(w->says("historyNote", "that this tab has seen"));
        QVERIFY(!w->has("historySummary"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestFolderHistory, QApplication)
#include "tst_folderhistory.moc"
