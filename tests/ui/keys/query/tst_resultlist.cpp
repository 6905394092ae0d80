// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/models/keytreemodel.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The matches of a text behave like the tree: values, sorting, selecting several, and the menu.
class TestResultList : public QObject
{
    Q_OBJECT

    void search(const QString &text)
    {
        f->press(Qt::Key_F, Qt::ControlModifier);
        f->type(text);
    }
    [[nodiscard]] QLineEdit *field() const { return f->find<QLineEdit>("keyFilter"); }
    [[nodiscard]] KeyBrowser &browser() const { return *f->find<KeyBrowser>("keyBrowser"); }
    [[nodiscard]] ResultTable *table(const char *name = "searchResults") const
    {
        return f->find<ResultTable>(name);
    }
    [[nodiscard]] QString column(int index, const char *name = "searchResults") const
    {
        QStringList cells;
        for (int row = 0; row < table(name)->model()->rowCount(); ++row)
            cells += table(name)->model()->index(row, index).data().toString();
        return cells.join(u' ');
    }
    [[nodiscard]] QString title(int index) const
    {
        return table()->model()->headerData(index, Qt::Horizontal).toString();
    }
    [[nodiscard]] QString scope() const { return f->find<QLabel>("resultScope")->text(); }
    void clickHeader(int index) const
    {
        QHeaderView *const header = table()->horizontalHeader();
        QTest::mouseClick(header->viewport(), Qt::LeftButton, {},
                          {header->sectionViewportPosition(index) + 30, 5});
    }

    std::unique_ptr<KeysFixture> f;

private slots:
    void init()
    {
        f = std::make_unique<KeysFixture>();
        f->store->put("/web-1", "30");
        f->store->put("/web-10", "100");
        f->store->put("/web-2", "4");
        f->store->put("/db", R"({"host": "web-1", "password": "hunter2"})");
        for (int i = 100; i < 400; ++i)
            f->store->put("/many/" + QByteArray::number(i), "x");
        f->show();
    }
    void cleanup() { f.reset(); }

    void valuesAreShownLiveAndMasked()
    {
        search(u"web"_s);
        QTRY_COMPARE(column(1), u"30 100 4"_s);
        f->store->put("/web-2", "5");
        QTRY_COMPARE(column(1), u"30 100 5"_s);
        search(u"db"_s);
        QTRY_VERIFY(column(1).contains(u"host"));
        f->keys->preferences().useSecretRules(false);
        QVERIFY(!column(1).contains(u"hunter2"));
        QTRY_VERIFY2(column(1).contains(u"••••") && !column(1).contains(u"hunter2"), qPrintable(column(1)));
        browser().setShowsValues(false);
        QVERIFY(table()->isColumnHidden(1) && column(1).isEmpty());
    }

    void onlyTheValuesOnScreenAreRead()
    {
        search(u"many"_s);
        QTRY_VERIFY(column(1).startsWith(u"x x"));
        QVERIFY(column(1).count(u'x') < 60);
        QVERIFY(!f->store->gets().contains("/many/399"));
        table()->scrollToBottom();
        QTRY_VERIFY(column(1).endsWith(u"x x"));
    }

    void everyHeaderSortsBothWays()
    {
        search(u"web"_s);
        QTRY_COMPARE(column(0), u"/web-1 /web-10 /web-2"_s);
        f->press(Qt::Key_Down);
        clickHeader(0);
        QTRY_COMPARE(column(0), u"/web-1 /web-2 /web-10"_s);
        QCOMPARE(title(0), u"Key ↑"_s);
        clickHeader(0);
        QTRY_COMPARE(column(0), u"/web-10 /web-2 /web-1"_s);
        clickHeader(1);
        QTRY_COMPARE(column(0), u"/web-2 /web-1 /web-10"_s);
        clickHeader(1);
        QTRY_COMPARE(column(1), u"100 30 4"_s);
        QVERIFY(title(0) == u"Key" && title(1) == u"Value ↓");
        QCOMPARE(table()->selectedKeys(9), QByteArrayList{"/web-1"});
        search(u"web-"_s);
        QTRY_COMPARE(column(0), u"/web-1 /web-10 /web-2"_s);
        QCOMPARE(title(1), u"Value"_s);
    }

