// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/snapshotcontents.h"

#include <QByteArrayList>

namespace etcdscope::testing {

/// "key=value c2 m3 v2", and " l7" with a lease.
[[nodiscard]] inline QByteArray keyLine(const StoredVersion &version, QByteArrayView value)
{
    return version.key.toByteArray() + '=' + value.toByteArray() + " c" +
           QByteArray::number(version.createRevision) + " m" + QByteArray::number(version.modRevision) +
           " v" + QByteArray::number(version.version) +
           (version.lease != 0 ? " l" + QByteArray::number(version.lease) : QByteArray());
}

[[nodiscard]] inline QByteArray keyLine(const SnapshotContents &contents, VersionNumber number)
{
    const StoredVersion version = contents.log.at(number);
    FileWindow window(contents.file);
    return keyLine(version, window.bytes(version.valueOffset, version.valueSize).value_or("(unreadable)"));
}

/// The keys at a revision, in their order; 0 = the newest.
[[nodiscard]] inline QByteArrayList keyLines(const SnapshotContents &contents, qint64 revision = 0)
{
    const VersionNumber count = revision > 0 ? contents.log.countUpTo(revision) : contents.log.size();
    QByteArrayList lines;
    for (const KeyOrder::Life &life : contents.order.within(KeyRange::all())) {
        if (life.isCurrentAt(count))
            lines += keyLine(contents, life.number);
    }
    return lines;
}

/// The puts and deletions after a revision, in their order.
[[nodiscard]] inline QByteArrayList changeLines(const SnapshotContents &contents, qint64 revision)
{
    QByteArrayList lines;
    for (VersionNumber number = contents.log.countUpTo(revision); number < contents.log.size(); ++number)
        lines += keyLine(contents, number);
    return lines;
}

} // namespace etcdscope::testing
