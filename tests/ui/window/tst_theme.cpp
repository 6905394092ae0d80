// SPDX-License-Identifier: Apache-2.0
#include "app/window/theme.h"
#include "tests/support/testclass.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QPainter>
#include <QProxyStyle>
#include <QRandomGenerator>
#include <QSettings>
#include <QStyle>
#include <QStyleOptionViewItem>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeView>

using namespace etcdscope;

class TestTheme : public QObject
{
    Q_OBJECT

private slots:
    void everyRoleIsSet_data();
    void everyRoleIsSet();
    void textIsLegible_data();
    void textIsLegible();
    void appliesAndGoesBackToTheSystem();
    void followsADesktopWithHighContrast();
    void choiceIsRemembered();
    void plainCellsLookAsQtDrawsThem();
};

/// A cell with the focus takes Qt's way, and has no frame.
void TestTheme::plainCellsLookAsQtDrawsThem()
{
    const FlatStyle style;
    const QTreeView view;
    const QStringList words =
        QStringLiteral("/app/key|12,345|Zürich|名称|שלום| |\t|a&b|…|\u009c").split(u'|');
    QRandomGenerator random(testSeed(82));
    for (int round = 0; round < 1'000; ++round) {
        QStyleOptionViewItem item;
        item.initFrom(&view);
        item.widget = &view;
        item.rect = QRect(3, 2, random.bounded(5, 200), random.bounded(12, 30));
        item.showDecorationSelected = true;
        item.features = QStyleOptionViewItem::HasDisplay;
        item.features.setFlag(QStyleOptionViewItem::WrapText, random.bounded(2));
        item.viewItemPosition = QStyleOptionViewItem::ViewItemPosition(random.bounded(1, 5));
        item.state.setFlag(QStyle::State_Enabled, random.bounded(4));
        item.font.setBold(random.bounded(2));
        item.textElideMode = Qt::TextElideMode(random.bounded(4));
        item.displayAlignment = Qt::AlignVCenter | Qt::Alignment(1 << random.bounded(3));
        item.backgroundBrush = random.bounded(2) ? QBrush(Qt::yellow) : QBrush();
        for (int count = random.bounded(5); count > 0; --count)
            item.text += words[random.bounded(words.size())];
        const auto picture = [&](bool hasFocus) {
            QImage image(210, 36, QImage::Format_RGB32);
            image.fill(Qt::white);
            QPainter painter(&image);
            item.state.setFlag(QStyle::State_HasFocus, hasFocus);
            style.drawControl(QStyle::CE_ItemViewItem, &item, &painter, &view);
            return image;
        };
        QVERIFY2(picture(false) == picture(true), qPrintable(QString::number(round) + u' ' + item.text));
    }
}

void TestTheme::everyRoleIsSet_data()
{
    QTest::addColumn<QPalette>("palette");
    QTest::newRow("light") << lightPalette();
    QTest::newRow("dark") << darkPalette();
    QTest::newRow("high contrast") << contrastPalette(false);
    QTest::newRow("inverse high contrast") << contrastPalette(true);
}

void TestTheme::everyRoleIsSet()
{
    QFETCH(QPalette, palette);
    for (int role = 0; role < QPalette::NColorRoles; ++role) {
        if (role != QPalette::NoRole)
            QVERIFY2(palette.isBrushSet(QPalette::Active, QPalette::ColorRole(role)),
                     qPrintable(QString::number(role)));
    }
}

void TestTheme::textIsLegible_data()
{
    everyRoleIsSet_data();
}

void TestTheme::textIsLegible()
{
    QFETCH(QPalette, palette);
    const auto contrast = [&palette](QPalette::ColorRole text, QPalette::ColorRole ground) {
        return contrastRatio(palette.color(text), palette.color(ground));
    };
    QVERIFY(contrast(QPalette::WindowText, QPalette::Window) >= 7);
    QVERIFY(contrast(QPalette::Text, QPalette::Base) >= 7);
    QVERIFY(contrast(QPalette::Text, QPalette::AlternateBase) >= 7);
    QVERIFY(contrast(QPalette::ButtonText, QPalette::Button) >= 7);
    QVERIFY(contrast(QPalette::PlaceholderText, QPalette::Base) >= 4.5);
    QVERIFY(contrast(QPalette::HighlightedText, QPalette::Highlight) >= 4.5);
    QVERIFY(contrast(QPalette::Link, QPalette::Base) >= 4.5);
    QVERIFY(contrast(QPalette::LinkVisited, QPalette::Base) >= 4.5);
    QVERIFY(contrast(QPalette::ToolTipText, QPalette::ToolTipBase) >= 7);
    // Not asked of disabled text by WCAG, but it says why something is not available.
    QVERIFY(contrastRatio(palette.color(QPalette::Disabled, QPalette::Text), palette.color(QPalette::Base)) >=
            3);
}

void TestTheme::appliesAndGoesBackToTheSystem()
{
    const QPalette system = QApplication::palette();
    const QString style = QApplication::style()->objectName();
    Theme theme;
    theme.apply(ThemeChoice::Dark);
    QVERIFY(isDark(QApplication::palette()));
    const auto *plain = qobject_cast<QProxyStyle *>(QApplication::style());
    QVERIFY(plain);
    QCOMPARE(plain->baseStyle()->name().toLower(), QStringLiteral("fusion"));
    theme.apply(ThemeChoice::Light);
    QVERIFY(!isDark(QApplication::palette()));
    theme.apply(ThemeChoice::System);
    QCOMPARE(QApplication::palette().color(QPalette::Window), system.color(QPalette::Window));
    QCOMPARE(QApplication::palette().color(QPalette::PlaceholderText),
             system.color(QPalette::PlaceholderText));
    QCOMPARE(QApplication::style()->objectName(), style);
}

void TestTheme::followsADesktopWithHighContrast()
{
#ifndef Q_OS_LINUX
    QSKIP("only Linux has GTK themes");
#endif
    for (const auto &[name, ground] : {std::pair("HighContrastInverse", QColor(Qt::black)),
                                       {"HighContrast", QColor(Qt::white)},
                                       {"Adwaita", lightPalette().color(QPalette::Window)}}) {
        qputenv("GTK_THEME", name);
        Theme theme;
        qunsetenv("GTK_THEME");
        theme.apply(ThemeChoice::Automatic);
        QCOMPARE(QApplication::palette().color(QPalette::Window), ground);
        theme.apply(ThemeChoice::System);
    }
}

void TestTheme::choiceIsRemembered()
{
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("a.ini")), QSettings::IniFormat);
    QCOMPARE(Theme::remembered(settings), ThemeChoice::Automatic);
    for (const ThemeChoice choice :
         {ThemeChoice::Dark, ThemeChoice::Light, ThemeChoice::System, ThemeChoice::Automatic}) {
        Theme::remember(choice, settings);
        QCOMPARE(Theme::remembered(settings), choice);
    }
}

ETCDSCOPE_TEST_MAIN(TestTheme, QApplication)
#include "tst_theme.moc"
