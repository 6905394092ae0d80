// SPDX-License-Identifier: Apache-2.0
#include "ui/watch/replaybar.h"

#include "core/connections/session/session.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/apiswitch.h"
#include "ui/workspace/workspace.h"

#include <QBoxLayout>
#include <QDoubleSpinBox>
#include <QLabel>
#include <QPushButton>
#include <QStringList>

#include <utility>

namespace etcdscope {

ReplayBar::ReplayBar(Session &session, MessageBar &message, QWidget *parent)
    : FrameRow(Kind::Actions, parent)
    , m_message(message)
    , m_speed(new QDoubleSpinBox(this))
    , m_api(new ApiSwitch(session, QStringLiteral("replayApi"), this))
    , m_stage(new QPushButton(this))
{
    m_speed->setObjectName(QStringLiteral("replaySpeed"));
    m_speed->setAccessibleName(tr("Speed"));
    m_speed->setRange(0, 10'000);
    m_speed->setSuffix(QStringLiteral(" ×"));
    m_speed->setSpecialValueText(tr("instant"));
    m_speed->setKeyboardTracking(false);
    m_stage->setObjectName(QStringLiteral("replayStage"));
    m_stage->setToolTip(tr("Stages the result of the events played so far. Nothing is written yet."));
    setButtonRole(*m_stage, ButtonRole::Main);
    auto *const again = new QPushButton(tr("Replay"), this);
    again->setObjectName(QStringLiteral("replayAgain"));
    parts().addWidget(plainLabel(tr("Speed"), this));
    parts().addWidget(m_speed);
    parts().addWidget(again);
    parts().addStretch(1);
    parts().addWidget(m_api);
    parts().addWidget(m_stage);
    connect(m_speed, &QDoubleSpinBox::valueChanged, this, [this](double speed) {
        if (m_replay)
            m_replay->setSpeed(speed);
    });
    connect(again, &QPushButton::clicked, this,
            [this] { emit restartRequested(QString(m_replay->path()), m_speed->value()); });
    connect(m_stage, &QPushButton::clicked, this, &ReplayBar::stage);
    hide();
}

void ReplayBar::setReplay(Replay *replay)
{
    if (std::exchange(m_replay, replay) != replay || !replay) {
        m_staging.cancel();
        m_speed->setValue(replay ? replay->speed() : 0);
    }
    m_stage->setEnabled(replay && replay->count() > 0);
    m_stage->setText(m_staging.isActive() ? tr("Stop Comparing") : tr("Stage in This Cluster"));
    setVisible(replay);
}

void ReplayBar::stage()
{
    if (m_staging.isActive())
        return m_staging.cancel();
    KeySpace &keys = m_api->link().keys();
    m_staging = m_replay->outcomeIn(keys.store());
    m_staging.then(this, [this, &keys, hasGaps = m_replay->mayLackChanges()](Result<StagedChanges> changes) {
        using enum Severity;
        if (!changes)
            return m_message.showMessage(Critical,
                                         changes.error().kind == ErrorKind::TooLarge
                                             ? tr("Nothing was staged: the limit is %1 and 64 MiB at a time.")
                                                   .arg(keysText(mostRestored))
                                             : tr("Nothing was staged. %1").arg(errorText(changes.error())));
        const qint64 leftOut = keys.pending().addUnstaged(*changes);
        QStringList sentences{tr("Staged %1. Unchanged keys, lock keys and empty directories were skipped.")
                                  .arg(keysText(changes->size()))};
        if (leftOut > 0)
            sentences += PendingText::skippedKeysSentence(leftOut);
        if (hasGaps)
            sentences += tr("The recording has gaps, so changes may be missing.");
        m_message.showMessage(sentences.size() > 1 ? Warning : Note, sentences.join(u' '));
        connect(m_message.addButton(tr("Review"), QStringLiteral("replayReview")), &QPushButton::clicked,
                this, [this, &keys] { Workspace::lead(this, ToStage{.api = keys.store().api()}); });
    });
    setReplay(m_replay);
}

} // namespace etcdscope
