// SPDX-License-Identifier: Apache-2.0
#include "app/window/theme.h"

#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QSettings>
#include <QStyle>
#include <QToolTip>

#include <algorithm>
#include <array>
#include <utility>

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

namespace etcdscope {

namespace {

bool isDesktopDark()
{
#ifdef Q_OS_WIN
    // Qt 6.4 keeps its palette light in the dark mode of Windows.
    DWORD isLight = 1;
    DWORD size = sizeof isLight;
    if (RegGetValueW(HKEY_CURRENT_USER, L"Software\\Microsoft\\Windows\\CurrentVersion\\Themes\\Personalize",
                     L"AppsUseLightTheme", RRF_RT_REG_DWORD, nullptr, &isLight, &size) == ERROR_SUCCESS &&
        isLight == 0)
        return true;
#endif
    return isDark(QApplication::palette());
}

/// Whether the user needs the very colours of the desktop.
bool hasContrastTheme()
{
#ifdef Q_OS_WIN
    HIGHCONTRASTW contrast{};
    contrast.cbSize = sizeof contrast;
    return SystemParametersInfoW(SPI_GETHIGHCONTRAST, sizeof contrast, &contrast, 0) &&
           (contrast.dwFlags & HCF_HIGHCONTRASTON) != 0;
#else
    return false;
#endif
}

} // namespace

Theme::Theme()
    : m_platformStyle(QApplication::style()->objectName())
    , m_isSystemDark(isDesktopDark())
    , m_contrast(QApplication::palette())
{
    QObject::connect(&m_contrast, &DesktopContrast::changed, &m_contrast, [this] { apply(m_choice); });
}

void Theme::apply(ThemeChoice choice)
{
    m_choice = choice;
    if (choice == ThemeChoice::System || (choice == ThemeChoice::Automatic && hasContrastTheme())) {
        if (!m_changed)
            return;
        QApplication::setStyle(m_platformStyle);
        QApplication::setPalette(QPalette());
        QToolTip::setPalette(QApplication::palette());
        m_changed = false;
        return;
    }
    const bool dark = choice == ThemeChoice::Dark ||
                      (choice == ThemeChoice::Automatic && (m_isSystemDark || m_contrast.isInverse()));
    const QPalette palette = m_contrast.isHigh() ? contrastPalette(dark)
                             : dark              ? darkPalette()
                                                 : lightPalette();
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
