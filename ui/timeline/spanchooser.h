// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timeline.h"
#include "core/timeline/timelineexcerpt.h"

#include <QObject>

#include <vector>

class QMenu;
class QWidget;

namespace etcdscope {

class MenuButton;

/// Which span a timeline shows: the last minutes or hours, everything, or that of the logs. Spans that the
/// user has dragged lie on top of that choice, and are left one by one.
class SpanChooser final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SpanChooser)

public:
    /// `isLive`: there is a cluster, so the span can end now. `parent` also owns the button.
    SpanChooser(bool isLive, QWidget *parent);

    [[nodiscard]] QWidget *button() const;
    /// No earlier than what is known, so that the first minutes fill the axis. Both 0 if there is nothing.
    [[nodiscard]] TimeSpan spanOf(const TimelineSources &sources) const;
    [[nodiscard]] bool endsNow() const;
    [[nodiscard]] bool isDragged() const { return !m_dragged.empty(); }

    void choose(TimeSpan span);
    /// Leaves the span of the last choose().
    void goBack();
    /// Chooses the shortest span that reaches from `time` to now, unless the present one does.
    void reachBackTo(qint64 time);
    /// Call this when other logs have been read. Widens or moves the span so that they can be seen.
    void followLogs(const TimelineSources &sources);

    /// The length of the choice in minutes; 0 = everything.
    [[nodiscard]] int minutes() const { return m_minutes; }
    /// A length that is not on offer is ignored.
    void setMinutes(int minutes);

signals:
    /// Not emitted by followLogs().
    void changed();

private:
    void fill(QMenu &menu);
    void showChoice();
    [[nodiscard]] static QString wordsFor(int minutes);

    const bool m_isLive;
    MenuButton *m_button;
    int m_minutes;
    TimeSpan m_logs;
    bool m_showsLogs = false;
    std::vector<TimeSpan> m_dragged;
};

} // namespace etcdscope
