// SPDX-License-Identifier: Apache-2.0
#include "ui/text/report/reportfacts.h"

#include "core/analysis/datadir/lonefile.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/timeline/knowncluster.h"
#include "core/analysis/timeline/logset.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/analysis/usage/usagesurvey.h"
#include "core/base/error.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/cluster/health/divergence/memberdiff.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "ui/text/errortext.h"
#include "ui/text/kinetext.h"
#include "ui/text/usage/usagesentences.h"

#include <QCoreApplication>
#include <QStringList>
#include <QTimeZone>
#include <QUrl>

#include <algorithm>
#include <cstdlib>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct ReportTimeText
{
    Q_DECLARE_TR_FUNCTIONS(ReportTimeText)
};

/// Removes logins from all addresses, because a member may advertise a URL with a password. With a tunnel, it
/// also clears error details, which may contain output of the tunnel command.
void removeSecrets(ClusterState &state, bool hasTunnel)
{
    state.endpoint = withoutLogins(state.endpoint);
    if (hasTunnel && state.listError)
        state.listError->detail.clear();
    for (StrayEndpoint &stray : state.strays)
        stray.endpoint.setUserInfo({});
    for (MemberState &one : state.members) {
        one.endpoint.setUserInfo({});
        one.member.name = withoutLogins(one.member.name);
        for (QStringList *urls : {&one.member.clientUrls, &one.member.peerUrls, &one.unreachableUrls}) {
            for (QString &url : *urls)
                url = withoutLogins(url).remove(u"…@"_s); // also drop the placeholder, to keep a valid URL
        }
        if (hasTunnel && one.error)
            one.error->detail.clear();
    }
}

} // namespace

void ReportFacts::captureSession(Session &session)
{
    time = QDateTime::currentDateTimeUtc();
    name = session.settings().name;
    keyLevel.separator = session.firstLink()->keys().index().separator();
    isV3 = session.firstLink()->api() == Api::V3;
    isKine = showsKine(session);
    if (const SnapshotInfo *file = session.snapshot())
        snapshot = Snapshot{file->facts(),         file->checksum(),          memberFilesOf(file),
                            hasCutChecksum(*file), bytesAfterChecksum(*file), storedKeyCount(*file)};
    const ClusterMonitor *const monitor = session.monitor();
    if (!monitor)
        return;
    cluster = monitor->state();
    for (const MemberState &one : cluster->members) {
        if (session.settings().login.isSet() && !monitor->isTrusted(one.endpoint))
            withoutLogin += one.member.id;
    }
    endpointUrl = session.endpointInUse().adjusted(QUrl::RemoveUserInfo);
    endpoint = endpointText(endpointUrl);
    tunnel = session.settings().tunnel.kind;
    hasTunnel = session.tunnel() != nullptr;
    removeSecrets(*cluster, hasTunnel);
    if (const MemberDiff *diff = MemberDiff::lastOf(session.jobs()); diff && !diff->isActive()) {
        differingKeys = diff->result();
        for (ComparedMember &one : differingKeys->members) {
            one.name = withoutLogins(one.name);
            if (hasTunnel && one.error)
                one.error->detail.clear();
        }
    }
}

void ReportFacts::captureLogs(const LogSet &set)
{
    logs = set.digest();
    logCopies = set.pathsSkippedAsDuplicates();
    isReadingLogs = set.isReading();
    for (const LogSource &source : set.sources())
        logZones.insert(source.path, source.utcOffset.value_or(0));
}

void ReportFacts::captureTimeline(const TimelineSources &sources, TimeSpan span)
{
    constexpr int points = 300;
    KnownCluster known;
    if (cluster) {
        known.listAt = cluster->isListed ? time.toMSecsSinceEpoch() : 0;
        for (const MemberState &one : cluster->members)
            known.members.push_back({.id = one.member.id, .name = one.member.name});
    }
    TimelineSources named = sources;
    named.cluster = sources.cluster ? sources.cluster : &known;
    timeline = excerptOf(named, span.end > span.begin ? span : wholeSpanOf(sources), points);
}

void ReportFacts::captureUsage(const SessionUsage &of)
{
    usage = of.unfilteredReport();
    usageNotes = of.notes();
    isUsageOld = of.isCompactedSince() || of.memberStatusIfDbSizeChanged();
    usageFailure = of.survey() ? surveyFailureSentence(*of.survey()) : QString();
    if (hasTunnel && !usageFailure.isEmpty() && of.survey()->error())
        usageFailure.remove(withRawError({}, of.survey()->error()->detail));
}

QString ReportFacts::timeText(qint64 moment) const
{
    if (moment == 0)
        return ReportTimeText::tr("unknown");
    return QDateTime::fromMSecsSinceEpoch(moment + qint64(utcOffset) * 1'000, QTimeZone::utc())
        .toString(u"yyyy-MM-dd HH:mm:ss");
}

QString ReportFacts::timesText(qint64 earliest, qint64 latest) const
{
    QString first = timeText(earliest);
    const QString last = timeText(latest);
    if (first == last)
        return first;
    if (earliest == 0)
        return ReportTimeText::tr("before %1").arg(last);
    const bool isOneDay = first.section(u' ', 0, 0) == last.section(u' ', 0, 0);
    return ReportTimeText::tr("between %1 and %2").arg(first, isOneDay ? last.section(u' ', 1) : last);
}

QString zoneText(int utcOffset)
{
    const int minutes = std::abs(utcOffset) / 60;
    return utcOffset == 0
               ? u"UTC"_s
               : QString::asprintf("UTC%c%02d:%02d", utcOffset < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

QString ReportFacts::memberName(const QString &logged) const
{
    if (!cluster)
        return logged;
    const auto found = std::ranges::find(
        cluster->members, logged, [](const MemberState &one) { return QString::number(one.member.id, 16); });
    return found == cluster->members.end() || found->member.name.isEmpty() ? logged : found->member.name;
}

TimelineEvent ReportFacts::redactedEvent(TimelineEvent event) const
{
    event.isFolder = event.isFolder || !keyLevel.showsWholeKey(event.key);
    event.key = keyLevel.cut(event.key);
    using enum TimelineEvent::Kind;
    // Remove the name of an app's leader: it comes from a key's value, and a report must not contain values.
    if (event.kind == AppLeaderElected || event.kind == AppLeaderChanged || event.kind == AppLeaderLost)
        event.member = event.formerWords = QString();
    if (event.kind == Panic)
        event.words = keyLevel.elidedMessage(event.words);
    for (QString *text : {&event.member, &event.words, &event.formerWords, &event.file})
        *text = withoutLogins(*text);
    return event;
}

} // namespace etcdscope
