// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/models/keytreemodel.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/idle.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "tests/ui/keys/paintedrows.h"
#include "ui/keys/browser/results/resultdelegate.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QAbstractButton>
#include <QApplication>
#include <QHeaderView>
#include <QLineEdit>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The tree and the results as a narrow sidebar, and the field above them.
class TestSidebar : public QObject
{
    Q_OBJECT

    void start(int width = sidebarWidth)
    {
        f = std::make_unique<KeysFixture>();
        for (const char *name : {"a", "b", "c"})
            f->store->put("/app/"_ba + name, "value "_ba + name);
        f->store->put("/one/only", "1");
        f->store->put("/top", R"({"port": 80})");
        f->keys->preferences().useSecretRules(false);
        f->open();
        f->setSidebarWidth(width);
        f->session->open();
        QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Live);
        f->workspace->focusFirst();
    }
    void search(const QString &text, Qt::Key shortcut = Qt::Key_F)
    {
        f->press(shortcut, Qt::ControlModifier);
        f->type(text);
    }
    [[nodiscard]] ResultTable &results() const { return *f->find<ResultTable>("searchResults"); }
    [[nodiscard]] QByteArray openKey() const { return f->workspace->current().key(); }
    [[nodiscard]] static QImage pictureOf(const QAbstractItemView &list, const QModelIndex &row)
    {
        return list.viewport()->grab(list.visualRect(row)).toImage();
    }
    void deleteSelection()
    {
        f->press(Qt::Key_Delete);
        QTRY_VERIFY(f->isShown("bulkDeleteConfirm") && f->find<QWidget>("bulkDeleteConfirm")->isEnabled());
        f->click("bulkDeleteConfirm");
    }

    std::unique_ptr<KeysFixture> f;

