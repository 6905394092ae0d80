// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineevent.h"

#include <QWidget>

class QAction;
class QLabel;
class QPushButton;
class QToolButton;

namespace etcdscope {

class FactsLabel;
class LogSet;
class NoteLine;
class PageStack;
class PastKeys;
class SlowRequestView;

/// The details pane beside the timeline's event list. It shows the selected event, a time chosen in the
/// charts, or the slow requests of the visible time range.
class MomentPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MomentPage)

public:
    /// All arguments are borrowed. `keys` is the action of the main button; it is null without a cluster.
    MomentPage(LogSet &logs, const PastKeys &past, QAction *keys, QWidget *parent);

    /// `next` is the event that follows `event` in time, or null.
    void displayEvent(const TimelineEvent &event, const TimelineEvent *next);
    /// At `time`, the cluster's revision was between `lowest` and `highest`; 0 = not known.
    void displayTime(qint64 time, qint64 lowest, qint64 highest);
    /// Ranks the slow requests in the span `requests`. An empty span means that no log covers the range.
    void displaySlowRequestsInSpan(TimeSpan requests, bool hasCharts);
    /// Shows why the "Keys at This Time" button is disabled. An empty `reason` hides the note.
    /// Its button is shown only with a selection.
    void setKeysUnavailableReason(const QString &reason, bool hasSelection);
    /// Pass true if this pane replaces the event list, as in a narrow window. It then has a Back button.
    void setReplacesList(bool coversList);

signals:
    void revisionClicked(qint64 revision);
    void backRequested();

private:
    void setTexts(const QString &title, const QString &text, bool showsRequests);

    const PastKeys &m_past;
    QToolButton *m_back;
    QLabel *m_title;
    QPushButton *m_keys = nullptr;
    FactsLabel *m_facts;
    QLabel *m_text;
    NoteLine *m_whyNot;
    PageStack *m_ranking;
    SlowRequestView *m_requests;
};

} // namespace etcdscope
