// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QtEndian>

#include <array>

namespace etcdscope {
class FileWindow;
}

/// The layout of go.etcd.io/bbolt, internal/common: page.go, meta.go and bucket.go.
namespace etcdscope::bolt {

inline constexpr qint64 pageHeadSize = 16;
inline constexpr qint64 elementSize = 16;
inline constexpr qint64 bucketHeadSize = 16;
inline constexpr quint16 branchFlag = 0x01;
inline constexpr quint16 leafFlag = 0x02;
inline constexpr quint16 freeListFlag = 0x10;
inline constexpr quint32 bucketFlag = 0x01;
inline constexpr quint64 noFreeList = ~quint64(0);

inline constexpr qint64 smallestPage = 1024;
inline constexpr qint64 usualPage = 4096;
/// The size limit for a page with its overflow pages, because they are read in one piece.
inline constexpr qint64 largestExtent = qint64(256) * 1024 * 1024;
/// A meta page that claims more pages than this (1 TiB with 4 KiB pages) is invalid.
inline constexpr quint64 mostPages = 1 << 28;

template<class T> [[nodiscard]] T numberAt(QByteArrayView bytes, qint64 offset)
{
    Q_ASSERT(offset >= 0 && offset + qint64(sizeof(T)) <= bytes.size());
    return qFromLittleEndian<T>(bytes.data() + offset);
}

struct Meta
{
    bool hasMagic = false;
    bool isIntact = false;
    qint64 pageSize = 0;
    quint64 rootPage = 0;
    quint64 freeListPage = noFreeList;
    quint64 pages = 0;
    quint64 transaction = 0;
};

/// Returns both meta pages, the newest intact one first. If neither is intact, page 0 comes first.
[[nodiscard]] std::array<Meta, 2> metasOf(FileWindow &window);

} // namespace etcdscope::bolt
