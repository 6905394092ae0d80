// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QFontDatabase>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace etcdscope {

namespace {

double luminance(const QColor &colour)
{
    const auto linear = [](double c) {
        return c <= 0.04045 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(colour.redF()) + 0.7152 * linear(colour.greenF()) +
           0.0722 * linear(colour.blueF());
}

/// The colours of a meaning: for text, for the ground of a line, and for the part of the line that changed.
struct ToneColours
{
    QRgb text, ground, emphasis;
};

ToneColours coloursOf(Tone tone, bool dark)
{
    switch (tone) {
    case Tone::Added:
    case Tone::Good:
        return dark ? ToneColours{0x74c893, 0x1e3527, 0x2f5c40} : ToneColours{0x1a7040, 0xdef2e4, 0xaedfbd};
    case Tone::Removed:
    case Tone::Error:
        return dark ? ToneColours{0xff958c, 0x402526, 0x6d3536} : ToneColours{0xb3261e, 0xfbe5e3, 0xf3b9b4};
    case Tone::Changed:
    case Tone::Information:
        return dark ? ToneColours{0x86b5ff, 0x2b3d5a, 0x3c5680} : ToneColours{0x1a5fc0, 0xdbe7f8, 0xb3cdf0};
    case Tone::Warning:
        return dark ? ToneColours{0xe6b55a, 0x382f1c, 0x66501f} : ToneColours{0x855300, 0xfcf2dc, 0xf6dfa4};
    case Tone::Recent:
        return dark ? ToneColours{0xe6b55a, 0x453b19, 0x66501f} : ToneColours{0x855300, 0xfdf0bd, 0xf6dfa4};
    case Tone::Muted:
        break;
    }
    return dark ? ToneColours{0xa3aab6, 0x30343b, 0x434953} : ToneColours{0x59606c, 0xe6e8ec, 0xd3d7de};
}

QColor textOn(const QPalette &palette, QPalette::ColorRole background)
{
    return palette.color(background == QPalette::Base ? QPalette::Text : QPalette::WindowText);
}

/// `colour` where the text of the palette can be read on it, else less of it.
QColor tint(const QPalette &palette, const QColor &colour, QPalette::ColorRole background)
{
    const QColor ground = palette.color(background);
    const QColor text = textOn(palette, background);
    for (double share = 1; share > 0.05; share -= 0.05) {
        const QColor mixed = blended(ground, colour, share);
        if (contrastRatio(mixed, text) >= 4.5)
            return mixed;
    }
    return ground;
}

/// Every role is named: Qt mixes missing ones with what it had before, which gives black placeholders on
/// dark.
QPalette paletteOf(bool hasDarkGround, bool hasHighContrast)
{
    const auto pick = [=](QRgb light, QRgb dark, const QColor &highContrast) {
        return hasHighContrast ? highContrast : QColor(hasDarkGround ? dark : light);
    };
    // The colours of high contrast.
    const QColor ground = hasDarkGround ? Qt::black : Qt::white;
    const QColor text = hasDarkGround ? Qt::white : Qt::black;
    const QColor accent(hasDarkGround ? 0x9cc4ff : 0x003c96);
    const QColor pale(hasDarkGround ? 0x143a78 : 0xb3cdf0);
    const QColor line = blended(ground, text, 0.75);

    QPalette palette;
    for (const auto role :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::ToolTipText})
        palette.setColor(role, pick(0x1c1f24, 0xe4e6ea, text));
    palette.setColor(QPalette::Window, pick(0xf3f4f6, 0x25282d, ground));
    palette.setColor(QPalette::Base, pick(0xffffff, 0x1a1c20, ground));
    palette.setColor(QPalette::AlternateBase, pick(0xf8f9fb, 0x1f2226, ground));
    palette.setColor(QPalette::Button, pick(0xfbfbfc, 0x30343b, ground));
    palette.setColor(QPalette::BrightText, QColor(hasDarkGround ? 0xff958c : 0xb3261e));
    palette.setColor(QPalette::Light, pick(0xffffff, 0x4b515c, line));
    palette.setColor(QPalette::Midlight, pick(0xd9dce2, 0x383d45, blended(ground, text, 0.5)));
    palette.setColor(QPalette::Mid, pick(0xb9bec7, 0x555c67, line));
    palette.setColor(QPalette::Dark, pick(0x9aa1ac, 0x14161a, line));
    palette.setColor(QPalette::Shadow, pick(0x6b7280, 0x0b0c0e, text));
    palette.setColor(QPalette::Highlight, pick(0x1f62c4, 0x2f6bc8, accent));
    palette.setColor(QPalette::HighlightedText, pick(0xffffff, 0xffffff, ground));
#if QT_VERSION >= QT_VERSION_CHECK(6, 6, 0)
    palette.setColor(QPalette::Accent, palette.color(QPalette::Highlight));
#endif
    palette.setColor(QPalette::Link, pick(0x1a5fc0, 0x86b5ff, accent));
    palette.setColor(QPalette::LinkVisited, pick(0x6f42a8, 0xc3a1f0, accent));
    palette.setColor(QPalette::PlaceholderText, pick(0x59606c, 0xa3aab6, blended(ground, text, 0.8)));
    palette.setColor(QPalette::ToolTipBase, pick(0xffffff, 0x33373e, ground));
    // A selected row, and selected text in a window that is not active.
    palette.setColor(QPalette::Inactive, QPalette::Highlight, pick(0xdbe7f8, 0x2b3d5a, pale));
    palette.setColor(QPalette::Inactive, QPalette::HighlightedText, palette.color(QPalette::Text));
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText,
                            QPalette::HighlightedText, QPalette::PlaceholderText})
        palette.setColor(QPalette::Disabled, role, pick(0x7c828c, 0x7d838d, blended(ground, text, 0.6)));
    palette.setColor(QPalette::Disabled, QPalette::Highlight, palette.color(QPalette::Mid));
    return palette;
}

} // namespace

