// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/revisionchanges.h"

#include "core/analysis/timeline/foldertally.h"
#include "core/values/kubernetes/knownkeys.h"
#include "core/values/kubernetes/resourcepath.h"

#include <algorithm>
#include <cstddef>
#include <optional>

namespace etcdscope {

namespace {

constexpr qsizetype maxDeletedNamespaces = 20; // per revision, so that one deletion cannot flood the timeline

/// Whether `key` is that of a Kubernetes Namespace. A deletion has no value that could confirm it. So under
/// an unusual prefix, the index must also have the Namespace kube-system.
bool isKubernetesNamespace(QByteArrayView key, const KeyIndex &index)
{
    if (!key.contains(namespaceObjectFolder))
        return false;
    const std::optional<ResourcePath> path = ResourcePath::guessed(key);
    return path && path->kind() == QByteArrayView("Namespace") &&
           (usualApiServerPrefixes().contains(path->prefix.toByteArray()) ||
            index.find(path->folderKey().append("kube-system")));
}

} // namespace

void RevisionChanges::setTimesFrom(const RevisionClock &clock)
{
    constexpr qint64 maxDelay = 3'000;
    constexpr qint64 maxUncertainty = 45'000; // ms; less exact times are late. v2 is sampled every 30 s
    if (const std::optional<RevisionClock::Times> known = clock.timeOf(revision)) {
        times = {std::min(known->earliest, arrived), std::min(known->latest, arrived)};
        isLate = isLate || arrived - times.latest > maxDelay || arrived - times.earliest > maxUncertainty;
    } else if (!isLate) {
        times = {arrived, arrived};
    }
}

RevisionQueue::RevisionQueue(KeyIndex &index)
    : m_index(index)
{
    m_index.addListener(*this);
}

RevisionQueue::~RevisionQueue()
{
    m_index.removeListener(*this);
}

void RevisionQueue::keyChanged(const Change &change)
{
    constexpr size_t maxRevisions = 4'096; // caps m_removed; more than arrive between two add() calls
    if (!change.isGone)
        return;
    Removed &removed = m_removed[change.revision];
    removed.lease = removed.keys++ == 0 || removed.lease == change.leaseBefore ? change.leaseBefore : 0;
    if (m_removed.size() > maxRevisions)
        m_removed.erase(m_removed.begin());
}

void RevisionQueue::add(const WatchedChanges &changes, qint64 now, bool isLate)
{
    const char separator = m_index.separator();
    for (qsizetype i = changes.begin; i < changes.end; ++i) {
        const EntryBatch::Item &item = changes.batch->at(i);
        if (item.isPrevious)
            continue;
        const QByteArrayView key = changes.batch->key(i);
        const bool isFirst = m_pending.empty() || m_pending.back().revision != item.modRevision;
        if (isFirst) {
            m_pending.push_back({.revision = item.modRevision,
                                 .folder = folderOfKey(key, separator).toByteArray(),
                                 .isLate = isLate || item.modRevision <= changes.caughtUpTo.value});
        }
        RevisionChanges &sum = m_pending.back();
        sum.arrived = now;
        if (!key.startsWith(sum.folder))
            sum.folder = sharedFolder(sum.folder, key, separator);
        if (!item.isDelete) {
            ++sum.puts;
            sum.bytes += qint64(item.valueSize) + item.cutBytes;
            sum.lease = 0;
            continue;
        }
        if (sum.deletedNamespaces.size() < maxDeletedNamespaces && isKubernetesNamespace(key, m_index))
            sum.deletedNamespaces += key.toByteArray();
        const auto found = m_removed.find(item.modRevision);
        const Removed removed = found == m_removed.end() ? Removed() : found->second;
        sum.deletes += item.kind == Entry::Kind::Directory ? removed.keys : 1;
        sum.lease = isFirst || sum.lease == removed.lease ? removed.lease : 0;
    }
    m_removed.clear();
}

} // namespace etcdscope
