// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/keystore.h"

#include <QObject>
#include <QPointer>
#include <QTimer>

class QAction;
class QToolButton;

namespace etcdscope {

class MainWindow;
class Playground;
class PlaygroundMember;
class SampleWriter;
class SessionView;

/// The Scenarios menu of a playground tab, which simulates failures and explains how to recover from them.
class TroubleMenu final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TroubleMenu)

public:
    /// All are borrowed. Destroy this object as soon as `view` is gone, and before `playground` and `writer`.
    TroubleMenu(MainWindow &window, SessionView &view, Playground &playground, SampleWriter &writer);
    ~TroubleMenu() override;

    void openMenuAtStopLeader();

signals:
    void leaderStopped();

private:
    void addButton(MainWindow &window);
    /// Calls `act` with the leader. If there is no leader, shows the message `withoutLeader`.
    void findLeader(void (TroubleMenu::*act)(const PlaygroundMember &), const QString &withoutLeader);
    void stopLeader(const PlaygroundMember &leader);
    void cutFollowerLink(const PlaygroundMember &leader);
    void repairLink();
    void startMembers();
    void setSplitBrain(bool isSplit);
    void fillQuota();
    void startRunaway();
    void rewriteRunawayKey();
    void endRunaway(const QString &reason);
    void addTypedTable();
    void showStoppedMembers(const PlaygroundMember &member);
    void showFillResult(const Result<void> &outcome);
    void updateActions();

    SessionView &m_view;
    Playground &m_playground;
    SampleWriter &m_writer;
    QAction *m_stopLeader = nullptr;
    QAction *m_startMembers = nullptr;
    QAction *m_openFiles = nullptr;
    QAction *m_cutLink = nullptr;
    QAction *m_repairLink = nullptr;
    QAction *m_split = nullptr;
    QAction *m_rejoin = nullptr;
    QAction *m_fillQuota = nullptr;
    QAction *m_startRunaway = nullptr;
    QAction *m_stopRunaway = nullptr;
    QAction *m_addTable = nullptr;
    QPointer<QToolButton> m_button;
    QPointer<const PlaygroundMember> m_lastEnded;
    Call<void> m_findingLeader;
    Call<void> m_filling;
    QTimer m_runaway;
    int m_runawayTurns = 0;
    Call<TransactionResult> m_runawayWrite;
    Call<TransactionResult> m_tableWrite;
    bool m_isFull = false;
};

} // namespace etcdscope
