// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/support/window/viewaudit.h"
#include "ui/text/keytext.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/lists/rowtable.h"
#include "ui/widgets/style/palette.h"

#include <QAbstractTableModel>
#include <QApplication>
#include <QHeaderView>
#include <QListWidget>
#include <QMenu>
#include <QScrollBar>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// Four columns, of which the last has numbers.
class CountedCells final : public QAbstractTableModel
{
public:
    void fill(int count, const QString &words)
    {
        beginResetModel();
        rows = count;
        text = words;
        endResetModel();
    }
    [[nodiscard]] int rowCount(const QModelIndex &) const override { return rows; }
    [[nodiscard]] int columnCount(const QModelIndex &) const override { return 4; }
    [[nodiscard]] QVariant headerData(int column, Qt::Orientation, int role) const override
    {
        return role == Qt::TextAlignmentRole && column == 3 ? QVariant(numberAlignment) : QVariant();
    }
    [[nodiscard]] QVariant data(const QModelIndex &cell, int role) const override
    {
        lastRead = std::max(lastRead, cell.row());
        return role != Qt::DisplayRole ? QVariant() : cell.column() == 3 ? number : text;
    }

    int rows = 1;
    QString text;
    QString number = u"1"_s;
    mutable int lastRead = 0;
};

} // namespace

class TestColumnPolicy : public QObject
{
    Q_OBJECT

    void open(int digits)
    {
        m_table = std::make_unique<RowTable>(*m_model, QList<int>(), nullptr);
        policy().setRules({{.min = 20, .max = ColumnRule::unlimited},
                           {.min = 10, .max = 20, .priority = 2},
                           {.min = 10, .priority = 1},
                           {.min = 10}});
        resize(digits);
        m_table->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_table.get()));
    }
    [[nodiscard]] ColumnPolicy &policy() const { return *ColumnPolicy::of(*m_table); }
    [[nodiscard]] int digit() const { return m_table->fontMetrics().horizontalAdvance(u'0'); }
    void resize(int digits) const { m_table->resize(digits * digit(), 300); }
    /// In digits; 0 = hidden.
    [[nodiscard]] QList<int> widths() const
    {
        QList<int> digits;
        for (int column = 0; column < 4; ++column)
            digits += m_table->columnWidth(column) / digit();
        return digits;
    }

    std::unique_ptr<CountedCells> m_model;
    std::unique_ptr<RowTable> m_table;

