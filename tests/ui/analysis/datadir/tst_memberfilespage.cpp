// SPDX-License-Identifier: Apache-2.0
#include "tests/support/etcdserver.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/otherclient.h"
#include "tests/support/realmember.h"
#include "tests/support/shortcutconflicts.h"
#include "tests/support/window/windowsupport.h"
#include "tests/ui/analysis/datadir/filespagefixture.h"
#include "ui/analysis/datadir/requestmodel.h"
#include "ui/analysis/datadir/statuspanel.h"
#include "ui/analysis/datadir/touchedkeys.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/workspace.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QLineEdit>
#include <QMenu>
#include <QScrollBar>
#include <QTableView>

#include <memory>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

namespace {

class PaintCounter final : public QObject
{
public:
    int paints = 0;

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        paints += event->type() == QEvent::Paint ? 1 : 0;
        return false;
    }
};

} // namespace

/// Cluster in the tab of a real member that was killed while its database was behind its log.
class TestMemberFilesPage : public QObject
{
    Q_OBJECT

    static void flipByteOf(const QString &path, const QByteArray &text)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadWrite));
        const qsizetype at = file.read(1 << 20).indexOf(text);
        QVERIFY(at > 0 && file.seek(at) && file.putChar('#'));
    }

    static QTableView *tableOf(const FilesPageRun &run) { return run.part<QTableView>("requestTable"); }

    static bool hasBanner(const FilesPageRun &run, Tone tone, const QString &title)
    {
        const auto *const banner = run.part<StatusPanel>("requestBanner");
        return banner && banner->content().tone == tone && banner->content().title == title;
    }

    static QByteArrayList tickedKeys(const FilesPageRun &run)
    {
        QByteArrayList keys;
        for (const RecoveredKey &key : run.window().findChild<TouchedKeys *>()->recoveredKeys(true))
            keys += key.key + '=' + key.value;
        return keys;
    }

    EtcdServer m_server{laggingMember()};
    QTemporaryDir m_files;
    const QString m_snapshot = m_files.filePath(u"monday.db"_s);
    std::unique_ptr<CopiedMember> m_intact;
    std::unique_ptr<CopiedMember> m_damaged;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start() && enableAuthentication(m_server));
        const auto run = [this](const QByteArray &user, const QByteArray &command,
                                const QByteArray &input = {}) {
            bool ok = false;
            m_server.etcdctl(QByteArrayList{user} + command.split(' '), input, &ok);
            return ok;
        };
        QVERIFY(run(asRoot, "put /app/limits.json",
                    "{\n  \"currency\": \"EUR\",\n  \"perOrder\": 2500\n}")); // r 2
        for (const char *command : {"del /app/limits.json", "put /app/dir/x one", "put /app/dir/y two"})
            QVERIFY(run(asAlice, command));
        QVERIFY(run(asRoot, "put /registry/secrets/shop/db", jsonSecret("hunter2"))); // r 6
        QVERIFY(
            run(asAlice, "txn", "version(\"/app/dir/x\") = \"7\"\n\nput /app/yes 1\n\nput /app/no 0\n\n"));
        QVERIFY(run(asAlice, "del /app/dir/ --prefix")); // r 8
        QVERIFY(run(asRoot, "compact 6 --physical"));
        QVERIFY(run(asRoot, "snapshot save " + QFile::encodeName(m_snapshot)));
        QVERIFY(!run(asAlice, "put /app/leased 1 --lease=1234"));
        for (const char *command : {"put /app/late 1", "put /app/broken to-be-damaged", "put /app/after 2"})
            QVERIFY(run(asAlice, command));
        m_server.kill();
        m_intact = std::make_unique<CopiedMember>(m_server);
        m_damaged = std::make_unique<CopiedMember>(m_server);
        flipByteOf(m_damaged->segments().last(), "to-be-damaged");
    }

    void aCardWithALinkStopsPainting()
    {
        const FilesPageRun run(m_intact->path());
        ETCDSCOPE_SOON(run.rowWith("|8|alice|Delete|/app/dir/") >= 0);
        auto *const card = run.part<StatusPanel>("databaseCard");
        QVERIFY(card && !card->content().link.isEmpty());
        card->setForm(StatusPanel::Form::Line); // the glyph then stands beside the link
        PaintCounter counter;
        card->installEventFilter(&counter);
        card->update();
        ETCDSCOPE_SOON(counter.paints > 0);
        for (int turn = 0; turn < 100; ++turn)
            QApplication::processEvents();
        QVERIFY2(counter.paints < 20, qPrintable(QString::number(counter.paints)));
    }

    void listsTheRequestsAndLeavesTheFolderAlone()
    {
        const QByteArray before = checksumOfFolder(m_intact->path());
        const FilesPageRun run(m_intact->path());
        ETCDSCOPE_SOON(run.rowWith("|8|alice|Delete|/app/dir/") >= 0 &&
                       !tableOf(run)->isColumnHidden(RequestModel::User));
        const QAbstractItemModelTester tester(tableOf(run)->model(),
                                              QAbstractItemModelTester::FailureReportingMode::Fatal);
        QVERIFY(run.shows("No problems found in these files.") && run.shows("no timestamps"));
        QVERIFY(run.rowWith("||root|Compact|") >= 0); // etcd 3.4 stores a compaction before its index
        QVERIFY(run.rowWith("/app/dir/ ") < run.rowWith("Only in the WAL"));
        QVERIFY(run.rowWith("Only in the WAL") < run.rowWith("|9|alice|Put|/app/late"));
        QVERIFY(run.rowWith("|refused|alice|Put|/app/leased") >= 0);
        const QScrollBar *const bar = tableOf(run)->verticalScrollBar();
        QVERIFY(bar->maximum() > 0 && bar->value() == bar->maximum());
        QCOMPARE(namelessWidgets(run.window()), QString());
        QVERIFY(shortcutcheck::conflictsIn(run.window().actions()).isEmpty());

        QStringList stops;
        run.part("datadir.whatToDoButton")->setFocus();
        for (int i = 0; i < 30; ++i) {
            QTest::keyClick(run.window().focusWidget(), Qt::Key_Tab);
            stops += run.window().focusWidget()->objectName();
        }
        const QRegularExpression order(
            u"memberMore.*databaseCardText.*saveAsButton.*requestFilter.*requestGroup.*"
            "requestTable.*requestMore.*requestValueText"_s);
        QVERIFY2(stops.join(u' ').contains(order), qPrintable(stops.join(u' ')));

        tableOf(run)->selectAll();
        run.action("requests.copy")->trigger();
        ETCDSCOPE_SOON(QApplication::clipboard()->text().contains(u"\t9\talice\tPut\t/app/late\t"));
        const QString copied = QApplication::clipboard()->text();
        QCOMPARE(copied.count(u'\n'), tableOf(run)->model()->rowCount());
        QVERIFY(copied.contains(u"Sign in") && !copied.contains(u"-secret") && !copied.contains(u"$2a$"));
        QCOMPARE(checksumOfFolder(m_intact->path()), before);
    }

    void aRevisionIsALinkOnlyIfTheTabHasIt()
    {
        const FilesPageRun run(m_intact->path());
        ETCDSCOPE_SOON(run.rowWith("|8|") >= 0);
        const auto *const model = static_cast<RequestModel *>(tableOf(run)->model());
        QCOMPARE(model->linkedRevision(run.rowWith("|4|")), 0); // compacted
        const QModelIndex link = model->index(run.rowWith("|7|"), RequestModel::Revision);
        tableOf(run)->scrollTo(link);
        QTest::mouseClick(tableOf(run)->viewport(), Qt::LeftButton, {},
                          tableOf(run)->visualRect(link).center());
        ETCDSCOPE_SOON(run.part("timeTravelPage"));
    }

    void findsTheValueOfADeletedKeyAndWhoWroteIt()
    {
        const FilesPageRun run(m_intact->path());
        ETCDSCOPE_SOON(run.part("requestFilter"));
        run.part<QComboBox>("requestGroup")->setCurrentIndex(1);
        QTest::keyClicks(run.part("requestFilter"), u"limits"_s);
        ETCDSCOPE_SOON(run.rows("requestTable").size() == 1 && run.shows("1 request"));
        ETCDSCOPE_SOON(hasBanner(run, Tone::Good, u"Its previous value was found."_s) && run.shows("2500"));
        QVERIFY(run.shows("alice deleted") && run.shows("Written by root in entry") &&
                run.shows("only in the WAL"));
        QVERIFY(run.part("requestSave")->isEnabled());

        emit run.part<QLabel>("requestBannerText")->linkActivated({}); // the filter hides that entry
        ETCDSCOPE_SOON(hasBanner(run, Tone::Good, u"This value was written."_s) && run.shows("root wrote"));
        QVERIFY(run.part<QLineEdit>("requestFilter")->text().isEmpty());
        ETCDSCOPE_SOON(tableOf(run)->currentIndex().row() == run.rowWith("Put|/app/limits.json"));
        run.action("requests.keyHistory")->trigger();
        ETCDSCOPE_SOON(run.window().currentSession()->workspace("keys")->isVisible());

        Workspace::lead(run.window().currentSession()->workspace("keys"), ToWalEntry{0});
        ETCDSCOPE_SOON(tableOf(run) && tableOf(run)->currentIndex().row() == 0);
    }

    void aMistakenQueryDoesNotLookLikeNothingFound()
    {
        const FilesPageRun run(m_damaged->path());
        ETCDSCOPE_SOON(run.rowWith("Damaged.") >= 0);
        run.part<QLineEdit>("requestFilter")->setText(u"nowhere"_s);
        ETCDSCOPE_SOON(run.shows("0 request") && run.shows("were not searched"));
        QCOMPARE(run.rows("requestTable").size(), 1); // the fault
        run.part<QLineEdit>("requestFilter")->setText(u"currency = EUR"_s);
        ETCDSCOPE_SOON(run.rowWith("Put|/app/limits.json") == 0);
        run.part<QLineEdit>("requestFilter")->setText(u"currency = )"_s);
        ETCDSCOPE_SOON(run.shows("The list shows all requests.") && run.rowWith("/app/late") > 0);
    }

    void listsTheKeysOfARangeAndOfATransaction()
    {
        const FilesPageRun run(m_intact->path());
        QVERIFY(run.select("Delete|/app/dir/"));
        ETCDSCOPE_SOON(run.rows("requestKeys").size() == 2 && run.shows("one"));
        QAbstractItemModel *const keys = run.part<QTableView>("requestKeys")->model();
        const QAbstractItemModelTester tester(keys, QAbstractItemModelTester::FailureReportingMode::Fatal);
        QCOMPARE(tickedKeys(run), (QByteArrayList{"/app/dir/x=one", "/app/dir/y=two"}));
        QTest::keyClick(run.part("requestKeys"), Qt::Key_Space);
        QCOMPARE(tickedKeys(run), QByteArrayList{"/app/dir/y=two"});
        run.action("requests.tickNone")->trigger();
        QVERIFY(!run.part("requestSave")->isEnabled());

        QVERIFY(run.select("Transaction"));
        ETCDSCOPE_SOON(run.rowWith("/app/no|else: put|value found", "requestKeys") >= 0);
        QVERIFY(run.shows("If version of /app/dir/x = 7") && run.shows("the “else” branch ran"));
        QCOMPARE(tickedKeys(run), QByteArrayList{"/app/no=0"});
        QVERIFY(run.select("/app/yes|then: put|not applied", "requestKeys"));
        QVERIFY(hasBanner(run, Tone::Warning, u"This value was not written."_s));
    }

    void aSecretStaysCovered()
    {
        const FilesPageRun run(m_intact->path());
        QVERIFY(run.select("/registry/secrets/"));
        ETCDSCOPE_SOON(run.part("requestValueReader") && run.shows("kind: Secret") &&
                       run.shows("This value was written."));
        QVERIFY(!run.shows("aHVudGVyMg") && !run.shows("hunter2"));
        run.part<ValueEditor>("requestValueEditor")->setShowsSecrets(true);
        ETCDSCOPE_SOON(run.shows("aHVudGVyMg") || run.shows("hunter2"));
    }

    void theTabHasTheCommittedRequests()
    {
        const FilesPageRun run(m_intact->path());
        ETCDSCOPE_SOON(run.rowWith("|11|") >= 0);
        QCOMPARE(static_cast<RequestModel *>(tableOf(run)->model())->linkedRevision(run.rowWith("|11|")), 11);
    }

    void aFaultHasARowAndItsSteps()
    {
        const FilesPageRun run(m_damaged->path());
        QVERIFY(run.select("Damaged. Checksum mismatch"));
        QVERIFY(run.part<QLabel>("memberHeadline")->text().contains(u"damaged") && run.shows("crc mismatch"));
        QVERIFY(run.shows("could be those of a password") && !run.shows("be-damaged"));
        QVERIFY(!run.shows("begins with the bytes") && !run.shows(" B damaged"));
        run.part<QAbstractButton>("emptyButton")->click();
        ETCDSCOPE_SOON(run.part("memberFaultStep") && run.part("datadir.recoverQuorumButton"));
        QCOMPARE(namelessWidgets(run.window()) + misnamedButtons(run.window()), QString());
        QTest::keyClick(run.window().focusWidget(), Qt::Key_Escape);
        QVERIFY(tableOf(run));

        run.action("datadir.details")->trigger();
        ETCDSCOPE_SOON(run.rows("snapshotMembers").size() == 1 && run.part("snapshotRevisions"));
        ETCDSCOPE_SOON(run.window().currentSession()->workspace("usage"));
        run.action("maintenance.space")->trigger();
        ETCDSCOPE_SOON(run.window().currentSession()->workspace("usage")->isVisible());
    }

    void aNarrowWindowOpensTheRequestInPlaceOfTheList()
    {
        const FilesPageRun run(m_intact->path());
        QVERIFY(run.select("Delete|/app/limits.json"));
        run.window().resize(760, 600);
        ETCDSCOPE_SOON(!run.part("requestPane") && run.part("logCard")->y() > run.part("databaseCard")->y());
        QCOMPARE(run.window().width(), 760);
        QTest::keyClick(tableOf(run), Qt::Key_Return);
        ETCDSCOPE_SOON(!tableOf(run) && run.part("requestBack") && run.shows("2500"));
        QTest::keyClick(run.window().focusWidget(), Qt::Key_Escape);
        QVERIFY(tableOf(run) && run.window().focusWidget() == tableOf(run));
    }

    void aSnapshotHasRestoreCommands()
    {
        const FilesPageRun run(m_snapshot);
        ETCDSCOPE_SOON(run.shows("The SHA-256 matches.") && !run.part("snapshotLoss"));
        run.part<QAbstractButton>("snapshot.restoreCommandsButton")->click();
        ETCDSCOPE_SOON(run.shows("snapshot restore") && run.shows("monday.db"));
        QCOMPARE(namelessWidgets(run.window()), QString());
    }

    void aBareOrDamagedDatabaseOffersANewSnapshot()
    {
        const QString bare = m_files.filePath(u"bare.db"_s);
        QVERIFY(QFile::copy(m_intact->databasePath(), bare));
        {
            const FilesPageRun run(bare);
            ETCDSCOPE_SOON(run.shows("This is a database file, not a snapshot.") &&
                           run.part("snapshot.saveAsButton"));
        }
        const QString cut = m_files.filePath(u"cut.db"_s);
        QVERIFY(QFile::copy(m_snapshot, cut) && QFile::resize(cut, QFileInfo(cut).size() - 32 - 4'096));
        const FilesPageRun run(cut);
        ETCDSCOPE_SOON(run.part<StatusPanel>("snapshotLoss") && run.part("snapshot.saveAsButton"));
        QCOMPARE(run.part<StatusPanel>("snapshotLoss")->content().tone, Tone::Warning);
        QVERIFY(ActionRegistry::reasonOf(run.action("snapshot.restoreCommands")).contains(u"damaged"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMemberFilesPage, QApplication)
#include "tst_memberfilespage.moc"
