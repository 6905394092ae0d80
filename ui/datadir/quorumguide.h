// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>

class QLabel;
class QPushButton;
class QStackedWidget;

namespace etcdscope {

class MessageBar;
class RestoreCommandsView;
class Session;
class SurvivorsPage;

/// The guide Recover from Lost Quorum: the safe way, a comparison of the survivors, and the commands for one
/// of them. It only reads.
class QuorumGuide final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QuorumGuide)

public:
    QuorumGuide(Session &session, QWidget *parent);

private:
    [[nodiscard]] QWidget *newSafeWayPage();
    [[nodiscard]] QWidget *newCommandsPage();
    void turnTo(int page);
    void refresh();

    MessageBar *m_hasLeader;
    QStackedWidget *m_pages;
    SurvivorsPage *m_survivors;
    QLabel *m_title;
    MessageBar *m_warning;
    RestoreCommandsView *m_commands;
    QPushButton *m_back;
    QPushButton *m_next;
};

/// Opens the guide, which is not modal, or raises the one that `parent` has. It begins with the members of
/// `session` that answer, or with its data directory. `parent` owns it, and must not outlive the session.
void showQuorumGuide(Session &session, QWidget *parent);

} // namespace etcdscope
