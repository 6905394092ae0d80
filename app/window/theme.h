// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/desktopcontrast.h"
#include "ui/text/themechoice.h"

#include <QPalette>
#include <QString>

class QSettings;

namespace etcdscope {

/// The appearance of the whole program. Create one object right after the QApplication: it takes the
/// application's style at that time for the platform's own.
class Theme final
{
    Q_DISABLE_COPY_MOVE(Theme)

public:
    Theme();

    /// ThemeChoice::System uses the platform's style and colours. All other choices use FlatStyle with the
    /// program's own palette, or with one of high contrast if the desktop asks for that.
    void apply(ThemeChoice choice);

    [[nodiscard]] static ThemeChoice remembered(const QSettings &settings);
    static void remember(ThemeChoice choice, QSettings &settings);

private:
    const QString m_platformStyle;
    const bool m_isSystemDark;
    DesktopContrast m_contrast;
    ThemeChoice m_choice = ThemeChoice::System;
    bool m_changed = false;
};

} // namespace etcdscope
