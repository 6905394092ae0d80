// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/window/settings/programsettings.h"

#include <QDialog>

class QAction;
class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;

namespace etcdscope {

class FieldNote;
class FormLayout;

/// All settings of the program on one page. Nothing changes before the user saves. Deletes itself when it is
/// closed.
class SettingsDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SettingsDialog)

public:
    /// Settings that the menus have too. Saving triggers these actions. They are borrowed.
    struct MenuSettings
    {
        QList<QAction *> themes;
        QAction *restoreSessions = nullptr;
    };

    /// `running` is what the program started with.
    SettingsDialog(const ProgramSettings &saved, const ProgramSettings &running, MenuSettings menu,
                   QWidget *parent);

    /// Says how much is kept in `folder`. Until then, nothing can be deleted.
    void showKept(const QString &folder, qint64 bytes);
    /// Names the folder of the user's app definitions.
    void showAppFolder(const QString &folder);

signals:
    void saved(const etcdscope::ProgramSettings &settings);
    /// The user has confirmed that the kept work shall be deleted. Answer with showKept().
    void deletionRequested();

private:
    void addLooks(FormLayout &form, const ProgramSettings &settings);
    void addConnections(FormLayout &form, const ProgramSettings &settings);
    void addDisk(FormLayout &form, const ProgramSettings &settings);
    void addHeading(FormLayout &form, const QString &text);
    [[nodiscard]] ProgramSettings chosen() const;
    void check();
    void save();
    void confirmDeletion();

    const ProgramSettings m_running;
    const MenuSettings m_menu;
    QComboBox *m_language;
    QComboBox *m_theme;
    QComboBox *m_scale;
    QComboBox *m_font;
    QSpinBox *m_fontSize;
    QLabel *m_sample;
    FieldNote *m_startNote;
    QLineEdit *m_separator;
    FieldNote *m_separatorNote;
    QComboBox *m_proxy;
    QLineEdit *m_host;
    QSpinBox *m_port;
    FieldNote *m_proxyNote;
    QComboBox *m_shell;
    QLineEdit *m_editor;
    QCheckBox *m_restores;
    QCheckBox *m_keepWork;
    QPushButton *m_delete;
    FieldNote *m_kept;
    QPushButton *m_apps;
    FieldNote *m_appsNote;
    QPushButton *m_save = nullptr;
};

} // namespace etcdscope
