// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usageculprit.h"
#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/usagesurvey.h"

#include <QByteArray>
#include <QString>

#include <optional>

namespace etcdscope {

// Translated plain text about database usage, for the GUI and CLI. Control characters in names are escaped.

/// A sentence in three parts, so that a page can make a link of the name in the middle.
struct CulpritSentence
{
    QString before = {}; ///< "Old revisions of the ConfigMap "
    QString name = {};   ///< "monitoring/operator-state"; empty = the sentence names nothing
    QString after = {};  ///< " fill 74 % of the database."

    [[nodiscard]] QString text() const { return before + name + after; }
};

/// Says what takes the most space. `quota` is in bytes; 0 = not known. For an estimate, it says "about".
[[nodiscard]] CulpritSentence culpritSentence(const UsageReport &report, const UsageCulprit &culprit,
                                              qint64 quota);

enum class UsagePart { Current, Old, Deleted, Overhead, Free };

[[nodiscard]] QString usagePartName(UsagePart part); ///< "Old revisions"
/// std::nullopt = not known.
[[nodiscard]] std::optional<qint64> usagePartBytes(const UsageReport &report, UsagePart part);
/// Explains what the part contains. For an estimate, it adds what the estimate may have missed.
[[nodiscard]] QString usagePartExplanation(const UsageReport &report, UsagePart part);
/// Says how much of the overhead is due to leases. Empty if that is 0, or if leases were not counted.
[[nodiscard]] QString leaseUsageSentence(const UsageReport &report);

/// The row's name with the prefix `parent` removed, or a label such as "45 more keys" for a summary row.
[[nodiscard]] QString usageRowName(const UsageRow &row, const QByteArray &parent = {});
/// "A compaction to revision 57 frees about 1,390 MiB inside the file."
[[nodiscard]] QString compactionSentence(const UsageReport &report, qint64 revision);
/// "A defragmentation shrinks the file by about 46 MiB."
[[nodiscard]] QString defragmentationSentence(qint64 gain);
/// Like the overload above, but may add "Compact first, and it shrinks to about 150 MiB." That sentence
/// assumes a compaction to `revision`; 0 = the newest revision.
[[nodiscard]] QString defragmentationSentence(const UsageReport &report, qint64 revision = 0);
/// "Only keys that alice may read are counted." Empty unless the report is partial. `user` is empty if the
/// connection's prefixes are the cause.
[[nodiscard]] QString partialUsageSentence(const UsageReport &report, const QString &user);
/// Says why a usage analysis failed, and what the user can do. Empty if it did not fail.
[[nodiscard]] QString surveyFailureSentence(const UsageSurvey &survey);
/// Says that `folder` has too little free space for a snapshot. `neededBytes` <= 0 means an unknown size.
[[nodiscard]] QString lackOfDiskSpaceSentence(qint64 neededBytes, qint64 freeBytes, const QString &folder);
/// "1,204", "2.5" or "< 0.1". Neither function adds "/s".
[[nodiscard]] QString perSecondText(double rate);
[[nodiscard]] QString byteRateText(double rate);
/// "74 %", or "less than 1 %". `share` is from 0 to 1.
[[nodiscard]] QString percentText(double share);

} // namespace etcdscope
