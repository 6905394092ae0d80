// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <deque>
#include <vector>

namespace etcdscope {

/// Part of a batch, sorted by key in byte order. If a key was changed several times, only the last change is
/// kept.
class KeyChanges final
{
    Q_DISABLE_COPY_MOVE(KeyChanges)

public:
    struct Change
    {
        QByteArrayView key; ///< for an explicit directory, it ends with the separator
        const EntryBatch::Item *item = nullptr;
        qsizetype common = 0; ///< how many bytes it shares with the previous key

        [[nodiscard]] bool isDirectory() const { return item->kind == Entry::Kind::Directory; }
    };

    /// The batch is borrowed. Keys that are too long for a row are left out, and so is the root directory.
    KeyChanges(const EntryBatch &batch, qsizetype first, qsizetype last, char separator);

    [[nodiscard]] const std::vector<Change> &all() const { return m_all; }
    /// Splits all() into writes and deletions.
    void separate(std::vector<Change> *puts, std::vector<Change> *deletes) const;

private:
    void sort();

    std::vector<Change> m_all;
    std::deque<QByteArray> m_completed; ///< keys of directories that came without the separator at their end
};

} // namespace etcdscope
