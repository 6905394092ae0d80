// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/bulk/bulkrunner.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/edit/writes/write.h"
#include "core/models/keytreemodel.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "tests/ui/keys/paintedrows.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/parts/keynavigator.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Commands act on exactly the rows of the tree that are highlighted.
class TestTreeSelection : public QObject
{
    Q_OBJECT

private slots:
    void cleanup() { f.reset(); }

    void deleteTakesTheHighlightedRows_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::addColumn<QByteArray>("gestures");
        QTest::addColumn<QByteArray>("highlighted");
        QTest::addColumn<QByteArray>("kept");
        const auto add = [](const char *name, const QByteArray &gestures, const QByteArray &highlighted,
                            const QByteArray &kept) {
            QTest::addRow("v3, %s", name) << false << gestures << highlighted << kept;
            QTest::addRow("v2, %s", name) << true << gestures << highlighted << kept;
        };
        add("a joined row is taken out", "all, ctrl /jobs/queue/", "/app/ /one/ /top",
            "/jobs/queue/1 /jobs/queue/2");
        add("an open folder is taken out", "arrow /jobs/queue/, all, ctrl /jobs/queue/", "/app/ /one/ /top",
            "/jobs/queue/1 /jobs/queue/2");
        add("a key is taken out", "arrow /app/, all, ctrl /app/b",
            "/app/ /app/a /app/sub/ /jobs/queue/ /one/ /top", "/app/b");
        add("the only key of a folder is taken out", "arrow /one/, all, ctrl /one/key",
            "/app/ /jobs/queue/ /top", "/one/key");
        add("a selected folder is opened first", "all, arrow /app/, arrow /app/sub/, ctrl /app/sub/x",
            "/app/ /app/a /app/b /app/sub/ /app/sub/y /jobs/queue/ /one/ /top", "/app/sub/x");
        add("a range ends inside a folder", "arrow /app/, click /app/, shift /app/b", "/app/ /app/a /app/b",
            "/app/sub/x /app/sub/y /jobs/queue/1 /jobs/queue/2 /one/key /top");
        add("a partial folder is closed", "arrow /app/, all, ctrl /app/b, arrow /app/",
            "/jobs/queue/ /one/ /top", "/app/a /app/b /app/sub/x /app/sub/y");
        add("a whole folder is closed", "arrow /app/, all, arrow /app/, ctrl /top",
            "/app/ /jobs/queue/ /one/", "/top");
        add("an open folder is clicked", "arrow /app/, click /app/", "/app/",
            "/jobs/queue/1 /jobs/queue/2 /one/key /top");
        add("a hidden row is not added to", "arrow /one/, click /one/key, arrow /one/, ctrl /app/", "/app/",
            "/jobs/queue/1 /jobs/queue/2 /one/key /top");
        add("a key arrives", "arrow /app/, all, put /app/a2",
            "/app/ /app/a /app/b /app/sub/ /jobs/queue/ /one/ /top", "/app/a2");
        add("a key arrives beside a joined row", "all, put /jobs/new", "/app/ /jobs/ /jobs/queue/ /one/ /top",
            "/jobs/new");
        add("the last highlighted key goes",
            "arrow /jobs/queue/, all, ctrl /jobs/queue/1, remove /jobs/queue/2", "/app/ /one/ /top",
            "/jobs/queue/1");
    }
    void deleteTakesTheHighlightedRows()
    {
        QFETCH(const bool, isV2);
        QFETCH(const QByteArray, gestures);
        QFETCH(const QByteArray, highlighted);
        QFETCH(const QByteArray, kept);
        show(isV2 ? Api::V2 : Api::V3);
        perform(gestures);
        // A directory of v2 exists by itself, so it shares no line.
        QByteArrayList rows = highlightedRows(*f->tree());
        if (isV2 && !highlighted.contains("/jobs/ ") && highlighted.contains("/jobs/queue/"))
            QVERIFY(rows.removeOne("/jobs/"));
        QCOMPARE(rows.join(' '), highlighted);
        f->action("keys.delete")->trigger();
        confirm("bulkDeleteConfirm");
        QTRY_VERIFY(!f->keys->bulk().isBusy());
        QTRY_COMPARE(storedKeys(), kept);
    }

    void joinedFoldersCountAndAreNamedOnce()
    {
        show();
        perform("all");
        QCOMPARE(f->workspace->openView().browser().selection().rows, 4);
        f->action("keys.copyKeyAs")->trigger();
        QCOMPARE(QApplication::clipboard()->text(), u"/app/\n/jobs/queue/\n/one/\n/top"_s);
        perform("click /jobs/queue/, shift /jobs/queue/");
        QCOMPARE(f->workspace->openView().browser().selection().only.bytes, "/jobs/queue/"_ba);
    }

    void manyChangesOfTheSelectionAreReportedOnce()
    {
        show();
        perform("arrow /app/, click /top");
        const QSignalSpy reports(&f->workspace->openView().browser(), &KeyBrowser::selectionSettled);
        for (const char *const key : {"/app/a", "/app/b"})
            f->tree()->selectionModel()->select(f->indexOf(key),
                                                QItemSelectionModel::Select | QItemSelectionModel::Rows);
        QCoreApplication::sendPostedEvents();
        QCOMPARE(reports.size(), 1);
    }

    void aPartialFolderMovesWithItsName_data()
    {
        QTest::addColumn<bool>("isCut");
        QTest::newRow("rename") << false;
        QTest::newRow("cut and paste") << true;
    }
    void aPartialFolderMovesWithItsName()
    {
        QFETCH(const bool, isCut);
        show();
        perform("arrow /app/, arrow /app/sub/, all, ctrl /app/sub/x, ctrl /jobs/queue/, ctrl /one/");
        if (isCut) {
            f->action("keys.cut")->trigger();
            perform("click /one/");
            f->action("keys.paste")->trigger();
        } else {
            f->action("keys.rename")->trigger();
            f->find<QLineEdit>("renameName")->setText(u"/one/"_s);
        }
        confirm("renameConfirm");
        QTRY_COMPARE(storedKeys(), "/app/sub/x /jobs/queue/1 /jobs/queue/2 /one/app/a /one/app/b "
                                   "/one/app/sub/y /one/key /one/top"_ba);
    }

    void aRowThatIsTakenOutIsNoTarget()
    {
        show();
        perform("arrow /app/, click /app/a, ctrl /app/b");
        QTRY_VERIFY(!f->action("keys.history")->isEnabled());
        perform("ctrl /app/b");
        QTRY_COMPARE(f->workspace->current().key(), "/app/a"_ba);
        f->action("keys.copyKeyAs")->trigger();
        QCOMPARE(QApplication::clipboard()->text(), u"/app/a"_s);

        perform("click /one/, ctrl /jobs/queue/, ctrl /jobs/queue/");
        f->action("keys.replaceInKeys")->trigger();
        QCOMPARE(f->find<QLineEdit>("replacePrefix")->text(), u"/one/"_s);
    }

    void aStagedRowDoesNotStandForItsFolder()
    {
        show();
        putOnStage(*f->keys, {Write::create("/one/new", "v")});
        perform("arrow /one/, click /one/, ctrl /one/new");
        QVERIFY(f->workspace->openView().browser().selection().isEmpty());
    }

    void stagedRowsCountAndAreCopied_data()
    {
        QTest::addColumn<QByteArray>("gestures");
        QTest::addColumn<QString>("names");
        QTest::newRow("staged row last") << "click /top, ctrl /one/new"_ba << u"/one/new /top"_s;
        QTest::newRow("stored row last") << "click /one/new, ctrl /top"_ba << u"/one/new /top"_s;
        QTest::newRow("two stored rows")
            << "click /app/, ctrl /top, ctrl /one/new"_ba << u"/app/ /one/new /top"_s;
        QTest::newRow("no stored row") << "click /one/new, ctrl /one/newer"_ba << u"/one/new /one/newer"_s;
    }
    void stagedRowsCountAndAreCopied()
    {
        QFETCH(const QByteArray, gestures);
        QFETCH(const QString, names);
        show();
        putOnStage(*f->keys, {Write::create("/one/new", "v"), Write::create("/one/newer", "v")});
        perform("arrow /one/, " + gestures);
        QTRY_COMPARE(f->find<QLabel>("emptyTitle")->text(), u"%1 rows selected"_s.arg(names.count(u' ') + 1));
        for (const char *const command : {"keys.copyKeyAs", "keys.copyKey"}) {
            QApplication::clipboard()->clear();
            f->action(command)->trigger();
            QCOMPARE(QApplication::clipboard()->text().replace(u'\n', u' '), names);
        }
    }

    void deletingOnlyStagedRowsSaysWhatToDo()
    {
        show();
        putOnStage(*f->keys, {Write::create("/one/new", "v"), Write::create("/one/newer", "v")});
        perform("arrow /one/, click /one/new, ctrl /one/newer");
        const QSignalSpy messages(&f->workspace->openView().navigator(),
                                  &KeyNavigator::statusMessageRequested);
        f->action("keys.delete")->trigger();
        QTRY_COMPARE(messages.size(), 1);
        QCOMPARE(messages[0][0].toString(), u"These keys are only staged. Apply them first."_s);
    }

