// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/timelineexcerpt.h"
#include "ui/text/format.h"
#include "ui/text/report/reportcharts.h"
#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/report/reportsections.h"
#include "ui/text/timeline/eventtext.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <map>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct ReportTimelineText
{
    Q_DECLARE_TR_FUNCTIONS(ReportTimelineText)

public:
    static QString revisions(const TimelineEvent &event)
    {
        if (event.firstRevision <= 0)
            return {};
        return event.lastRevision > event.firstRevision
                   ? formatNumber(event.firstRevision) + u'–' + formatNumber(event.lastRevision)
                   : formatNumber(event.firstRevision);
    }

    static QString endTimeText(const ReportFacts &facts, const TimelineEvent &event)
    {
        QString time = facts.timeText(event.end);
        if (event.endTimeCertainty() == TimelineEvent::Ending::Exact)
            return time;
        return (event.endTimeCertainty() == TimelineEvent::Ending::AtTheLatest ? tr("%1 at the latest")
                                                                               : tr("%1 or later"))
            .arg(time);
    }

    static QStringList row(const ReportFacts &facts, const TimelineEvent &event, qint64 number)
    {
        const EventText text = EventText::of(facts.redactedEvent(event));
        const bool lasts = event.end != 0 && facts.timeText(event.end) != facts.timeText(event.latest);
        return {QString::number(number),
                facts.timesText(event.earliest, event.latest),
                event.isOngoing ? tr("ongoing")
                : lasts         ? endTimeText(facts, event)
                                : QString(),
                text.detail.isEmpty() ? text.title
                                      : tr("%1 (%2)", "an event, its detail").arg(text.title, text.detail),
                revisions(event),
                event.isForeign ? tr("%1 (may be of another cluster)").arg(text.source) : text.source};
    }

    /// Adds the table of events. Unobserved periods get rows too, to show where events may be missing.
    static void addEvents(ReportDocument &document, const ReportFacts &facts)
    {
        ReportDocument::Table table{{{tr("No."), true},
                                     {tr("Time")},
                                     {tr("Until")},
                                     {.title = tr("Event"), .isProse = true},
                                     {tr("Revision"), true},
                                     {tr("Source")}}};
        std::map<qint64, std::pair<qint64, QString>> gaps; // begin -> (end, explanation)
        for (const TimeSpan &span : facts.timeline.unseen)
            gaps[span.begin] = {span.end, tr("Not observed. Events of this time may be missing.")};
        for (const TimeSpan &span : facts.timeline.onlyLogged)
            gaps[span.begin] = {
                span.end,
                tr("Only logs cover this time. They show no bursts of writes, deletions or metrics.")};
        auto unseen = gaps.begin();
        const auto addUnseenBefore = [&](qint64 time) {
            for (; unseen != gaps.end() && unseen->first < time; ++unseen) {
                table.rows += {QString(),
                               facts.timeText(unseen->first),
                               facts.timeText(unseen->second.first),
                               unseen->second.second,
                               QString(),
                               QString()};
                table.inks += ReportDocument::Ink::Muted;
            }
        };
        qint64 number = 0;
        for (const TimelineEvent &event : facts.timeline.events) {
            addUnseenBefore(event.time());
            table.rows += row(facts, event, ++number);
            table.inks += inkOf(event);
        }
        addUnseenBefore(facts.timeline.span.end + 1);
        document.addTable(table);
    }
};

} // namespace

void addTimelineSection(ReportDocument &document, const ReportFacts &facts)
{
    if (facts.snapshot)
        return;
    const TimelineExcerpt &timeline = facts.timeline;
    document.addHeading(2, ReportTimelineText::tr("Timeline"));
    if (facts.isOfVerb && !facts.logs)
        return document.addParagraph(ReportTimelineText::tr(
            "One reading does not tell what has happened. --log adds the events of etcd's logs."));
    if (timeline.span.end == 0 && timeline.events.empty())
        return document.addParagraph(
            ReportTimelineText::tr("No time was observed, so what has happened is unknown."));
    if (timeline.span.end != 0)
        document.addParagraph(ReportTimelineText::tr("From %1 to %2 (%3).")
                                  .arg(facts.timeText(timeline.span.begin), facts.timeText(timeline.span.end),
                                       zoneText(facts.utcOffset)));
    if (timeline.recordedSince > timeline.span.begin)
        document.addParagraph(
            ReportTimelineText::tr("Recording began at %1.").arg(facts.timeText(timeline.recordedSince)));
    if (timeline.span.end > timeline.span.begin && !(timeline.charts.empty() && timeline.events.empty()))
        document.blocks.emplace_back(chartsOf(facts));

    document.addHeading(3, ReportTimelineText::tr("Events"));
    if (timeline.droppedEvents > 0)
        document.addParagraph(ReportTimelineText::tr("Older events that are left out: %1.")
                                  .arg(formatNumber(timeline.droppedEvents)));
    if (timeline.events.empty())
        document.addParagraph(ReportTimelineText::tr("No event was seen in this time."));
    if (!timeline.events.empty() || !timeline.unseen.empty() || !timeline.onlyLogged.empty())
        ReportTimelineText::addEvents(document, facts);
    if (std::ranges::count(timeline.events, TimelineEvent::Source::You, &TimelineEvent::source) > 0)
        document.addParagraph(ReportTimelineText::tr("“You” is the person who made this report."));
}

} // namespace etcdscope
