// SPDX-License-Identifier: Apache-2.0
#include "ui/text/usage/usagesentences.h"

#include "core/base/error.h"
#include "core/base/printable.h"
#include "core/keys/query/querymatcher.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <limits>

namespace etcdscope {

namespace {

struct UsageSentences
{
    Q_DECLARE_TR_FUNCTIONS(UsageSentences)
};

QString overheadExplanation(const UsageReport &report)
{
    if (report.fileBytes == 0)
        return UsageSentences::tr("The member does not report its DB size.");
    QString text = UsageSentences::tr("Key names, metadata, unfilled pages, leases and users.");
    if (report.leaseBytes > 0)
        text = leaseUsageSentence(report) + u' ' + text;
    if (report.isPartial)
        text += u' ' + UsageSentences::tr("This includes the keys that are not counted.");
    else if (!report.isExact)
        text += u' ' + UsageSentences::tr("This includes whatever the estimate misses.");
    return text;
}

/// The bytes that an estimate cannot explain, or 0 if they are at most a tenth of the file. They may be old
/// revisions, which a compaction frees, or unfilled pages, which a defragmentation frees.
qint64 significantUnexplainedBytes(const UsageReport &report)
{
    if (report.isExact || report.isPartial || report.defragmentedBytes > 0 || report.at <= report.oldest)
        return 0;
    const qint64 unexplained = report.unexplainedBytes();
    return unexplained * 10 > report.fileBytes ? unexplained : 0;
}

QString ungroupedName(const UsageRow &row)
{
    if (!row.obstacle)
        return UsageSentences::tr("none", "the keys without a group");
    if (*row.obstacle == QueryVerdict::Encrypted)
        return UsageSentences::tr("encrypted");
    if (*row.obstacle == QueryVerdict::Undecodable)
        return UsageSentences::tr("cannot be decoded");
    return UsageSentences::tr("not known");
}

} // namespace

QString usagePartName(UsagePart part)
{
    switch (part) {
    case UsagePart::Current:
        return UsageSentences::tr("Current values");
    case UsagePart::Old:
        return UsageSentences::tr("Old revisions");
    case UsagePart::Deleted:
        return UsageSentences::tr("Deleted keys");
    case UsagePart::Overhead:
        return UsageSentences::tr("Overhead");
    case UsagePart::Free:
        break;
    }
    return UsageSentences::tr("Free pages");
}

std::optional<qint64> usagePartBytes(const UsageReport &report, UsagePart part)
{
    switch (part) {
    case UsagePart::Current:
        return report.total.currentBytes;
    case UsagePart::Old:
        return report.total.oldBytes;
    case UsagePart::Deleted: // an estimate can miss deleted keys, so its 0 means "unknown"
        if (!report.isExact && report.total.deletedKeys == 0 && report.total.deletedBytes == 0 &&
            report.oldest.value != report.at.value)
            return std::nullopt;
        return report.total.deletedBytes;
    case UsagePart::Overhead:
        if (report.fileBytes == 0)
            return std::nullopt;
        return report.overheadBytes();
    case UsagePart::Free:
        break;
    }
    return report.freeBytes;
}

QString usagePartExplanation(const UsageReport &report, UsagePart part)
{
    const auto withCaveat = [&report](const QString &text, const QString &caveat) {
        return report.isExact ? text : QString(text + u' ' + caveat);
    };
    switch (part) {
    case UsagePart::Current:
        return UsageSentences::tr("The newest value of each key.");
    case UsagePart::Old:
        return withCaveat(UsageSentences::tr("Previous values of existing keys. Compaction frees them."),
                          UsageSentences::tr("The estimate counts them, but does not read their sizes."));
    case UsagePart::Deleted:
        return withCaveat(
            UsageSentences::tr("Values of deleted keys. Compaction frees them."),
            UsageSentences::tr(
                "The estimate misses most keys that were created and deleted while not watched."));
    case UsagePart::Overhead:
        return overheadExplanation(report);
    case UsagePart::Free:
        break;
    }
    return report.freeBytes
               ? UsageSentences::tr(
                     "etcd reuses them for new writes. Defragmentation returns them to the file system.")
               : UsageSentences::tr("The member does not report its DB size in use.");
}

QString usageRowName(const UsageRow &row, const QByteArray &parent)
{
    const auto count = int(std::min<qint64>(row.count, std::numeric_limits<int>::max()));
    switch (row.kind) {
    case UsageRow::Kind::Root:
        return UsageSentences::tr("All keys");
    case UsageRow::Kind::Ungrouped:
        return ungroupedName(row);
    case UsageRow::Kind::MoreFolders:
        return count > 0 ? UsageSentences::tr("%Ln more folder(s)", nullptr, count)
                         : UsageSentences::tr("more folders");
    case UsageRow::Kind::MoreKeys:
        return count > 0 ? UsageSentences::tr("%Ln more key(s)", nullptr, count)
                         : UsageSentences::tr("more keys");
    case UsageRow::Kind::MoreGroups:
        return count > 0 ? UsageSentences::tr("%Ln more group(s)", nullptr, count)
                         : UsageSentences::tr("more groups");
    case UsageRow::Kind::Folder:
    case UsageRow::Kind::Key:
    case UsageRow::Kind::Group:
        break;
    }
    if (row.name.isEmpty())
        return UsageSentences::tr("(empty)");
    // A key can have exactly the name of its folder. Show it in full then, rather than an empty name.
    const bool isInside = row.name.size() > parent.size() && row.name.startsWith(parent);
    return printable(isInside ? row.name.sliced(parent.size()) : row.name);
}

QString compactionSentence(const UsageReport &report, qint64 revision)
{
    const qint64 gain = report.compactionGain(revision);
    if (report.isPartial)
        return UsageSentences::tr(
                   "A compaction to revision %1 frees about %2 of the counted keys, and an unknown "
                   "amount of the others.")
            .arg(formatNumber(revision), formatSize(gain));
    if (const qint64 doubt = significantUnexplainedBytes(report); doubt > 0 && gain > 0) {
        const double share = std::min(1.0, double(revision - report.oldest.value) /
                                               double(report.at.value - report.oldest.value));
        return UsageSentences::tr("A compaction to revision %1 frees between %2 and %3 inside the file.")
            .arg(formatNumber(revision),
                 formatSize(std::max<qint64>(0, gain - qint64(share * double(doubt)))), formatSize(gain));
    }
    if (gain > 0)
        return UsageSentences::tr("A compaction to revision %1 frees about %2 inside the file.")
            .arg(formatNumber(revision), formatSize(gain));
    return (report.isExact
                ? UsageSentences::tr("A compaction to revision %1 frees nothing.")
                : UsageSentences::tr("The estimate finds nothing that a compaction to revision %1 frees."))
        .arg(formatNumber(revision));
}

QString defragmentationSentence(qint64 gain)
{
    return gain > 0
               ? UsageSentences::tr("A defragmentation shrinks the file by about %1.").arg(formatSize(gain))
               : UsageSentences::tr("A defragmentation alone does not shrink the file.");
}

QString defragmentationSentence(const UsageReport &report, qint64 revision)
{
    const std::optional<qint64> alone = report.sizeAfterDefragmenting();
    if (!alone)
        return UsageSentences::tr("What a defragmentation frees is unknown.");
    const qint64 gain = report.fileBytes - *alone;
    const qint64 doubt = significantUnexplainedBytes(report);
    QString text = doubt > 0 ? UsageSentences::tr("A defragmentation shrinks the file by between %1 and %2.")
                                   .arg(formatSize(gain), formatSize(gain + doubt))
                             : defragmentationSentence(gain);
    const qint64 both =
        report.sizeAfterDefragmenting(revision > 0 ? revision : report.at.value).value_or(*alone);
    if (!report.isPartial && both < *alone && formatSize(both) != formatSize(*alone))
        text += u' ' + UsageSentences::tr("Compact first, and it shrinks to about %1.").arg(formatSize(both));
    return text;
}

QString leaseUsageSentence(const UsageReport &report)
{
    if (report.leaseBytes == 0)
        return {};
    const int count = int(report.leases.value_or(0));
    return (report.isExact ? UsageSentences::tr("The overhead includes %1 for %Ln lease(s).", nullptr, count)
                           : UsageSentences::tr("The overhead includes an estimated %1 for %Ln lease(s).",
                                                nullptr, count))
        .arg(formatSize(report.leaseBytes));
}

QString partialUsageSentence(const UsageReport &report, const QString &user)
{
    if (!report.isPartial)
        return {};
    if (report.isNamespaced && report.ranges.covers(KeyRange::all()))
        return UsageSentences::tr(
            "Only keys that the gRPC proxy shows are counted. The file may hold other namespaces too.");
    if (user.isEmpty())
        return UsageSentences::tr("Only keys with the chosen prefixes are counted.");
    return UsageSentences::tr("Only keys that %1 may read are counted.").arg(printable(user.toUtf8()));
}

QString surveyFailureSentence(const UsageSurvey &survey)
{
    if (const auto &error = survey.error()) {
        if (error->kind == ErrorKind::PermissionDenied && survey.step() != UsageSurvey::Step::Estimating)
            return UsageSentences::tr("Measuring exactly requires the root role. An estimate does not.");
        return errorText(*error);
    }
    const auto &fault = survey.fault();
    if (!fault)
        return {};
    using enum SnapshotFault::Kind;
    if (fault->kind == NoSpace)
        return lackOfDiskSpaceSentence(fault->neededBytes, fault->freeBytes, fault->detail);
    if (fault->kind == NotUnpacked)
        return UsageSentences::tr("The snapshot cannot be written to %1. Set TMPDIR to another folder.",
                                  "a folder and why")
            .arg(fault->detail);
    if (fault->kind == Unreadable)
        return UsageSentences::tr("The snapshot cannot be read: %1.").arg(fault->detail);
    if (fault->kind == Changed)
        return UsageSentences::tr("The file changed while it was read. Open it again.");
    return UsageSentences::tr("The snapshot is damaged or incomplete, so it cannot be measured.");
}

QString lackOfDiskSpaceSentence(qint64 neededBytes, qint64 freeBytes, const QString &folder)
{
    const QString lack =
        neededBytes > 0
            ? UsageSentences::tr("The snapshot of %1 needs more space than the %2 that are free in %3.")
                  .arg(formatSize(neededBytes), formatSize(freeBytes), folder)
            : UsageSentences::tr("The snapshot needs more space than the %1 that are free in %2.")
                  .arg(formatSize(freeBytes), folder);
    return lack + u' ' + UsageSentences::tr("Free some space, or set TMPDIR to a folder on a larger disk.");
}

QString perSecondText(double rate)
{
    if (rate > 0 && rate < 0.05)
        return QStringLiteral("< ") + QLocale().toString(0.1, 'f', 1);
    return rate < 99.95 ? QLocale().toString(rate, 'f', 1) : formatNumber(std::llround(rate));
}

QString byteRateText(double rate)
{
    return rate > 0 && rate < 0.5 ? QStringLiteral("< ") + formatSize(1) : formatSize(std::llround(rate));
}

QString percentText(double share)
{
    const qint64 percent = qRound64(share * 100);
    return percent == 0 && share > 0 ? UsageSentences::tr("less than 1 %")
                                     : UsageSentences::tr("%1 %").arg(formatNumber(percent));
}

} // namespace etcdscope
