// SPDX-License-Identifier: Apache-2.0
#include "app/cli/usageoutput.h"

#include "core/analysis/usage/usageculprit.h"
#include "core/analysis/usage/usagereport.h"
#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/values/content/notation.h"
#include "ui/text/format.h"
#include "ui/text/textcolumns.h"
#include "ui/text/usage/usagesentences.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QList>
#include <QStringList>

#include <algorithm>
#include <optional>
#include <span>
#include <vector>

namespace etcdscope {

namespace {

struct UsageOutputText
{
    Q_DECLARE_TR_FUNCTIONS(UsageOutput)
};

std::span<const UsageRow> listedRows(const std::vector<UsageRow> &rows, const UsageOutput &output)
{
    return {rows.data(), std::min(rows.size(), output.limit)};
}

qint64 compactionTarget(const UsageReport &report, const UsageOutput &output)
{
    return output.compactTo > 0 ? output.compactTo : report.at.value;
}

QString alignedColumns(const QList<QStringList> &rows, qsizetype textColumn)
{
    QList<qsizetype> widths(rows.first().size());
    for (const QStringList &row : rows) {
        for (qsizetype i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], columnsOf(row[i]));
    }
    QStringList lines;
    for (const QStringList &row : rows) {
        QString line;
        for (qsizetype i = 0; i < row.size(); ++i) {
            const QString padding(widths[i] - columnsOf(row[i]), u' ');
            line += QStringLiteral("  ");
            if (i != textColumn)
                line += padding;
            line += row[i];
            if (i == textColumn && i + 1 < row.size())
                line += padding;
        }
        lines += line;
    }
    return lines.join(u'\n');
}

QString usageOriginLine(const UsageReport &report, const UsageOutput &output)
{
    const QString revision = formatNumber(report.at.value);
    if (output.endpoint.isEmpty())
        return UsageOutputText::tr("Snapshot at revision %1").arg(revision);
    if (output.memberName.isEmpty())
        return UsageOutputText::tr("Member at %1, revision %2").arg(output.endpoint, revision);
    return UsageOutputText::tr("Member %1 at %2, revision %3")
        .arg(output.memberName, output.endpoint, revision);
}

QString usageFileLine(const UsageReport &report, const UsageOutput &output)
{
    if (report.fileBytes == 0)
        return UsageOutputText::tr("Database file: the member does not tell its size");
    if (output.quota == 0)
        return UsageOutputText::tr("Database file: %1; the quota is not known")
            .arg(formatSize(report.fileBytes));
    return UsageOutputText::tr("Database file: %1, which is %2 of the quota of %3")
        .arg(formatSize(report.fileBytes), percentText(double(report.fileBytes) / double(output.quota)),
             formatSize(output.quota));
}

QString usagePartsTable(const UsageReport &report)
{
    using enum UsagePart;
    QList<QStringList> rows;
    for (const UsagePart part : {Current, Old, Deleted, Overhead, Free}) {
        const std::optional<qint64> bytes = usagePartBytes(report, part);
        rows +=
            QStringList{usagePartName(part), bytes ? formatSize(*bytes) : UsageOutputText::tr("not known")};
    }
    return alignedColumns(rows, 0);
}

/// Formats the table of the largest folders or keys; empty if there are none. The name is the last column,
/// because it may be of any length.
QString usageRowsTable(std::span<const UsageRow> listed, const QString &title)
{
    if (listed.empty())
        return {};
    QList<QStringList> rows{{UsageOutputText::tr("Current"), UsageOutputText::tr("History"),
                             UsageOutputText::tr("Versions"), title}};
    for (const UsageRow &row : listed)
        rows += QStringList{formatSize(row.figures.currentBytes), formatSize(row.figures.historyBytes()),
                            formatNumber(row.figures.versions()), printable(row.name)};
    return alignedColumns(rows, 3);
}

QByteArray integerMember(const char *name, std::optional<qint64> number)
{
    return '"' + QByteArray(name) + "\":" + (number ? QByteArray::number(*number) : QByteArray("null"));
}

std::optional<qint64> unlessZero(qint64 number)
{
    return number == 0 ? std::nullopt : std::optional(number);
}

QByteArray textMember(const char *name, const QString &text)
{
    return '"' + QByteArray(name) + "\":" + (text.isEmpty() ? QByteArray("null") : jsonQuoted(text.toUtf8()));
}

QByteArray rowsMember(const char *name, std::span<const UsageRow> listed)
{
    QByteArrayList objects;
    for (const UsageRow &row : listed) {
        const QByteArrayList members{firstInvalidUtf8(row.name) < 0
                                         ? QByteArray(R"("key":)" + jsonQuoted(row.name))
                                         : QByteArray(R"("keyBase64":)" + jsonQuoted(row.name.toBase64())),
                                     integerMember("currentBytes", row.figures.currentBytes),
                                     integerMember("historyBytes", row.figures.historyBytes()),
                                     integerMember("versions", row.figures.versions())};
        objects += '{' + members.join(',') + '}';
    }
    return '"' + QByteArray(name) + "\":[" + objects.join(',') + ']';
}

} // namespace

