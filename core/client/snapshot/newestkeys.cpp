// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/newestkeys.h"

#include "core/client/snapshot/boltreader.h"
#include "core/client/snapshot/storedrecords.h"

#include <map>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype maxNewestKeys = 200;
constexpr qint64 maxBytesForNewestKeys = qint64(4) * 1024 * 1024;

std::optional<BoltReader::Bucket> findKeyBucket(BoltReader &reader)
{
    std::optional<BoltReader::Bucket> found;
    const auto find = [&found](const BoltReader::Item &item) -> std::optional<SnapshotFault> {
        if (item.key == "key")
            found = item.bucket;
        return std::nullopt;
    };
    return reader.start() || reader.walk(reader.root(), find) ? std::nullopt : found;
}

} // namespace

QByteArrayList newestKeysOfSnapshot(const QString &path)
{
    RawFile file;
    if (file.open(path))
        return {};
    // The reader stops only between pages, so no version that is newer than one that was read is missed.
    std::map<QByteArray, stored::Revision> newest;
    BoltReader reader(file, [&newest](qint64 bytes) {
        return std::ssize(newest) < maxNewestKeys && bytes < maxBytesForNewestKeys;
    });
    const std::optional<BoltReader::Bucket> bucket = findKeyBucket(reader);
    if (!bucket)
        return {};
    const auto keepIfNewer = [&newest](const BoltReader::Item &item) -> std::optional<SnapshotFault> {
        const std::optional<stored::Revision> at = stored::revision(item.key);
        if (at && item.value.isEmpty()) // the mark of a restore that has raised the revision
            return std::nullopt;
        const std::optional<StoredVersion> version =
            at ? stored::keyVersion(*at, item.value, item.valueOffset) : std::nullopt;
        if (!version)
            return SnapshotFault{SnapshotFault::Kind::Damaged};
        stored::Revision &known = newest[version->key.toByteArray()];
        if (std::pair(at->main, at->sub) >= std::pair(known.main, known.sub))
            known = *at;
        return std::nullopt;
    };
    const std::optional<SnapshotFault> fault =
        reader.walk(*bucket, keepIfNewer, BoltReader::Order::LastLeafFirst);
    if ((fault && fault->kind != SnapshotFault::Kind::Cancelled) || file.hasChanged())
        return {};
    QByteArrayList keys;
    for (const auto &[key, at] : newest) {
        if (!at.isDelete && keys.size() < maxNewestKeys)
            keys += key;
    }
    return keys;
}

} // namespace etcdscope
