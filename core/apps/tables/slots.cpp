// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/slots.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/store/readsteps.h"
#include "core/values/preferences/preferences.h"

#include <QMap>

#include <algorithm>
#include <map>
#include <set>
#include <vector>

namespace etcdscope {

namespace {

constexpr qsizetype slotSize = 2;
constexpr size_t indexSamples = 8;

using Entries = std::vector<Entry>;

struct IndexCandidate
{
    TableIndex index;
    Entries samples;
};

/// Three of four are enough, because an index may have rows that lead nowhere.
bool areMost(qsizetype count, size_t all)
{
    return count > 0 && 4 * size_t(count) >= 3 * all;
}

std::vector<IndexCandidate> candidatesOf(const KeyIndex &index, const Entries &samples)
{
    std::map<QByteArray, Entries> bySlot;
    for (const Entry &sample : samples)
        bySlot[slotOf(sample.key)].push_back(sample);
    std::vector<IndexCandidate> found;
    for (const auto &one : bySlot) {
        for (const auto &other : bySlot) {
            const auto leads = [&](const Entry &row) {
                return row.value.size() <= 256 && index.find(QByteArray(other.first + row.value));
            };
            if (one.first != other.first && (leads(one.second.front()) || leads(one.second.back())) &&
                areMost(std::ranges::count_if(one.second, leads), one.second.size()))
                found.push_back({{one.first, other.first}, one.second});
        }
    }
    return found;
}

TableIndex withIndexedField(const IndexCandidate &candidate, const Entries &rows, const FormatRules &rules)
{
    TableIndex index = candidate.index;
    std::vector<std::pair<QByteArray, Datum>> pairs; // the key in the index, and the row that it leads to
    for (const Entry &sample : candidate.samples) {
        if (const auto row = std::ranges::find(rows, QByteArray(index.table + sample.value), &Entry::key);
            row != rows.end())
            pairs.emplace_back(sample.key, TableLayout{.rules = rules}.decode(row->key, row->value).datum);
    }
    QList<TableIndex> fitting;
    for (const FieldPath &path : pairs.empty() ? QList<FieldPath>() : fieldsOf(pairs[0].second)) {
        for (const ScalarType type :
             {ScalarType::String, ScalarType::Oid, ScalarType::Uuid, ScalarType::Timestamp}) {
            index.field = path;
            index.type = type;
            if (areMost(
                    std::ranges::count_if(
                        pairs, [&index](const auto &pair) { return index.keyOf(pair.second) == pair.first; }),
                    pairs.size())) {
                fitting += index;
                break;
            }
        }
    }
    return fitting.size() == 1 ? fitting[0] : candidate.index; // of two equal fields, either may be meant
}

/// Small OIDs are keys of many tables. A field that fits says which table is meant.
QList<TableIndex> indexesOf(const std::vector<IndexCandidate> &candidates, const Entries &rows,
                            const FormatRules &rules)
{
    QMap<QByteArray, TableIndex> bySlot;
    for (const IndexCandidate &candidate : candidates) {
        const TableIndex index = withIndexedField(candidate, rows, rules);
        if (!bySlot.contains(index.slot) || (index.field && !bySlot[index.slot].field))
            bySlot[index.slot] = index;
    }
    return bySlot.values();
}

} // namespace

QByteArray slotOf(QByteArrayView key)
{
    return key.size() >= slotSize && uchar(key[0]) < ' ' ? key.first(slotSize).toByteArray() : QByteArray();
}

int slotNumber(const QByteArray &slot)
{
    return uchar(slot[0]) << 8 | uchar(slot[1]);
}

QByteArrayList slotsOf(const KeyIndex &index)
{
    QByteArrayList found;
    for (int row = 0; row < index.lowerBound(rootDirectory, " ") && found.size() < 200;) {
        const QByteArray slot = slotOf(index.row(rootDirectory, row).label);
        if (!slot.isEmpty())
            found += slot;
        row = slot.isEmpty() ? row + 1 : index.lowerBound(rootDirectory, prefixSuccessor(slot));
    }
    return found;
}

qint64 leastRowsOfSlot(const KeyIndex &index, const QByteArray &slot)
{
    if (const auto directory = index.findDirectory(slot))
        return index.keyCount(*directory);
    return std::max(0, index.lowerBound(rootDirectory, prefixSuccessor(slot)) -
                           index.lowerBound(rootDirectory, slot));
}

QByteArray TableIndex::keyOf(const Datum &value) const
{
    const Datum *found = field ? findField(value, *field) : nullptr;
    if (found && found->hasTag("37"))
        found = &found->items[0];
    if (!found || !found->isScalar() || found->kind == Datum::Kind::Null)
        return {};
    const auto bytes =
        type == ScalarType::String ? found->bytes() : scalarBytes(type, QString::fromStdString(found->text));
    return bytes ? slot + *bytes : QByteArray();
}

Call<QList<TableIndex>> findIndexes(KeySpace &keys)
{
    using Indexes = QList<TableIndex>;
    std::vector<QByteArray> sampled;
    for (const QByteArray &slot : slotsOf(keys.index())) {
        keys.index().visit(
            slot, [&, end = sampled.size() + indexSamples](QByteArrayView key, const KeyIndex::Row &) {
                if (key.startsWith(slot))
                    sampled.push_back(key.toByteArray());
                return key.startsWith(slot) && sampled.size() < end;
            });
    }
    return chained<Indexes>(readKeys(keys.store(), sampled), &keys, [&keys](const Result<Entries> &samples) {
        if (!samples)
            return answered<Indexes>(samples.error());
        const auto candidates = candidatesOf(keys.index(), *samples);
        std::set<QByteArray> targets;
        for (const IndexCandidate &candidate : candidates) {
            for (const Entry &sample : candidate.samples)
                targets.insert(candidate.index.table + sample.value);
        }
        return chained<Indexes>(readKeys(keys.store(), {targets.begin(), targets.end()}), &keys,
                                [&keys, candidates](const Result<Entries> &rows) {
                                    return rows ? onWorker<Indexes>(
                                                      &keys,
                                                      [candidates, rows, rules = keys.preferences().rules()] {
                                                          return indexesOf(candidates, *rows, rules);
                                                      })
                                                : answered<Indexes>(rows.error());
                                });
    });
}

} // namespace etcdscope
