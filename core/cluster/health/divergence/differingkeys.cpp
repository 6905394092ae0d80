// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/divergence/differingkeys.h"

#include <QByteArrayView>

#include <algorithm>

namespace etcdscope {

namespace {

struct PageCursor
{
    const ListedPage *page = nullptr; // null = the member was not read
    qsizetype index = 0;
    bool hasKey = false; // the cursor is at the key that is being compared

    [[nodiscard]] bool isAtEnd() const { return !page || index == page->entries.size(); }
    [[nodiscard]] QByteArrayView key() const { return page->entries.key(index); }
    [[nodiscard]] QByteArrayView value() const { return page->entries.value(index); }
    [[nodiscard]] const EntryBatch::Item &item() const { return page->entries.at(index); }

    [[nodiscard]] bool hasValueOf(const PageCursor &other) const
    {
        return hasKey && other.hasKey && value() == other.value();
    }
    [[nodiscard]] bool agreesWith(const PageCursor &other) const
    {
        if (!hasKey || !other.hasKey)
            return page && other.page && hasKey == other.hasKey;
        return item().createRevision == other.item().createRevision &&
               item().modRevision == other.item().modRevision && item().version == other.item().version &&
               item().lease == other.item().lease && hasValueOf(other);
    }
};

KeyOnMember describeCursor(const PageCursor &cursor, const std::vector<PageCursor> &all)
{
    if (!cursor.page)
        return {};
    const auto firstThat = [&](bool (PageCursor::*matches)(const PageCursor &) const) {
        const auto found =
            std::ranges::find_if(all, [&](const PageCursor &other) { return (cursor.*matches)(other); });
        return int(found - all.begin());
    };
    const int variant = firstThat(&PageCursor::agreesWith);
    if (!cursor.hasKey)
        return {.state = KeyOnMember::State::Missing, .at = cursor.page->position, .variant = variant};
    return {.state = KeyOnMember::State::Present,
            .at = cursor.page->position,
            .size = cursor.value().size(),
            .createRevision = cursor.item().createRevision,
            .modRevision = cursor.item().modRevision,
            .version = cursor.item().version,
            .lease = cursor.item().lease,
            .variant = variant,
            .valueVariant = firstThat(&PageCursor::hasValueOf)};
}

} // namespace

int DifferingKey::majorityVariant() const
{
    for (int variant = 0; variant < int(members.size()); ++variant) {
        if (2 * size_t(std::ranges::count(members, variant, &KeyOnMember::variant)) > members.size())
            return variant;
    }
    return -1;
}

bool DifferingKey::isOutlier(size_t member) const
{
    const int usual = majorityVariant();
    return usual >= 0 && members[member].variant >= 0 && members[member].variant != usual;
}

bool DifferingKeys::isComplete() const
{
    return isFinished && !isLimitedByRights &&
           std::ranges::none_of(members, [](const ComparedMember &one) { return one.error || one.isBehind; });
}

ComparedPages comparePages(const std::vector<std::optional<ListedPage>> &pages)
{
    ComparedPages outcome;
    std::vector<PageCursor> cursors;
    cursors.reserve(pages.size());
    for (const std::optional<ListedPage> &page : pages) {
        cursors.push_back({.page = page ? &*page : nullptr});
        if (!page || !page->more)
            continue;
        const QByteArrayView last = page->entries.key(page->entries.size() - 1);
        if (!outcome.last || last < QByteArrayView(*outcome.last))
            outcome.last = last.toByteArray();
    }
    for (;;) {
        const PageCursor *first = nullptr; // the cursor with the smallest key
        for (const PageCursor &cursor : cursors) {
            if (!cursor.isAtEnd() && (!first || cursor.key() < first->key()))
                first = &cursor;
        }
        if (!first || (outcome.last && QByteArrayView(*outcome.last) < first->key()))
            break;
        const QByteArrayView key = first->key();
        for (PageCursor &cursor : cursors)
            cursor.hasKey = !cursor.isAtEnd() && cursor.key() == key;
        if (std::ranges::any_of(cursors, [first](const PageCursor &cursor) {
                return cursor.page && &cursor != first && !cursor.agreesWith(*first);
            })) {
            DifferingKey &found = outcome.keys.emplace_back();
            found.key = key.toByteArray();
            for (const PageCursor &cursor : cursors)
                found.members.push_back(describeCursor(cursor, cursors));
        }
        ++outcome.compared;
        for (PageCursor &cursor : cursors)
            cursor.index += cursor.hasKey;
    }
    for (const PageCursor &cursor : cursors)
        outcome.used.push_back(cursor.index);
    return outcome;
}

} // namespace etcdscope