private slots:
    void init() { m_model = std::make_unique<CountedCells>(); }
    void cleanup() { m_table.reset(); }

    void theUserShowsAndHidesColumns()
    {
        const auto toggle = [this](int column) {
            emit policy().menu().aboutToShow();
            policy().menu().actions().at(column)->trigger();
        };
        open(44);
        QCOMPARE(widths(), QList({22, 12, 0, 10}));
        toggle(2);
        QCOMPARE(widths(), QList({20, 10, 10, 10}));
        QTRY_VERIFY(m_table->horizontalScrollBar()->isVisible());
        toggle(1);
        QCOMPARE(widths(), QList({24, 0, 10, 10}));
        QVERIFY(!policy().menu().actions().constFirst()->isEnabled());
    }

    void theLeastImportantColumnLeavesFirst()
    {
        open(100);
        QCOMPARE(widths(), QList({60, 20, 10, 10}));
        resize(50);
        QTRY_COMPARE(widths(), QList({20, 10, 10, 10}));
        resize(44);
        QTRY_COMPARE(widths(), QList({22, 12, 0, 10}));
        resize(39);
        QTRY_COMPARE(widths(), QList({29, 0, 0, 10}));
        resize(26);
        QTRY_COMPARE(m_table->horizontalHeader()->length(), 26 * digit());
        policy().setScrollsHorizontally(true);
        QCOMPARE(widths(), QList({20, 0, 0, 10}));
    }

    void withoutAContentColumnTheRestStaysEmpty()
    {
        open(100);
        policy().setRule(0, {.min = 20, .max = 30});
        QCOMPARE(widths(), QList({30, 20, 10, 10}));
    }

    void aMillionRowsMoveNothingAndAreNotRead()
    {
        open(50);
        m_model->fill(1'000'000, QString(200, u'W'));
        QTRY_VERIFY(m_table->verticalScrollBar()->isVisible());
        QCOMPARE(widths().mid(1), QList({10, 10, 10}));
        QCOMPARE(m_table->horizontalHeader()->length(), m_table->viewport()->width());

        resize(100);
        m_model->number = u"9,223,372,036,854,775,807"_s;
        m_table->viewport()->update();
        QTRY_VERIFY(widths().last() > 20);
        QVERIFY(m_model->lastRead < 100);
    }

    void aCutNameTakesTheRoomThatOthersDoNotNeed()
    {
        const QString name = u"/services/checkout/instances/eu-central-1/web-1"_s;
        const auto cell = [&name](const QByteArray &, int column) {
            return ListCell{.text = column == 0 ? name : u"new"_s, .isFixed = column == 0};
        };
        GroupedList list({{u"Key"_s}, {u"Change"_s, 32}, {u"Value"_s}}, GroupedList::Lines::One, cell,
                         nullptr);
        list.setNumberedRows(1);
        list.resize(2 * QFontMetrics(monospaceFont()).horizontalAdvance(name), 200);
        list.show();
        const auto isPainted = [&list](const QString &text) {
            return std::ranges::count(PaintedTexts(*list.viewport()).texts, text, &PaintedTexts::Text::words);
        };
        QTRY_COMPARE(isPainted(name), 1);
        QCOMPARE(isPainted(u"new"_s), 2);
        QCOMPARE(list.header()->length(), list.viewport()->width());
    }

    void aLetterThatOnlyLooksLikeAnotherIsMarked()
    {
        const QStringList names{u"/config"_s, u"/cоnfig"_s, u"/привет"_s};
        const auto cell = [&names](const QByteArray &row, int) {
            return ListCell{.text = names[row.toInt()], .isFixed = true};
        };
        GroupedList list({{u"Key"_s}}, GroupedList::Lines::One, cell, nullptr);
        list.setNumberedRows(size_t(names.size()));
        list.resize(400, 200);
        list.show();
        QVERIFY(QTest::qWaitForWindowExposed(&list));
        QString painted; // each script is painted by itself
        const PaintedTexts shown(*list.viewport());
        for (const PaintedTexts::Text &text : shown.texts)
            painted += text.words;
        QVERIFY2(painted.endsWith(u"/config/c‹о U+043E›nfig/привет"), qPrintable(painted));
    }

    void gapsBetweenKeptPlacesGetOneEllipsis()
    {
        QCOMPARE(keepAround(u"0123456789"_s, {7, 2, 3}, 1), u"…1234…678…"_s);
        QCOMPARE(keepAround(u"0123456789"_s, {0, 3, 10}, 1), u"01234…9"_s);
        QCOMPARE(keepAround(u"0123456789"_s, {}, 3), u"…"_s);
        QCOMPARE(keepAround(u"a😀b😀c"_s, {3}, 1), u"…b😀…"_s);
    }

    void veryLongNamesAreCutAsOthersAndStayApart()
    {
        const QFontMetrics metrics(QApplication::font());
        const QString half = u"/a😀"_s.repeated(5'000);
        const QStringList names{half + u"one"_s + half, half + u"two"_s + half};
        QVERIFY(withoutFarMiddle(names[0]).size() < 1'000 && withoutFarMiddle(names[0]).isValidUtf16());
        QCOMPARE(elideApart(names[0], {}, metrics, 300), metrics.elidedText(names[0], Qt::ElideMiddle, 300));
        QVERIFY(elideApart(names[0], names, metrics, 300).contains(u"one"));
        QVERIFY(elideApart(names[1], names, metrics, 300).contains(u"two"));
        QVERIFY(cutApart(names[0], names).contains(u"one") && cutApart(names[1], names).contains(u"two"));
        QVERIFY(cutApart(names[0], names).size() < 1'000);
    }

    void twoNamesNeverReadTheSame()
    {
        QStringList names;
        for (const char *region : {"eu", "us"}) {
            for (const char *service : {"cart", "checkout", "checkout-canary"}) {
                for (const char *instance : {"1", "2", "12"})
                    names += listedName("/regions/"_ba + region + "/production/services/" + service +
                                        "/instances/web-" + instance +
                                        "/settings/of/the/application/that/are/read/at/startup/config.yaml");
            }
        }
        const auto cell = [&names](const QByteArray &row, int) {
            return ListCell{.text = names[row.toInt()], .isFixed = true};
        };
        GroupedList list({{u"Key"_s}}, GroupedList::Lines::One, cell, nullptr);
        list.setNumberedRows(size_t(names.size()));
        RowTable table(*list.model(), {0}, nullptr);
        table.setItemDelegate(new NameDelegate(0, &table));
        QListWidget plain;
        plain.setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        plain.setItemDelegate(new NameDelegate(0, &plain));
        plain.addItems(names);
        for (int row = 0; row < plain.count(); ++row)
            plain.item(row)->setSizeHint({0, 20});
        for (QAbstractItemView *const view :
             std::initializer_list<QAbstractItemView *>{&list, &table, &plain}) {
            view->show();
            for (const int width : {260, 400, 560}) {
                view->resize(width, 700);
                QTRY_COMPARE(view->visualRect(view->model()->index(0, 0)).width(), view->viewport()->width());
                QSet<QString> painted;
                const PaintedTexts shown(*view->viewport());
                for (const PaintedTexts::Text &text : shown.texts)
                    painted += text.words;
                QVERIFY2(painted.size() == names.size(), qPrintable(painted.values().join(u'\n')));
            }
        }
    }

    void namesThatDifferOnlyInTheMiddleStayApart()
    {
        const QFontMetrics metrics(QApplication::font());
        for (const int length : {60, 400, 3'000}) {
            const QByteArray side(length, 'x');
            const QByteArray one = side + '1' + side;
            const QByteArray two = side + '2' + side;
            QVERIFY(shortName(one) != shortName(two) && shortName(one).size() <= 90);
            const QStringList names{listedName(one), listedName(two)};
            QVERIFY(elideApart(names[0], names, metrics, 300) != elideApart(names[1], names, metrics, 300));
        }
    }

    void onlyDraggedWidthsAreStored()
    {
        open(100);
        m_table->setColumnWidth(2, 40 * digit());
        QCOMPARE(widths(), QList({30, 20, 40, 10}));
        resize(50);
        QTRY_COMPARE(widths(), QList({10, 10, 20, 10}));
        const QByteArray state = policy().saveState();

        open(120);
        policy().restoreState(state);
        QCOMPARE(widths(), QList({50, 20, 40, 10}));
        policy().setUserWidth(2, 0);
        QCOMPARE(widths(), QList({80, 20, 10, 10}));
    }

    void aStateOfAPlainHeadKeepsItsWidths()
    {
        open(100);
        QHeaderView plain(Qt::Horizontal);
        plain.setModel(m_model.get());
        plain.setSectionResizeMode(0, QHeaderView::Stretch);
        for (const int column : {1, 2, 3})
            plain.resizeSection(column, 15 * digit());
        plain.hideSection(2); // because its window was narrow
        policy().restoreState(plain.saveState());
        QCOMPARE(widths(), QList({55, 15, 15, 15}));
    }
};

ETCDSCOPE_TEST_MAIN(TestColumnPolicy, QApplication)
#include "tst_columnpolicy.moc"
