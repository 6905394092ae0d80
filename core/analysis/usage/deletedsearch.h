// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/history/revisions/historyspan.h"
#include "core/store/entry.h"

#include <QByteArray>

#include <array>
#include <vector>

namespace etcdscope {

struct DeletedFolder
{
    QByteArray prefix = {}; ///< empty = the root
    double keys = 0;
    // Averages for one key.
    double puts = 1;
    double nameSize = 0;
    double valueSize = 0;
    /// The revisions that its puts took. It is less than `puts` if transactions wrote several keys at once.
    double revisions = 1;
    double lifetime = 1; ///< in revisions; a lower bound, measured on one sample key
    // The keys were deleted between these revisions.
    qint64 from = 0;
    qint64 to = 0;
};

/// Counts how many of the current keys already existed at a few past revisions (the probes), for each section
/// of the key space. If etcd counts more keys at a probe, the excess has been deleted since.
class SurvivorCounts final
{
public:
    static constexpr size_t probeCount = 25;

    struct Section
    {
        QByteArray begin; ///< the first key; a section ends where the next one begins
        std::array<qint32, probeCount> survivors = {};
    };

    explicit SurvivorCounts(HistorySpan span);

    /// `batch` holds consecutive keys. Batches may come in any order.
    void add(const EntryBatch &batch);
    /// Call this after the last add(). The sections are in order then, and cover all keys.
    void finish();

    [[nodiscard]] const std::array<qint64, probeCount> &probedRevisions() const
    {
        return m_probes;
    } ///< ascending
    [[nodiscard]] const std::vector<Section> &keySpaceSections() const { return m_sections; }
    [[nodiscard]] qint64 currentKeyCount() const { return m_keys; }
    [[nodiscard]] qint64 newestRevision() const { return m_newest; }

private:
    std::array<qint64, probeCount> m_probes = {};
    std::vector<Section> m_sections;
    qint64 m_keys = 0;
    qint64 m_newest;
};

/// Finds the folders with the most deleted keys, at the probed revision with the most keys that are gone now.
/// It counts keys, and reads a few pages of names and a few values, one request at a time. Requires the right
/// to read all keys. `owner` must not outlive the store.
[[nodiscard]] Call<std::vector<DeletedFolder>> findDeletedKeys(KeyStore &store, SurvivorCounts survivors,
                                                               char separator, QObject *owner);

} // namespace etcdscope
