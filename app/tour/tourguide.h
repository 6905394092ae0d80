// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/tour/tourpanel.h"

#include <QObject>
#include <QPointer>

namespace etcdscope {

class SessionView;
class TroubleMenu;

/// Runs the tour in the playground's tab. It moves the checklist to the current page, navigates to a step on
/// request, and marks a step when the user has done it, in any order and also while the checklist is closed.
class TourGuide final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TourGuide)

public:
    /// Destroy this object as soon as `view` or `scenarios` is gone. The checklist starts closed.
    TourGuide(SessionView &view, TroubleMenu &scenarios);
    ~TourGuide() override;

    void open();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    enum Step { Edit, Undo, Search, Watch, Lock, Leader };

    void connectToPages();
    void checkEditStep(const QByteArray &key);
    void checkEditAndUndoSteps(quint64 run);
    void checkSearchStep();
    void checkWatchStep();
    void markLockStepDone() { markStepDone(Lock); }
    void markStepDone(Step step);
    void goToStep(int step);
    void placePanelLater();
    void placePanel();
    [[nodiscard]] QWidget *choosePaneForTourPanel(QWidget &page);

    SessionView &m_view;
    TroubleMenu &m_scenarios;
    QList<TourStep> m_steps;     // in the order of Step
    int m_current = Edit;        // an index into m_steps; -1 = all are done
    QPointer<TourPanel> m_panel; // guarded, because it is deleted with the pane that it is in
    bool m_isOpen = false;
    bool m_willPlace = false;
};

} // namespace etcdscope
