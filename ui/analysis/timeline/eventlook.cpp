// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/eventlook.h"

#include "ui/workspace/clocktext.h"

#include <QCoreApplication>

#include <algorithm>

namespace etcdscope {

namespace {

struct EventLook
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::EventLook)
};

} // namespace

Glyph eventGlyph(const TimelineEvent &event, Severity severity)
{
    using enum TimelineEvent::Kind;
    switch (event.kind) {
    case LeaderChanged:
    case AppLeaderElected:
    case AppLeaderChanged:
        return Glyph::Star;
    case Election:
        return Glyph::Flag;
    case MemberRestarted:
    case MemberReturned:
        return Glyph::Refresh;
    case Started:
        return Glyph::Playground;
    case MemberJoined:
    case MemberPromoted:
        return Glyph::Add;
    case MemberRemoved:
    case LargeDeletion:
    case NamespaceDeleted:
        return Glyph::Remove;
    case ConnectionLost:
        return Glyph::Plug;
    case AlarmCleared:
        return Glyph::Check;
    case Compacted:
        return Glyph::Compact;
    case Defragmented:
        return Glyph::Defragment;
    case Restored:
        return Glyph::History;
    case Burst:
        return Glyph::Rising;
    case LeasesEnded:
        return Glyph::Clock;
    case OwnWrites:
        return Glyph::Changes;
    case OwnAction:
        return event.words == u"snapshot" ? Glyph::Download : Glyph::User;
    case SlowSyncs:
    case SlowRequests:
        return Glyph::Hourglass;
    case LeaderLost:
    case MemberStopped:
    case VersionChanged:
    case AlarmRaised:
    case QuotaPassed:
    case Stopping:
    case Panic:
    case LoggedProblem:
    case CheckFailed:
    case ChangesMissed:
    case AppLeaderLost:
    case ServiceEmptied:
    case AppEventsOmitted:
        break;
    }
    return statusGlyph(severityTone(severity));
}

std::optional<Tone> eventTone(Severity severity)
{
    if (severity == Severity::Note)
        return std::nullopt;
    return severityTone(severity);
}

TimeSpan extentOf(const TimelineEvent &event)
{
    return {event.earliest != 0 ? event.earliest : event.latest, std::max(event.latest, event.end)};
}

QString eventBeginText(const TimelineEvent &event)
{
    return event.earliest != 0 ? timesText({event.earliest, event.latest}) : shortEventBeginText(event);
}

QString shortEventBeginText(const TimelineEvent &event)
{
    if (event.latest == 0)
        return EventLook::tr("no time");
    if (!event.hasPreciseStartTime())
        return EventLook::tr("before %1").arg(momentText(event.latest));
    return event.latest - event.earliest <= exactEventSpan
               ? momentText(event.time())
               : QStringLiteral("≈ %1").arg(momentText(event.time()));
}

QString spanEndText(TimeSpan span)
{
    const bool isOneDay =
        QDateTime::fromMSecsSinceEpoch(span.begin).date() == QDateTime::fromMSecsSinceEpoch(span.end).date();
    return momentText(span.end, isOneDay ? QDateTime::fromMSecsSinceEpoch(span.end).date() : QDate());
}

} // namespace etcdscope
