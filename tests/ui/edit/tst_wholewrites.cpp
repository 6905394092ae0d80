// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/restoreplan.h"
#include "tests/support/putonstage.h"
#include "tests/support/seeds.h"
#include "tests/support/testclass.h"
#include "tests/support/window/rafttrace.h"
#include "tests/support/window/transferfixture.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/keys/history/historylist.h"
#include "ui/widgets/editor/rowtextview.h"

#include <QApplication>
#include <QLabel>
#include <QRandomGenerator>
#include <QTest>
#include <QThreadPool>

#include <map>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A review of several keys is written whole or not at all. etcdctl says what was written.
class TestWholeWrites : public QObject, TransferFixture
{
    Q_OBJECT

    using Revisions = std::map<QByteArray, qint64>;

    /// A review that is on screen, and waits for its confirmation.
    struct Review
    {
        const char *confirm = "";
        const char *report = "";  ///< the part that says that nothing was written
        QByteArrayList goOn = {}; ///< the buttons that then write the other keys
    };

    [[nodiscard]] static QByteArray keyAt(int number, const char *folder = "/w/")
    {
        return folder + QByteArray::number(100 + number);
    }
    [[nodiscard]] Revisions revisions() const
    {
        Revisions stored;
        const QJsonArray all = QJsonDocument::fromJson(ctl("get --prefix / -wjson"))[u"kvs"].toArray();
        for (const auto &one : all) {
            const QJsonValue key = one;
            stored[QByteArray::fromBase64(key[u"key"].toString().toLatin1())] =
                key[u"mod_revision"].toInteger();
        }
        return stored;
    }
    /// The keys that were created, changed or deleted since `before`, in byte order.
    [[nodiscard]] QByteArrayList writtenSince(Revisions before) const
    {
        QByteArrayList written;
        for (const auto &[key, revision] : revisions()) {
            if (const auto former = before.extract(key); !former || former.mapped() != revision)
                written += key;
        }
        for (const auto &deleted : before)
            written += deleted.first;
        std::ranges::sort(written);
        return written;
    }
    void putKeys(int count) const
    {
        for (int i = 0; i < count; ++i)
            ctl("put " + keyAt(i) + " v" + QByteArray::number(i));
    }
    [[nodiscard]] bool isEnabledSoon(const char *button) const
    {
        return soon([&] { return w->part(button) && w->part(button)->isEnabled(); });
    }
    [[nodiscard]] bool reviewRevertOfNewest(const QByteArray &folder) const
    {
        Workspace::lead(w->view->workspace("keys"), ToFolderHistory{.folder = folder});
        const qint64 newest = field("/", "Revision");
        const auto selectNewest = [&] {
            auto *const list = w->view->findChild<HistoryList *>();
            return list && w->part("historyTable") && list->model().rowCount() > 0 &&
                   list->model().versionAt(0).revision == newest &&
                   list->selectIds({list->model().idOf(0)}) >= 0;
        };
        return soon(selectNewest) && w->click("historyRevert") && isEnabledSoon("restoreConfirm");
    }
    [[nodiscard]] bool reviewTimeToLive(int count) const
    {
        const auto hasRows = [&] {
            const auto *const table = w->part<QAbstractItemView>("tableRows");
            return table && table->model()->rowCount() == count;
        };
        if (!goTo("/w/") || !soon(hasRows))
            return false;
        w->part("tableRows")->setFocus();
        w->part<QAbstractItemView>("tableRows")->selectAll();
        return w->trigger("keys.setTimeToLive") && isEnabledSoon("severalTtlConfirm");
    }
    [[nodiscard]] bool reviewImport(int count, const char *folder) const
    {
        QByteArray rows = "key,value\n";
        for (int i = 0; i < count; ++i)
            rows += keyAt(i, folder) + ",imported\n";
        QFile file(path("keys.csv"));
        return file.open(QIODevice::WriteOnly) && file.write(rows) == rows.size() && file.flush() &&
               previewImport("keys.csv") && w->click("copyStart") && isEnabledSoon("copyingConfirm");
    }

