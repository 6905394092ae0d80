// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/knowncluster.h"
#include "core/analysis/timeline/timeline.h"
#include "core/base/result.h"
#include "core/keys/feed/revisionclock.h"
#include "core/keys/index/keyindex.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

/// A revision and the newest change seen by then. isSameHistory() uses them to detect a later restore.
struct HistoryWitness
{
    quint64 clusterId = 0;
    qint64 revision = 0; ///< the revision that the store had reached; 0 = nothing was recorded
    qint64 seenAt = 0;   ///< in milliseconds since 1970
    KeyIndex::NewestChange change = {};
};

/// The contents of a saved timeline file. A plain value; its functions may run on any thread.
struct SavedTimeline
{
    static constexpr qint64 maxBytes = 64 * 1024 * 1024;
    /// Whether the saved revisions are v3 revisions or v2 indexes, which are unrelated even in one cluster.
    enum class Counter { Unknown, V3Revision, V2Index };

    TimelineContents contents = {};
    KnownCluster cluster = {};
    HistoryWitness witness = {}; ///< identifies the history that `marks` and the events' revisions belong to
    std::vector<RevisionClock::Mark> marks = {};
    qint64 savedAt = 0;                 ///< in milliseconds since 1970
    Counter counter = Counter::Unknown; ///< Unknown if the file format is older than version 6

    [[nodiscard]] QByteArray toBytes() const;
    /// Fails with ErrorKind::Unsupported for the file of a newer release, and with Local for a damaged one.
    [[nodiscard]] static Result<SavedTimeline> fromBytes(const QByteArray &bytes);
};

} // namespace etcdscope
