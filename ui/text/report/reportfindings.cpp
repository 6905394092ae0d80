// SPDX-License-Identifier: Apache-2.0
#include "ui/text/report/reportfindings.h"

#include "core/analysis/logs/leaderchanges.h"
#include "core/analysis/logs/logdigest.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/format.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/timeline/eventtext.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct ReportFindingText
{
    Q_DECLARE_TR_FUNCTIONS(ReportFindingText)
};

bool isMeasuredDrift(const LogEvent &event)
{
    return event.kind == LogEvent::Kind::Problem && event.words == u"clock-drift" && event.slowestSeconds > 0;
}

/// Only the member that is ahead logs a drift, once for each peer. The odd clock is the one in all those
/// pairs. Returns an empty text if there is no such single member.
QString oddClockSentence(const ReportFacts &facts)
{
    std::set<QString> ahead;
    std::set<QString> behind;
    double seconds = 0;
    for (const LogEvent &one : facts.logs->events) {
        if (!isMeasuredDrift(one))
            continue;
        ahead.insert(facts.memberName(one.member));
        behind.insert(facts.memberName(one.cause));
        seconds = one.slowestSeconds;
    }
    if ((ahead.size() == 1) == (behind.size() == 1))
        return {};
    return (ahead.size() == 1 ? ReportFindingText::tr("The clock of %1 is %2 ahead of its peers.")
                              : ReportFindingText::tr("The clock of %1 is %2 behind its peers."))
        .arg(*(ahead.size() == 1 ? ahead : behind).begin(),
             formatDuration(std::chrono::seconds(qRound64(seconds))));
}

/// The event's cause. For an unreachable peer, all peers that the member reports in the same state.
QString loggedCause(const ReportFacts &facts, const LogEvent &event)
{
    if (event.problem != u"peer-unreachable")
        return isMeasuredDrift(event) ? facts.memberName(event.cause) : event.cause;
    QStringList peers;
    for (const LogEvent &one : facts.logs->events) {
        if (one.problem == event.problem && one.member == event.member && one.isOver == event.isOver)
            peers += facts.memberName(one.cause);
    }
    peers.removeDuplicates();
    return peers.join(u", ");
}

/// Returns each member's newest logged panic if `arePanics`, or else its newest logged problem of each type.
/// A problem that continues is preferred to one that is over. An alarm is listed once for the whole cluster.
std::vector<std::pair<const LogEvent *, EventText>> newestFailures(const ReportFacts &facts, bool arePanics)
{
    constexpr size_t maxFailures = 50;
    std::vector<std::pair<const LogEvent *, EventText>> failures;
    std::set<std::pair<QString, QString>> seen;
    std::vector<const LogEvent *> candidates;
    for (auto one = facts.logs->events.rbegin(); one != facts.logs->events.rend(); ++one) {
        if (arePanics ? one->kind == LogEvent::Kind::Panic : !one->problem.isEmpty())
            candidates.push_back(&*one);
    }
    std::ranges::stable_sort(candidates, {}, &LogEvent::isOver);
    for (const LogEvent *one : candidates) {
        const bool isAlarm = one->problem == u"no-space" || one->problem == u"corrupt";
        if (seen.size() == maxFailures ||
            !seen.emplace(isAlarm ? QString() : one->member, one->problem).second)
            continue;
        failures.emplace_back(
            one, EventText::of(facts.redactedEvent(
                     {.kind = arePanics ? TimelineEvent::Kind::Panic : TimelineEvent::Kind::LoggedProblem,
                      .member = facts.memberName(one->member),
                      .seconds = one->slowestSeconds,
                      .words = arePanics ? one->words : one->problem,
                      .formerWords = loggedCause(facts, *one)})));
    }
    return failures;
}

QString failureSentence(const EventText &text)
{
    return text.detail.isEmpty()
               ? ReportFindingText::tr("%1.", "a sentence").arg(text.title)
               : ReportFindingText::tr("%1 (%2).", "an event, its detail").arg(text.title, text.detail);
}

