// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/requestwrites.h"
#include "core/client/snapshot/storedversion.h"
#include "core/client/snapshot/versionlog.h"

#include <optional>
#include <utility>

namespace etcdscope {

struct SnapshotContents;

/// Answers questions about past revisions from the versions in a database. An intact database has every
/// version above its compaction revision. Below that revision, or after damage, the stored versions are
/// correct, but a missing version proves nothing. Not thread-safe.
class DatabaseHistory final
{
public:
    using Branch = RequestOutcome::Branch;

    struct State
    {
        bool isKnown = false;
        std::optional<StoredVersion> version = {}; ///< empty = the key did not exist, or that is not known
    };

    explicit DatabaseHistory(const SnapshotContents &contents);

    /// False if bytes of the database were corrupted, not just lost. Such a database proves nothing.
    [[nodiscard]] bool isFreeOfCorruptBytes() const { return !m_isGarbled; }
    [[nodiscard]] bool isIntact() const { return m_isIntact; }
    [[nodiscard]] bool hasAllVersionsOf(qint64 revision) const;
    /// The numbers of the stored versions of this revision, as a half-open range.
    [[nodiscard]] std::pair<VersionNumber, VersionNumber> versionsOf(qint64 revision) const;
    /// The key's newest stored put or deletion at or before `revision`.
    [[nodiscard]] std::optional<StoredVersion> newest(const QByteArray &key, qint64 revision) const;
    /// The result is known only if the key had the same state at every revision within `at`.
    [[nodiscard]] State stateOf(const QByteArray &key, const RevisionBounds &at) const;
    /// Empty if the file cannot be read, or has changed.
    [[nodiscard]] std::optional<QByteArray> valueOf(const StoredVersion &version) const;

    // The may…() functions return false only if the database proves that the answer is no.
    [[nodiscard]] bool mayHaveWritten(const RequestWrites::Write &write, const StoredVersion &version) const;
    [[nodiscard]] bool mayTakeBranch(const RequestWrites &row, Branch branch,
                                     const RevisionBounds &before) const;
    [[nodiscard]] bool mayHaveCreatedRevision(const RequestWrites &row, Branch branch, qint64 revision) const;
    [[nodiscard]] bool mayHaveCreatedRevision(const RequestWrites &row, qint64 revision) const;

    /// Whether this branch of the request is certain to change a key, provided that etcd does not reject it.
    [[nodiscard]] bool wouldWrite(const RequestWrites &row, Branch branch,
                                  const RevisionBounds &before) const;

private:
    [[nodiscard]] std::optional<bool> evaluateComparison(const LoggedRequest::Comparison &comparison,
                                                         const RevisionBounds &at) const;
    [[nodiscard]] bool mayHaveRevoked(qint64 lease, qint64 revision) const;

    const SnapshotContents &m_contents;
    const qint64 m_compacted;
    const qint64 m_newest;
    bool m_isIntact = true;
    mutable VersionNumber m_lastFound = 0; // the start of versionsOf()'s last result, which it tries first
    bool m_isGarbled = false;
};

} // namespace etcdscope
