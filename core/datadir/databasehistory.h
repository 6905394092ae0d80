// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/requestwrites.h"
#include "core/snapshot/storedversion.h"
#include "core/snapshot/versionlog.h"

#include <optional>
#include <utility>

namespace etcdscope {

struct SnapshotContents;

/// What a database proves about its past. Above its compaction an intact database has every version. Below
/// it, and after damage, the versions that it has are true, but a missing one proves nothing. For one thread.
class DatabaseHistory final
{
public:
    using Branch = RequestOutcome::Branch;

    struct State
    {
        bool isKnown = false;
        std::optional<StoredVersion> version = {}; ///< empty = the key did not exist, or that is not known
    };

    /// `contents` are borrowed.
    explicit DatabaseHistory(const SnapshotContents &contents);

    /// False if bytes of the database were changed. Then it proves nothing.
    [[nodiscard]] bool isTrusted() const { return !m_isGarbled; }
    [[nodiscard]] bool isIntact() const { return m_isIntact; }
    /// Whether it has all versions that were written at this revision.
    [[nodiscard]] bool hasAllOf(qint64 revision) const;
    /// The first version that it has of this revision, and the one after the last.
    [[nodiscard]] std::pair<VersionNumber, VersionNumber> versionsOf(qint64 revision) const;
    /// The newest put or deletion of the key that it has, up to this revision.
    [[nodiscard]] std::optional<StoredVersion> newest(const QByteArray &key, qint64 revision) const;
    /// Known only if the key was the same at all these revisions.
    [[nodiscard]] State stateOf(const QByteArray &key, const RevisionBounds &at) const;
    /// Empty if the file cannot be read, or has changed.
    [[nodiscard]] std::optional<QByteArray> valueOf(const StoredVersion &version) const;

    // These say false only where the database proves it.
    [[nodiscard]] bool mayHaveWritten(const RequestWrites::Write &write, const StoredVersion &version) const;
    [[nodiscard]] bool mayTake(const RequestWrites &row, Branch branch, const RevisionBounds &before) const;
    [[nodiscard]] bool mayHaveMade(const RequestWrites &row, Branch branch, qint64 revision) const;
    [[nodiscard]] bool mayHaveMade(const RequestWrites &row, qint64 revision) const;

    /// Whether the branch is known to change a key, unless the request is refused.
    [[nodiscard]] bool wouldWrite(const RequestWrites &row, Branch branch,
                                  const RevisionBounds &before) const;

private:
    [[nodiscard]] std::optional<bool> holds(const LoggedRequest::Comparison &comparison,
                                            const RevisionBounds &at) const;
    [[nodiscard]] bool mayHaveRevoked(qint64 lease, qint64 revision) const;

    const SnapshotContents &m_contents;
    const qint64 m_compacted;
    const qint64 m_newest;
    bool m_isIntact = true;
    mutable VersionNumber m_lastFound = 0; // revisions are mostly asked for in a row
    bool m_isGarbled = false;
};

} // namespace etcdscope
