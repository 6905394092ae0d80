// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timelineevent.h"

#include <QObject>
#include <QString>

#include <functional>
#include <memory>
#include <vector>

namespace etcdscope {

/// In milliseconds since 1970, both included.
struct TimeSpan
{
    qint64 begin = 0;
    qint64 end = 0;
};

/// One chart of a timeline. Times are in seconds, sizes in bytes, and rates for a second.
struct TimelineChart
{
    enum class Kind {
        DatabaseSize,   ///< a line for each member; `limit` is the lowest quota
        WrittenBytes,   ///< one line, from the watch
        Writes,         ///< one line, from the revision
        SlowestRequest, ///< bars, a line for each member that has a log
        Memory,         ///< this and the rest: a line for each member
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
    double limit = 0; ///< 0 = none
};

/// All that a Timeline has. A plain value.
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
    std::vector<Series> series = {}; ///< by kind and member
    double quota = 0;
};

/// What was seen of one cluster: events, figures, and the times when somebody looked. It is bounded: old
/// figures become coarser, and the oldest events leave.
class Timeline final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Timeline)

public:
    static constexpr size_t maxEvents = 10'000;
    static constexpr size_t maxSeenSpans = 2'000;
    static constexpr size_t maxSeries = 96;
    static constexpr size_t maxPoints = 4'096; ///< in a series

    explicit Timeline(QObject *parent = nullptr);
    ~Timeline() override;

    /// Returns the id that it gives to the event.
    quint64 add(TimelineEvent event);
    /// Replaces the event with the same id, if it is still there.
    void update(const TimelineEvent &event);
    void remove(quint64 id);
    /// `member` is empty for a figure of the whole cluster.
    void addFigure(TimelineChart::Kind kind, const QString &member, TimeSpan span, double value);
    /// Somebody looked during this span.
    void addSeen(TimeSpan span);
    /// The lowest quota of the members, in bytes.
    void setQuota(double bytes);
    /// Calls `change` for each event. It must leave `id` and `latest` as they are.
    void changeEvents(const std::function<void(TimelineEvent &)> &change);
    /// The cluster has another history: sets the revisions of all events to 0.
    void forgetRevisions();
    /// Adds what an earlier session has seen. Its events get consecutive ids; returns the first.
    quint64 takeEarlier(TimelineContents earlier);

    [[nodiscard]] const TimelineContents &contents() const;
    /// Null if there is no such event. Valid until the events change.
    [[nodiscard]] const TimelineEvent *find(quint64 id) const;
    [[nodiscard]] const std::vector<TimelineEvent> &events() const; ///< by `latest`, oldest first
    [[nodiscard]] qint64 droppedEvents() const;
    /// Oldest first. Nobody looked before, between and after them.
    [[nodiscard]] const std::vector<TimeSpan> &seen() const;
    /// The charts that have a point in `span`, with at most about `points` in a line.
    [[nodiscard]] std::vector<TimelineChart> charts(TimeSpan span, int points) const;

signals:
    void eventsChanged();

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace etcdscope
