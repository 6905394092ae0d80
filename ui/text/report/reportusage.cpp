// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usageculprit.h"
#include "core/analysis/usage/usagereport.h"
#include "core/base/printable.h"
#include "core/store/snapshotinfo.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/datadir/losstext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/report/reportsections.h"
#include "ui/text/usage/usagesentences.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QStringList>

#include <algorithm>
#include <optional>
#include <vector>

namespace etcdscope {

namespace {

struct ReportUsageText
{
    Q_DECLARE_TR_FUNCTIONS(ReportUsageText)

public:
    /// Finds what takes the most space, but only down to the key depth that the report may show. Shortening a
    /// deeper name afterwards would attribute its figures to the parent folder.
    static UsageCulprit culpritWithinKeyLevel(UsageReport report, KeyLevel level)
    {
        UsageRow *row = &report.root;
        while (!row->children.empty() && level.showsWholeKey(row->children.front().name))
            row = &row->children.front();
        row->children.clear();
        UsageCulprit culprit = culpritOf(report);
        culprit.name = level.cut(culprit.name);
        return culprit;
    }

    static QString measurementText(const ReportFacts &facts)
    {
        const UsageReport &report = *facts.usage;
        QStringList sentences;
        if (facts.cluster) {
            const QString time = facts.timeText(report.time);
            const QString revision = formatNumber(report.at.value);
            sentences += report.isExact
                             ? tr("Measured at %1, at revision %2.").arg(time, revision)
                             : tr("Estimated at %1, at revision %2. Deleted keys that were not seen "
                                  "count as overhead.")
                                   .arg(time, revision);
        }
        if (facts.cluster && report.memberId != 0 && report.fileBytes > 0)
            sentences +=
                tr("The DB size of %1 is %2.")
                    .arg(MemberText::name(*facts.cluster, report.memberId), formatSize(report.fileBytes));
        if (report.isPartial)
            sentences += tr("Only the keys that the connection shows and may read are counted. The others "
                            "count as overhead.");
        if (facts.isUsageOld)
            sentences += tr("The database has changed much since then.");
        return sentences.join(u' ');
    }

    static void addParts(ReportDocument &document, const UsageReport &report)
    {
        using enum UsagePart;
        ReportDocument::Table table{
            {{tr("Part")}, {tr("Size"), true}, {.title = tr("Meaning"), .isProse = true}}};
        for (const UsagePart part : {Current, Old, Deleted, Overhead, Free}) {
            const std::optional<qint64> bytes = usagePartBytes(report, part);
            table.rows += {usagePartName(part), bytes ? formatSize(*bytes) : tr("unknown"),
                           usagePartExplanation(report, part)};
        }
        document.addTable(table);
    }

    /// Adds a table of the largest rows. Skips folders deeper than `level`; their parents include them.
    static void addLargest(ReportDocument &document, const QString &title, const std::vector<UsageRow> &rows,
                           KeyLevel level)
    {
        constexpr qsizetype maxRows = 10;
        ReportDocument::Table table{{{.title = tr("Name"), .isProse = true},
                                     {tr("Current"), true},
                                     {tr("History"), true},
                                     {tr("Versions"), true}}};
        for (const UsageRow &row : rows) {
            if (table.rows.size() < maxRows &&
                (row.kind == UsageRow::Kind::Key || level.showsWholeKey(row.name)))
                table.rows += {shortName(level.elided(row.name)), formatSize(row.figures.currentBytes),
                               formatSize(row.figures.historyBytes()), formatNumber(row.figures.versions())};
        }
        if (table.rows.isEmpty())
            return;
        document.addHeading(3, title);
        document.addTable(table);
    }

    static QString missingUsageText(const ReportFacts &facts)
    {
        if (!facts.isV3)
            return tr("The v2 API does not report database usage.");
        if (!facts.usageFailure.isEmpty())
            return tr("Database usage could not be determined.") + u' ' + facts.usageFailure;
        return facts.isOfVerb
                   ? tr("Usage is left out, because it needs all keys to be read. --usage adds it.")
                   : tr("Usage is left out, because it needs all keys to be read.");
    }

    static QString checksum(SnapshotInfo::Checksum state)
    {
        using enum SnapshotInfo::Checksum;
        return state == Absent    ? tr("The file has none. That is usual for the database of a member.")
               : state == Fits    ? tr("The SHA-256 matches.")
               : state == Differs ? tr("The SHA-256 does not match. The file is damaged.")
                                  : tr("The SHA-256 was not checked.");
    }
};

} // namespace

void addSnapshotSection(ReportDocument &document, const ReportFacts &facts)
{
    if (!facts.snapshot || facts.snapshot->member)
        return;
    const SnapshotFacts &file = facts.snapshot->facts;
    const bool isCut = file.loss && file.loss->missingBytes > 0 &&
                       facts.snapshot->checksum == SnapshotInfo::Checksum::Absent;
    const QString unknown = ReportUsageText::tr("unknown");
    ReportDocument::Table table{
        {{ReportUsageText::tr("File")}, {printable(QFileInfo(file.path).fileName().toUtf8())}}};
    table.rows = {
        {ReportUsageText::tr("Size"), formatSize(file.fileSize)},
        {ReportUsageText::tr("Last written"), facts.timeText(file.modified)},
        {ReportUsageText::tr("Checksum"), facts.snapshot->isChecksumCut ? LossText::cutChecksum()
                                          : isCut                       ? LossText::lostChecksum()
                                                  : ReportUsageText::checksum(facts.snapshot->checksum)},
        {ReportUsageText::tr("Oldest revision"),
         file.loss ? unknown : formatNumber(std::max<qint64>(file.compacted.value, 1))},
        {ReportUsageText::tr("Newest revision"),
         file.loss && file.loss->isEndLost ? unknown : formatNumber(file.position.value)},
        {ReportUsageText::tr("Puts and deletions"), formatNumber(file.versions)},
        {ReportUsageText::tr("Cluster version"),
         file.clusterVersion.isEmpty() ? unknown : shortName(file.clusterVersion)}};
    for (const Alarm &alarm : file.alarms)
        table.rows += {ReportUsageText::tr("Alarm"),
                       ReportUsageText::tr("%1 of the member %2")
                           .arg(shortName(alarm.kind), QString::number(alarm.memberId, 16))};
    document.addHeading(2, ReportUsageText::tr("Snapshot"));
    document.addTable(table);
}

void addUsageSection(ReportDocument &document, const ReportFacts &facts)
{
    if (!facts.cluster && !facts.snapshot)
        return;
    document.addHeading(2, ReportUsageText::tr("Usage"));
    if (!facts.usage)
        return document.addParagraph(ReportUsageText::missingUsageText(facts));
    const UsageReport &report = *facts.usage;
    document.addParagraph(
        QString(culpritSentence(report, ReportUsageText::culpritWithinKeyLevel(report, facts.keyLevel), 0)
                    .text() +
                u' ' + ReportUsageText::measurementText(facts))
            .trimmed());
    ReportUsageText::addParts(document, report);
    document.addParagraph(compactionSentence(report, report.at.value) + u' ' +
                          defragmentationSentence(report, report.at.value));
    if (facts.keyLevel.levels > 0) {
        ReportUsageText::addLargest(document, ReportUsageText::tr("Largest folders"), report.largestFolders,
                                    facts.keyLevel);
        ReportUsageText::addLargest(document, ReportUsageText::tr("Largest keys"), report.largestKeys,
                                    facts.keyLevel);
    }
}

} // namespace etcdscope
