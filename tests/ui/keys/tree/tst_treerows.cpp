// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/stage.h"
#include "core/edit/writes/write.h"
#include "core/models/keytreemodel.h"
#include "tests/support/idle.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QRandomGenerator>
#include <QTest>
#include <QToolButton>
#include <QUuid>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The rows of typed and of staged keys, the columns beside them, and their menu.
class TestTreeRows : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        f = std::make_unique<KeysFixture>();
        f->store->put("/app/a", "alpha");
        f->store->put("/app/z", "omega");
        f->show();
    }
    void cleanup() { f.reset(); }

    void typedKeysStandInTheirSlot()
    {
        const QUuid id(u"2f2f0c3e-8a41-4c2f-9d2f-0123456789ab"_s); // 2f is the separator
        const QByteArray key = "\0\7"_ba + id.toRfc4122();
        f->store->put(key, "user");
        f->store->put("\0\x08\0\0\0\0\0\0\0\x2f"_ba, "order");
        QTRY_COMPARE(f->keys->index().keyCount(), 4);
        QCOMPARE(rows(), u"Slot 7 [2f2f0c3e-8a41-4c2f-9d2f-0123456789ab] Slot 8 [47] /app/ [a z]"_s);
        QVERIFY(KeyTreeDelegate::textBehindName(model().index(0, 0)).startsWith(u"1 key"_s));
        f->select(key);
        f->action("keys.copyKey")->trigger();
        QCOMPARE(fromPrintable(QApplication::clipboard()->text()), key);
    }

    void aStagedNewKeyHasARowButCountsNowhere()
    {
        putOnStage(*f->keys, {Write::create("/app/m", "middle"), Write::create("/new/deep/k", "far")});
        QCOMPARE(rows(), u"/app/ [a z m] /new/ [deep/ [k]]"_s);
        QCOMPARE(f->keys->index().keyCount(), 2);
        QCOMPARE(model().indexOfDirectory("/app/").data(KeyTreeModel::CountRole).toInt(), 2);
        QVERIFY(f->tree()->reveal("/new/deep/k"));
        QCOMPARE(KeyTreeDelegate::textBehindName(f->tree()->currentIndex()), u"new, staged"_s);
        QTRY_VERIFY(f->text() && f->text()->toPlainText() == u"far"_s);
        QVERIFY(!f->action("keys.delete")->isEnabled() && !f->action("keys.rename")->isEnabled());

        QVERIFY(f->tree()->reveal("/app/z"));
        QTest::keyClick(f->tree(), Qt::Key_Down, Qt::ShiftModifier);
        QCOMPARE(f->currentKey(), "/app/m"_ba);
        QCOMPARE(f->workspace->openView().browser().selection().only.bytes, "/app/z"_ba);

        f->keys->pending().undoStaging();
        QCOMPARE(rows(), u"/app/ [a z]"_s);
    }

    void theSelectionFollowsANewKeyWhenItIsWritten()
    {
        putOnStage(*f->keys, {Write::create("/new/k", "v")});
        QVERIFY(f->tree()->reveal("/new/k"));
        f->keys->pending().undoStaging();
        f->store->put("/new/k", "v");
        QTRY_COMPARE(f->tree()->currentTarget().bytes, "/new/k"_ba);
        QVERIFY(!f->tree()->currentTarget().isStaged);
        QCOMPARE(rows(), u"/app/ [a z] /new/ [k]"_s);
    }

    void stagedRowsFollowStageAndIndex()
    {
        KeyIndex index;
        Stage stage;
        KeyTreeModel alone(index);
        alone.setStage(&stage);
        const QAbstractItemModelTester tester(&alone, QAbstractItemModelTester::FailureReportingMode::Fatal);
        QRandomGenerator random(testSeed(1));
        for (qint64 revision = 1; revision < 600; ++revision) {
            QByteArray key = "k";
            for (int i = random.bounded(5); i > 0; --i)
                key += "ab//"[random.bounded(4)];
            const int act = random.bounded(4);
            if (act == 0) {
                stage.put({Write::create(key, "v")});
                alone.readStage();
            } else if (act == 1) {
                stage.dropIf([&key](const StagedChange &one) { return one.write.key.endsWith(key.back()); });
                alone.readStage();
            } else {
                EntryBatch batch;
                batch.append(key, {}, {.isDelete = act == 2, .modRevision = revision, .version = 1});
                index.applyChanges(batch, 0, 1);
                alone.updateStagedRows();
            }
            const auto isOnlyStaged = [&index](const SharedChange &one) {
                return !index.find(one->write.key);
            };
            QCOMPARE(keysIn(alone, {}),
                     index.keyCount() + std::ranges::count_if(stage.changes(), isOnlyStaged));
        }
    }

    void aLongKeyDoesNotMoveTheValues()
    {
        f->window().resize(1'900, 700);
        f->setSidebarWidth(900);
        QHeaderView &head = *f->tree()->header();
        QVERIFY(f->tree()->reveal("/app/a"));
        QTRY_VERIFY(head.sectionSize(KeyTreeModel::ValueColumn) > 200);
        const auto valueOf = [this](const QByteArray &key) {
            return KeyTreeDelegate::cellText(model().indexOf(key).siblingAtColumn(KeyTreeModel::ValueColumn));
        };
        QTRY_COMPARE(valueOf("/app/a"), u"alpha"_s);
        waitUntilIdle(); // selecting a row measures the names, and must not see the long key
        const int names = head.sectionSize(KeyTreeModel::NameColumn);
        const QByteArray key = "/app/" + QByteArray(90, 'n');
        f->store->put(key, "long");
        QTRY_COMPARE(valueOf(key), u"long"_s);
        QCOMPARE(head.sectionSize(KeyTreeModel::NameColumn), names);
        QCOMPARE(head.length(), f->tree()->viewport()->width());

        head.resizeSection(KeyTreeModel::NameColumn, names + 50);
        QVERIFY(!f->action("keys.fitNames")->isChecked());
        QCOMPARE(head.sectionSize(KeyTreeModel::NameColumn), names + 50);
        f->action("keys.fitNames")->trigger();
        QCOMPARE(head.sectionSize(KeyTreeModel::NameColumn), names);
    }

    void aFolderLabelRunsOnIntoEmptyCells()
    {
        f->window().resize(1'900, 700);
        f->setSidebarWidth(900);
        const QByteArray folder = '/' + QByteArray(90, 'W') + '/';
        f->store->put(folder + 'a', "1");
        f->store->put(folder + 'b', "2");
        QTRY_COMPARE(f->keys->index().keyCount(), 4);
        const QModelIndex value = model().indexOfDirectory(folder).siblingAtColumn(KeyTreeModel::ValueColumn);
        QTRY_VERIFY(!f->tree()->visualRect(value).isEmpty());
        const QImage cell = f->tree()->viewport()->grab(f->tree()->visualRect(value)).toImage();
        QSet<QRgb> colours;
        for (int x = 0; x < cell.width(); ++x)
            colours += cell.pixel(x, cell.height() / 2);
        QVERIFY(colours.size() > 2);
    }

    void copySaysWhatItCopied()
    {
        f->select("/app/a");
        f->action("keys.copyKey")->trigger();
        QCOMPARE(QApplication::clipboard()->text(), u"/app/a"_s);
        QCOMPARE(f->messages.last(), u"Key copied: /app/a"_s);
    }

    void theKeyMenuIsGrouped()
    {
        QList<QAction *> actions = f->registry->actions();
        actions.removeIf([](const QAction *one) {
            return !isInMenuBar(one) || menuOf(ActionRegistry::sectionOf(one)) != MainMenu::Key;
        });
        QMenu menu;
        fillMenu(menu, actions);
        QCOMPARE(std::ranges::count(menu.actions(), false, &QAction::isSeparator), 14);
        QCOMPARE(ActionRegistry::fullTextOf(f->action("keys.history")), u"History"_s);
        f->select("/app/a");
        f->press(Qt::Key_H, Qt::ControlModifier);
        QTRY_VERIFY(f->find<QWidget>("historyPage") && f->isShown("historyPage"));
    }

    void searchInValuesIsAnAction()
    {
        f->action("keys.searchValues")->trigger();
        QVERIFY(f->find<QAbstractButton>("searchValues")->isChecked());
        QTRY_VERIFY(f->find<QLineEdit>("keyFilter")->hasFocus());
    }

private:
    [[nodiscard]] KeyTreeModel &model() const { return f->tree()->keys(); }

    /// The names of all rows; those in a folder stand in brackets.
    [[nodiscard]] QString rows(const QModelIndex &parent = {}) const
    {
        model().fetchMore(parent);
        QStringList names;
        for (int row = 0; row < model().rowCount(parent); ++row) {
            const QModelIndex index = model().index(row, 0, parent);
            names += index.data().toString();
            if (model().hasChildren(index))
                names += u"[%1]"_s.arg(rows(index));
        }
        return names.join(u' ');
    }

    [[nodiscard]] static qint64 keysIn(KeyTreeModel &tree, const QModelIndex &parent)
    {
        tree.fetchMore(parent);
        qint64 keys = 0;
        for (int row = 0; row < tree.rowCount(parent); ++row) {
            const QModelIndex index = tree.index(row, 0, parent);
            keys += tree.hasChildren(index) ? keysIn(tree, index) : 1;
        }
        return keys;
    }

    std::unique_ptr<KeysFixture> f;
};

ETCDSCOPE_TEST_MAIN(TestTreeRows, QApplication)
#include "tst_treerows.moc"
