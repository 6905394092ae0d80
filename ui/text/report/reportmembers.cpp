// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/divergence/differingkeys.h"
#include "ui/text/cluster/clustermap.h"
#include "ui/text/cluster/difftext.h"
#include "ui/text/cluster/hashtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/report/reportmap.h"
#include "ui/text/report/reportsections.h"

#include <QCoreApplication>
#include <QStringList>

#include <map>
#include <optional>
#include <tuple>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct ReportMemberText
{
    Q_DECLARE_TR_FUNCTIONS(ReportMemberText)

public:
    static QString reachabilityText(const MemberState &one)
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
        case Busy:
            return tr("being defragmented");
        case NeverStarted:
            return tr("has not joined");
        case Asking:
        case Lost:
        case Down:
            break;
        }
        return tr("does not answer");
    }

    static void addMembers(ReportDocument &document, const ClusterState &state)
    {
        using enum Figure;
        ReportDocument::Table table{{{tr("Member")}, {tr("ID")}, {tr("Role")}, {tr("Version")}}};
        for (const Figure figure : {DatabaseSize, DatabaseInUse, Quota})
            table.columns.push_back({MemberText::title(figure), true});
        table.columns.insert(table.columns.end(), {{tr("Address")}, {tr("Reach")}, {tr("If it stops")}});
        const ClusterGraph graph = state.graph();
        for (const MemberState &one : state.members) {
            QStringList row{MemberText::name(state, one.member.id), QString::number(one.member.id, 16),
                            MemberText::role(state, one).text,
                            one.status && !one.status->version.isEmpty() ? shortName(one.status->version)
                                                                         : tr("unknown")};
            for (const Figure figure : {DatabaseSize, DatabaseInUse, Quota})
                row += qIsNaN(one.now[figure]) ? tr("unknown") : MemberText::figure(figure, one.now[figure]);
            row += one.endpoint.isEmpty() ? tr("unknown") : shortName(endpointText(one.endpoint).toUtf8());
            row += state.strayOf(one.member.id) ? tr("different cluster") : reachabilityText(one);
            table.rows += row << MemberText::ifItStops(state, graph, one).text;
        }
        document.addTable(table);
    }

    /// Adds a table of the keys that differ. Keys share a row if they have the same prefix and differences.
    static void addDifferingKeys(ReportDocument &document, const DifferingKeys &result, KeyLevel level)
    {
        constexpr qsizetype maxRows = 100;
        std::map<std::tuple<QByteArray, QString, QString>, qint64> groups;
        for (const DifferingKey &key : result.keys)
            ++groups[{level.elided(key.key), DiffText::oddMembers(result, key),
                      DiffText::differingFieldNames(key)}];
        ReportDocument::Table table{{{.title = tr("Name"), .isProse = true},
                                     {tr("Keys"), true},
                                     {tr("Members that differ")},
                                     {tr("What differs")}}};
        qint64 rest = result.count;
        for (const auto &[group, count] : groups) {
            if (table.rows.size() == maxRows)
                break;
            table.rows +=
                {shortName(std::get<0>(group)), formatNumber(count), std::get<1>(group), std::get<2>(group)};
            rest -= count;
        }
        if (!table.rows.isEmpty())
            document.addTable(table);
        if (rest > 0)
            document.addParagraph(tr("Further keys that differ: %1.").arg(formatNumber(rest)));
    }

    static void addComparison(ReportDocument &document, const ReportFacts &facts)
    {
        const HashCheck &check = facts.cluster->hashes;
        if (const std::optional<DifferingKeys> &result = facts.differingKeys) {
            document.addHeading(3, tr("Last comparison of the keys"));
            for (const QString &text :
                 {DiffText::verdict(*result), DiffText::scope(*result),
                  QStringList(DiffText::notComparedSentences(*result) + DiffText::conclusions(*result))
                      .join(u' ')}) {
                if (!text.isEmpty())
                    document.addParagraph(text);
            }
            addDifferingKeys(document, *result, facts.keyLevel);
        } else if (check.differs()) {
            document.addParagraph(tr("The keys in which the members differ were not looked for."));
        } else if (check.at.isValid() && check.open == 0 && !check.error) {
            document.addParagraph(HashText::of(*facts.cluster).section(u'\n', 0, 0));
        } else if (facts.cluster->members.size() > 1) {
            document.addParagraph(tr("Whether the members have the same data was not checked."));
        }
    }

    static void addCertificates(ReportDocument &document, const ReportFacts &facts)
    {
        using enum CertificateDate::Role;
        ReportDocument::Table table{
            {{tr("Used by")}, {tr("Kind")}, {.title = tr("Subject"), .isProse = true}, {tr("Expires")}}};
        const auto add = [&](const QString &user, const CertificateDate &one, bool isNamed) {
            const QString kind = one.role == Holder   ? tr("Certificate")
                                 : one.role == Unused ? tr("Unused authority")
                                                      : tr("Authority");
            table.rows += {user, kind, isNamed ? shortName(one.subject.toUtf8()) : u"–"_s,
                           facts.timeText(one.end.toMSecsSinceEpoch())};
        };
        for (const MemberState &member : facts.cluster->members) {
            for (const CertificateDate &one : member.certificates)
                add(MemberText::name(*facts.cluster, member.member.id), one, true);
        }
        for (const CertificateDate &one : facts.cluster->clientCertificates)
            add(tr("The connection"), one, one.role != Holder); // hide the subject: it is a user name
        if (table.rows.isEmpty())
            return;
        document.addHeading(3, tr("Certificates"));
        document.addTable(table);
    }
};

} // namespace

void addMemberSection(ReportDocument &document, const ReportFacts &facts)
{
    if (!facts.cluster || facts.cluster->members.empty())
        return;
    document.addHeading(2, ReportMemberText::tr("Members"));
    ReportMemberText::addMembers(document, *facts.cluster);
    if (const ClusterMap map = ClusterMap::of(*facts.cluster, facts.endpointUrl, facts.tunnel);
        !map.nodes.empty())
        document.blocks.emplace_back(mapDrawing(map));
    ReportMemberText::addComparison(document, facts);
    ReportMemberText::addCertificates(document, facts);
}

} // namespace etcdscope
