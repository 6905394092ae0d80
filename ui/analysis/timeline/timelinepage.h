// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineexcerpt.h"

#include <QJsonObject>
#include <QTimer>
#include <QWidget>

#include <memory>

class QAction;
class QToolButton;

namespace etcdscope {

class CutLabel;

class ActionRegistry;
class EventList;
class ListAndPage;
class LogBar;
class LogSet;
class MomentPage;
class OpenTabs;
class PastKeys;
class Session;
class SessionObservers;
class SpanChooser;
class TimelineCharts;
class TimelineRecorder;

/// The timeline: charts above a list of events, with a shared cursor. It is not updated while it is hidden.
/// setFocus() focuses the list. Each Esc undoes one step: it closes the details, zooms out, or deselects.
class TimelinePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelinePage)

public:
    /// The timeline of a cluster. All arguments are borrowed. `parent`, not this page, owns reportAction(): a
    /// menu brings an action's owner to the front, and saving a report should not switch pages.
    TimelinePage(OpenTabs &openTabs, Session &session, SessionObservers &observers, ActionRegistry &registry,
                 QWidget *parent = nullptr);
    /// A timeline of logs only, without a cluster. All arguments are borrowed.
    TimelinePage(OpenTabs &openTabs, LogSet &logs, ActionRegistry &registry, QWidget *parent = nullptr);
    ~TimelinePage() override;

    [[nodiscard]] TimeSpan span() const { return m_excerpt->span; }
    /// Widens the time range if necessary, so that it covers `time` to now.
    void extendSpanBackTo(qint64 time);
    /// "Save Report…". The report covers span(), or all time if the page is hidden.
    [[nodiscard]] QAction *reportAction() const { return m_report; }

    /// The time range and the chart order that the user has chosen; empty if both are the defaults.
    [[nodiscard]] QJsonObject saveState() const;
    void restoreState(const QJsonObject &state);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildActions(ActionRegistry &registry, QWidget &reportScope);
    void buildParts(ActionRegistry &registry);
    void connectParts();
    [[nodiscard]] TimelineSources sources() const;
    [[nodiscard]] TimeSpan shownSpanWithinLogs() const;
    void refreshSoon();
    void refresh();
    void updateRecordingTexts();
    void showSelection();
    void chooseTime(qint64 time);
    void openDetailsPane();
    void closeDetailsPane();
    void openSelection();
    void showKeysAt(qint64 revision);

    OpenTabs &m_openTabs;
    Session *const m_session = nullptr;
    SessionObservers *const m_observers = nullptr;
    TimelineRecorder *const m_recorder = nullptr;
    LogSet &m_logs;
    std::shared_ptr<const LogDigest> m_digest;
    std::shared_ptr<const TimelineExcerpt> m_excerpt = std::make_shared<TimelineExcerpt>();
    qint64 m_chosenTime = 0; // the time chosen in the charts; 0 if an event is selected
    qint64 m_revision = 0;   // the revision to open for the selected event or the chosen time
    QJsonObject m_usualState;
    QTimer m_timer;

    QAction *m_keys = nullptr;
    QAction *m_find = nullptr;
    QAction *m_requests = nullptr;
    QAction *m_back = nullptr;
    QAction *m_report = nullptr;
    PastKeys *m_past = nullptr;
    SpanChooser *m_span = nullptr;
    CutLabel *m_since = nullptr;
    QToolButton *m_reportButton = nullptr;
    LogBar *m_logBar = nullptr;
    TimelineCharts *m_charts = nullptr;
    EventList *m_list = nullptr;
    MomentPage *m_page = nullptr;
    ListAndPage *m_parts = nullptr;
};

} // namespace etcdscope
