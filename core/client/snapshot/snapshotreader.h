// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotcontents.h"
#include "core/store/keystore.h"

namespace etcdscope {

/// Answers requests from a snapshot as etcd would. Its functions may wait for the disk, so a worker makes a
/// reader for each piece of work. They fail with ErrorKind::Unreadable once the file has changed.
class SnapshotReader final
{
public:
    /// The versions that answer a ListQuery, in the requested order.
    struct Selection
    {
        std::vector<VersionNumber> numbers;
        qint64 total = 0;  ///< as Listing::total()
        bool more = false; ///< as Listing::more()
    };

    /// `contents` are borrowed.
    explicit SnapshotReader(const SnapshotContents &contents);

    /// Compacted for a position that the file does not have.
    [[nodiscard]] Result<Selection> select(const ListQuery &query) const;
    /// Appends the first of these versions to `batch`: at least one, and as many as are worth a turn of the
    /// event loop.
    [[nodiscard]] Result<void> fill(EntryBatch &batch, std::span<const VersionNumber> numbers, bool keysOnly);
    /// Appends the changes of some whole revisions to `batch`, from the version `next` on. Returns the
    /// version to go on with.
    [[nodiscard]] Result<VersionNumber> replay(EntryBatch &batch, const WatchQuery &query,
                                               VersionNumber next);
    /// Precondition: the transaction does not mutate. TooLarge if its answer would exceed 256 MiB.
    [[nodiscard]] Result<TransactionResult> run(const Transaction &transaction);

private:
    [[nodiscard]] bool append(EntryBatch &batch, VersionNumber number, qint64 valueBytes,
                              bool isPrevious = false);
    [[nodiscard]] Result<bool> holds(const Condition &condition);
    [[nodiscard]] Result<StepResult> read(const ReadStep &step);
    [[nodiscard]] Result<StepResult> runNested(const Transaction &transaction);
    [[nodiscard]] Error failure() const;

    const SnapshotContents &m_contents;
    FileWindow m_window;
    qint64 m_answerBytes = 0; // of a transaction
};

} // namespace etcdscope
