// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/datummerge.h"

#include "core/values/content/compare/merge.h"
#include "core/values/content/notation.h"

#include <QHashFunctions>

#include <algorithm>
#include <limits>
#include <span>
#include <unordered_map>

namespace etcdscope {

namespace {

using MembersByName = std::unordered_map<QByteArray, const Datum *>;

template<class T> T pickSide(MergeSide side, T base, T mine, T theirs)
{
    return side == MergeSide::Base ? base : side == MergeSide::Mine ? mine : theirs;
}

QByteArray uncutLine(const Datum &datum)
{
    return notationLine(datum, std::numeric_limits<int>::max());
}

/// std::nullopt if a name occurs twice.
std::optional<MembersByName> membersByName(const Datum &map)
{
    MembersByName members;
    for (size_t i = 0; i + 1 < map.items.size(); i += 2) {
        if (!members.emplace(uncutLine(map.items[i]), &map.items[i + 1]).second)
            return std::nullopt;
    }
    return members;
}

Datum mergePart(const Datum &base, const Datum &mine, const Datum &theirs, MergeSide preferred, bool &isWhole)
{
    MergedDatum part = mergeDatum(base, mine, theirs, preferred);
    isWhole &= part.isWhole;
    return std::move(part.datum);
}

/// Null = that side has no such member. Returns std::nullopt if the result has none.
std::optional<Datum> mergeMember(const Datum *base, const Datum *mine, const Datum *theirs,
                                 MergeSide preferred, bool &isWhole)
{
    if (base && mine && theirs)
        return mergePart(*base, *mine, *theirs, preferred, isWhole);
    const auto same = [](const Datum *one, const Datum *other) {
        return one && other ? *one == *other : one == other;
    };
    const Datum *taken = same(mine, base) ? theirs : mine;
    if (!same(mine, base) && !same(theirs, base) && !same(mine, theirs)) {
        taken = pickSide(preferred, base, mine, theirs);
        isWhole = false;
    }
    return taken ? std::optional(*taken) : std::nullopt;
}

MergedDatum mergeMaps(const Datum &base, const Datum &mine, const Datum &theirs, MergeSide preferred)
{
    auto inBase = membersByName(base);
    auto inMine = membersByName(mine);
    auto inTheirs = membersByName(theirs);
    if (!inBase || !inMine || !inTheirs)
        return {*pickSide(preferred, &base, &mine, &theirs), false};
    MergedDatum merged{{Datum::Kind::Map}};
    for (const Datum *const side : {&theirs, &mine}) {
        for (size_t i = 0; i + 1 < side->items.size(); i += 2) {
            const QByteArray name = uncutLine(side->items[i]);
            if (side == &mine && (*inTheirs)[name])
                continue;
            if (auto member = mergeMember((*inBase)[name], (*inMine)[name], (*inTheirs)[name], preferred,
                                          merged.isWhole))
                merged.datum.add(side->items[i], std::move(*member));
        }
    }
    return merged;
}

std::span<const Datum> itemsIn(const Datum &list, LineRange range)
{
    return std::span(list.items).subspan(size_t(range.first), size_t(range.count));
}

/// Merges the case that one side has edited maps in a list, and the other has added or removed their
/// neighbours. Returns `other` with the edits, or std::nullopt if this is another case.
std::optional<std::vector<Datum>> withEditedMaps(std::span<const Datum> base, std::span<const Datum> edited,
                                                 std::span<const Datum> other)
{
    constexpr size_t maxItems = 1'000; // the search is quadratic
    if (edited.size() != base.size() || base.size() > maxItems)
        return std::nullopt;
    std::vector<Datum> items(other.begin(), other.end());
    for (size_t i = 0; i < base.size(); ++i) {
        if (edited[i] == base[i])
            continue;
        if (base[i].kind != Datum::Kind::Map || std::ranges::count(base, base[i]) != 1 ||
            std::ranges::count(other, base[i]) != 1 || std::ranges::count(other, edited[i]) != 0)
            return std::nullopt;
        items[size_t(std::ranges::find(other, base[i]) - other.begin())] = edited[i];
    }
    return items;
}

MergedDatum mergeItems(const Datum &base, const Datum &mine, const Datum &theirs, MergeSide preferred)
{
    const auto lines = [](const Datum &list) {
        QByteArray text;
        for (const Datum &item : list.items)
            text += uncutLine(item) + '\n';
        return text;
    };
    const Merge merge = mergeOf(lines(base), lines(mine), lines(theirs));
    if (merge.binary || merge.coarse)
        return {*pickSide(preferred, &base, &mine, &theirs), false};
    MergedDatum merged{{mine.kind, mine.text}};
    std::vector<Datum> &items = merged.datum.items;
    for (const MergeChunk &chunk : merge.chunks) {
        const bool isConflict = chunk.kind == MergeKind::Conflict;
        if (isConflict && chunk.base.count == chunk.mine.count && chunk.base.count == chunk.theirs.count) {
            for (qsizetype i = 0; i < chunk.base.count; ++i)
                items.push_back(mergePart(base.items[chunk.base.first + i], mine.items[chunk.mine.first + i],
                                          theirs.items[chunk.theirs.first + i], preferred, merged.isWhole));
            continue;
        }
        if (isConflict) {
            const auto inBase = itemsIn(base, chunk.base);
            const auto inMine = itemsIn(mine, chunk.mine);
            const auto inTheirs = itemsIn(theirs, chunk.theirs);
            if (const auto both = inMine.size() == inBase.size() ? withEditedMaps(inBase, inMine, inTheirs)
                                                                 : withEditedMaps(inBase, inTheirs, inMine)) {
                items.insert(items.end(), both->begin(), both->end());
                continue;
            }
        }
        merged.isWhole &= !isConflict;
        const MergeSide changed = chunk.kind == MergeKind::Theirs ? MergeSide::Theirs : MergeSide::Mine;
        const MergeSide side = isConflict ? preferred : changed;
        const LineRange range = pickSide(side, chunk.base, chunk.mine, chunk.theirs);
        const auto first = pickSide(side, &base, &mine, &theirs)->items.begin() + range.first;
        items.insert(items.end(), first, first + range.count);
    }
    return merged;
}

} // namespace

MergedDatum mergeDatum(const Datum &base, const Datum &mine, const Datum &theirs, MergeSide preferred)
{
    if (mine == base || mine == theirs)
        return {theirs};
    if (theirs == base)
        return {mine};
    const auto isLikeBase = [&base](const Datum &side) {
        return side.kind == base.kind && side.text == base.text;
    };
    if (base.isScalar() || !isLikeBase(mine) || !isLikeBase(theirs))
        return {*pickSide(preferred, &base, &mine, &theirs), false};
    return base.kind == Datum::Kind::Map ? mergeMaps(base, mine, theirs, preferred)
                                         : mergeItems(base, mine, theirs, preferred);
}

} // namespace etcdscope
