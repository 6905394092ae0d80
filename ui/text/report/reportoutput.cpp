// SPDX-License-Identifier: Apache-2.0
#include "ui/text/report/reportoutput.h"

#include "ui/text/cluster/healthtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"
#include "ui/text/kinetext.h"
#include "ui/text/report/reportcharts.h"
#include "ui/text/report/reportchecks.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/report/reportsections.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct ReportText
{
    Q_DECLARE_TR_FUNCTIONS(ReportText)

public:
    /// Returns one sentence for each thing that the report could not determine.
    static QStringList missingDataSentences(const ReportFacts &facts)
    {
        if (facts.snapshot && facts.snapshot->member)
            return {
                tr("A member's files tell neither the health of its cluster nor when something happened.")};
        if (facts.snapshot)
            return {tr("A snapshot tells neither the health of its cluster nor when something happened.")};
        if (facts.isKine)
            return {kineLacksText()};
        if (!facts.cluster)
            return {facts.isOfVerb
                        ? tr("Only logs were read. To check a cluster too, pass --endpoint or --profile.")
                        : tr("Only logs were read.")};
        const ClusterState &state = *facts.cluster;
        QStringList sentences;
        if (!state.isListed || state.listError || state.isProxy)
            sentences += tr("The member list is unknown.");
        if (!facts.isV3 ||
            (state.alarms.empty() && std::ranges::none_of(state.members, &MemberState::answers)))
            sentences += tr("The alarm status is unknown.");
        QStringList withoutStatus;
        QStringList withoutQuota;
        for (const MemberState &one : state.members) {
            const QString name = MemberText::name(state, one.member.id);
            if (!one.answers())
                withoutStatus += name;
            else if (qIsNaN(one.now[Figure::DatabaseSize] / one.now[Figure::Quota]))
                withoutQuota += name;
        }
        if (!withoutStatus.isEmpty())
            sentences += tr("The status of %1 is unknown.").arg(QLocale().createSeparatedList(withoutStatus));
        if (!withoutQuota.isEmpty()) {
            sentences += (withoutQuota.size() == 1 ? tr("The quota usage of %1 is unknown.")
                                                   : tr("The quota usage of the members %1 is unknown."))
                             .arg(QLocale().createSeparatedList(withoutQuota));
        }
        if (std::ranges::any_of(state.members, &MemberState::lacksMetrics))
            sentences +=
                facts.isOfVerb
                    ? tr("Metrics are missing. If etcd serves them on another port, pass --metrics-url.")
                    : tr("Metrics are missing.");
        const Health health = reportHealth(facts);
        if (sentences.isEmpty() && (health.verdict < Health::Verdict::Healthy || !health.gaps.empty()))
            sentences += tr("Some health checks have no result.");
        return sentences;
    }

    static QString verdict(const ReportFacts &facts, const std::vector<ReportFinding> &findings)
    {
        if (facts.snapshot && facts.snapshot->checksum == SnapshotInfo::Checksum::Differs)
            return tr("The snapshot is damaged");
        if (const int serious = seriousCount(findings); serious > 0)
            return tr("%n thing(s) need attention", nullptr, serious);
        if (facts.snapshot)
            return facts.snapshot->member ? tr("No fault was found that stops the member") : tr("A snapshot");
        if (facts.isKine)
            return kineHealthText();
        if (!facts.cluster)
            return tr("No cluster was asked, so its health is unknown");
        if (const Health health = reportHealth(facts);
            health.verdict == Health::Verdict::Healthy && !health.gaps.empty())
            return HealthText::verdict(health);
        return missingDataSentences(facts).isEmpty() ? tr("Healthy") : tr("Not all members can be checked");
    }

    static QString severity(Severity level)
    {
        using enum Severity;
        return level == Critical ? tr("Critical") : level == Warning ? tr("Warning") : tr("Note");
    }

    static ReportDocument::Ink ink(Severity level)
    {
        using enum Severity;
        using Ink = ReportDocument::Ink;
        return level == Critical ? Ink::Critical : level == Warning ? Ink::Warning : Ink::Text;
    }

    static QString keyLevelSentence(KeyLevel level)
    {
        if (level.levels == 0)
            return tr("The report has no values, and names no keys.");
        if (level.levels == KeyLevel::all)
            return tr("The report has no values, but full key names.");
        return tr("The report has no values, and names keys down to level %1.").arg(level.levels);
    }

    static void addHead(ReportDocument &document, const ReportFacts &facts,
                        const std::vector<ReportFinding> &findings)
    {
        using Ink = ReportDocument::Ink;
        const QStringList gaps = missingDataSentences(facts);
        document.addHeading(1, tr("etcd report: %1").arg(verdict(facts, findings)),
                            seriousCount(findings) > 0        ? ink(findings.front().severity)
                            : facts.cluster && gaps.isEmpty() ? Ink::Good
                                                              : Ink::Muted);
        QStringList about{
            tr("Made at %1 %2. All times are in this time zone.")
                .arg(facts.timeText(facts.time.toMSecsSinceEpoch()), zoneText(facts.utcOffset))};
        if (facts.cluster && !facts.name.isEmpty())
            about += tr("The connection is called “%1”.").arg(facts.name);
        if (facts.cluster)
            about += facts.hasTunnel
                         ? tr("The cluster was reached at %1, through a tunnel.").arg(facts.endpoint)
                         : tr("The cluster was reached at %1.").arg(facts.endpoint);
        if (facts.cluster && facts.isOfVerb)
            about += tr("This is a short reading, so rates, network latencies and growth were not checked.");
        about += keyLevelSentence(facts.keyLevel);
        document.addParagraph(about.join(u' '));
        if (!gaps.isEmpty())
            document.addParagraph(gaps.join(u' '));
        const auto troubles = std::ranges::count_if(
            facts.timeline.events, [](const TimelineEvent &one) { return inkOf(one) != Ink::Text; });
        if (facts.cluster && troubles > 0)
            document.addParagraph(tr("The headline is about the present. Events in the timeline that were a "
                                     "warning or worse: %1.")
                                      .arg(formatNumber(troubles)));
    }
};

