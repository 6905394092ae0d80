// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <deque>
#include <optional>

namespace etcdscope {

/// The last changes that a session saw, with the time at which it saw them. etcd itself keeps no times. Of a
/// large batch, only the end is kept.
class SeenChanges
{
public:
    struct Change
    {
        qint64 revision = 0;
        qint64 time = 0; ///< milliseconds since 1970
        QByteArray key = {};
        EntryBatch::Item item = {};
        std::optional<QByteArray> value = {}; ///< only a short one, and only from a store without versions

        /// Becomes change `i` of the batch. The key keeps its memory.
        void assign(const EntryBatch &batch, qsizetype i, qint64 seenAt);
    };

    void add(const EntryBatch &batch);
    void clear() { m_changes.clear(); }
    /// Oldest first.
    [[nodiscard]] const std::deque<Change> &all() const { return m_changes; }

private:
    std::deque<Change> m_changes;
};

} // namespace etcdscope
