// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/watch/replay.h"
#include "ui/widgets/layout/framerow.h"

#include <QPointer>
#include <QWidget>

class QDoubleSpinBox;
class QPushButton;

namespace etcdscope {

class ApiSwitch;
class MessageBar;
class Session;

/// Below the events of a replay: its speed, and the button that stages what was played so far. Hidden without
/// a replay.
class ReplayBar final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplayBar)

public:
    /// Both are borrowed.
    ReplayBar(Session &session, MessageBar &message, QWidget *parent);

    /// `replay` is borrowed; null = none.
    void setReplay(Replay *replay);

signals:
    /// The person wants to see the file again from its start.
    void restartRequested(const QString &path, double speed);

private:
    void stage();

    MessageBar &m_message;
    QPointer<Replay> m_replay;
    QDoubleSpinBox *m_speed;
    ApiSwitch *m_api;
    QPushButton *m_stage;
    Call<StagedChanges> m_staging;
};

} // namespace etcdscope
