// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/commands/restorecommands.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;
class QScrollArea;

namespace etcdscope {

class OpenTabs;

/// Shows the steps of a RestoreTask with their commands, for the installation type that the user chooses. It
/// runs none of them. It has its own scroll area, so give it the remaining space in a layout.
class RestoreCommandsView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestoreCommandsView)

public:
    /// The sessions of `openTabs` are told to expect the cluster ID that the shown commands will create.
    RestoreCommandsView(OpenTabs &openTabs, QWidget *parent);

    void setTask(const RestoreTask &task);

private:
    void chooseMembers(QAction &toggled);
    void showSteps();

    OpenTabs &m_openTabs;
    RestoreTask m_task;
    QComboBox *m_installation;
    QPushButton *m_members;
    QLabel *m_note;
    QScrollArea *m_steps;
};

} // namespace etcdscope
