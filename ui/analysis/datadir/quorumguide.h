// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/joblist.h"
#include "core/commands/restorecommands.h"
#include "core/store/services.h"

#include <QDialog>
#include <QPointer>

#include <memory>

class QLabel;
class QPushButton;
class QStackedWidget;

namespace etcdscope {

class MessageBar;
class OpenTabs;
class RestoreCommandsView;
class Session;
class SnapshotOpening;
class SurvivorsPage;

/// The dialog Recover from Lost Quorum. Its three pages explain the safest option, compare the surviving
/// members, and show the commands to recover from one of them. It changes no member.
class QuorumGuide final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QuorumGuide)

public:
    QuorumGuide(OpenTabs &openTabs, Session &session, QWidget *parent);
    ~QuorumGuide() override;

private:
    [[nodiscard]] QWidget *newSafestOptionPage();
    [[nodiscard]] QWidget *newCommandsPage();
    void showPage(int page);
    void refresh();
    void readOrAskForDataDirectory();
    void readFiles(const QString &path);
    void checkFiles();
    void showSaveDialog();

    OpenTabs &m_openTabs;
    MessageBar *m_hasLeader;
    QStackedWidget *m_pages;
    SurvivorsPage *m_survivors;
    QLabel *m_title;
    MessageBar *m_warning;
    RestoreCommandsView *m_commands;
    QPushButton *m_back;
    QPushButton *m_next;
    RestoreTask m_task;
    QString m_path; // of the chosen survivor's files; empty for a running member
    std::unique_ptr<SnapshotOpening> m_opening;
    Services m_files;
    JobList m_jobs;
    QPointer<QDialog> m_saveDialog; // borrows m_files and m_jobs
};

/// Opens the guide, which is not modal, or raises the one that `parent` has. It begins with the members of
/// `session` that answer, or with its data directory. `parent` owns it, and must not outlive the session.
void showQuorumGuide(OpenTabs &openTabs, Session &session, QWidget *parent);

} // namespace etcdscope
