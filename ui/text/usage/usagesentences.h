// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/usage/usageculprit.h"
#include "core/usage/usagereport.h"
#include "core/usage/usagesurvey.h"

#include <QByteArray>
#include <QString>

#include <optional>

namespace etcdscope {

// What the window and the verbs say about space, as translated plain text. Nothing here needs a widget or a
// display. Control characters in names are escaped.

/// A sentence in three parts, so that a page can make a link of the name in the middle.
struct CulpritSentence
{
    QString before = {}; ///< "Old revisions of the ConfigMap "
    QString name = {};   ///< "monitoring/operator-state"; empty = the sentence names nothing
    QString after = {};  ///< " fill 74 % of the database."

    [[nodiscard]] QString text() const { return before + name + after; }
};

/// `quota` is in bytes; 0 = not known. An estimate says "about".
[[nodiscard]] CulpritSentence culpritSentence(const UsageReport &report, const UsageCulprit &culprit,
                                              qint64 quota);

enum class UsagePart { Current, Old, Deleted, Overhead, Free };

[[nodiscard]] QString usagePartName(UsagePart part); ///< "Old revisions"
/// std::nullopt = not known.
[[nodiscard]] std::optional<qint64> usagePartBytes(const UsageReport &report, UsagePart part);
/// What belongs to the part, and what an estimate cannot know of it.
[[nodiscard]] QString usagePartExplanation(const UsageReport &report, UsagePart part);
/// What the leases take of the overhead. Empty if they take nothing, or are not counted.
[[nodiscard]] QString leaseUsageSentence(const UsageReport &report);

/// "45 more keys", "not known", or the name without `parent`, which is a prefix of it or empty.
[[nodiscard]] QString usageRowName(const UsageRow &row, const QByteArray &parent = {});
/// "A compaction to revision 57 frees about 1,390 MiB inside the file."
[[nodiscard]] QString compactionSentence(const UsageReport &report, qint64 revision);
/// "A defragmentation shrinks the file by about 46 MiB."
[[nodiscard]] QString defragmentationSentence(qint64 gain);
/// The same with "Compact first, and it shrinks to about 150 MiB." That compaction is to `revision`; 0 = the
/// newest.
[[nodiscard]] QString defragmentationSentence(const UsageReport &report, qint64 revision = 0);
/// "Only keys that alice may read are counted." Empty unless the report is partial. `user` is empty if the
/// connection's prefixes are the cause.
[[nodiscard]] QString partialUsageSentence(const UsageReport &report, const QString &user);
/// Why a survey has failed, and what helps.
[[nodiscard]] QString surveyFailureSentence(const UsageSurvey &survey);
/// A snapshot does not fit into the folder, and what helps. `neededBytes` is 0 or less if it is not known.
[[nodiscard]] QString lackOfRoomSentence(qint64 neededBytes, qint64 freeBytes, const QString &folder);
/// "74 %", or "less than 1 %". `share` is from 0 to 1.
[[nodiscard]] QString percentText(double share);

} // namespace etcdscope
