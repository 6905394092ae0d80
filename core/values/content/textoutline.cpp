// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/textoutline.h"

namespace etcdscope {

namespace {

qsizetype startOfLineAt(QByteArrayView text, qsizetype offset)
{
    return text.first(offset).lastIndexOf('\n') + 1;
}

/// Removes the comments and blank lines from the end of `lines`, and returns them. The first line stays.
QByteArrayView takeTrailingComments(QByteArrayView &lines)
{
    const QByteArrayView all = lines;
    while (const qsizetype start = startOfLineAt(lines, lines.size() - 1)) {
        const QByteArrayView line = lines.sliced(start).trimmed();
        if (!line.isEmpty() && !line.startsWith('#') && !line.startsWith(';'))
            break;
        lines.truncate(start);
    }
    return all.sliced(lines.size());
}

} // namespace

std::optional<TextOutline> TextOutline::of(QByteArrayView text, const MemberLines &map)
{
    if (!map.value || map.value->kind != Datum::Kind::Map || text.sliced(map.value->begin).startsWith('{'))
        return std::nullopt;
    const qsizetype begin = map.body.data() - text.data();
    const qsizetype end = begin + map.body.size();
    TextOutline outline{.head = map.body};
    MemberLines *previous = nullptr;
    qsizetype previousStart = begin - 1;
    for (size_t i = 0; i + 1 < map.value->items.size(); i += 2) {
        const Datum &name = map.value->items[i];
        const qsizetype start = startOfLineAt(text, name.begin);
        if (start <= previousStart || start >= end)
            return std::nullopt;
        previousStart = start;
        if (previous && name.text == outline.names.back()) {
            previous->value = nullptr;
            continue;
        }
        // Each member first gets all the remaining lines, and then passes the rest on to the next one.
        MemberLines member{.value = &map.value->items[i + 1], .body = text.first(end).sliced(start)};
        (previous ? previous->body : outline.head).chop(member.body.size());
        if (previous)
            member.comment = takeTrailingComments(previous->body);
        const auto [place, isNew] = outline.members.emplace(name.text, member);
        if (!isNew)
            return std::nullopt;
        outline.names.emplace_back(name.text);
        previous = &place->second;
    }
    if (previous)
        outline.tail = takeTrailingComments(previous->body);
    return outline;
}

MemberLines TextOutline::member(std::string_view name) const
{
    const auto found = members.find(name);
    return found == members.end() ? MemberLines() : found->second;
}

} // namespace etcdscope
