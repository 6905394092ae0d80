// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/window/settings/programsettings.h"

#include <QObject>
#include <QPointer>

namespace etcdscope {

class MainWindow;
class ManualDialog;
class SettingsDialog;

/// Gives the window the dialogs that are about the program itself: Settings, Manual and Report a Problem.
/// Saves the settings, and applies the proxy. The window must outlive this object.
class ProgramDialogs final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProgramDialogs)

public:
    /// `store` is borrowed. `stateFolder` is that of the Application.
    ProgramDialogs(MainWindow &window, QSettings &store, const QString &stateFolder);

    [[nodiscard]] const ProgramSettings &settings() const { return m_settings; }
    /// Where the user's app definitions are: beside the settings.
    [[nodiscard]] QString appFolder() const;

signals:
    void settingsChanged();
    /// `text` is for the user.
    void problemFound(const QString &text, const QString &details);

protected:
    /// A QWhatsThisClickedEvent for the window opens the manual at the chapter that it names.
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void openSettings();
    void save(const ProgramSettings &settings);
    void lookAtKept(SettingsDialog *dialog, bool deletes);
    void openManual();
    void openReport();

    MainWindow &m_window;
    QSettings &m_store;
    const QString m_stateFolder;
    const ProgramSettings m_atStart;
    ProgramSettings m_settings;
    QPointer<ManualDialog> m_manual;
};

} // namespace etcdscope
