// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineexcerpt.h"

#include <QObject>

#include <vector>

class QMenu;
class QWidget;

namespace etcdscope {

class MenuButton;

/// Chooses the timeline's time range: the last minutes or hours, all time, or the range of the logs. Dragging
/// in the charts pushes a zoomed range onto a stack, and zoomOut() pops it.
class SpanChooser final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SpanChooser)

public:
    /// `isLive` is true if a cluster is connected, so the range can end now. `parent` also owns the button.
    SpanChooser(bool isLive, QWidget *parent);

    [[nodiscard]] QWidget *button() const;
    /// The range to show; empty without a cluster and logs. So that a short recording fills the axis, a live
    /// range starts no earlier than the oldest data, but it is at least a minute long.
    [[nodiscard]] TimeSpan spanOf(const TimelineSources &sources) const;
    [[nodiscard]] bool endsNow() const;
    [[nodiscard]] bool isZoomedIn() const { return !m_dragged.empty(); }

    void zoomTo(TimeSpan span);
    void zoomOut();
    /// Keeps the chosen duration if it includes `time`, or else picks the shortest that does. Ends any zoom.
    void extendSpanBackTo(qint64 time);
    /// Widens or moves the range so that the logs are visible. Call it after the set of logs has changed.
    void adjustToLogs(const TimelineSources &sources);

    /// The chosen duration in minutes; 0 = all time.
    [[nodiscard]] int minutes() const { return m_minutes; }
    /// Ignores a duration that the menu does not offer.
    void setMinutes(int minutes);

signals:
    /// Emitted when the chosen range changes, except by adjustToLogs().
    void timeSpanChanged();

private:
    void fillMenu(QMenu &menu);
    void updateButtonText();
    [[nodiscard]] static QString durationLabel(int minutes);

    const bool m_isLive;
    MenuButton *m_button;
    int m_minutes;
    TimeSpan m_logs;
    bool m_showsLogs = false;
    std::vector<TimeSpan> m_dragged;
};

} // namespace etcdscope
