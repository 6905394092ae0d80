// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/reportoutput.h"

#include "app/verbs/reportlogs.h"
#include "core/net/unixendpoint.h"
#include "ui/clustertext/membertext.h"
#include "ui/workspace/keytext.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct ReportText
{
    Q_DECLARE_TR_FUNCTIONS(ReportText)

public:
    /// Sentences about what could not be asked.
    static QStringList unknowns(const ReportFacts &facts)
    {
        if (!facts.cluster)
            return {tr("Only logs were read. To ask a cluster too, give --endpoint or --profile.")};
        const ClusterState &state = *facts.cluster;
        QStringList sentences;
        if (!state.isListed || state.listError || state.isProxy)
            sentences += tr("Which members the cluster has is unknown.");
        if (!facts.hasAlarms ||
            (state.alarms.empty() && std::ranges::none_of(state.members, &MemberState::answers)))
            sentences += tr("Whether an alarm is raised is unknown.");
        for (const MemberState &one : state.members) {
            const QString name = MemberText::name(state, one.member.id);
            if (!one.answers())
                sentences += tr("The status of %1 is unknown.").arg(name);
            else if (qIsNaN(one.now[Figure::DatabaseSize] / one.now[Figure::Quota]))
                sentences += tr("How near %1 is to its quota is unknown.").arg(name);
        }
        return sentences;
    }

    static QString verdict(const ReportFacts &facts, const std::vector<ReportFinding> &findings)
    {
        if (const int serious = seriousCount(findings); serious > 0)
            return tr("%n thing(s) need attention", nullptr, serious);
        if (!facts.cluster)
            return tr("No cluster was asked, so its health is unknown");
        return unknowns(facts).isEmpty() ? tr("All is well") : tr("Not all members can be checked");
    }

    static QString severity(ClusterFinding::Severity level)
    {
        using enum ClusterFinding::Severity;
        return level == Critical ? tr("Critical") : level == Warning ? tr("Warning") : tr("Note");
    }

    static QString role(const ClusterState &state, const MemberState &one)
    {
        if (one.member.isLearner)
            return tr("Learner");
        if (one.member.id == state.leaderId)
            return tr("Leader");
        if (one.answers() && one.status->leaderId != 0)
            return tr("Follower");
        return one.answers() ? tr("Voter") : tr("unknown");
    }

    static QString reach(const MemberState &one)
    {
        using enum MemberState::Reach;
        switch (one.reach) {
        case Answers:
            return tr("answers");
        case Refuses:
            return tr("status not allowed");
        case Hidden:
        case Unknown:
            return tr("not reachable here");
        case NeverStarted:
            return tr("never started");
        case Asking:
        case Down:
            break;
        }
        return tr("does not answer");
    }

    static void addMembers(ReportDocument &document, const ClusterState &state)
    {
        using enum Figure;
        document.addHeading(2, tr("Members"));
        ReportDocument::Table table{{{tr("Member")}, {tr("ID")}, {tr("Role")}, {tr("Version")}}};
        for (const Figure figure : {DatabaseSize, DatabaseInUse, Quota})
            table.columns.push_back({MemberText::title(figure), true});
        table.columns.insert(table.columns.end(), {{tr("Address")}, {tr("Reach")}});
        for (const MemberState &one : state.members) {
            QStringList row{MemberText::name(state, one.member.id), QString::number(one.member.id, 16),
                            role(state, one),
                            one.status && !one.status->version.isEmpty() ? shortName(one.status->version)
                                                                         : tr("unknown")};
            for (const Figure figure : {DatabaseSize, DatabaseInUse, Quota})
                row += qIsNaN(one.now[figure]) ? tr("unknown") : MemberText::figure(figure, one.now[figure]);
            row += one.endpoint.isEmpty() ? tr("unknown") : shortName(endpointText(one.endpoint).toUtf8());
            table.rows += row << reach(one);
        }
        document.addTable(table);
    }
};

} // namespace

int seriousCount(const std::vector<ReportFinding> &findings)
{
    return int(std::ranges::count_if(
        findings, [](const ReportFinding &one) { return one.severity != ClusterFinding::Severity::Note; }));
}

ReportDocument reportAsDocument(const ReportFacts &facts, const std::vector<ReportFinding> &findings)
{
    ReportDocument document;
    document.addHeading(1, ReportText::tr("etcd report: %1").arg(ReportText::verdict(facts, findings)));
    QStringList about{ReportText::tr("Made at %1 UTC. All times are UTC.")
                          .arg(reportTimeText(facts.time.toMSecsSinceEpoch()))};
    if (facts.cluster)
        about += ReportText::tr("The cluster was reached at %1. This is one reading, so rates, latencies and "
                                "growth were not checked.")
                     .arg(facts.endpoint);
    document.addParagraph(about.join(u' '));
    if (const QStringList unknowns = ReportText::unknowns(facts); !unknowns.isEmpty())
        document.addParagraph(unknowns.join(u' '));

    if (!findings.empty()) {
        document.addHeading(2, ReportText::tr("Findings"));
        ReportDocument::Table table{{{ReportText::tr("Severity")}, {ReportText::tr("Finding")}}};
        for (const ReportFinding &one : findings)
            table.rows += {ReportText::severity(one.severity), one.text};
        document.addTable(table);
    }
    if (facts.cluster && !facts.cluster->members.empty())
        ReportText::addMembers(document, *facts.cluster);
    if (!facts.logs.files.empty())
        addLogSections(document, facts.logs, facts.keyLevels);
    return document;
}

QByteArray reportAsJson(const ReportFacts &facts, const std::vector<ReportFinding> &findings)
{
    using enum ClusterFinding::Severity;
    QJsonArray list;
    for (const ReportFinding &one : findings) {
        const QString severity = one.severity == Critical  ? u"critical"_s
                                 : one.severity == Warning ? u"warning"_s
                                                           : u"note"_s;
        list += QJsonObject{{u"id"_s, one.id}, {u"severity"_s, severity}, {u"text"_s, one.text}};
    }
    return QJsonDocument(QJsonObject{{u"verdict"_s, ReportText::verdict(facts, findings)},
                                     {u"complete"_s, ReportText::unknowns(facts).isEmpty()},
                                     {u"findings"_s, list}})
        .toJson();
}

} // namespace etcdscope
