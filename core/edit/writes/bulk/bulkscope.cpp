// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/bulk/bulkscope.h"

#include "core/base/bytes.h"

#include <algorithm>

namespace etcdscope {

QByteArray parentOf(const QByteArray &keyOrPrefix, char separator)
{
    QByteArrayView name(keyOrPrefix);
    if (name.endsWith(separator))
        name.chop(1);
    return keyOrPrefix.first(lastIndexOf(name, separator) + 1);
}

BulkPart BulkPart::key(const QByteArray &key, char separator)
{
    return {KeyRange::single(key), key.first(key.lastIndexOf(separator) + 1)};
}

BulkPart BulkPart::directory(const QByteArray &prefix, char separator)
{
    return {KeyRange::prefix(prefix), parentOf(prefix, separator)};
}

BulkPart BulkPart::rows(const QByteArray &parent, const QByteArray &first, const QByteArray &last,
                        bool lastIsDirectory)
{
    return {rangeBetween(first, boundOf(lastIsDirectory ? KeyRange::prefix(last) : KeyRange::single(last))),
            parent};
}

BulkScope::BulkScope(std::vector<BulkPart> parts)
{
    std::erase_if(parts, [](const BulkPart &part) { return part.range.isEmpty(); });
    std::ranges::sort(parts, [](const BulkPart &one, const BulkPart &other) {
        if (one.range.begin != other.range.begin)
            return one.range.begin < other.range.begin;
        return endsBefore(boundOf(other.range), boundOf(one.range));
    });
    for (BulkPart &part : parts) {
        if (m_parts.empty()) {
            m_parts.push_back(std::move(part));
            continue;
        }
        BulkPart &before = m_parts.back();
        const KeyBound beforeEnd = boundOf(before.range);
        const KeyBound end = boundOf(part.range);
        if (!endsBefore(beforeEnd, end))
            continue; // all of it is in there
        const bool touches = part.range.begin <= *beforeEnd;
        if (touches && part.parent == before.parent)
            before.range = rangeBetween(before.range.begin, end);
        else if (touches)
            m_parts.push_back({rangeBetween(*beforeEnd, end), part.parent});
        else
            m_parts.push_back(std::move(part));
    }
}

} // namespace etcdscope
