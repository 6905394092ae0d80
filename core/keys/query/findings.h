// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/matcherpool.h"
#include "core/keys/query/queryplan.h"
#include "core/store/keyrange.h"

#include <QByteArray>
#include <QByteArrayView>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Returns bytes that sort as the cell should: numbers by their value, then texts without regard to case.
/// Empty if the cell has no text.
[[nodiscard]] QByteArray sortKeyOf(const QueryCell &cell);

/// A compact list of keys that match, or that no longer match. All keys share one byte buffer.
class Findings final
{
public:
    struct Item
    {
        qint64 modRevision = 0;
        qint32 valueSize = -1; ///< -1 = not read
        bool isMatch = false;
        bool hasGroup = false;
        bool isGroupNumber = false;
        quint32 offset = 0;
        quint32 keySize = 0;
        quint16 orderSize = 0;
        quint16 groupSize = 0;
        std::optional<QueryVerdict> groupObstacle = {}; ///< see QueryCell::obstacle
    };

    /// Fills in the offset and the sizes of `item`. `order` is from sortKeyOf().
    void append(Item item, QByteArrayView key, QByteArrayView order = {}, QByteArrayView group = {});

    [[nodiscard]] const std::vector<Item> &items() const { return m_items; }
    [[nodiscard]] QByteArrayView key(const Item &item) const
    {
        return {m_bytes.data() + item.offset, qsizetype(item.keySize)};
    }
    [[nodiscard]] QByteArrayView sortKey(const Item &item) const
    {
        return {key(item).end(), qsizetype(item.orderSize)};
    }
    [[nodiscard]] QByteArrayView group(const Item &item) const
    {
        return {sortKey(item).end(), qsizetype(item.groupSize)};
    }

private:
    std::vector<Item> m_items;
    std::vector<char> m_bytes;
};

struct Judging
{
    qsizetype first = 0;      ///< the index in the batch at which to start
    bool mayReadMore = false; ///< the batch comes from the index, so missing data can be read from the store
    bool isByName = false; ///< the keys were listed by name, not by range; report those that do not match too
};

/// The result of matching a part of a batch on a worker.
struct Judged
{
    std::shared_ptr<const Findings> findings = {};
    QueryTally tally = {};
    std::vector<KeyRange> toRead = {};  ///< keys to read from the store; one range each if Judging::isByName
    std::vector<QByteArray> timed = {}; ///< keys that expire, if the plan has @ttl
    qsizetype next = 0;                 ///< the index of the first key that was not processed
};

/// Matches keys for about 30 ms and then returns, so that a slow regex does not block a worker for long.
[[nodiscard]] Judged matchBatchSlice(const MatcherPool::Turn &turn, const QueryPlan &plan,
                                     const Judging &how);

} // namespace etcdscope
