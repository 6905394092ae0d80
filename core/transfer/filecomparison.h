// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/pastchange.h"
#include "core/transfer/sourcediff.h"

#include <QObject>

#include <array>
#include <memory>

namespace etcdscope {

/// Finds what has changed in a key space since a snapshot or a file of keys was written. Only values are
/// compared, and only below the prefix that the file names. Destroying the object cancels its work.
class FileComparison final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FileComparison)

public:
    /// Starts at once. `file` must return the keys of `ranges` in byte order. With `hasAllKeys`, a key that
    /// is missing from the file did not exist when the file was written. Otherwise that is certain only if
    /// the file's header names this cluster and a revision before the key's creation.
    FileComparison(std::unique_ptr<KeySource> file, bool hasAllKeys, KeySpace &present, KeyRanges ranges);
    ~FileComparison() override;

    [[nodiscard]] const KeySource &file() const { return *m_sources[0]; }
    [[nodiscard]] qint64 progress() const { return m_diff.equalKeys() + m_changes.keys.size() + m_leftOut; }
    /// How many keys are missing from the file although they are older than the file and unchanged. They are
    /// not listed as changes.
    [[nodiscard]] qint64 countOfKeysOmittedFromFile() const { return m_leftOut; }
    /// Whether finished() reported an error because of the file. For the cause, see file().failure() and
    /// ImportFacts::hasNoValues.
    [[nodiscard]] bool hasFileFailed() const { return m_hasFileFailed; }

signals:
    /// Emitted once. The error is TooLarge if over 100,000 keys differ, or their values exceed 64 MiB.
    void finished(const etcdscope::Result<etcdscope::PastChanges> &changes);

private:
    void readNext();
    void comparePart(size_t side, const Result<SharedPart> &part);
    void recordChangedKey(const UnequalKey &key);
    [[nodiscard]] Entry entryOf(size_t side, const QByteArray &key) const;

    KeySpace &m_present;
    const KeyRanges m_ranges;
    const bool m_hasAllKeys;
    std::array<std::unique_ptr<KeySource>, 2> m_sources; // 0 = the file, 1 = the current keys
    std::array<SharedPart, 2> m_parts;                   // the part that was last read from each source
    SourceDiff m_diff;
    PastChanges m_changes;
    qint64 m_bytes = 0;
    qint64 m_leftOut = 0;
    bool m_hasFileFailed = false;
    Call<SharedPart> m_reading;
};

} // namespace etcdscope
