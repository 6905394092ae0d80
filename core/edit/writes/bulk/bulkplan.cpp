// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/bulk/bulkplan.h"

#include <algorithm>
#include <cstring>
#include <ranges>

namespace etcdscope {

namespace {
constexpr qsizetype blockSize = 1024 * 1024;
} // namespace

const char *BulkPlan::Arena::copy(QByteArrayView bytes)
{
    if (m_left < bytes.size()) {
        m_left = std::max(blockSize, bytes.size());
        m_next = m_blocks.emplace_back(new char[size_t(m_left)]).get();
    }
    if (!bytes.isEmpty())
        std::memcpy(m_next, bytes.data(), size_t(bytes.size()));
    const char *const place = m_next;
    m_next += bytes.size();
    m_left -= bytes.size();
    return place;
}

void BulkPlan::Arena::clear()
{
    m_blocks.clear();
    m_next = nullptr;
    m_left = 0;
}

BulkPlan::BulkPlan(BulkScope scope)
    : m_scope(std::move(scope))
{
}

void BulkPlan::append(QByteArrayView key, QByteArrayView value, const EntryBatch::Item &item, quint32 part,
                      bool keepValue)
{
    if (m_size % pieceSize == 0)
        m_pieces.push_back(std::make_unique<Piece>());
    (*m_pieces.back())[m_size % pieceSize] = {.bytes = m_keys.copy(key),
                                              .valueBytes = keepValue ? m_values.copy(value) : nullptr,
                                              .size = quint32(key.size()),
                                              .valueSize = quint32(value.size()),
                                              .part = part,
                                              .kind = item.kind,
                                              .createRevision = item.createRevision,
                                              .modRevision = item.modRevision,
                                              .version = item.version,
                                              .lease = item.lease.stored(),
                                              .expires = item.expires};
    ++m_size;
    m_directories += item.kind == Entry::Kind::Directory ? 1 : 0;
    m_hasValues = m_hasValues && keepValue;
    m_hasUnknownLeases |= !item.lease.isKnown();
    if (item.lease.idIfKnown() != 0)
        ++m_leasedKeys;
}

void BulkPlan::dropValues()
{
    m_hasValues = false; // the pointers stay behind, and value() does not follow them
    m_values.clear();
}

Entry BulkPlan::entry(quint32 i) const
{
    const Key &known = at(i);
    return {.key = key(i).toByteArray(),
            .value = m_hasValues ? value(i).toByteArray() : QByteArray(),
            .kind = known.kind,
            .createRevision = known.createRevision,
            .modRevision = known.modRevision,
            .version = known.version,
            .lease = known.lease,
            .timeToLive = known.expires != 0
                              ? std::optional(std::max<qint64>((known.expires - m_begun) / 1'000, 1))
                              : std::nullopt};
}

quint32 BulkPlan::lowerBound(QByteArrayView wanted, quint32 from) const
{
    const auto numbers = std::views::iota(from, m_size);
    const auto isBefore = [&](quint32 i) { return key(i) < wanted; };
    return from + quint32(std::ranges::partition_point(numbers, isBefore) - numbers.begin());
}

} // namespace etcdscope
