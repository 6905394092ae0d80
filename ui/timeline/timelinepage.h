// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timeline.h"
#include "core/timeline/timelineexcerpt.h"

#include <QJsonObject>
#include <QTimer>
#include <QWidget>

#include <memory>

class QAction;
class QLabel;
class QToolButton;

namespace etcdscope {

class ActionRegistry;
class EventList;
class FrameRow;
class ListAndPage;
class LogBar;
class LogSet;
class MessageBar;
class MomentPage;
class OpenTabs;
class PastKeys;
class Session;
class SessionObservers;
class SpanChooser;
class TimelineCharts;
class TimelineRecorder;

/// Events below a few charts, on one time axis and with one cursor. It does nothing while it is hidden.
/// setFocus() goes to the events. Esc goes one step back: to the list, to the span before, to no selection.
class TimelinePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelinePage)

public:
    /// The timeline of a cluster. All arguments are borrowed. `parent` owns reportAction(),
    /// so that choosing it does not bring this page to the front.
    TimelinePage(OpenTabs &openTabs, Session &session, SessionObservers &observers, ActionRegistry &registry,
                 QWidget *parent = nullptr);
    /// Logs alone. Both are borrowed.
    TimelinePage(OpenTabs &openTabs, LogSet &logs, ActionRegistry &registry, QWidget *parent = nullptr);
    ~TimelinePage() override;

    /// What the charts and the list show now.
    [[nodiscard]] TimeSpan span() const { return m_excerpt->span; }
    /// Makes the span reach from `time` to now.
    void reachBackTo(qint64 time);
    /// "Save Report…": of span(), or of all times while the page is hidden.
    [[nodiscard]] QAction *reportAction() const { return m_report; }

    /// Takes a control, and puts it first in the head row.
    void addToHead(QWidget *control);
    /// For the owner's use.
    [[nodiscard]] MessageBar &notice() const { return *m_notice; }

    /// The span and the charts that the user has chosen; empty if they are the usual ones.
    [[nodiscard]] QJsonObject saveState() const;
    void restoreState(const QJsonObject &state);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildActions(ActionRegistry &registry);
    void buildParts(ActionRegistry &registry);
    void connectParts();
    [[nodiscard]] TimelineSources sources() const;
    [[nodiscard]] TimeSpan spanOfRequests() const;
    void refreshSoon();
    void refresh();
    void showRecording();
    void showSelection();
    void chooseTime(qint64 time);
    void openPage();
    void closePage();
    void openSelection();
    void showKeysAt(qint64 revision);

    OpenTabs &m_openTabs;
    Session *const m_session = nullptr;
    SessionObservers *const m_observers = nullptr;
    TimelineRecorder *const m_recorder = nullptr;
    LogSet &m_logs;
    std::shared_ptr<const LogDigest> m_digest; // that is shown
    std::shared_ptr<const TimelineExcerpt> m_excerpt = std::make_shared<TimelineExcerpt>();
    qint64 m_chosenTime = 0; // in place of a selected event
    qint64 m_revision = 0;   // of either
    QJsonObject m_usualState;
    QTimer m_timer;

    QAction *m_keys = nullptr;
    QAction *m_find = nullptr;
    QAction *m_requests = nullptr;
    QAction *m_back = nullptr;
    QAction *m_report = nullptr;
    PastKeys *m_past = nullptr;
    SpanChooser *m_span = nullptr;
    MessageBar *m_notice = nullptr;
    FrameRow *m_head = nullptr;
    QLabel *m_since = nullptr;
    QToolButton *m_reportButton = nullptr;
    LogBar *m_logBar = nullptr;
    TimelineCharts *m_charts = nullptr;
    EventList *m_list = nullptr;
    MomentPage *m_page = nullptr;
    ListAndPage *m_parts = nullptr;
};

} // namespace etcdscope
