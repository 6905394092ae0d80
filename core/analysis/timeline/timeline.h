// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timelineevent.h"

#include <QObject>
#include <QString>

#include <functional>
#include <vector>

namespace etcdscope {

/// A period in milliseconds since 1970. Both ends are included.
struct TimeSpan
{
    qint64 begin = 0;
    qint64 end = 0;
};

/// One chart of a timeline. Its values are durations in seconds, sizes in bytes, or rates per second.
struct TimelineChart
{
    enum class Kind {
        DatabaseSize,   ///< a line for each member; `limit` is the lowest quota
        WrittenBytes,   ///< one line: the bytes per second that the watch has delivered
        Writes,         ///< one line: how much the revision grows per second
        SlowestRequest, ///< drawn as bars; one Line for each member that has a log
        Memory,         ///< this and the following kinds have a line for each member
        LogSync,
        Commit,
        Calls,
        RoundTrip,
    };
    /// The highest value within `span`. Nothing is known between two points whose spans do not touch.
    struct Point
    {
        TimeSpan span = {};
        double value = 0;
    };
    struct Line
    {
        QString member = {};
        std::vector<Point> points = {}; ///< oldest first
    };

    Kind kind = Kind::DatabaseSize;
    std::vector<Line> lines = {};
    double limit = 0; ///< a threshold to draw, such as the quota; 0 = none
};

/// All data of a Timeline, as a plain value that can be copied and saved.
struct TimelineContents
{
    struct Series
    {
        TimelineChart::Kind kind = TimelineChart::Kind::DatabaseSize;
        TimelineChart::Line line = {};
    };

    std::vector<TimelineEvent> events = {};
    qint64 droppedEvents = 0;
    std::vector<TimeSpan> seen = {};
    std::vector<Series> series = {}; ///< sorted by kind and member
    double quota = 0;
};

/// The record of one cluster: events, chart points, and the periods in which a tab observed the cluster. Its
/// size is bounded: old points become coarser, and the oldest events are dropped.
class Timeline final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Timeline)

public:
    static constexpr size_t maxEvents = 10'000;
    static constexpr size_t maxSeenSpans = 2'000;
    static constexpr size_t maxSeries = 96;
    static constexpr size_t maxPoints = 4'096; ///< per chart line; older points are then merged

    Timeline() = default;

    quint64 add(TimelineEvent event);
    /// Replaces the event with the same id, if it is still there.
    void update(const TimelineEvent &event);
    void remove(quint64 id);
    /// Adds a chart point. `member` is empty for a chart of the whole cluster.
    void addChartPoint(TimelineChart::Kind kind, const QString &member, TimeSpan span, double value);
    void addObservedSpan(TimeSpan span);
    /// The lowest quota of the members, in bytes.
    void setQuota(double bytes) { m_contents.quota = bytes; }
    /// Calls `change` for each event. `change` must not modify `id` or `latest`.
    void changeEvents(const std::function<void(TimelineEvent &)> &change);
    /// Sets the revisions of all events to 0. Call it after a restore, which invalidates them.
    void forgetRevisions();
    /// Adds the timeline of an earlier session. Its events get consecutive ids. Returns the first id.
    quint64 addEarlierContents(TimelineContents earlier);

    [[nodiscard]] const TimelineContents &contents() const { return m_contents; }
    /// Null if there is no such event. Valid until the events change.
    [[nodiscard]] const TimelineEvent *find(quint64 id) const;
    /// Sorted by `latest`.
    [[nodiscard]] const std::vector<TimelineEvent> &events() const { return m_contents.events; }
    [[nodiscard]] qint64 droppedEvents() const { return m_contents.droppedEvents; }
    /// The periods in which a tab observed the cluster, oldest first. Nothing was recorded outside them.
    [[nodiscard]] const std::vector<TimeSpan> &observedSpans() const { return m_contents.seen; }
    /// The charts that have a point in `span`. Each line is reduced to at most about `points` points.
    [[nodiscard]] std::vector<TimelineChart> charts(TimeSpan span, int points) const;

signals:
    void eventsChanged();

private:
    void insert(TimelineEvent event);

    TimelineContents m_contents;
    quint64 m_nextId = 1;
};

} // namespace etcdscope
