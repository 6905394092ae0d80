// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/recovery.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace etcdscope {

struct MemberFiles;
struct SnapshotFacts;

/// Plain sentences about a database that was salvaged, or on which requests of the log were applied.
class LossText final
{
    Q_DECLARE_TR_FUNCTIONS(LossText)

public:
    /// For example, "The database is damaged." `member` is null for a snapshot. With a member, the text can
    /// also say that the database is missing or was recovered from the WAL.
    [[nodiscard]] static QString headline(const DatabaseLoss &loss, const MemberFiles *member = nullptr);
    /// For a file that ends before its last page.
    [[nodiscard]] static QString lostChecksum();
    /// For a file that hasCutChecksum().
    [[nodiscard]] static QString cutChecksum();
    /// For a file with bytesAfterChecksum(). Empty for 0.
    [[nodiscard]] static QString extraBytes(qint64 count);
    /// The note for a member's database that was opened alone, without its WAL.
    [[nodiscard]] static QString logBeside();
    /// Says whether the certain or the uncertain keys are shown, how many, and how many are hidden.
    [[nodiscard]] static QString shownKeys(const DatabaseLoss &loss);
    /// What "certain" and "uncertain" mean here, and that a key may be missing altogether.
    [[nodiscard]] static QString meaning(const DatabaseLoss &loss);
    /// One sentence for each thing that is lost: bytes, pages, revisions, users, leases.
    [[nodiscard]] static QStringList details(const DatabaseLoss &loss);
    /// Which requests of the log were applied in memory. Empty if none were.
    [[nodiscard]] static QString applied(const SnapshotFacts &facts);

    /// Joins headline(), shownKeys() and applied(), for a message bar or a subcommand's stderr. Empty for an
    /// intact database to which no WAL requests were applied.
    [[nodiscard]] static QString summary(const SnapshotFacts &facts, const MemberFiles *member = nullptr);
};

} // namespace etcdscope
