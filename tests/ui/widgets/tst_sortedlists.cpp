// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/groupedlist.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QHeaderView>
#include <QMenu>
#include <QSignalSpy>
#include <QTest>
#include <QToolTip>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A row's id is its name, a blank and its size.
class TestSortedLists : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        const auto cell = [](const QByteArray &id, int column) -> ListCell {
            const QByteArrayList parts = id.split(' ');
            if (column == 0 || parts[1].isEmpty())
                return {.text = QString::fromUtf8(parts[column])};
            const int size = parts[1].toInt();
            return {.text = size < 1'024 ? u"%1 B"_s.arg(size) : u"%1 KiB"_s.arg(size / 1'024),
                    .sortValue = size};
        };
        m_list = std::make_unique<GroupedList>(
            QList<ListColumn>{{u"Name"_s}, {.title = u"Size"_s, .digits = 9, .isNumber = true}},
            GroupedList::Lines::One, cell, nullptr);
        m_list->resize(500, 300);
        m_list->show();
        m_list->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_list.get()));
    }
    void cleanup() { m_list.reset(); }

    void aClickSortsWithinGroupsAndKeepsTheSelection()
    {
        const QAbstractItemModelTester tester(m_list->model(),
                                              QAbstractItemModelTester::FailureReportingMode::Fatal);
        m_list->setGroups({{.title = u"A"_s, .rows = {"web-10 900", "Zoo ", "web-2 2048", "api 5"}},
                           {.title = u"B"_s, .rows = {"b 1", "a 2"}}});
        QVERIFY(m_list->select("web-10 900"));
        click(0);
        QCOMPARE(names(), "A api web-2 web-10 Zoo B a b");
        QCOMPARE(title(0), u"Name ↑"_s);
        click(0);
        QCOMPARE(names(), "A Zoo web-10 web-2 api B b a");
        click(1);
        QCOMPARE(names(), "A web-2 web-10 api Zoo B a b");
        QCOMPARE(title(0) + title(1), u"NameSize ↓"_s);
        click(1);
        QCOMPARE(names(), "A api web-10 web-2 Zoo B b a");
        m_list->setGroups({{.title = u"A"_s, .rows = {"web-10 900", "new 7", "api 5"}}});
        QCOMPARE(names(), "A api new web-10");
        QCOMPARE(m_list->current(), "web-10 900");
        QCOMPARE(m_list->selectionModel()->selectedRows().value(0).data().toString(), u"web-10"_s);
    }

    void severalSelectedRowsSurviveRefillsAndSorting()
    {
        const QAbstractItemModelTester tester(m_list->model(),
                                              QAbstractItemModelTester::FailureReportingMode::Fatal);
        m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
        m_list->setGroups({{.title = u"A"_s, .rows = {"c 1", "b 2"}}, {.title = u"B"_s, .rows = {"a 3"}}});
        for (const int row : {4, 1})
            QTest::mouseClick(m_list->viewport(), Qt::LeftButton, Qt::ControlModifier,
                              m_list->visualRect(m_list->model()->index(row, 0)).center());
        QCOMPARE(m_list->selectedIds().join(','), "c 1,a 3");

        const QSignalSpy chosen(m_list.get(), &GroupedList::chosen);
        const QSignalSpy changed(m_list.get(), &GroupedList::selectedIdsChanged);
        m_list->setRows({"new 4", "c 1", "b 2", "a 3"});
        QCOMPARE(m_list->selectedIds().join(','), "c 1,a 3");
        click(0);
        QCOMPARE(m_list->selectedIds().join(','), "a 3,c 1");
        QCOMPARE(changed.size(), 0);

        m_list->setRows({"b 2", "a 3"});
        QCOMPARE(m_list->selectedIds().join(','), "a 3");
        QCOMPARE(m_list->current(), "a 3");
        QCOMPARE(changed.size(), 1);
        QCOMPARE(chosen.size(), 0);
    }

    void selectAllLeavesOutHeadingsAndLaterRows()
    {
        std::vector<QByteArray> ids;
        ids.reserve(50'000);
        for (int i = 0; i < 50'000; ++i)
            ids.push_back("n" + QByteArray::number(i) + " 1");
        m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
        m_list->setGroups({{.title = u"A"_s, .rows = ids}});
        QTest::keySequence(m_list.get(), QKeySequence::SelectAll);
        QCOMPARE(m_list->selectedIds().size(), 50'000);
        ids[7] = "new 1";
        m_list->setGroups({{.title = u"A"_s, .rows = ids}});
        QCOMPARE(m_list->selectedIds().size(), 49'999);
        QVERIFY(m_list->select("new 1"));
        QCOMPARE(m_list->selectedIds().join(','), "new 1");
    }

    void theKeyboardSortsAndRestoresTheDefaultOrder()
    {
        m_list->setRows({"b 1", "c 3", "a 2"});
        for (const auto &[entry, expected] : {std::pair{u"Name"_s, "a b c"}, {u"Default Order"_s, "b c a"}}) {
            QContextMenuEvent menuKey(QContextMenuEvent::Keyboard, {}, m_list->mapToGlobal(QPoint()));
            QCoreApplication::sendEvent(m_list.get(), &menuKey);
            auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
            QVERIFY(menu);
            QMenu *const sorts = menu->actions().constLast()->menu();
            emit sorts->aboutToShow();
            menu->close();
            for (QAction *const action : sorts->actions()) {
                if (action->text() == entry)
                    action->trigger();
            }
            QCOMPARE(names(), expected);
        }
    }

    void aLongListEndsWithItsNewestRows()
    {
        std::vector<QByteArray> ids;
        ids.reserve(20'001);
        for (int i = 0; i < 20'000; ++i)
            ids.push_back("n" + QByteArray::number(i) + ' ' + QByteArray::number(i));
        m_list->setRows(ids);
        QVERIFY(m_list->select("n7 7"));
        click(1);
        ids.emplace_back("largest 99999");
        m_list->setRows(ids);
        QTRY_VERIFY_WITH_TIMEOUT(names().startsWith("largest n19999 n19998"), 60'000);
        QCOMPARE(m_list->current(), "n7 7");

        m_list->setRows(ids);
        m_list->setRows({"a 1", "b 2"});
        QCOMPARE(names(), "b a");
    }

    void aLayoutOfAnEarlierReleaseLeavesSortingOn()
    {
        ColumnPolicy &policy = *ColumnPolicy::of(*m_list);
        m_list->header()->setSectionsClickable(false);
        const QByteArray stored = policy.saveState();
        m_list->header()->setSectionsClickable(true);
        policy.restoreState(stored);
        m_list->setRows({"b 1", "a 2"});
        click(0);
        QCOMPARE(names(), "a b");
    }

    void theMenuCopiesTheCellUnderThePointer()
    {
        m_list->setRows({"a 1", "b 2048"});
        const QPoint place = m_list->visualRect(m_list->model()->index(1, 1)).center();
        QContextMenuEvent click(QContextMenuEvent::Mouse, place, m_list->viewport()->mapToGlobal(place));
        QCoreApplication::sendEvent(m_list->viewport(), &click);
        QWidget *const menu = QApplication::activePopupWidget();
        QVERIFY(menu);
        for (QAction *const action : menu->actions()) {
            if (action->text() == u"Copy Cell")
                action->trigger();
        }
        menu->close();
        QCOMPARE(QGuiApplication::clipboard()->text(), u"2 KiB"_s);
    }

    void aDoubleClickOnABorderFitsTheColumn()
    {
        const QByteArray name = "a-name-longer-than-its-title";
        m_list->setRows({"a 1", name + " 2"});
        const int before = m_list->columnWidth(0);
        QTest::mouseDClick(m_list->header()->viewport(), Qt::LeftButton, {}, {before - 1, 5});
        QVERIFY(m_list->columnWidth(0) < before);
        QVERIFY(m_list->columnWidth(0) > m_list->fontMetrics().horizontalAdvance(QString::fromUtf8(name)));
    }

    void aFixedOrderIsExplained()
    {
        m_list->setFixedOrder(u"First come, first served."_s);
        m_list->setRows({"b 1", "a 2"});
        click(0);
        QCOMPARE(names(), "b a");
        QVERIFY(QToolTip::text().contains(u"First come"));
        QToolTip::hideText();
    }

private:
    void click(int column) const
    {
        const QHeaderView &header = *m_list->header();
        QTest::mouseClick(header.viewport(), Qt::LeftButton, {},
                          {header.sectionViewportPosition(column) + header.sectionSize(column) / 2, 5});
    }
    [[nodiscard]] QString title(int column) const
    {
        return m_list->model()->headerData(column, Qt::Horizontal).toString();
    }
    [[nodiscard]] QByteArray names() const
    {
        QByteArrayList all;
        for (int row = 0; row < std::min(m_list->model()->rowCount(), 10); ++row)
            all += m_list->model()->index(row, 0).data().toString().toUtf8();
        return all.join(' ');
    }

    std::unique_ptr<GroupedList> m_list;
};

ETCDSCOPE_TEST_MAIN(TestSortedLists, QApplication)
#include "tst_sortedlists.moc"
