// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/layout/card.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/lists/rowtable.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QStandardItemModel>
#include <QTest>
#include <QTreeView>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What all workspaces do alike.
class TestHabits : public QObject
{
    Q_OBJECT

    static QRect placeIn(const QWidget &window, const QWidget *part)
    {
        return {part->mapTo(&window, QPoint()), part->size()};
    }

private slots:
    void initTestCase()
    {
        QApplication::setStyle(new FlatStyle);
        installAccessibility();
    }

    void aSelectedRowIsPaleAndShowsTheFocus_data()
    {
        QTest::addColumn<QPalette>("colours");
        QTest::newRow("light") << lightPalette();
        QTest::newRow("dark") << darkPalette();
    }

    void aSelectedRowIsPaleAndShowsTheFocus()
    {
        QFETCH(QPalette, colours);
        usePalette(colours);
        QStandardItemModel model(3, 2);
        RowTable table(model, {0, 0}, nullptr);
        table.show();
        table.activateWindow();
        table.setFocus(Qt::TabFocusReason);
        QTRY_VERIFY(table.hasFocus());
        table.setCurrentIndex(model.index(1, 1));
        const auto colourAt = [&](int x, int row) {
            return table.viewport()->grab().toImage().pixelColor(
                x, table.visualRect(model.index(row, 0)).center().y());
        };
        const QColor tint = colours.color(QPalette::Inactive, QPalette::Highlight);
        QCOMPARE(colourAt(20, 1), tint);
        QCOMPARE(colourAt(1, 1), colours.color(QPalette::Link));
        QCOMPARE(colourAt(0, 0), colours.color(QPalette::Base));
        QCOMPARE(colourAt(table.visualRect(model.index(1, 1)).left(), 1), tint); // no frame around the cell
        table.clearFocus();
        QCOMPARE(colourAt(1, 1), tint);
    }

    void aTreeHasNoFrameAroundItsRow()
    {
        usePalette(lightPalette());
        QStandardItemModel model(3, 1);
        QTreeView tree;
        tree.setModel(&model);
        tree.setAllColumnsShowFocus(true);
        tree.show();
        tree.activateWindow();
        tree.setFocus(Qt::TabFocusReason);
        QTRY_VERIFY(tree.hasFocus());
        QTest::keyClick(&tree, Qt::Key_Down);
        const QRect row = tree.visualRect(tree.currentIndex());
        QCOMPARE(tree.viewport()->grab().toImage().pixelColor(row.center().x(), row.top()),
                 lightPalette().color(QPalette::Inactive, QPalette::Highlight));
    }

    void theButtonsOfACardStandBelowItsText()
    {
        Card card(nullptr);
        QLabel *const text = makeSentences(u"text"_s, &card);
        auto *const button = new QPushButton(u"Go"_s);
        card.add(text);
        card.buttons().addWidget(button);
        card.resize(900, 700);
        card.show();
        for (const int words : {5, 120, 5}) {
            text->setText(u"word "_s.repeated(words));
            QTRY_COMPARE(text->height(), text->heightForWidth(text->width()));
            QTRY_VERIFY(placeIn(card, button).top() > placeIn(card, text).bottom());
            QTRY_VERIFY(placeIn(card, button).top() < placeIn(card, text).bottom() + 40);
        }
        text->setText(u"word "_s.repeated(5'000));
        QTRY_VERIFY(text->height() > 700);
        QTRY_VERIFY(placeIn(card, button).bottom() > 600);
        QCOMPARE(card.height(), 700);
        QVERIFY(card.rect().contains(placeIn(card, button)));

        // This text needs a line more beside the scroll bar than without it.
        const auto *const bar = card.findChild<QScrollArea *>()->verticalScrollBar();
        QTRY_VERIFY(bar->isVisible());
        const int narrow = text->width();
        QLabel *const probe = makeSentences(u"probe"_s, &card);
        for (int words = 400;
             words < 1'000 && probe->heightForWidth(narrow) <= probe->heightForWidth(narrow + bar->width());
             ++words)
            probe->setText(u"i "_s.repeated(words));
        text->setText(u"word"_s);
        QTRY_VERIFY(placeIn(card, button).bottom() < 120 && !bar->isVisible());
        const int top = placeIn(card, button).top();
        text->setText(probe->text());
        QTRY_VERIFY(placeIn(card, button).top() > top && !bar->isVisible());
    }

    void buttonsThatDoNotFitTakeAnotherLine()
    {
        QWidget page;
        auto *const row = new FrameRow(FrameRow::Kind::Actions, &page);
        auto *const layout = new QVBoxLayout(&page);
        layout->addStretch();
        layout->addWidget(row);
        row->parts().addStretch();
        QList<QPushButton *> buttons;
        while (buttons.size() < 3) {
            buttons += new QPushButton(u"A rather long button"_s);
            row->parts().addWidget(buttons.last());
        }
        page.resize(900, 300);
        page.show();
        const int single = row->height();
        page.resize(buttons[0]->sizeHint().width() * 5 / 2 + 40, 300);
        QTRY_VERIFY(row->height() > single);
        QTRY_VERIFY(buttons[0]->geometry().bottom() < buttons[1]->y());
        QCOMPARE(buttons[1]->y(), buttons[2]->y());
        for (const QPushButton *button : std::as_const(buttons)) {
            QVERIFY(row->rect().contains(button->geometry()));
            QCOMPARE(button->size(), button->sizeHint());
        }
        page.resize(900, 300);
        QTRY_COMPARE(row->height(), single);
        QTRY_COMPARE(buttons[0]->y(), buttons[2]->y());
    }

    void aColumnOfNumbersWidens()
    {
        QStandardItemModel model(2, 2);
        model.setHeaderData(1, Qt::Horizontal, numberAlignment, Qt::TextAlignmentRole);
        RowTable table(model, {0, 6}, nullptr);
        table.show();
        const QString number = u"9,223,372,036,854,775,807"_s;
        model.setData(model.index(1, 1), number);
        QTRY_VERIFY(table.columnWidth(1) > table.fontMetrics().horizontalAdvance(number));
    }

    /// The forms of Transfer align their labels at each layout request, and must come to rest.
    void aligningAgainRequestsNoLayout()
    {
        struct Page : QWidget
        {
            bool event(QEvent *event) override
            {
                requests += event->type() == QEvent::LayoutRequest;
                return QWidget::event(event);
            }
            int requests = 0;
        } page;
        (new FormLayout(&page))->addRow(u"&Name"_s, new QLineEdit(&page));
        page.show();
        alignLabels(page);
        QCoreApplication::processEvents();
        page.requests = 0;
        alignLabels(page);
        QCoreApplication::processEvents();
        QCOMPARE(page.requests, 0);
    }

    void aLabelGoesWithItsField()
    {
        QWidget page;
        auto *const form = new FormLayout(&page);
        auto *const field = new QLineEdit(&page);
        field->hide();
        form->addRow(u"&Name"_s, field);
        QCOMPARE(form->labelForField(field)->text(), u"&Name:"_s);
        QCOMPARE(field->accessibleName(), u"Name"_s);
        page.show();
        QVERIFY(!form->labelForField(field)->isVisible());
        field->show();
        QVERIFY(form->labelForField(field)->isVisible());
        field->hide();
        QVERIFY(!form->labelForField(field)->isVisible());
    }
};

ETCDSCOPE_TEST_MAIN(TestHabits, QApplication)
#include "tst_habits.moc"
