// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/boltlayout.h"

#include "core/client/snapshot/rawfile.h"

#include <optional>

namespace etcdscope::bolt {

namespace {

constexpr qint64 metaSize = 64;
constexpr quint32 boltMagic = 0xED0CDAED;
constexpr qint64 largestPage = smallestPage << 14;

Meta metaAt(FileWindow &window, qint64 pageOffset)
{
    const std::optional<QByteArrayView> bytes = window.bytes(pageOffset + pageHeadSize, metaSize);
    if (!bytes || numberAt<quint32>(*bytes, 0) != boltMagic)
        return {};
    quint64 hash = 0xcbf29ce484222325; // FNV-1a
    for (const char byte : bytes->first(metaSize - 8))
        hash = (hash ^ uchar(byte)) * 0x100000001b3;
    const qint64 pageSize = numberAt<quint32>(*bytes, 8);
    const bool hasValidPageSize =
        pageSize >= smallestPage && pageSize <= largestPage && (pageOffset == 0 || pageOffset == pageSize);
    return {.hasMagic = true,
            .isIntact = hash == numberAt<quint64>(*bytes, 56) && numberAt<quint32>(*bytes, 4) == 2 &&
                        hasValidPageSize,
            .pageSize = pageSize,
            .rootPage = numberAt<quint64>(*bytes, 16),
            .freeListPage = numberAt<quint64>(*bytes, 32),
            .pages = numberAt<quint64>(*bytes, 40),
            .transaction = numberAt<quint64>(*bytes, 48)};
}

} // namespace

std::array<Meta, 2> metasOf(FileWindow &window)
{
    const Meta first = metaAt(window, 0);
    Meta second = first.isIntact ? metaAt(window, first.pageSize) : Meta();
    for (qint64 size = smallestPage; !first.isIntact && !second.isIntact && size <= largestPage; size *= 2)
        second = metaAt(window, size);
    if (second.isIntact && (!first.isIntact || second.transaction > first.transaction))
        return {second, first};
    return {first, second};
}

} // namespace etcdscope::bolt
