// SPDX-License-Identifier: Apache-2.0
#include "ui/text/report/reportchecks.h"

#include "core/base/steadytime.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/cluster/health/members/quorum.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/healthtext.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonValue>
#include <QLocale>
#include <QMap>
#include <QSet>
#include <QStringList>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct ReportCheckText
{
    Q_DECLARE_TR_FUNCTIONS(ReportCheckText)
};

QString outcomeId(Health::Outcome outcome)
{
    using enum Health::Outcome;
    return outcome == Passed ? u"passed"_s : outcome == Failed ? u"failed"_s : u"notChecked"_s;
}

QString predictionId(Prediction prediction)
{
    return prediction == Prediction::Yes ? u"yes"_s : prediction == Prediction::No ? u"no"_s : u"unknown"_s;
}

QString graphStateId(ClusterGraph::State state)
{
    using enum ClusterGraph::State;
    return state == Up ? u"up"_s : state == Down ? u"down"_s : u"unknown"_s;
}

/// One sentence for each failure, and one for each reason why members were not checked.
QStringList detailsOf(const Health::Check &check, const ClusterState &state)
{
    using enum Health::Outcome;
    QStringList details;
    if (check.failure)
        details += FindingText::withoutWindow(*check.failure, state, false).headline;
    QMap<QString, QStringList> unchecked; // the members, by reason
    for (const Health::MemberResult &one : check.members) {
        const QString evidence = HealthText::evidence(check.kind, one, state);
        if (one.outcome == Failed)
            details += evidence;
        else if (one.outcome == NotChecked && (check.kind != Health::Kind::Hashes || state.hashes.time != 0))
            unchecked[evidence] += HealthText::subject(one, state);
    }
    for (const auto &[reason, members] : unchecked.asKeyValueRange())
        details += ReportCheckText::tr("%1: %2.").arg(QLocale().createSeparatedList(members), reason);
    return details;
}

void addGraphToJson(QJsonObject &report, const ClusterState &state)
{
    using enum Scenario::Kind;
    const ClusterGraph graph = state.graph();
    const auto nameOf = [&state](quint64 id) {
        const QString &name = state.find(id)->member.name;
        return name.isEmpty() ? QString::number(id, 16) : name;
    };
    // Scripts ask this before a restart, from which a member may not return while a peer certificate is
    // expired.
    const auto ifStopped = [&](quint64 id) {
        const Prediction writes = predictWrites(graph, {Stop, id});
        return writes == Prediction::Yes && !state.expiredPeers().empty() ? Prediction::Unknown : writes;
    };
    QJsonArray members;
    for (const ClusterGraph::Node &node : graph.nodes())
        members += QJsonObject{{u"id"_s, QString::number(node.id, 16)},
                               {u"name"_s, nameOf(node.id)},
                               {u"state"_s, graphStateId(node.state)},
                               {u"ifStopped"_s, predictionId(ifStopped(node.id))},
                               {u"ifRemoved"_s, predictionId(predictWrites(graph, {Remove, node.id}))}};
    QJsonArray links;
    for (const ClusterGraph::Link &link : graph.links())
        links += QJsonObject{{u"from"_s, nameOf(link.ends.first)},
                             {u"to"_s, nameOf(link.ends.second)},
                             {u"state"_s, graphStateId(link.state)}};
    report[u"members"] = members;
    report[u"links"] = links;
    report[u"writes"] = predictionId(
        state.alarms.empty() && !state.stalledWrites.isConfirmed ? predictWrites(graph) : Prediction::No);
}

} // namespace

void addCheckSection(ReportDocument &document, const Health &health, const ClusterState &state)
{
    using enum Health::Outcome;
    document.addHeading(2, ReportCheckText::tr("Health: %1").arg(HealthText::verdict(health)));
    ReportDocument::Table table{{{ReportCheckText::tr("Check")},
                                 {ReportCheckText::tr("Result")},
                                 {.title = ReportCheckText::tr("Details"), .isProse = true}}};
    QSet<QString> said;
    for (const Health::Check &check : health.checks) {
        if (check.outcome == NotApplicable)
            continue;
        QStringList details = detailsOf(check, state);
        if (details.removeIf([&said](const QString &one) { return said.contains(one); }) > 0)
            details.prepend(ReportCheckText::tr("As above."));
        said += QSet(details.begin(), details.end()) - QSet{ReportCheckText::tr("As above.")};
        table.rows += {HealthText::name(check.kind), HealthText::outcome(check.outcome), details.join(u' ')};
        table.inks += check.outcome == Failed ? ReportDocument::Ink::Critical : ReportDocument::Ink::Text;
    }
    document.addTable(table);
}

void addChecksToJson(QJsonObject &report, const Health &health, const ClusterState &state)
{
    using enum Health::Verdict;
    QJsonArray checks;
    for (const Health::Check &check : health.checks) {
        QJsonArray members;
        for (const Health::MemberResult &one : check.members) {
            if (one.outcome == Health::Outcome::NotApplicable)
                continue;
            const MemberState *const member = state.find(one.memberId);
            members +=
                QJsonObject{{u"id"_s, member ? QString::number(one.memberId, 16) : QString()},
                            {u"name"_s, member ? member->member.name : QString()},
                            {u"endpoint"_s, endpointText(one.endpoint)},
                            {u"status"_s, outcomeId(one.outcome)},
                            {u"detail"_s, HealthText::evidence(check.kind, one, state)},
                            {u"ageSeconds"_s,
                             one.time != 0 ? QJsonValue((steadyNow() - one.time) / 1'000) : QJsonValue()}};
        }
        checks += QJsonObject{{u"name"_s, Health::idOf(check.kind)},
                              {u"status"_s, outcomeId(check.outcome)},
                              {u"members"_s, members}};
    }
    report[u"checks"] = checks;
    addGraphToJson(report, state);
    QJsonArray gaps;
    for (const Health::Kind kind : health.gaps)
        gaps += Health::idOf(kind);
    report[u"notChecked"] = gaps;
    report[u"health"] = health.verdict == Healthy     ? u"healthy"_s
                        : health.verdict == Degraded  ? u"degraded"_s
                        : health.verdict == Unhealthy ? u"unhealthy"_s
                                                      : u"incomplete"_s;
}

} // namespace etcdscope