QJsonObject snapshotAsJson(const ReportFacts::Snapshot &snapshot)
{
    using enum SnapshotInfo::Checksum;
    const std::optional<DatabaseLoss> &loss = snapshot.facts.loss;
    const bool isFileCut = loss && loss->missingBytes > 0;
    const QString checksum = snapshot.isChecksumCut                      ? u"truncated"_s
                             : snapshot.checksum == Fits                 ? u"ok"_s
                             : snapshot.checksum == Differs              ? u"mismatch"_s
                             : snapshot.checksum == Absent && !isFileCut ? u"absent"_s
                                                                         : u"unknown"_s;
    const bool isRevisionKnown = !loss || !(loss->isEndLost || loss->isGarbled);
    return {{u"path"_s, snapshot.facts.path},
            {u"checksum"_s, checksum},
            {u"extraBytes"_s, snapshot.extraBytes},
            {u"revision"_s, isRevisionKnown ? QJsonValue(snapshot.facts.position.value) : QJsonValue()},
            {u"keys"_s, loss ? QJsonValue() : QJsonValue(snapshot.keys)}};
}

} // namespace

ReportDocument reportAsDocument(const ReportFacts &facts, const std::vector<ReportFinding> &findings)
{
    ReportDocument document;
    ReportText::addHead(document, facts, findings);
    if (!findings.empty()) {
        document.addHeading(2, ReportText::tr("Findings"));
        ReportDocument::Table table{{{ReportText::tr("Severity")},
                                     {.title = ReportText::tr("Finding"), .isProse = true},
                                     {ReportText::tr("ID")}}};
        for (const ReportFinding &one : findings) {
            table.rows += {ReportText::severity(one.severity), one.text, one.id};
            table.inks += ReportText::ink(one.severity);
        }
        document.addTable(table);
    }
    if (facts.cluster)
        addCheckSection(document, reportHealth(facts), *facts.cluster);
    addMemberFilesSection(document, facts);
    addSnapshotSection(document, facts);
    addMemberSection(document, facts);
    addTimelineSection(document, facts);
    addLogSection(document, facts);
    addUsageSection(document, facts);
    return document;
}

QByteArray reportAsJson(const ReportFacts &facts, const std::vector<ReportFinding> &findings)
{
    using enum Severity;
    QJsonArray list;
    for (const ReportFinding &one : findings) {
        const QString severity = one.severity == Critical  ? u"critical"_s
                                 : one.severity == Warning ? u"warning"_s
                                                           : u"note"_s;
        list += QJsonObject{{u"id"_s, one.id}, {u"severity"_s, severity}, {u"text"_s, one.text}};
    }
    QJsonObject report{{u"verdict"_s, ReportText::verdict(facts, findings)},
                       {u"complete"_s, ReportText::missingDataSentences(facts).isEmpty()},
                       {u"findings"_s, list}};
    if (facts.cluster)
        addChecksToJson(report, reportHealth(facts), *facts.cluster);
    if (facts.isKine) {
        report.insert(u"health"_s, u"incomplete"_s);
        report.insert(u"checks"_s, QJsonArray());
    }
    if (facts.snapshot)
        report.insert(u"snapshot"_s, snapshotAsJson(*facts.snapshot));
    if (facts.logs)
        report.insert(u"logWarnings"_s, logWarningsAsJson(facts));
    return QJsonDocument(report).toJson();
}

} // namespace etcdscope
