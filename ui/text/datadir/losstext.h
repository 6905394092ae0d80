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
    /// "The database is damaged." or "The database was cut short." Only `member`, which is null for a
    /// snapshot, can tell that the database is missing.
    [[nodiscard]] static QString headline(const DatabaseLoss &loss, const MemberFiles *member = nullptr);
    /// For a file that ends before its last page.
    [[nodiscard]] static QString lostChecksum();
    /// For a file that hasCutChecksum().
    [[nodiscard]] static QString cutChecksum();
    /// For a file with bytesAfterChecksum(). Empty for 0.
    [[nodiscard]] static QString extraBytes(qint64 count);
    /// For a database that was opened without the log beside it.
    [[nodiscard]] static QString logBeside();
    /// Which kind of keys the store has, how many, and how many of the other kind are left out.
    [[nodiscard]] static QString shownKeys(const DatabaseLoss &loss);
    /// What "certain" and "uncertain" mean here, and that a key may be missing altogether.
    [[nodiscard]] static QString meaning(const DatabaseLoss &loss);
    /// One sentence for each thing that is lost: bytes, pages, revisions, users, leases.
    [[nodiscard]] static QStringList details(const DatabaseLoss &loss);
    /// Which requests of the log were applied in memory. Empty if none were.
    [[nodiscard]] static QString applied(const SnapshotFacts &facts);

    /// headline(), shownKeys() and applied(), as far as they apply: what a bar says, or a verb on stderr.
    /// Empty for an intact database as it is stored.
    [[nodiscard]] static QString summary(const SnapshotFacts &facts, const MemberFiles *member = nullptr);
};

} // namespace etcdscope
