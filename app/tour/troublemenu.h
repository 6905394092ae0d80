// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

#include <QObject>
#include <QPointer>

class QAction;
class QToolButton;

namespace etcdscope {

class MainWindow;
class Playground;
class PlaygroundMember;
class SampleWriter;
class SessionView;

/// "Cause Trouble" in the tab of a playground: its actions, its button beside the tabs, and the messages that
/// say what has happened and how to recover.
class TroubleMenu final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TroubleMenu)

public:
    /// All are borrowed. Destroy this object as soon as `view` is gone, and before `playground` and `writer`.
    TroubleMenu(MainWindow &window, SessionView &view, Playground &playground, SampleWriter &writer);
    ~TroubleMenu() override;

private:
    void addButton(MainWindow &window);
    void stopLeader();
    void startMembers();
    void fillQuota();
    void showEnded(const PlaygroundMember &member);
    void showFilled(const Result<void> &outcome);
    void updateActions();

    SessionView &m_view;
    Playground &m_playground;
    SampleWriter &m_writer;
    QAction *m_stopLeader = nullptr;
    QAction *m_startMembers = nullptr;
    QAction *m_fillQuota = nullptr;
    QPointer<QToolButton> m_button;
    Call<void> m_findingLeader;
    Call<void> m_filling;
    bool m_isFull = false;
};

} // namespace etcdscope
