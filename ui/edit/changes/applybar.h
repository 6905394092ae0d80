// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/stageapply.h"
#include "ui/widgets/layout/framerow.h"

#include <QAction>
#include <QDeadlineTimer>
#include <QTimer>

class QLabel;
class QPushButton;

namespace etcdscope {

class EffectSheet;
class SheetStack;
class StagedProblems;
class WriteTarget;

/// The row below the review of the stage. It says what Apply will do or why it cannot, asks where consent is
/// needed, and shows progress and outcome.
class ApplyBar final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ApplyBar)

public:
    /// All are borrowed. The bar names `apply` and enables it.
    ApplyBar(KeySpace &keys, WriteTarget &target, SheetStack &sheets, StagedProblems &problems,
             QAction &apply);

    /// Applies the stage once it is validated, after a question if one is needed.
    void ask();

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void follow();
    void askOrApply();
    void listProblems(EffectSheet &sheet);
    void showProgress();
    void showReport();
    void start(StageApply::Manner manner, const Consent &consent);
    [[nodiscard]] QString promise() const;

    KeySpace &m_keys;
    WriteTarget &m_target;
    SheetStack &m_sheets;
    StagedProblems &m_problems;
    QAction &m_apply;
    QLabel *m_text;
    QPushButton *m_leaveOut;
    QPushButton *m_stop;
    QPushButton *m_button;
    QDeadlineTimer m_unseen;
    QTimer m_soon;
    qsizetype m_parts = 0;
    bool m_isWaiting = false; // ask() goes on when the stage is validated
};

} // namespace etcdscope