    void theMenuOfTheBarSorts()
    {
        search(u"web"_s);
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        f->find<QAbstractButton>("resultMore")->click();
        QWidget *const menu = QApplication::activePopupWidget();
        QVERIFY(menu);
        const QAction *const sortBy = menu->actions().constLast();
        QCOMPARE(sortBy->text(), u"Sort By"_s);
        sortBy->menu()->actions().constLast()->trigger(); // Descending
        menu->close();
        QTRY_COMPARE(column(0), u"/web-10 /web-2 /web-1"_s);
    }

    void theResultsOfAConditionAreInNaturalOrder()
    {
        search(u"@key ~ web"_s);
        QTRY_COMPARE(column(0, "queryResults"), u"/web-1 /web-2 /web-10"_s);
    }

    void severalAreSelected()
    {
        search(u"web"_s);
        QTRY_COMPARE(scope(), u"All 3 results"_s);
        f->press(Qt::Key_Down);
        QCOMPARE(scope(), u"1 selected"_s);
        f->press(Qt::Key_Down, Qt::ShiftModifier);
        QCOMPARE(scope(), u"2 selected"_s);
        QCOMPARE(browser().selection().rows, 2);
        QCOMPARE(browser().selectedRows(9).constLast().bytes, "/web-10");
        f->click("resultSelectAll");
        QCOMPARE(scope(), u"All 3 results"_s);
        QCOMPARE(browser().selection().rows, 3);
    }

    void backRetracesClicksAfterSeveralWereSelected()
    {
        search(u"web"_s);
        QTRY_COMPARE(column(0), u"/web-1 /web-10 /web-2"_s);
        for (const int row : {0, 1, 2}) {
            QTest::mouseClick(table()->viewport(), Qt::LeftButton,
                              row == 1 ? Qt::ShiftModifier : Qt::NoModifier,
                              table()->visualRect(table()->model()->index(row, 0)).center());
            QCoreApplication::processEvents();
        }
        QTRY_COMPARE(f->workspace->current().key(), "/web-2");
        f->press(Qt::Key_Left, Qt::AltModifier);
        QTRY_COMPARE(f->workspace->current().key(), "/web-10");
    }

    void theOpenKeyStaysWhenItsRowLeaves()
    {
        search(u"web"_s);
        f->press(Qt::Key_Return);
        QTRY_COMPARE(f->text()->toPlainText(), u"30"_s);
        f->replaceText(u"31"_s);
        QTRY_VERIFY(table()->model()->index(0, 0).data(KeyTreeModel::DraftRole).toBool());
        f->store->remove("/web-1");
        QTRY_COMPARE(column(0), u"/web-10 /web-2"_s);
        QCOMPARE(f->workspace->current().key(), "/web-1");
        QCOMPARE(browser().currentTarget().kind, KeyTarget::Kind::None);
    }

    void theLastTextIsOfferedAgain()
    {
        search(u"web"_s);
        f->press(Qt::Key_Escape);
        QTRY_VERIFY(f->tree()->isVisible());
        f->press(Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(field()->selectedText(), u"web"_s);
        QTRY_COMPARE(table()->model()->rowCount(), 3);
    }

    void anAddressIsSearchedInValuesIfTheSwitchIsOn()
    {
        f->find<QAbstractButton>("searchValues")->click();
        f->press(Qt::Key_L, Qt::ControlModifier);
        f->type(u"web-1"_s);
        QTRY_COMPARE(column(0), u"/db /web-1 /web-10"_s);
    }

    void theMenuOpensByKeyboard()
    {
        search(u"web"_s);
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        f->press(Qt::Key_Down);
        QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {}); // the Menu key, or Shift+F10
        QApplication::sendEvent(table(), &event);
        QTRY_VERIFY(f->isShown("keyMenu"));
        auto *const menu = f->find<QMenu>("keyMenu");
        QVERIFY(menu->actions().contains(f->action("keys.copyKey")));
        menu->close();
    }

    void aNarrowListKeepsItsValuesAndCutsNamesLast()
    {
        f->store->put("/services/checkout/" + QByteArray(90, 'n'), "x");
        f->window().resize(683, 600);
        search(u"checkout"_s);
        QTRY_COMPARE(column(1), u"x"_s);
        QVERIFY(!table()->isColumnHidden(1));
        QVERIFY(table()->columnWidth(0) > 3 * table()->columnWidth(1) / 2);
        QVERIFY(table()->horizontalHeader()->length() <= table()->viewport()->width());
    }
};

ETCDSCOPE_TEST_MAIN(TestResultList, QApplication)
#include "tst_resultlist.moc"