private slots:
    void init() { start(); }
    void cleanup() { f.reset(); }

    void columnsAppearWhenItIsWide()
    {
        const QModelIndex row = f->indexOf("/top");
        f->window().resize(1'400, 700);
        QTRY_COMPARE(f->workspace->width(), 1'400);
        QCOMPARE(f->tree()->width(), sidebarWidth);
        QVERIFY(f->tree()->header()->isHidden());
        QCOMPARE(f->tree()->visualRect(row).right(), f->tree()->viewport()->rect().right());
        f->setSidebarWidth(minColumnsWidth - 1);
        QTRY_COMPARE(f->tree()->width(), minColumnsWidth - 1);
        QVERIFY(f->tree()->isCompact());
        f->setSidebarWidth(minColumnsWidth);
        QTRY_VERIFY(f->tree()->header()->isVisible());
        QVERIFY(!f->tree()->visualRect(row.siblingAtColumn(KeyTreeModel::ValueColumn)).isEmpty());
    }

    void choosingAColumnWidensIt()
    {
        f->action("keys.revisionColumn")->trigger();
        QTRY_VERIFY(f->tree()->header()->isVisible());
        QVERIFY(!f->tree()->header()->isSectionHidden(KeyTreeModel::RevisionColumn));
    }

    void iconsAndShortValues_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<int>("icon");
        QTest::addColumn<QString>("shown");
        QTest::newRow("word") << "EUR"_ba << int(Glyph::Lines) << u"EUR"_s;
        QTest::newRow("JSON") << "[1, 2]"_ba << int(Glyph::Braces) << u"[1, 2]"_s;
        QTest::newRow("JSON on lines") << "[\n1\n]"_ba << int(Glyph::Braces) << QString();
        QTest::newRow("YAML") << "# routes\nname: a\nport: 1\n"_ba << int(Glyph::Braces) << QString();
        QTest::newRow("prose") << "one line\nand another"_ba << int(Glyph::Lines) << QString();
        QTest::newRow("long") << "word "_ba.repeated(30) << int(Glyph::Lines) << QString();
        QTest::newRow("binary") << "\xfd\xfe\xff\x01"_ba << int(Glyph::File) << QString();
    }

    void iconsAndShortValues()
    {
        QFETCH(const QByteArray, value);
        f->store->put("/z", value);
        QTRY_VERIFY(f->indexOf("/z").siblingAtColumn(KeyTreeModel::ValueColumn).data().isValid());
        QTEST(int(KeyTreeDelegate::iconOf(f->indexOf("/z"))), "icon");
        QTEST(KeyTreeDelegate::shortValue(f->indexOf("/z")), "shown");
    }

    void aShortValueIsPaintedAndMasked()
    {
        f->store->put("/password", "hunter2");
        QTRY_VERIFY(KeyTreeDelegate::shortValue(f->indexOf("/password")).contains(u'•'));
        QVERIFY(!KeyTreeDelegate::shortValue(f->indexOf("/password")).contains(u"hunter2"));
        const QModelIndex row = f->indexOf("/top");
        QTRY_VERIFY(!KeyTreeDelegate::shortValue(row).isEmpty());
        const auto behindName = [&] { return pictureOf(*f->tree(), row).copy(70, 0, 200, 20); };
        const QImage withValue = behindName();
        f->action("keys.values")->trigger();
        QVERIFY(behindName() != withValue);
        QVERIFY(KeyTreeDelegate::iconOf(row) == Glyph::File);
    }

    void itReadsOnlyWhatTheColumnsRead()
    {
        QList<qsizetype> requests;
        for (const int width : {minColumnsWidth, sidebarWidth}) {
            start(width);
            for (int i = 100; i < 400; ++i)
                f->store->put("/many/" + QByteArray::number(i), "x");
            QTRY_COMPARE(f->keys->index().keyCount(), 305);
            QTRY_VERIFY(!KeyTreeDelegate::shortValue(f->indexOf("/top")).isEmpty());
            waitUntilIdle();
            f->store->forgetRequests();
            QTRY_COMPARE(KeyTreeDelegate::shortValue(f->indexOf("/many/100")), u"x"_s);
            waitUntilIdle();
            QByteArrayList offScreen;
            for (int i = 100; i < 400; ++i) {
                const QModelIndex row = f->indexOf("/many/" + QByteArray::number(i));
                if (row.data(KeyTreeModel::SizeRole).isValid() &&
                    !f->tree()->viewport()->rect().intersects(f->tree()->visualRect(row)))
                    offScreen += QByteArray::number(i);
            }
            QCOMPARE(offScreen, QByteArrayList());
            requests += f->store->lists() + f->store->gets().size();
        }
        QVERIFY(requests[0] > 0);
        QCOMPARE(requests[1], requests[0]);
    }

    void cutNamesStayApart()
    {
        const QByteArray filler(40, 'm');
        QByteArrayList keys;
        for (const char *first : {"1", "2"}) {
            for (const char *second : {"1", "2"})
                keys += "/long/" + filler + first + filler + second + filler;
        }
        for (const QByteArray &key : std::as_const(keys))
            f->store->put(key, "same");
        QTRY_COMPARE(f->keys->index().keyCount(), 9);
        const auto areAllDifferent = [](const QList<QImage> &rows) {
            return std::ranges::all_of(rows, [&rows](const QImage &one) { return rows.count(one) == 1; });
        };
        QList<QImage> rows;
        for (const QByteArray &key : std::as_const(keys))
            rows += pictureOf(*f->tree(), f->indexOf(key));
        QVERIFY(areAllDifferent(rows));
        search(u"long"_s);
        QTRY_COMPARE(results().model()->rowCount(), 4);
        for (int row = 0; row < 4; ++row)
            rows[row] = pictureOf(results(), results().model()->index(row, 0));
        QVERIFY(areAllDifferent(rows));

        const QString letters = u"abcdefghijklmnopqrstuvwxyz"_s;
        QCOMPARE(elideModeKeepingMark({letters, {{1, 3}}}, 12), Qt::ElideMiddle);
        QCOMPARE(elideModeKeepingMark({letters, {{6, 9}}}, 12), Qt::ElideRight);
        QCOMPARE(elideModeKeepingMark({letters, {{16, 19}}}, 12), Qt::ElideLeft);
        const MarkedText cut = cutInTheMiddle(u"abcdefghijkl"_s, u"ab…fg…l"_s, {{5, 7}});
        QCOMPARE(cut.text.sliced(cut.marks[0].begin, cut.marks[0].end - cut.marks[0].begin), u"fg"_s);
    }

    void resultsHaveTwoLinesUntilWidened()
    {
        QVERIFY(!f->isShown("searchOptions"));
        search(u"app"_s);
        QTRY_COMPARE(results().model()->index(0, 1).data().toString(), u"value a"_s);
        QVERIFY(results().hasTwoLines() && f->isShown("searchValues"));
        const int twoLines = results().rowHeight(0);
        f->click("resultWiden");
        QTRY_VERIFY(results().horizontalHeader()->isVisible() && !results().isColumnHidden(1));
        QCOMPARE(results().rowHeight(0), twoLines / 2);
        QCOMPARE(f->find<QAbstractButton>("resultWiden")->text(), u"Narrow"_s);
        f->click("resultWiden");
        QTRY_COMPARE(results().width(), sidebarWidth);
        QCOMPARE(results().rowHeight(0), twoLines);
    }

    void controlBHidesAndShowsIt()
    {
        f->select("/top");
        f->press(Qt::Key_B, Qt::ControlModifier);
        QTRY_VERIFY(!f->tree()->isVisible() && f->text()->hasFocus());
        f->press(Qt::Key_B, Qt::ControlModifier);
        QTRY_VERIFY(f->tree()->isVisible() && f->tree()->hasFocus());
        QCOMPARE(f->tree()->width(), sidebarWidth);
        f->press(Qt::Key_B, Qt::ControlModifier);
        f->press(Qt::Key_L, Qt::ControlModifier);
        QTRY_VERIFY(f->isShown("keyFilter") && f->find<QWidget>("keyFilter")->hasFocus());
    }

    void aClickOnAFolderDoesNotExpandIt()
    {
        f->tree()->collapseAll();
        f->select("/top");
        f->select("/app/");
        QTRY_VERIFY(f->isShown("folderTitle"));
        QVERIFY(!f->tree()->isExpanded(f->tree()->currentIndex()));
        clickArrow(*f->tree(), 0);
        QVERIFY(f->tree()->isExpanded(f->tree()->currentIndex()));
    }

    void bothShortcutsSearchAlike_data()
    {
        QTest::addColumn<Qt::Key>("shortcut");
        QTest::newRow("Ctrl+F") << Qt::Key_F;
        QTest::newRow("Ctrl+L") << Qt::Key_L;
    }

    void bothShortcutsSearchAlike()
    {
        QFETCH(const Qt::Key, shortcut);
        f->store->put("/a=b", "1");
        const auto enter = [&](const QString &text) {
            f->find<QLineEdit>("keyFilter")->clear();
            f->workspace->focusFirst();
            search(text, shortcut);
            f->press(Qt::Key_Return);
        };
        enter(u"port = 80"_s);
        QTRY_VERIFY(f->isShown("queryResults"));
        QTRY_COMPARE(f->find<ResultTable>("queryResults")->results().keyAt(0), "/top");
        enter(u"/one/on"_s);
        QTRY_COMPARE(openKey(), "/one/only");
        QVERIFY(f->isShown("searchResults"));
        enter(u"/a=b"_s);
        QTRY_COMPARE(openKey(), "/a=b");
        enter(u"/nowhere"_s);
        QTRY_COMPARE(openKey(), "/nowhere");
    }

    void deletingSelectsTheNeighbour_data()
    {
        QTest::addColumn<QByteArray>("deleted");
        QTest::addColumn<QByteArray>("selected");
        QTest::newRow("the next") << "/app/b"_ba
                                  << "/app/c"_ba;
        QTest::newRow("the previous") << "/app/c"_ba
                                      << "/app/b"_ba;
        QTest::newRow("after its emptied folder") << "/one/only"_ba
                                                  << "/top"_ba;
    }

    void deletingSelectsTheNeighbour()
    {
        QFETCH(const QByteArray, deleted);
        QFETCH(const QByteArray, selected);
        f->select(deleted);
        deleteSelection();
        QTRY_COMPARE(openKey(), selected);
        QCOMPARE(highlightedRows(*f->tree()), QByteArrayList{selected});
        QVERIFY(f->tree()->hasFocus());
    }

    void deletingAFolderSelectsTheNeighbourAfterTheResult()
    {
        f->select("/one/");
        deleteSelection();
        QTRY_VERIFY(!f->keys->index().find("/one/only") && !f->keys->bulk().isBusy());
        f->press(Qt::Key_Escape);
        QTRY_COMPARE(highlightedRows(*f->tree()).size(), 1);
        QVERIFY(f->tree()->currentTarget().bytes == "/top" || f->tree()->currentTarget().bytes == "/app/");
    }

    void deletingAResultSelectsTheNext()
    {
        search(u"app"_s);
        QTRY_COMPARE(results().model()->rowCount(), 3);
        f->press(Qt::Key_Down);
        QTRY_COMPARE(f->text()->toPlainText(), u"value a"_s);
        deleteSelection();
        QTRY_COMPARE(openKey(), "/app/b");
        QCOMPARE(results().selectedKeys(9), QByteArrayList{"/app/b"});
    }
};

ETCDSCOPE_TEST_MAIN(TestSidebar, QApplication)
#include "tst_sidebar.moc"
