// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/tour/tourpanel.h"

#include <QObject>
#include <QPointer>

namespace etcdscope {

class SessionView;
class TroubleMenu;

/// Runs the tour in the playground's tab. It navigates to a step on request, and marks a step when the user
/// has done it, in any order and also while the tour's line is closed.
class TourGuide final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TourGuide)

public:
    /// Destroy this object as soon as `view` or `scenarios` is gone. The line starts closed.
    TourGuide(SessionView &view, TroubleMenu &scenarios);
    ~TourGuide() override;

    void open();

private:
    enum Step { Edit, Undo, Search, Watch, Lock, Leader };

    void connectToPages();
    void checkEditStep(const QByteArray &key);
    void checkEditAndUndoSteps(quint64 run);
    void checkSearchStep();
    void markWatchStepDone() { markStepDone(Watch); }
    void markLockStepDone() { markStepDone(Lock); }
    void markStepDone(Step step);
    void goToCurrentStep();
    void turnToNextStep();

    SessionView &m_view;
    TroubleMenu &m_scenarios;
    QList<TourStep> m_steps;     // in the order of Step
    int m_current = Edit;        // an index into m_steps; -1 = all are done
    QPointer<TourPanel> m_panel; // guarded, because it is deleted with the tab
};

} // namespace etcdscope