private:
    void show(Api api = Api::V3)
    {
        f = std::make_unique<KeysFixture>(api);
        m_names = {"/app/a",        "/app/b",        "/app/sub/x", "/app/sub/y",
                   "/jobs/queue/1", "/jobs/queue/2", "/one/key",   "/top"};
        for (const QByteArray &key : std::as_const(m_names))
            f->store->put(key, "v");
        f->show();
        f->tree()->collapseAll();
        f->tree()->expand(f->indexOf("/jobs/"));
        f->select("/top");
        QTRY_COMPARE(f->tree()->lineCount(), api == Api::V2 ? 5 : 4);
    }

    /// Takes steps like "all, ctrl /a/".
    void perform(const QByteArray &gestures)
    {
        KeyTreeView &tree = *f->tree();
        for (const QByteArray &gesture : gestures.split(',')) {
            const QByteArrayList words = gesture.trimmed().split(' ');
            const QByteArray &verb = words.first();
            const QByteArray &key = words.last();
            if (verb == "all") {
                QTest::keyClick(&tree, Qt::Key_A, Qt::ControlModifier);
            } else if (verb == "put") {
                m_names += key;
                f->store->put(key, "v");
                QTRY_VERIFY(f->keys->index().find(key));
            } else if (verb == "remove") {
                f->store->remove(key);
                QTRY_VERIFY_WITH_TIMEOUT(!f->keys->index().find(key), 30'000);
            } else {
                const int line = tree.lineOf(key.endsWith('/') ? tree.keys().indexOfDirectory(key)
                                                               : tree.keys().indexOf(key));
                QVERIFY2(line >= 0, key.constData());
                if (verb == "arrow")
                    clickArrow(tree, line);
                else
                    clickLine(tree, line,
                              verb == "ctrl"    ? Qt::ControlModifier
                              : verb == "shift" ? Qt::ShiftModifier
                                                : Qt::NoModifier);
            }
            QCoreApplication::processEvents();
        }
    }

    void confirm(const char *button)
    {
        QTRY_VERIFY(f->isShown(button) && f->find<QPushButton>(button)->isEnabled());
        f->click(button);
    }

    /// The keys that the test has written and that still exist, under their own name or below /one/.
    [[nodiscard]] QByteArray storedKeys() const
    {
        QByteArrayList keys;
        for (const QByteArray &name : m_names) {
            for (const QByteArray &key : {name, QByteArray("/one" + name)}) {
                if (f->store->entry(key))
                    keys += key;
            }
        }
        std::ranges::sort(keys);
        return keys.join(' ');
    }

    std::unique_ptr<KeysFixture> f;
    QByteArrayList m_names;
};

ETCDSCOPE_TEST_MAIN(TestTreeSelection, QApplication)
#include "tst_treeselection.moc"
