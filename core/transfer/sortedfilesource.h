// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keysource.h"

#include <map>

namespace etcdscope {

/// Returns the keys of a file or a folder in byte order, without their TTLs. A first pass finds any error
/// before a key is returned. The second pass streams a sorted file, and sorts any other file in memory.
class SortedFileSource final : public KeySource
{
public:
    struct Counts
    {
        qint64 entries = 0; ///< all keys of the file, including empty directories, as in SourceFacts::keys
        qint64 outside = 0; ///< the keys that were skipped because they are outside the ranges
        QByteArray firstOutside = {};
    };

    /// `prefix` is put before each name. Keys outside of `ranges` are then skipped.
    SortedFileSource(QString path, QByteArray prefix, KeyRanges ranges);

    [[nodiscard]] Call<SharedPart> next() override;
    [[nodiscard]] const Counts &keyCounts() const { return m_counts; } ///< valid after the last part

private:
    [[nodiscard]] SharedPart countOrCollectKeysInRange(const SharedPart &part);

    const QString m_path;
    const QByteArray m_prefix;
    const KeyRanges m_ranges;
    std::unique_ptr<KeySource> m_file;
    std::map<QByteArray, std::pair<SharedPart, qsizetype>> m_held;
    Counts m_counts;
    QByteArray m_lastKey;
    int m_startedPasses = 0;
    int m_finishedPasses = 0;
    bool m_isSorted = true;
};

} // namespace etcdscope