/// A panic, a problem or an unstable leader is a warning. A problem that is over is a note. So are slow syncs
/// and slow requests, because most logs have some.
std::vector<ReportFinding> logFindings(const ReportFacts &facts)
{
    using enum Severity;
    const LogDigest &logs = *facts.logs;
    qint64 panics = 0;
    qint64 syncs = 0;
    qint64 requests = logs.otherRequests.count;
    for (const LogEvent &one : logs.events) {
        panics += one.kind == LogEvent::Kind::Panic ? 1 : 0;
        syncs += one.kind == LogEvent::Kind::SlowSyncs ? one.count : 0;
    }
    for (const SlowRequestGroup &group : logs.slowRequests)
        requests += group.count;

    std::vector<ReportFinding> findings;
    if (panics > 0)
        findings.push_back(
            {u"log-panic"_s, Warning,
             ReportFindingText::tr("Panics or fatal errors in the logs: %1.").arg(formatNumber(panics))});
    for (const auto &[event, text] : newestFailures(facts, true))
        findings.back().text += u' ' + failureSentence(text);
    if (syncs > 0)
        findings.push_back(
            {u"log-slow-syncs"_s, Note,
             ReportFindingText::tr("Slow syncs to disk in the logs: %1.").arg(formatNumber(syncs))});
    if (requests > 0)
        findings.push_back(
            {u"log-slow-requests"_s, Note,
             ReportFindingText::tr("Slow requests in the logs: %1.").arg(formatNumber(requests))});
    if (!std::ranges::all_of(logs.files, &QString::isEmpty, &LogFileFacts::overlaps)) {
        for (ReportFinding &finding : findings)
            finding.text += u' ' + ReportFindingText::tr("Some may count twice, because logs overlap.");
    }
    auto place = findings.begin(); // logged problems go before the panics, which they may explain
    const QString oddClock = oddClockSentence(facts);
    bool hasNamedOddClock = false;
    for (const auto &[event, text] : newestFailures(facts, false)) {
        const bool isOfOddClock = isMeasuredDrift(*event) && !oddClock.isEmpty();
        if (isOfOddClock && std::exchange(hasNamedOddClock, true))
            continue;
        QStringList sentences{isOfOddClock ? oddClock : failureSentence(text),
                              event->isOver ? ReportFindingText::tr("The log shows that this has ended.")
                                            : text.sentence};
        if (event->end != 0)
            sentences += ReportFindingText::tr("Last logged: %1.").arg(facts.timeText(event->end));
        const Severity severity = event->isOver ? Note : Warning;
        place = findings.insert(place, {u"log-"_s + event->problem, severity, sentences.join(u' ')}) + 1;
    }
    if (const std::optional<LeaderChangeBurst> burst = worstLeaderChangeBurst(logs.events))
        findings.push_back(
            {u"log-leader-changes"_s, Warning,
             ReportFindingText::tr("The logs show %1 leader changes from %2 to %3. Writes stall at each one. "
                                   "Check the disks and the network between the members.")
                 .arg(formatNumber(burst->count), facts.timeText(burst->begin), facts.timeText(burst->end))});
    for (const LogFileFacts &file : logs.files) {
        if (file.cutLines > 0 || file.wrappedLines > 0)
            findings.push_back({u"log-lines-damaged"_s, Note,
                                EventText::damagedLinesOf(publishedText(QFileInfo(file.path).fileName()),
                                                          file.cutLines, file.wrappedLines)});
    }
    return findings;
}

} // namespace

Health reportHealth(const ReportFacts &facts)
{
    if (!facts.cluster)
        return {};
    std::vector<ClusterFinding> found = findingsOf(*facts.cluster, facts.time);
    // The `report` subcommand runs too briefly for findings that need samples over time, so drop them. Keep
    // SlowPeers for a member that answered late, because the subcommand waits for that measurement.
    std::erase_if(found, [&facts](const ClusterFinding &one) {
        const MemberState *const member = facts.cluster->find(one.memberId);
        const bool isAwaited = one.kind == ClusterFinding::Kind::SlowPeers &&
                               (one.lateAnswers > 0 || (member && member->lateAt != 0));
        return facts.isOfVerb && one.is(FindingTraits::NeedsTime) && !isAwaited;
    });
    return Health::of(*facts.cluster, std::move(found));
}

std::vector<ReportFinding> reportFindings(const ReportFacts &facts)
{
    const ClusterState none;
    const ClusterState &state = facts.cluster ? *facts.cluster : none;
    // Do not group the findings, as scripts look for their IDs. Drop only symptoms that another explains.
    std::vector<ClusterFinding> found = reportHealth(facts).findings;
    std::erase_if(found, [causes = groupByCause(found)](const ClusterFinding &one) {
        using enum ClusterFinding::Kind;
        return (one.kind == ReadsFail || one.kind == Stalled || one.kind == ListDiffers) &&
               std::ranges::none_of(causes,
                                    [&one](const Cause &cause) { return cause.finding.kind == one.kind; });
    });
    found.insert(found.end(), facts.usageNotes.begin(), facts.usageNotes.end());

    std::vector<ReportFinding> findings = storedFileFindings(facts);
    for (ClusterFinding &one : found) {
        one.key = facts.keyLevel.levels == 0 ? QByteArray() : facts.keyLevel.elided(one.key);
        const FindingText text =
            FindingText::withoutWindow(one, state, facts.withoutLogin.contains(one.memberId));
        QString words = text.headline + u' ' + text.advice;
        if (!text.source.isEmpty())
            words += u' ' + ReportFindingText::tr("Source: %1").arg(text.source);
        findings.push_back(
            {QLatin1String(ClusterFinding::traitsOf(one.kind).id), one.severity, withoutLogins(words)});
    }
    if (facts.logs)
        std::ranges::copy(logFindings(facts), std::back_inserter(findings));
    std::ranges::stable_sort(findings, {}, &ReportFinding::severity);
    return findings;
}

int seriousCount(const std::vector<ReportFinding> &findings)
{
    return int(std::ranges::count_if(
        findings, [](const ReportFinding &one) { return one.severity != Severity::Note; }));
}

} // namespace etcdscope
