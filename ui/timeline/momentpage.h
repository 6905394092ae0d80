// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timeline.h"
#include "core/timeline/timelineevent.h"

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

/// The page beside the list of a timeline: the selected event, a chosen time, or the slow requests of the
/// span.
class MomentPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MomentPage)

public:
    /// All are borrowed. `keys` is the action of the main button; it is null without a cluster.
    MomentPage(LogSet &logs, const PastKeys &past, QAction *keys, QWidget *parent);

    /// `next` is the first event after it, or null.
    void presentEvent(const TimelineEvent &event, const TimelineEvent *next);
    /// The store was at a revision from `lowest` to `highest` then; 0 = not known.
    void presentTime(qint64 time, qint64 lowest, qint64 highest);
    /// `requests` is the span whose slow requests are ranked; 0 = there are no logs for it.
    void presentSpan(TimeSpan requests, bool hasCharts);
    /// Says why the main button is off. Empty = it is on, or the reason is obvious.
    void setWhyNoKeys(const QString &reason);
    /// Where the page stands in the place of the list, it has a way back.
    void setCoversList(bool coversList);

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
