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

/// The steps of a RestoreTask with their commands, for the installation that the user chooses. It says that
/// the program runs none of them. It scrolls by itself, so give it the room that is left.
class RestoreCommandsView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestoreCommandsView)

public:
    /// The sessions of `openTabs` learn which cluster ID the plan makes.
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