    /// Opens the review of a write of the `count` keys below /w/. Renamed and new keys go to /x/.
    [[nodiscard]] std::optional<Review> openReview(const QByteArray &kind, int count)
    {
        const Review ofRestore{"restoreConfirm", "restoreDanger", {"restoreSkip", "restoreConfirm"}};
        const auto ifOpen = [](bool isOpen, const Review &review) {
            return isOpen ? std::optional(review) : std::nullopt;
        };
        const qint64 revision = field("/", "Revision");
        if (kind == "revert" || kind == "restore")
            ctl("del --prefix /w/");
        open({transferWorkspace(), leasesWorkspace()});
        if (kind == "revert")
            return ifOpen(reviewRevertOfNewest("/w/"), ofRestore);
        if (kind == "restore") {
            Workspace::lead(w->view->workspace("keys"), ToFolderHistory{.folder = "/w/"});
            return ifOpen(w->type("sinceRevision", QByteArray::number(revision) + '\r') &&
                              w->click("historySummary") && w->click("sinceLeased") &&
                              w->click("restoreKeys"),
                          ofRestore);
        }
        if (kind == "ttl")
            return ifOpen(reviewTimeToLive(count),
                          {"severalTtlConfirm", "severalTtlDanger", {"severalTtlSkip", "severalTtlConfirm"}});
        if (kind == "recreate")
            return ifOpen(w->trigger("view.leases") && w->select("leasesList", "/w/") &&
                              w->trigger("leases.revoke") && w->confirm("revoke") &&
                              w->trigger("leases.putBack"),
                          {"putBackConfirm", "putBackDanger", {"putBackSkip", "putBackConfirm"}});
        if (kind == "delete")
            return ifOpen(goTo("/w/") && w->trigger("keys.delete") &&
                              w->says("bulkDeleteFacts", "in one transaction"),
                          {"bulkDeleteConfirm", "bulkRunMessage", {"bulkRunAction"}});
        if (kind == "rename" || kind == "duplicate")
            return ifOpen(goTo("/w/") && w->trigger(QByteArray("keys." + kind).constData()) &&
                              w->type("renameName", "/x/") && w->says("renameFacts", "in one transaction"),
                          {"renameConfirm", "bulkRunMessage", {"bulkRunAction"}});
        if (kind == "import")
            return ifOpen(reviewImport(count, "/x/") && w->says("copyingEffect", "in one transaction"),
                          {"copyingConfirm", "copyMessage", {"copyResume"}});
        std::vector<Write> writes;
        writes.reserve(size_t(count));
        for (int i = 0; i < count; ++i)
            writes.push_back(kind == "undo" ? Write::remove(entry(keyAt(i)))
                                            : Write::save(entry(keyAt(i)), "mine"));
        putOnStage(keys(), writes);
        return ifOpen((kind == "stage" || (apply() && w->click("applyUndo"))) && w->trigger("view.changes") &&
                          w->says("applyText", "in one transaction"),
                      {});
    }

    void signInWithRightsTo(const QByteArrayList &writable)
    {
        for (const char *words :
             {"user add root:r", "user grant-role root root", "user add app:p", "role add app",
              "role grant-permission app --prefix read /", "user grant-role app app"})
            ctl(words);
        for (const QByteArray &key : writable)
            ctl("role grant-permission app write " + key);
        ctl("auth enable");
        settings.login = {.user = u"app"_s, .password = u"p"_s};
        open({transferWorkspace()});
        ETCDSCOPE_SOON(w->view->session().firstLink()->rights().rights());
    }
    [[nodiscard]] QByteArray namesAsRoot() const
    {
        return ctl("--user root:r get --prefix --keys-only /").simplified();
    }

    /// The metric counts what the server has refused as invalid.
    [[nodiscard]] int invalidTransactions() const
    {
        for (const QByteArray &line : curlAt(*server, "/metrics").split('\n')) {
            if (line.contains("grpc_code=\"InvalidArgument\",grpc_method=\"Txn\""))
                return line.split(' ').last().toInt();
        }
        return -1;
    }

private slots:
    void init()
    {
        begin();
        files.emplace();
    }
    void cleanup() { end(); }

