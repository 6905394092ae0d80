// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

class QPalette;

namespace etcdscope {

/// Finds out whether a Linux desktop asks for high contrast. Qt 6.4 passes on neither that setting nor the
/// colors of a GTK theme. On other systems it never does.
class DesktopContrast final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DesktopContrast)

public:
    /// `palette` is the one that the platform has given the application.
    explicit DesktopContrast(const QPalette &palette);

    [[nodiscard]] bool isHigh() const { return m_isHigh; }
    /// Whether the contrast theme has light text on black.
    [[nodiscard]] bool isInverse() const { return m_isInverse; }

signals:
    /// The desktop's settings service has answered, and asks for high contrast.
    void changed();

private:
    void applyThemeName(const QString &name);
    void askSettingsPortal();

    bool m_isHigh = false;
    bool m_isInverse = false;
};

} // namespace etcdscope
