// SPDX-License-Identifier: Apache-2.0
#include "app/theme.h"

#include "ui/widgets/flatstyle.h"
#include "ui/widgets/palette.h"

#include <QApplication>
#include <QSettings>
#include <QStyle>
#include <QToolTip>

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope {

Theme::Theme()
    : m_platformStyle(QApplication::style()->objectName())
    , m_isSystemDark(isDark(QApplication::palette()))
{
}

void Theme::apply(ThemeChoice choice)
{
    if (choice == ThemeChoice::System) {
        if (!m_changed)
            return;
        QApplication::setStyle(m_platformStyle);
        QApplication::setPalette(QPalette());
        QToolTip::setPalette(QApplication::palette());
        m_changed = false;
        return;
    }
    const bool dark = choice == ThemeChoice::Dark || (choice == ThemeChoice::Automatic && m_isSystemDark);
    const QPalette palette = dark ? darkPalette() : lightPalette();
    if (!m_changed)
        QApplication::setStyle(new FlatStyle);
    m_changed = true;
    usePalette(palette);
}

namespace {

const std::array<std::pair<ThemeChoice, QString>, 4> names{{
    {ThemeChoice::Automatic, QStringLiteral("automatic")},
    {ThemeChoice::Light, QStringLiteral("light")},
    {ThemeChoice::Dark, QStringLiteral("dark")},
    {ThemeChoice::System, QStringLiteral("system")},
}};

} // namespace

ThemeChoice Theme::remembered(const QSettings &settings)
{
    const QString name = settings.value(QStringLiteral("look/theme")).toString();
    const auto found = std::ranges::find(names, name, &std::pair<ThemeChoice, QString>::second);
    return found == names.end() ? ThemeChoice::Automatic : found->first;
}

void Theme::remember(ThemeChoice choice, QSettings &settings)
{
    const auto found = std::ranges::find(names, choice, &std::pair<ThemeChoice, QString>::first);
    settings.setValue(QStringLiteral("look/theme"), found->second);
}

} // namespace etcdscope
