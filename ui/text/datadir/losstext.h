// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/recovery.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace etcdscope {

struct MemberFiles;
struct SnapshotFacts;

/// Plain sentences about a damaged database that was salvaged, or one to which WAL requests were applied.
class LossText final
{
    Q_DECLARE_TR_FUNCTIONS(LossText)

public:
    /// For example, "The database is damaged." `member` is null for a snapshot. With a member, the text can
    /// also say that the database is missing or was recovered from the WAL.
    [[nodiscard]] static QString headline(const DatabaseLoss &loss, const MemberFiles *member = nullptr);
    /// Says that the snapshot file is truncated, so that any checksum at its end is lost.
    [[nodiscard]] static QString lostChecksum();
    /// Says that the checksum itself is truncated, so that the snapshot could not be verified.
    [[nodiscard]] static QString cutChecksum();
    /// Says that `count` unexpected bytes follow the snapshot's checksum. Empty for 0.
    [[nodiscard]] static QString extraBytes(qint64 count);
    /// The note for a member's database that was opened alone, without its WAL.
    [[nodiscard]] static QString logBeside();
    /// Says whether the certain or the uncertain keys are shown, how many, and how many are hidden.
    [[nodiscard]] static QString shownKeys(const DatabaseLoss &loss);
    /// Explains what certain and uncertain keys of a damaged database are, and that keys may be missing.
    [[nodiscard]] static QString keyCertaintyExplanation(const DatabaseLoss &loss);
    /// One sentence for each thing that is lost: bytes, pages, revisions, users, leases.
    [[nodiscard]] static QStringList details(const DatabaseLoss &loss);
    /// Says how many WAL requests were applied in memory. Empty if none were.
    [[nodiscard]] static QString appliedWalRequestsNote(const SnapshotFacts &facts);

    /// Joins headline(), shownKeys() and appliedWalRequestsNote(), for a message bar or a subcommand's
    /// stderr. Empty for an intact database to which no WAL requests were applied.
    [[nodiscard]] static QString summary(const SnapshotFacts &facts, const MemberFiles *member = nullptr);
};

} // namespace etcdscope
