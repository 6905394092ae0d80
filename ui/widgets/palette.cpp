// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/palette.h"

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

} // namespace

namespace {

/// Every role is named: Qt mixes missing ones with what it had before, which gives black placeholders on
/// dark.
struct Colours
{
    QColor window, text, base, alternate, button, mid, light, midlight, dark, shadow;
    QColor accent, accentText, pale, link, visited, placeholder, toolTip, toolTipText, disabled, bright;
};

QPalette paletteOf(const Colours &c)
{
    QPalette palette;
    const auto set = [&palette](QPalette::ColorRole role, const QColor &colour) {
        palette.setColor(role, colour);
    };
    set(QPalette::Window, c.window);
    set(QPalette::WindowText, c.text);
    set(QPalette::Base, c.base);
    set(QPalette::AlternateBase, c.alternate);
    set(QPalette::Text, c.text);
    set(QPalette::Button, c.button);
    set(QPalette::ButtonText, c.text);
    set(QPalette::BrightText, c.bright);
    set(QPalette::Light, c.light);
    set(QPalette::Midlight, c.midlight);
    set(QPalette::Mid, c.mid);
    set(QPalette::Dark, c.dark);
    set(QPalette::Shadow, c.shadow);
    set(QPalette::Highlight, c.accent);
    set(QPalette::HighlightedText, c.accentText);
#if QT_VERSION >= QT_VERSION_CHECK(6, 6, 0)
    set(QPalette::Accent, c.accent);
#endif
    set(QPalette::Link, c.link);
    set(QPalette::LinkVisited, c.visited);
    set(QPalette::PlaceholderText, c.placeholder);
    set(QPalette::ToolTipBase, c.toolTip);
    set(QPalette::ToolTipText, c.toolTipText);
    // A selected row, and selected text in a window that is not active.
    palette.setColor(QPalette::Inactive, QPalette::Highlight, c.pale);
    palette.setColor(QPalette::Inactive, QPalette::HighlightedText, c.text);
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText,
                            QPalette::HighlightedText, QPalette::PlaceholderText})
        palette.setColor(QPalette::Disabled, role, c.disabled);
    palette.setColor(QPalette::Disabled, QPalette::Highlight, c.mid);
    return palette;
}

} // namespace

QPalette lightPalette()
{
    return paletteOf({.window = QColor(0xf3f4f6),
                      .text = QColor(0x1c1f24),
                      .base = QColor(0xffffff),
                      .alternate = QColor(0xf8f9fb),
                      .button = QColor(0xfbfbfc),
                      .mid = QColor(0xb9bec7),
                      .light = QColor(0xffffff),
                      .midlight = QColor(0xd9dce2),
                      .dark = QColor(0x9aa1ac),
                      .shadow = QColor(0x6b7280),
                      .accent = QColor(0x1f62c4),
                      .accentText = QColor(0xffffff),
                      .pale = QColor(0xdbe7f8),
                      .link = QColor(0x1a5fc0),
                      .visited = QColor(0x6f42a8),
                      .placeholder = QColor(0x59606c),
                      .toolTip = QColor(0xffffff),
                      .toolTipText = QColor(0x1c1f24),
                      .disabled = QColor(0x7c828c),
                      .bright = QColor(0xb3261e)});
}

QPalette darkPalette()
{
    return paletteOf({.window = QColor(0x25282d),
                      .text = QColor(0xe4e6ea),
                      .base = QColor(0x1a1c20),
                      .alternate = QColor(0x1f2226),
                      .button = QColor(0x30343b),
                      .mid = QColor(0x555c67),
                      .light = QColor(0x4b515c),
                      .midlight = QColor(0x383d45),
                      .dark = QColor(0x14161a),
                      .shadow = QColor(0x0b0c0e),
                      .accent = QColor(0x2f6bc8),
                      .accentText = QColor(0xffffff),
                      .pale = QColor(0x2b3d5a),
                      .link = QColor(0x86b5ff),
                      .visited = QColor(0xc3a1f0),
                      .placeholder = QColor(0xa3aab6),
                      .toolTip = QColor(0x33373e),
                      .toolTipText = QColor(0xe4e6ea),
                      .disabled = QColor(0x7d838d),
                      .bright = QColor(0xff958c)});
}

QPalette contrastPalette(bool isInverse)
{
    const QColor ground = isInverse ? Qt::black : Qt::white;
    const QColor text = isInverse ? Qt::white : Qt::black;
    const QColor accent(isInverse ? 0x9cc4ff : 0x003c96);
    const QColor line = blended(ground, text, 0.75);
    return paletteOf({.window = ground,
                      .text = text,
                      .base = ground,
                      .alternate = ground,
                      .button = ground,
                      .mid = line,
                      .light = line,
                      .midlight = blended(ground, text, 0.5),
                      .dark = line,
                      .shadow = text,
                      .accent = accent,
                      .accentText = ground,
                      .pale = QColor(isInverse ? 0x143a78 : 0xb3cdf0),
                      .link = accent,
                      .visited = accent,
                      .placeholder = blended(ground, text, 0.8),
                      .toolTip = ground,
                      .toolTipText = text,
                      .disabled = blended(ground, text, 0.6),
                      .bright = QColor(isInverse ? 0xff958c : 0xb3261e)});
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