QString usageAsText(const UsageReport &report, const UsageOutput &output)
{
    const qint64 revision = compactionTarget(report, output);
    QStringList head{culpritSentence(report, culpritOf(report), output.quota).text()};
    if (!report.isExact)
        head += UsageOutputText::tr("This is an estimate, in which unseen deleted keys count as overhead. "
                                    "--exact measures.");
    if (report.isPartial)
        head += partialUsageSentence(report, output.limitedUser) + u' ' +
                UsageOutputText::tr("The others count as overhead.");
    QStringList paragraphs{
        head.join(u'\n'),
        usageOriginLine(report, output) + u'\n' + usageFileLine(report, output) + u'\n' +
            usagePartsTable(report),
        leaseUsageSentence(report),
        compactionSentence(report, revision) + u'\n' + defragmentationSentence(report, revision),
        usageRowsTable(listedRows(report.largestFolders, output), UsageOutputText::tr("Largest folders")),
        usageRowsTable(listedRows(report.largestKeys, output), UsageOutputText::tr("Largest keys"))};
    paragraphs.removeAll(QString());
    return paragraphs.join(QStringLiteral("\n\n")) + u'\n';
}

QByteArray usageAsJson(const UsageReport &report, const UsageOutput &output)
{
    const qint64 revision = compactionTarget(report, output);
    const QString memberId =
        report.memberId == 0 ? QString() : QString::number(report.memberId, 16).rightJustified(16, u'0');
    const QByteArrayList members{
        integerMember("fileBytes", unlessZero(report.fileBytes)),
        integerMember("currentBytes", report.total.currentBytes),
        integerMember("historyBytes", report.total.historyBytes()),
        integerMember("deletedBytes", usagePartBytes(report, UsagePart::Deleted)),
        integerMember("overheadBytes", usagePartBytes(report, UsagePart::Overhead)),
        integerMember("freeBytes", report.freeBytes),
        integerMember("quotaBytes", unlessZero(output.quota)),
        report.isExact ? R"("exact":true)" : R"("exact":false)",
        report.isPartial ? R"("partial":true)" : R"("partial":false)",
        report.isDamaged ? R"("damaged":true)" : R"("damaged":false)",
        textMember("member", output.memberName),
        textMember("memberId", memberId),
        integerMember("revision", report.at.value),
        integerMember("oldestRevision", unlessZero(report.oldest.value)),
        integerMember("compactTo", revision),
        integerMember("compactionGainBytes",
                      report.isPartial ? std::nullopt : std::optional(report.compactionGain(revision))),
        integerMember("defragmentedBytes", report.sizeAfterDefragmenting()),
        integerMember("compactedAndDefragmentedBytes",
                      report.isPartial ? std::nullopt : report.sizeAfterDefragmenting(revision)),
        rowsMember("folders", listedRows(report.largestFolders, output)),
        rowsMember("keys", listedRows(report.largestKeys, output)),
        integerMember("leases", report.leases),
        integerMember("leaseBytes", report.leases && report.fileBytes > 0 ? std::optional(report.leaseBytes)
                                                                          : std::nullopt)};
    return '{' + members.join(',') + "}\n";
}

} // namespace etcdscope