    void aDisturbedReviewWritesAllOrNothing_data()
    {
        QTest::addColumn<QByteArray>("kind");
        QTest::addColumn<bool>("endsLease");
        QTest::addColumn<int>("seed");
        int seed = 0;
        for (int round = 0; round < std::max(1, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++round) {
            for (const QByteArray kind : {"revert", "restore", "undo", "stage", "ttl", "delete", "rename",
                                          "duplicate", "recreate", "import"}) {
                QTest::addRow("%s, a write, %d", kind.constData(), round) << kind << false << seed++;
                if (kind != "recreate" && kind != "import") // these grant their leases as they write
                    QTest::addRow("%s, a lease ends, %d", kind.constData(), round) << kind << true << seed++;
            }
        }
    }
    void aDisturbedReviewWritesAllOrNothing()
    {
        QFETCH(const QByteArray, kind);
        QFETCH(const bool, endsLease);
        QFETCH(const int, seed);
        QRandomGenerator random(testSeed(seed));
        const int count = random.bounded(2, 7);
        const int victim = random.bounded(count);
        const bool goesToNewNames = kind == "rename" || kind == "duplicate" || kind == "import";
        QByteArrayList leased{keyAt(victim)};
        QByteArrayList others;
        for (int i = 0; i < count; ++i) {
            if (i != victim && kind == "recreate")
                leased += keyAt(i);
            if (i != victim && (!goesToNewNames || kind == "rename"))
                others += keyAt(i);
            if (i != victim && goesToNewNames)
                others += keyAt(i, "/x/");
        }
        std::ranges::sort(others);
        putKeys(count);
        const qint64 lease = leaseWithKeys(*server, 600, leased);
        const std::optional<Review> review = openReview(kind, count);
        QVERIFY(review);
        const bool isOnChanges = review->goOn.isEmpty();
        QVERIFY(isOnChanges || isEnabledSoon(review->confirm));

        const bool takesNewName = kind == "import" || (goesToNewNames && random.bounded(2) == 0);
        const Revisions beforeTheirs = revisions();
        const qint64 revision =
            field("/", "Revision") + (endsLease && !beforeTheirs.contains(keyAt(victim)) ? 0 : 1);
        // The window does not run while etcdctl writes. So it knows nothing of this when the button is
        // clicked.
        ctl(endsLease ? QByteArray("lease revoke " + QByteArray::number(lease, 16))
                      : QByteArray("put " + keyAt(victim, takesNewName ? "/x/" : "/w/") + " theirs"));
        if (isOnChanges)
            keys().apply().start(StageApply::Manner::AtOnce);
        else
            w->part<QAbstractButton>(review->confirm)->click();

        const bool deletesWhatIsGone = kind == "delete" && endsLease;
        if (!deletesWhatIsGone) {
            QVERIFY(w->says(isOnChanges ? "changesMessage" : review->report, "Nothing was written"));
            QCOMPARE(field("/", "Revision"), revision);
        }
        Revisions before = revisions();
        if (deletesWhatIsGone) {
            before = beforeTheirs;
            before.erase(keyAt(victim));
        } else if (isOnChanges) {
            QVERIFY(w->select("stageList", keyAt(victim)) && w->trigger("changes.drop") && apply());
        } else {
            for (const QByteArray &button : review->goOn)
                QVERIFY(w->click(button.constData()));
        }
        QTRY_COMPARE_WITH_TIMEOUT(writtenSince(before), others, 30'000);
        QCOMPARE(field("/", "Revision"), revision + 1);
    }

    void aRevertedRenameIsSkippedWhole()
    {
        ctl("put /w/old value");
        server->etcdctl({"txn"}, "\ndel /w/old\nput /w/new value\nput /w/note 1\n\n\n");
        open();
        QVERIFY(reviewRevertOfNewest("/w/"));
        ctl("put /w/old theirs");
        QVERIFY(w->says("restoreDanger", "Changed by another client: /w/old"));
        QVERIFY(!w->part("restoreConfirm")->isEnabled());
        const auto notes = w->part("restoreConfirm")->window()->findChildren<QLabel *>(u"reviewNote"_s);
        QVERIFY(!notes.isEmpty());
        for (const QLabel *note : notes)
            QVERIFY(!note->text().contains(u"TTL"));
        QVERIFY(w->click("restoreSkip"));
        QVERIFY(w->says("restoreEffect", "Skipped: /w/new, /w/old.") && w->confirm("restore"));
        QCOMPARE(all(), "/w/new value /w/old theirs");
    }

    void theUndoOfATransactionKeepsTheLastCopy()
    {
        ctl("put /w/old value");
        open();
        putOnStage(keys(), {Write::remove(entry("/w/old")), Write::create("/w/new", "value"),
                            Write::create("/w/note", "1")});
        QVERIFY(apply() && w->click("applyUndo") && w->says("changesMessage", "The undo is staged"));
        ctl("put /w/old theirs");
        QVERIFY(w->select("stageList", "/w/old|conflict") && w->trigger("changes.drop"));
        QVERIFY(w->says("changesMessage", "its last copy") && apply());
        QCOMPARE(all(), "/w/new value /w/old theirs");
    }

    void aRevertKeepsTheNewNameIfTheOldValueIsCompacted()
    {
        ctl("put /w/old value");
        server->etcdctl({"txn"}, "\ndel /w/old\nput /w/new value\n\n\n");
        open();
        const KeyChanges rename{{"/w/new", 3, 3, PastValue::of({}), PastValue::of(entry("/w/new"))},
                                {"/w/old", 3, 3, {.state = PastValue::State::Unknown}, PastValue::of({})}};
        const auto plan = awaited(planRevert(keys(), rename, 3));
        QVERIFY(plan && plan->changes.isEmpty());
        QCOMPARE(plan->unavailable, (QByteArrayList{"/w/old", "/w/new"}));
    }

    void aRevertedRenameIsUndoneAfterACompaction()
    {
        const auto restart = [this] {
            w.reset();
            QThreadPool::globalInstance()->waitForDone();
            open();
            keys().keepWork(path("work")).start();
            ETCDSCOPE_SOON(keys().drafts().isKept());
        };
        ctl("put /w/old value");
        server->etcdctl({"txn"}, "\ndel /w/old\nput /w/new value\n\n\n");
        restart();
        QVERIFY(reviewRevertOfNewest("/w/") && w->confirm("restore"));
        QCOMPARE(all(), "/w/old value");
        ctl("compact " + QByteArray::number(field("/", "Revision")));
        restart();
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.undoWrite"));
        QVERIFY(w->says("changesMessage", "renamed back") && apply());
        QCOMPARE(all(), "/w/new value");
    }

    void theKeyAndTheLeaseOfAWaiterStay()
    {
        OtherClient holder(*server, "lock /job");
        QVERIFY(holder.says("/job/"));
        const QByteArray held = holder.output().trimmed();
        OtherClient waiter(*server, "lock /job");
        QByteArrayList queue;
        ETCDSCOPE_SOON((queue = ctl("get --prefix --keys-only /job/").simplified().split(' ')).size() == 2);
        const QByteArray waiting = queue.at(queue.first() == held ? 1 : 0);
        open({leasesWorkspace()});
        QVERIFY(goTo(waiting) && w->trigger("keys.delete") && w->says("bulkDeleteFacts", "Stop its process"));
        QVERIFY(!w->part("bulkDeleteConfirm")->isEnabled() && !w->part("bulkDeleteStage")->isEnabled());
        QVERIFY(w->click("bulkDeleteCancel") && w->trigger("view.leases") &&
                w->select("leasesList", waiting));
        QVERIFY(w->trigger("leases.revoke") && w->says("revokeOwner", "Stop its process"));
        QVERIFY(!w->part("revokeConfirm")->isEnabled() && w->click("revokeCancel"));
        QVERIFY(w->select("leasesList", held) && w->trigger("leases.revoke") && w->confirm("revoke"));
        QVERIFY(waiter.says(waiting));
    }

    void aLostAnswerToARevertIsSettled()
    {
        putKeys(3);
        ctl("del --prefix /w/");
        open();
        QVERIFY(reviewRevertOfNewest("/w/"));
        relay->loseAnswersTo("v2");
        relay->setListening(false);
        QVERIFY(w->click("restoreConfirm"));
        QVERIFY(QTest::qWaitFor([this] { return w->says("restoreDanger", "may or may not").holdsNow(); },
                                60'000));
        relay->loseAnswersTo({});
        relay->setListening(true);
        ETCDSCOPE_SOON(!w->part("restoreConfirm"));
        QCOMPARE(all(), "/w/100 v0 /w/101 v1 /w/102 v2");
    }

    void aWriteThatNeverArrivedIsSettled()
    {
        putKeys(2);
        open();
        putOnStage(keys(), {Write::save(entry(keyAt(0)), "mine"), Write::save(entry(keyAt(1)), "mine")});
        QVERIFY(w->trigger("view.changes"));
        const QObject listener;
        connect(&keys().apply().check(), &StageCheck::finished, &listener, [this] {
            if (!keys().apply().isActive())
                return;
            relay->freezeConnections(); // the write follows the check
            relay->setListening(false);
        });
        bool isSent = false;
        connect(&w->view->session().network(), &NetworkAccess::operationStarted, &listener,
                [&isSent](const Operation &operation) { isSent = isSent || operation.mutates; });
        QVERIFY(w->trigger("changes.apply"));
        ETCDSCOPE_SOON(isSent);
        relay->dropConnections();
        QVERIFY(
            QTest::qWaitFor([this] { return w->says("changesMessage", "is not known").holdsNow(); }, 60'000));
        relay->setListening(true);
        QVERIFY(QTest::qWaitFor(
            [this] { return w->says("changesMessage", "Nothing was written").holdsNow(); }, 60'000));
        QVERIFY(keys().stage().counts().unsure == 0 && keys().stage().counts().changes == 2);
        QCOMPARE(all(), "/w/100 v0 /w/101 v1");
    }

    void theReviewOfADeletionMarksForbiddenKeys()
    {
        putKeys(5);
        signInWithRightsTo({keyAt(0), keyAt(2), keyAt(3)});
        QVERIFY(goTo("/w/") && w->trigger("keys.delete") && w->says("bulkDeleteConfirm", "Delete 3 Keys"));
        QStringList rows;
        for (const TextRow &row : w->part<RowTextView>("bulkDeleteSample")->rows())
            rows += row.kind == RowKind::Heading ? u"|"_s : QString(row.gutter + row.text);
        QCOMPARE(rows.join(u' '), u"| !/w/101 !/w/104 | −/w/100 −/w/102 −/w/103"_s);
        const qint64 revision = keys().feed().position().value;
        QVERIFY(w->confirm("bulkDelete"));
        QTRY_COMPARE(namesAsRoot(), "/w/101 /w/104");
        QTRY_COMPARE(keys().feed().position().value, revision + 1);
    }

    void aDeniedKeyIsNamedAndCanBeSkipped()
    {
        putKeys(3);
        signInWithRightsTo({keyAt(0), keyAt(2), keyAt(0, "/x/")});
        QVERIFY(reviewTimeToLive(3) && w->says("severalTtlDanger", "Not writable for this user: /w/101"));
        QVERIFY(w->click("severalTtlConfirm"));
        QVERIFY(w->says("severalTtlDanger", "Nothing was written. This user may not write /w/101."));
        QVERIFY(entry(keyAt(0)).lease == 0);
        QVERIFY(w->click("severalTtlSkip") && w->confirm("severalTtl"));
        QVERIFY(entry(keyAt(0)).lease != 0 && entry(keyAt(1)).lease == 0);

        QVERIFY(reviewImport(2, "/x/") && w->says("copyingDanger", "Not writable for this user: /x/101"));
        QVERIFY(w->confirm("copying") && w->says("copyMessage", "This user may not write /x/101."));
        QCOMPARE(namesAsRoot(), "/w/100 /w/101 /w/102");
        QVERIFY(w->click("copyResume"));
        QTRY_COMPARE(namesAsRoot(), "/w/100 /w/101 /w/102 /x/100");
    }

    /// etcd checks the lease of a put in a transaction only since 3.4.42, 3.5.28 and 3.6.9.
    void anUndoCanLeaveOutADeniedLease()
    {
        putKeys(2);
        const qint64 lease = leaseWithKeys(*server, 600, {keyAt(1), "/theirs"});
        signInWithRightsTo({keyAt(0), keyAt(1)});
        const bool checksLeases =
            !awaited(keys().store().commit({.conditions = {Condition::absent(keyAt(1))},
                                            .success = {PutStep{keyAt(1), "x", LeaseChoice::attach(lease)}},
                                            .failure = {}}));
        qInfo() << "This etcd checks the leases of a transaction:" << checksLeases;
        putOnStage(keys(), {Write::remove(entry(keyAt(0))), Write::remove(entry(keyAt(1)))});
        QVERIFY(apply() && w->click("applyUndo") && w->says("changesMessage", "The undo is staged"));
        if (checksLeases) {
            QVERIFY(apply("may not use the lease of /w/101"));
            QCOMPARE(namesAsRoot(), "/theirs");
            QVERIFY(w->click("reviewWithoutLease"));
        }
        QVERIFY(apply());
        QCOMPARE(namesAsRoot(), "/theirs /w/100 /w/101");
        QCOMPARE(entry(keyAt(1)).lease.stored(), checksLeases ? 0 : lease);
    }

    void aLoweredLimitIsLearnedOnceAndSaid()
    {
        begin({u"--max-txn-ops=11"_s});
        putKeys(30);
        open({transferWorkspace()});
        QVERIFY(reviewTimeToLive(30) && w->says("severalTtlDanger", "3 batch") && w->confirm("severalTtl"));
        QCOMPARE(keys().store().features().transactionLimit, 11);
        QCOMPARE(field(keyAt(29), "Lease"), field(keyAt(0), "Lease"));
        const int refused = invalidTransactions();
        QVERIFY(refused > 0);

        QVERIFY(goTo("/w/") && w->trigger("keys.rename") && w->type("renameName", "/x/"));
        // The number of steps is not shown on a slow link, which a busy machine can resemble.
        QVERIFY(w->says("renameConsent", "step") && w->click("renameConsent") && w->confirm("rename"));
        ETCDSCOPE_SOON(all().count("/x/") == 30 && !keys().isBeingWritten());
        ctl("del --prefix /x/");
        QVERIFY(reviewRevertOfNewest("/x/") && w->says("restoreConfirm", "Continue in Changes"));
        QVERIFY(w->confirm("restore") && w->says("applyText", "do not fit in one transaction") && apply());
        QCOMPARE(all().count("/x/"), 30);
        QCOMPARE(invalidTransactions(), refused);
    }

    void aTransactionThatProvesTooLargeIsNotSplitUnasked()
    {
        begin({u"--max-txn-ops=11"_s});
        putKeys(8);
        open();
        QVERIFY(goTo("/w/") && w->trigger("keys.rename") && w->type("renameName", "/x/"));
        QVERIFY(w->says("renameFacts", "in one transaction") && w->confirm("rename"));
        QVERIFY(w->says("bulkRunMessage", "Continue to write in batches"));
        QCOMPARE(all().count("/x/"), 0);
        QVERIFY(w->click("bulkRunAction"));
        QTRY_COMPARE(all().count("/x/"), 8);
    }

    void aFewChangesOfALargeSourceAreOneTransaction()
    {
        open({transferWorkspace()});
        putMany();
        QVERIFY(exportAll("all.json"));
        ctl("del /many/1000");
        ctl("del /many/3999");
        QVERIFY(previewImport("all.json") && copy());
        QVERIFY(field("/many/1000", "ModRevision") > 0);
        QCOMPARE(field("/many/1000", "ModRevision"), field("/many/3999", "ModRevision"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestWholeWrites, QApplication)
#include "tst_wholewrites.moc"
