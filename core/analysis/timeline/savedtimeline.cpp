// SPDX-License-Identifier: Apache-2.0
//
// The file is an Envelope whose body has the fields in the order of transfer(), as QDataStream writes them.
// A list begins with its length. Enumerations are stored by number.
#include "core/analysis/timeline/savedtimeline.h"

#include "core/base/files/envelope.h"

#include <QDataStream>
#include <QIODevice>

#include <algorithm>
#include <tuple>

namespace etcdscope {

namespace {

constexpr auto timelineFormat = "timeline";
constexpr int timelineVersion = 6; // version 6 added `counter`; earlier ones only added event kinds

struct TimelineWriter
{
    template<class... T> void plain(const T &...fields) { (stream << ... << fields); }
    template<class... T> void times(const T &...fields) { plain(fields...); }
    template<class... T> void counts(const T &...fields) { plain(fields...); }
    template<class... T> void reals(const T &...fields) { plain(fields...); }
    template<class Enum> void choice(Enum value, Enum /*last*/) { stream << quint8(value); }
    template<class T, class Each> void list(const std::vector<T> &items, size_t limit, Each each)
    {
        const size_t first = items.size() - std::min(items.size(), limit);
        stream << quint32(items.size() - first);
        std::for_each(items.begin() + qsizetype(first), items.end(), each);
    }

    QDataStream &stream;
};

/// Reads the fields of the file. It rejects or clamps numbers that would make later sums overflow.
struct TimelineReader
{
    void require(bool condition)
    {
        if (!condition)
            stream.setStatus(QDataStream::ReadCorruptData);
    }
    template<class... T> void plain(T &...fields) { (stream >> ... >> fields); }
    template<class... T> void times(T &...fields)
    {
        constexpr qint64 limit = qint64(1) << 48;
        plain(fields...);
        require(((fields > -limit && fields < limit) && ...));
    }
    /// Reads counts, and clamps bad ones: they come from a server, which must not make the file unreadable.
    template<class... T> void counts(T &...fields)
    {
        plain(fields...);
        ((fields = std::clamp<qint64>(fields, 0, qint64(1) << 62)), ...);
    }
    template<class... T> void reals(T &...fields)
    {
        plain(fields...);
        ((fields = qIsFinite(fields) ? fields : 0), ...);
    }
    template<class Enum> void choice(Enum &value, Enum last)
    {
        quint8 number = 0;
        stream >> number;
        require(number <= quint8(last));
        value = Enum(number);
    }
    template<class T, class Each> void list(std::vector<T> &items, size_t limit, Each each)
    {
        quint32 size = 0;
        stream >> size;
        require(size <= limit);
        while (items.size() < size && stream.status() == QDataStream::Ok)
            each(items.emplace_back());
    }

    QDataStream &stream;
};

template<class Io, class Saved> void transfer(Io &io, Saved &saved, int version)
{
    constexpr size_t maxMembers = 1'024;
    constexpr size_t maxMarks = 1'000'000;
    io.times(saved.savedAt);

    auto &contents = saved.contents;
    io.counts(contents.droppedEvents);
    io.reals(contents.quota);
    io.list(contents.events, Timeline::maxEvents, [&io](auto &event) {
        io.choice(event.kind, TimelineEvent::Kind::AppEventsOmitted);
        io.choice(event.source, TimelineEvent::Source::Log);
        io.times(event.earliest, event.latest, event.end);
        io.counts(event.firstRevision, event.lastRevision, event.term, event.count, event.bytes);
        io.reals(event.seconds);
        io.plain(event.isOngoing, event.isFolder, event.key, event.member, event.words, event.formerWords);
    });
    io.list(contents.seen, Timeline::maxSeenSpans, [&io](auto &span) { io.times(span.begin, span.end); });
    io.list(contents.series, Timeline::maxSeries, [&io](auto &series) {
        io.choice(series.kind, TimelineChart::Kind::RoundTrip);
        io.plain(series.line.member);
        io.list(series.line.points, Timeline::maxPoints, [&io](auto &point) {
            io.times(point.span.begin, point.span.end);
            io.reals(point.value);
        });
    });

    auto &cluster = saved.cluster;
    io.plain(cluster.id, cluster.leaderId, cluster.term);
    io.counts(cluster.revision);
    io.times(cluster.reachedAt, cluster.listAt, cluster.leaderAt, cluster.alarmsAt);
    io.list(cluster.members, maxMembers, [&io](auto &one) {
        io.plain(one.id, one.term, one.name, one.version, one.isLearner, one.isNearQuota);
        io.choice(one.presence, KnownMember::Presence::Away);
        io.reals(one.startTime, one.calls);
        io.counts(one.raftIndex, one.size);
        io.times(one.presenceAt, one.versionAt, one.processAt, one.processSince, one.sizeAt, one.quotaAt);
    });

    auto &witness = saved.witness;
    io.plain(witness.clusterId, witness.change.key, witness.change.isDelete);
    io.counts(witness.revision, witness.change.modRevision, witness.change.version);
    io.times(witness.seenAt);
    io.list(saved.marks, maxMarks, [&io](auto &mark) {
        io.counts(mark.revision);
        io.times(mark.seenBy, mark.notBeyondAt);
    });
    if (version >= 6)
        io.choice(saved.counter, SavedTimeline::Counter::V2Index);
}

/// Whether all lists are sorted, which Timeline's binary searches require.
bool isInOrder(const TimelineContents &contents)
{
    const auto isBackwards = [](const TimeSpan &span) { return span.end < span.begin; };
    const auto overlap = [](const TimeSpan &a, const TimeSpan &b) { return b.begin <= a.end; };
    const auto isMisplaced = [](const TimelineContents::Series &a, const TimelineContents::Series &b) {
        return std::tie(b.kind, b.line.member) <= std::tie(a.kind, a.line.member);
    };
    const auto hasOrderedPoints = [&](const TimelineContents::Series &one) {
        return std::ranges::none_of(one.line.points, isBackwards, &TimelineChart::Point::span) &&
               std::ranges::is_sorted(one.line.points, {},
                                      [](const TimelineChart::Point &point) { return point.span.begin; });
    };
    return std::ranges::is_sorted(contents.events, {}, &TimelineEvent::latest) &&
           std::ranges::none_of(contents.seen, isBackwards) &&
           std::ranges::adjacent_find(contents.seen, overlap) == contents.seen.end() &&
           std::ranges::adjacent_find(contents.series, isMisplaced) == contents.series.end() &&
           std::ranges::all_of(contents.series, hasOrderedPoints);
}

} // namespace

QByteArray SavedTimeline::toBytes() const
{
    QByteArray body;
    QDataStream stream(&body, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_4);
    TimelineWriter writer{stream};
    transfer(writer, *this, timelineVersion);
    return Envelope{timelineVersion, body}.toBytes(timelineFormat);
}

Result<SavedTimeline> SavedTimeline::fromBytes(const QByteArray &bytes)
{
    const Result<Envelope> envelope = Envelope::fromBytes(bytes, timelineFormat, timelineVersion);
    if (!envelope)
        return envelope.error();

    QDataStream stream(envelope->body);
    stream.setVersion(QDataStream::Qt_6_4);
    TimelineReader reader{stream};
    SavedTimeline saved;
    transfer(reader, saved, envelope->version);
    if (stream.status() != QDataStream::Ok || !stream.atEnd() || !isInOrder(saved.contents))
        return Error::local(QStringLiteral("the contents are not valid"));
    return saved;
}

} // namespace etcdscope
