// SPDX-License-Identifier: Apache-2.0
#include "core/keys/search/rowfilter.h"
#include "core/models/keytreemodel.h"
#include "tests/support/testclass.h"
#include "tests/support/window/rafttrace.h"
#include "tests/support/window/transferfixture.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/parts/commandtarget.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/tree/keyselection.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/workspace/writetarget.h"

#include <QApplication>

#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Commands take the selected rows, and no key that another client creates among them.
class TestSelectedRows : public QObject, TransferFixture
{
    Q_OBJECT

    static constexpr int tooManyToName = RowFilter::maxRows + 50;

    [[nodiscard]] KeySpaceView &view() const { return w->view->findChild<KeysWorkspace *>()->openView(); }
    [[nodiscard]] static QByteArray nameOf(int row) { return "/rows/" + QByteArray::number(100'000 + row); }
    [[nodiscard]] qsizetype countIn(const QByteArray &prefix) const
    {
        return ctl("get --keys-only --prefix " + prefix).count(prefix);
    }
    [[nodiscard]] bool hasKey(const QByteArray &key) const { return !ctl("get " + key).isEmpty(); }

    void showRows(int count)
    {
        openTransfer();
        QVERIFY(w->trigger("keys.widen")); // for all buttons below the results
        std::vector<SampleKey> samples{{"/to/key", "other"}};
        for (int row = 0; row < count; ++row)
            samples.push_back({nameOf(row), "old"});
        put(samples);
        ETCDSCOPE_SOON(keys().feed().isComplete() && keys().index().keyCount() == count + 1);
    }

    void selectInTree(const QByteArray &first, const QByteArray &last) const
    {
        KeyTreeView &tree = view().tree();
        QVERIFY(tree.reveal(first, true));
        const QModelIndex row = tree.keys().indexOf(last);
        tree.doItemsLayout();
        tree.scrollTo(row);
        QTest::mouseClick(tree.viewport(), Qt::LeftButton, Qt::ShiftModifier, tree.visualRect(row).center());
        QTest::keyRelease(&tree, Qt::Key_Shift);
        QVERIFY(w->says("emptyTitle", "rows selected"));
    }

    /// Creates a key behind the first row. Unless `isSeen`, the window has not heard of it on return.
    void createLateKey(bool isSeen) const
    {
        ctl("put " + m_late + " old-late");
        if (isSeen)
            ETCDSCOPE_SOON(keys().index().find(m_late));
        else
            QVERIFY(!keys().index().find(m_late));
    }

    /// A sheet asks for the number of keys if they are many.
    [[nodiscard]] bool confirm(const QByteArray &sheet, int count) const
    {
        return (count <= WriteTarget::mostWithoutTyping ||
                w->type(QByteArray(sheet + "Typed").constData(), QByteArray::number(count))) &&
               w->click(QByteArray(sheet + "Confirm").constData());
    }

    /// Runs the command, and checks that it has taken `count` keys, and not the late one.
    void runAndCheck(const QByteArray &command, int count) const
    {
        w->view->findChild<QAction *>(QString::fromLatin1("keys." + command))->trigger();
        if (command == "delete") {
            QVERIFY(confirm("bulkDelete", count));
            ETCDSCOPE_SOON(!keys().bulk().isBusy() && !hasKey(nameOf(count - 1)));
            QCOMPARE(countIn("/rows/"), 1);
        } else if (command == "setTimeToLive") {
            QVERIFY(w->click("severalTtlConfirm"));
            ETCDSCOPE_SOON(field(nameOf(0), "Lease") > 0 && field(nameOf(count - 1), "Lease") > 0);
            QCOMPARE(field(m_late, "Lease"), 0);
        } else if (command == "export") {
            QVERIFY(w->choose("exportFormat", "JSON") && startExport("rows.json"));
            QVERIFY(w->says("exportMessage", "Exported"));
            QCOMPARE(bytesOf("rows.json").count("\"old\""), count);
            QVERIFY(!bytesOf("rows.json").contains("late"));
        } else if (command == "replaceInKeys") {
            QVERIFY(w->type("replaceText", "old") && w->type("replaceWith", "new"));
            QVERIFY(w->says("replaceSummary", "3 match"));
            QVERIFY(w->click("replaceStage"));
            ETCDSCOPE_SOON(keys().stage().counts().changes == count);
            QVERIFY(!keys().stage().find(m_late));
        } else {
            copyOrMove(command, count);
            ETCDSCOPE_SOON(hasKey("/to/" + nameOf(count - 1).mid(6)) && !keys().bulk().isBusy());
            QCOMPARE(countIn("/to/"), count + 1);
        }
        QVERIFY(hasKey(m_late));
    }

    void copyOrMove(const QByteArray &command, int count) const
    {
        if (command == "copyTo") {
            QVERIFY(w->type("toPrefix", "/to/") && w->click("copyPreview") && copy());
            return;
        }
        if (command == "cut" || command == "copyKey")
            QVERIFY(goTo("/to/key") && w->trigger("keys.paste"));
        else
            QVERIFY(w->type("renameName", "/to/"));
        if (count > WriteTarget::mostWithoutTyping) // so many keys take several transactions
            QVERIFY(w->click("renameConsent"));
        QVERIFY(confirm("rename", count));
    }

    const QByteArray m_late = nameOf(0) + "-late";

private slots:
    void init()
    {
        begin();
        files.emplace();
    }
    void cleanup() { end(); }

    void theTreeLeavesOutANewKey_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::addColumn<int>("count");
        QTest::addColumn<bool>("isSeen");
        const auto add = [](const char *command, int count, bool isSeen) {
            QTest::addRow("%s %d %s", command, count, isSeen ? "seen" : "unseen")
                << QByteArray(command) << count << isSeen;
        };
        for (const char *const command : {"delete", "setTimeToLive", "rename", "duplicate", "cut", "copyKey",
                                          "export", "copyTo", "replaceInKeys"})
            add(command, 3, false);
        for (const char *const command : {"delete", "setTimeToLive", "cut", "export"})
            add(command, 1'200, true);
        for (const char *const command : {"delete", "export"})
            add(command, tooManyToName, false);
        add("delete", tooManyToName, true);
    }
    void theTreeLeavesOutANewKey()
    {
        QFETCH(const QByteArray, command);
        QFETCH(const int, count);
        QFETCH(const bool, isSeen);
        showRows(count);
        selectInTree(nameOf(0), nameOf(count - 1));
        createLateKey(isSeen);
        QCOMPARE(view().tree().selectedKeys().rowCount(), count);
        runAndCheck(command, count);
    }

    void theResultsLeaveOutANewKey_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::addColumn<int>("count");
        QTest::addColumn<QString>("query");
        for (const char *const command : {"delete", "setTimeToLive", "rename", "export", "replaceInKeys"})
            QTest::newRow(command) << QByteArray(command) << 3 << u"rows/1"_s;
        QTest::newRow("condition") << "delete"_ba << 3 << u"@key ~ rows"_s;
        QTest::newRow("delete many") << "delete"_ba << tooManyToName << u"rows/1"_s;
        QTest::newRow("export many") << "export"_ba << tooManyToName << u"rows/1"_s;
    }
    void theResultsLeaveOutANewKey()
    {
        QFETCH(const QByteArray, command);
        QFETCH(const int, count);
        QFETCH(const QString, query);
        showRows(count);
        view().showQuery({.pattern = {query}});
        ETCDSCOPE_SOON(view().browser().allResults().count == count);
        auto *const table = w->part<ResultTable>(query.startsWith(u'@') ? "queryResults" : "searchResults");
        QVERIFY(table);
        table->selectAll();
        createLateKey(true);
        ETCDSCOPE_SOON(view().browser().allResults().count == count + 1);
        if (count != tooManyToName)
            ETCDSCOPE_SOON(table->model()->rowCount() == count + 1 && table->selectedCount() == count);
        runAndCheck(command, count);
    }

    void aTableLeavesOutANewKey_data()
    {
        QTest::addColumn<int>("count");
        for (const int count : {3, 1'200, 2'500})
            QTest::addRow("%d", count) << count;
    }
    void aTableLeavesOutANewKey()
    {
        QFETCH(const int, count);
        showRows(count);
        view().navigator().goToFolder("/rows/");
        QVERIFY(w->has("tableRows"));
        auto *const table = w->part<QAbstractItemView>("tableRows");
        ETCDSCOPE_SOON(table->model()->rowCount() == count);
        table->selectAll();
        createLateKey(true);
        ETCDSCOPE_SOON(table->model()->rowCount() == count + 1);
        QCOMPARE(CommandTarget(view().navigator()).count(), count);
        runAndCheck("delete", count);
    }

    void onlyASelectedFolderMeansAllItsKeys()
    {
        showRows(0);
        put({{"/rows/a/1", "old"}, {"/rows/c/1", "old"}, {"/rows/d", "old"}});
        ETCDSCOPE_SOON(keys().index().find("/rows/d"));
        selectInTree("/rows/a/", "/rows/d");
        QVERIFY(w->trigger("keys.cut"));
        put({{"/rows/b/1", "late"}, {"/rows/c/2", "late"}});
        QVERIFY(goTo("/to/key") && w->trigger("keys.paste") && w->click("renameConfirm"));
        ETCDSCOPE_SOON(ctl("get --keys-only --prefix /").simplified() ==
                       "/rows/b/1 /to/a/1 /to/c/1 /to/c/2 /to/d /to/key");
    }

    void undisturbedRowsAreDeletedInOneTransaction()
    {
        showRows(1'200);
        selectInTree(nameOf(0), nameOf(1'199));
        const qint64 before = keys().feed().position().value;
        QVERIFY(w->trigger("keys.delete") && confirm("bulkDelete", 1'200));
        ETCDSCOPE_SOON(countIn("/rows/") == 0);
        ctl("put /to/key again");
        QCOMPARE(field("/to/key", "ModRevision"), before + 2);
    }

    /// On v2, writing a key again gives it a new creation index. It is still the selected key.
    void v2TakesARewrittenKeyButNoNewOne()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2Options().arguments);
        const auto set = [this](const QByteArray &key) {
            curlAt(*server, "/v2/keys" + key, "-X PUT -d value=1");
        };
        for (int row = 0; row < 3; ++row)
            set(nameOf(row));
        settings.api = Profile::ApiChoice::V2;
        openTransfer();
        ETCDSCOPE_SOON(keys().feed().isComplete());
        selectInTree(nameOf(0), nameOf(2));
        relay->setPaused(true);
        set(m_late);
        set(nameOf(1));
        QVERIFY(!keys().index().find(m_late));
        w->view->findChild<QAction *>(u"keys.delete"_s)->trigger();
        relay->setPaused(false);
        QVERIFY(w->click("bulkDeleteConfirm"));
        ETCDSCOPE_SOON(!curlAt(*server, "/v2/keys/rows").contains(nameOf(2)) && !keys().bulk().isBusy());
        const QByteArray left = curlAt(*server, "/v2/keys/rows");
        QVERIFY(left.contains(m_late));
        QCOMPARE(left.count("/rows/"), 1);
    }
};

ETCDSCOPE_TEST_MAIN(TestSelectedRows, QApplication)
#include "tst_selectedrows.moc"