QPalette lightPalette()
{
    return paletteOf(false, false);
}

QPalette darkPalette()
{
    return paletteOf(true, false);
}

QPalette contrastPalette(bool isInverse)
{
    return paletteOf(isInverse, true);
}

void usePalette(const QPalette &palette)
{
    QApplication::setPalette(palette);
    QPalette lists = palette;
    for (const auto role : {QPalette::Highlight, QPalette::HighlightedText})
        lists.setColor(QPalette::Active, role, palette.color(QPalette::Inactive, role));
    QApplication::setPalette(lists, "QAbstractItemView");
    QToolTip::setPalette(palette);
}

bool isDark(const QPalette &palette)
{
    return luminance(palette.color(QPalette::WindowText)) > luminance(palette.color(QPalette::Window));
}

double contrastRatio(const QColor &one, const QColor &other)
{
    const auto [darker, lighter] = std::minmax({luminance(one), luminance(other)});
    return (lighter + 0.05) / (darker + 0.05);
}

QColor blended(const QColor &under, const QColor &over, double share)
{
    const auto mix = [share](float a, float b) { return float(a + (b - a) * share); };
    return QColor::fromRgbF(mix(under.redF(), over.redF()), mix(under.greenF(), over.greenF()),
                            mix(under.blueF(), over.blueF()));
}

QColor readable(const QColor &colour, const QColor &background, double ratio)
{
    const bool lighten = luminance(background) < 0.18; // where black and white are equally far
    QColor result = colour.toHsl();
    float lightness = result.lightnessF();
    while (contrastRatio(result, background) < ratio && (lighten ? lightness < 1.0F : lightness > 0.0F)) {
        lightness = std::clamp(lightness + (lighten ? 0.02F : -0.02F), 0.0F, 1.0F);
        result.setHslF(std::max(0.0F, result.hslHueF()), result.hslSaturationF(), lightness);
    }
    return result.toRgb();
}

QColor toneText(const QPalette &palette, Tone tone, QPalette::ColorRole background)
{
    return readable(QColor(coloursOf(tone, isDark(palette)).text), palette.color(background));
}

QColor toneBackground(const QPalette &palette, Tone tone, QPalette::ColorRole background)
{
    return tint(palette, QColor(coloursOf(tone, isDark(palette)).ground), background);
}

QColor toneEmphasis(const QPalette &palette, Tone tone)
{
    return tint(palette, QColor(coloursOf(tone, isDark(palette)).emphasis), QPalette::Base);
}

QColor syntaxText(const QPalette &palette, Syntax syntax)
{
    const QColor base = palette.color(QPalette::Base);
    const auto colour = [&](QRgb light, QRgb dark) {
        return readable(QColor(isDark(palette) ? dark : light), base);
    };
    switch (syntax) {
    case Syntax::Name:
        return colour(0x1b5cae, 0x8fbcff);
    case Syntax::String:
        return colour(0x1d6f36, 0x8fd0a0);
    case Syntax::Number:
        return colour(0xa8410c, 0xf0a878);
    case Syntax::Literal:
        return colour(0x7a3fa0, 0xcda4ee);
    case Syntax::Punctuation:
        return colour(0x5d6470, 0xa3aab6);
    case Syntax::Invalid:
        return toneText(palette, Tone::Error);
    }
    return palette.color(QPalette::Text);
}

QFont boldFont(QFont font)
{
    font.setBold(true);
    return font;
}

QFont monospaceFont()
{
    const QVariant chosen = qApp->property("monospaceFont");
    return chosen.isValid() ? chosen.value<QFont>() : monospaceFont({}, 0);
}

QFont monospaceFont(const QString &family, int size)
{
    QFont font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
#ifdef Q_OS_WIN
    // Qt names Courier New, which is thin, and in which 0 and O or 1 and l look alike. Wine has neither
    // that nor Consolas, and would take a proportional font.
    for (const QString &better : {QStringLiteral("Consolas"), QStringLiteral("DejaVu Sans Mono")}) {
        if (QFontDatabase::hasFamily(better)) {
            font.setFamilies({better});
            break;
        }
    }
#endif
    if (!family.isEmpty())
        font.setFamilies({family, font.family()});
    if (size > 0)
        font.setPointSize(size);
    return font;
}

QFont valueCellFont()
{
    return qApp->property("valueCellFont").value<QFont>();
}

void setMonospaceFont(const QFont &font)
{
    qApp->setProperty("monospaceFont", font);
    QFont cells;
    if (const qreal usual = monospaceFont({}, 0).pointSizeF(); usual > 0 && cells.pointSizeF() > 0)
        cells.setPointSizeF(cells.pointSizeF() * font.pointSizeF() / usual);
    qApp->setProperty("valueCellFont", cells);
}

} // namespace etcdscope
