// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/widgets/keyhint.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/statusdot.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QHash>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QRadioButton>
#include <QTest>

#include <algorithm>
#include <functional>
#include <memory>

using namespace etcdscope;

namespace {

constexpr double least = 4.5; // WCAG 2, level AA

using Make = std::function<std::unique_ptr<QWidget>()>;

/// The contrast of what was painted: between the most frequent colour and the one that differs most from it.
/// The border of the widget does not count.
double paintedContrast(QWidget &widget)
{
    constexpr int border = 5;
    const QImage image = widget.grab(widget.rect().adjusted(border, border, -border, -border)).toImage();
    QHash<QRgb, int> counts;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x)
            ++counts[image.pixel(x, y)];
    }
    const auto isRarer = [&counts](QRgb one, QRgb other) { return counts[one] < counts[other]; };
    const QList<QRgb> colours = counts.keys();
    const QColor ground(*std::ranges::max_element(colours, isRarer));
    double contrast = 1;
    for (const QRgb colour : colours)
        contrast = std::max(contrast, contrastRatio(QColor(colour), ground));
    return contrast;
}

/// Thin strokes are blended with the ground and never have the full colour.
void makeThick(QWidget &widget)
{
    QFont font = widget.font();
    font.setPixelSize(40);
    font.setBold(true);
    widget.setFont(font);
}

std::unique_ptr<QWidget> words(const QColor &colour, const QColor &ground)
{
    auto label = std::make_unique<QLabel>(QStringLiteral("MH"));
    QPalette palette = label->palette();
    palette.setColor(QPalette::WindowText, colour);
    palette.setColor(QPalette::Window, ground);
    label->setPalette(palette);
    label->setAutoFillBackground(true);
    return label;
}

std::unique_ptr<QWidget> button(ButtonRole role)
{
    auto made = std::make_unique<QPushButton>(QStringLiteral("MH"));
    setButtonRole(*made, role);
    return made;
}

} // namespace

/// Measures on painted widgets, in light and dark, whether everything can be read.
class TestContrast final : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase() { QApplication::setStyle(new FlatStyle); }

    void everythingPaintedCanBeRead_data()
    {
        QTest::addColumn<QPalette>("palette");
        QTest::addColumn<Make>("make");
        for (const QPalette &palette : {lightPalette(), darkPalette()}) {
            const QByteArray look = isDark(palette) ? "dark" : "light";
            const auto row = [&](const QByteArray &name, const Make &make) {
                QTest::newRow((look + ", " + name).constData()) << palette << make;
            };
            addWords(palette, row);
            addWidgets(row);
        }
    }
    void everythingPaintedCanBeRead()
    {
        QFETCH(QPalette, palette);
        QFETCH(Make, make);
        QApplication::setPalette(palette);
        const std::unique_ptr<QWidget> widget = make();
        makeThick(*widget);
        widget->resize(widget->sizeHint().expandedTo(QSize(120, 60)));
        const double contrast = paintedContrast(*widget);
        QVERIFY2(contrast >= least, qPrintable(QString::number(contrast)));
    }

    void radioButtonAndItsDotCanBeSeen()
    {
        constexpr double leastOfControls = 3; // WCAG 2, for what is not text
        for (const QPalette &palette : {lightPalette(), darkPalette()}) {
            QApplication::setPalette(palette);
            QWidget ground;
            ground.resize(60, 60);
            QRadioButton radio(&ground);
            radio.move(20, 20);
            radio.setFocusPolicy(Qt::NoFocus);
            const double ring = paintedContrast(ground);
            QVERIFY2(ring >= leastOfControls, qPrintable(QString::number(ring)));
            radio.setChecked(true);
            QVERIFY(paintedContrast(ground) > std::max(ring, least));
        }
    }

    void unreadableTextIsFound()
    {
        const std::unique_ptr<QWidget> pale = words(QColor(0x8a919d), Qt::white);
        makeThick(*pale);
        pale->resize(120, 60);
        QVERIFY(paintedContrast(*pale) < least);
    }

private:
    using AddRow = std::function<void(const QByteArray &, const Make &)>;

    /// Each colour of text on each ground where it stands.
    static void addWords(const QPalette &palette, const AddRow &row)
    {
        const QColor base = palette.color(QPalette::Base);
        const QColor selected = palette.color(QPalette::Inactive, QPalette::Highlight);
        const std::pair<const char *, QColor> grounds[] = {
            {"list", base},
            {"window", palette.color(QPalette::Window)},
            {"current line", palette.color(QPalette::AlternateBase)},
            {"selected row", selected}};
        const std::pair<const char *, QColor> texts[] = {
            {"text", palette.color(QPalette::Text)},       {"muted", toneText(palette, Tone::Muted)},
            {"link", palette.color(QPalette::Link)},       {"good", toneText(palette, Tone::Good)},
            {"warning", toneText(palette, Tone::Warning)}, {"error", toneText(palette, Tone::Error)}};
        for (const auto &[place, ground] : grounds) {
            for (const auto &[name, text] : texts)
                row(QByteArray(name) + " on " + place, [text, ground] { return words(text, ground); });
        }
        for (const auto &[name, tone] : {std::pair("good", Tone::Good), std::pair("warning", Tone::Warning),
                                         std::pair("error", Tone::Error)})
            row(QByteArray(name) + " on its own ground",
                [text = toneText(palette, tone), ground = toneBackground(palette, tone)] {
                    return words(text, ground);
                });
    }

    static void addWidgets(const AddRow &row)
    {
        row("button", [] { return button(ButtonRole::Ordinary); });
        row("main button", [] { return button(ButtonRole::Main); });
        row("danger button", [] { return button(ButtonRole::Danger); });
        row("link button", [] { return button(ButtonRole::Link); });
        row("shortcut", [] { return std::make_unique<KeyHint>(QStringLiteral("MH")); });
        row("placeholder", [] {
            auto field = std::make_unique<QLineEdit>();
            field->setPlaceholderText(QStringLiteral("MH"));
            return field;
        });
        row("selected row without the keyboard", [] {
            auto list = std::make_unique<QListWidget>();
            list->addItem(QStringLiteral("MHMHMHMHMHMHMH"));
            list->setCurrentRow(0);
            return list;
        });
        for (const auto &[name, state] :
             {std::pair("live", StatusDot::State::Live), std::pair("stale", StatusDot::State::Stale),
              std::pair("error", StatusDot::State::Error)})
            row(QByteArray("dot: ") + name, [state] {
                auto dot = std::make_unique<StatusDot>();
                dot->setState(state, {});
                return dot;
            });
        for (const auto &[name, severity] :
             {std::pair("information", Severity::Note), std::pair("warning", Severity::Warning),
              std::pair("error", Severity::Critical)})
            row(QByteArray("message: ") + name, [severity] {
                auto bar = std::make_unique<MessageBar>();
                bar->showMessage(severity, QStringLiteral("MH"));
                return bar;
            });
    }
};

ETCDSCOPE_TEST_MAIN(TestContrast, QApplication)
#include "tst_contrast.moc"
