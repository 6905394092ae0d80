// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/filecomparison.h"

#include "core/edit/writes/keyspace.h"
#include "core/history/revisions/restoring.h"
#include "core/transfer/survey.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace etcdscope {

FileComparison::FileComparison(std::unique_ptr<KeySource> file, bool hasAllKeys, KeySpace &present,
                               KeyRanges ranges)
    : m_present(present)
    , m_ranges(std::move(ranges))
    , m_hasAllKeys(hasAllKeys)
    , m_sources{std::move(file), nullptr}
{
    readNext();
}

FileComparison::~FileComparison() = default;

void FileComparison::readNext()
{
    const std::optional<size_t> side = m_diff.neededSide();
    if (!side) {
        m_changes.now = m_sources[1]->facts().position;
        emit finished(m_changes);
        return;
    }
    // Start reading the current keys only now, because they are limited to the file's prefix, which is not
    // certain until the file's first key has been read.
    if (!m_sources[*side])
        m_sources[1] = KeySource::open(
            {.ranges = m_ranges.within(KeyRange::prefix(file().facts().prefix)).minus(file().facts().unread)},
            &m_present);
    m_reading = m_sources[*side]->next();
    m_reading.then(this, [this, side = *side](const Result<SharedPart> &part) { comparePart(side, part); });
}

void FileComparison::comparePart(size_t side, const Result<SharedPart> &part)
{
    if (!part || file().facts().import.hasNoValues) {
        m_hasFileFailed = side == 0;
        emit finished(part ? Error::local({}) : part.error());
        return;
    }
    m_parts[side] = *part;
    for (const UnequalKey &key : m_diff.add(side, *part))
        recordChangedKey(key);
    if (size_t(m_changes.keys.size()) > mostRestored || m_bytes > Survey::mostBytes)
        emit finished(Error{.kind = ErrorKind::TooLarge});
    else
        readNext();
}

void FileComparison::recordChangedKey(const UnequalKey &key)
{
    std::optional<Entry> then = key.values[0] ? std::optional(entryOf(0, key.key)) : std::nullopt;
    const std::optional<Entry> now = key.values[1] ? std::optional(entryOf(1, key.key)) : std::nullopt;
    const SourceFacts &facts = file().facts();
    const bool isOfThisCluster = facts.position.isValid() && facts.clusterId != 0 &&
                                 facts.clusterId == m_sources[1]->facts().clusterId;
    if (then && now)
        then->lease = now->lease; // ignore the lease, because few file formats store it
    if (then || m_hasAllKeys || (isOfThisCluster && now->createRevision > facts.position.value)) {
        m_changes.keys += *pastChangeOf(then ? &*then : nullptr, now ? &*now : nullptr, LeaseMatch::SameId);
    } else if (!isOfThisCluster || now->modRevision > facts.position.value) {
        m_changes.keys += uncertainChangeOf(key.key, &*now, isOfThisCluster);
    } else {
        ++m_leftOut;
        return;
    }
    m_bytes += (then ? then->value.size() : 0) + (now ? now->value.size() : 0);
}

/// Finds `key` in the last batch read from `side`. It is there, as SourceDiff reports no other keys.
Entry FileComparison::entryOf(size_t side, const QByteArray &key) const
{
    const EntryBatch &keys = m_parts[side]->keys;
    const auto places = std::views::iota(0, int(keys.size()));
    return keys.entry(
        *std::ranges::partition_point(places, [&](int i) { return keys.key(i).compare(key) < 0; }));
}

} // namespace etcdscope
