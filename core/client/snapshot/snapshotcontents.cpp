// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/snapshotcontents.h"

#include "core/base/async/background.h"
#include "core/client/snapshot/boltlayout.h"
#include "core/client/snapshot/boltreader.h"
#include "core/client/snapshot/packedsnapshot.h"
#include "core/client/snapshot/salvage.h"
#include "core/client/snapshot/storedrecords.h"
#include "core/store/sha256.h"
#include "core/store/snapshotstream.h"

#include <QtEndian>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// Takes the items of the bucket "key" into the contents.
class VersionFiller final
{
public:
    explicit VersionFiller(SnapshotContents &contents)
        : m_contents(contents)
    {
    }

    /// False for a damaged item.
    bool take(const BoltReader::Item &item)
    {
        const std::optional<stored::Revision> at = stored::revision(item.key);
        if (!at || std::pair(at->main, at->sub) < m_last || m_contents.log.size() == VersionLog::mostVersions)
            return false;
        m_last = {at->main, at->sub};
        m_contents.facts.position.value = std::max(m_contents.facts.position.value, at->main);
        if (item.value.isEmpty()) // `etcdutl snapshot restore --bump-revision` leaves such a mark
            return true;
        const std::optional<StoredVersion> version = stored::keyVersion(*at, item.value, item.valueOffset);
        if (!version)
            return false;
        if (std::exchange(m_leafOffset, item.leafOffset) != item.leafOffset)
            m_contents.pages.leaves.push_back({m_contents.log.size(), quint32(item.leafSize)});
        m_contents.append(*version);
        return true;
    }

private:
    SnapshotContents &m_contents;
    std::pair<qint64, qint64> m_last{1, 0}; // main and sub revision
    qint64 m_leafOffset = -1;               // of the last version
};

using NamedBuckets = std::map<QByteArray, BoltReader::Bucket>;

/// Reads the buckets that only `records` needs, and those inside them, so that their pages count as used.
/// Their damage keeps nobody from the keys.
void readOthers(BoltReader &reader, const NamedBuckets &others, SnapshotContents &contents)
{
    std::vector<std::pair<QByteArray, BoltReader::Bucket>> waiting(others.begin(), others.end());
    while (!waiting.empty()) {
        const std::pair<QByteArray, BoltReader::Bucket> next = std::move(waiting.back());
        waiting.pop_back();
        const auto take = [&](const BoltReader::Item &item) -> std::optional<SnapshotFault> {
            if (item.bucket || next.first.isEmpty() || !contents.addRecord(next.first, item.key, item.value))
                contents.areRecordsComplete = false;
            if (item.bucket && item.bucket->rootPage != 0)
                waiting.emplace_back(QByteArray(), *item.bucket);
            return std::nullopt;
        };
        if (const auto fault = reader.walk(next.second, take)) {
            contents.areRecordsComplete = false;
            if (fault->kind != SnapshotFault::Kind::Damaged)
                return;
        }
    }
}

std::optional<SnapshotFault> readBuckets(BoltReader &reader, SnapshotContents &contents)
{
    NamedBuckets buckets;
    const auto find = [&buckets](const BoltReader::Item &item) -> std::optional<SnapshotFault> {
        if (item.bucket)
            buckets[item.key.toByteArray()] = *item.bucket;
        return std::nullopt;
    };
    if (auto fault = reader.walk(reader.root(), find))
        return fault;
    if (!buckets.contains("meta") || !buckets.contains("key"))
        return SnapshotFault{SnapshotFault::Kind::NotOfEtcd};
    for (const auto &[name, bucket] : buckets) {
        if (name != "key")
            contents.records.try_emplace(name);
    }

    VersionFiller filler(contents);
    for (const char *const known : stored::knownBuckets) {
        const auto found = buckets.extract(known);
        if (!found)
            continue;
        const bool hasKeys = found.key() == "key";
        const auto take = [&](const BoltReader::Item &item) -> std::optional<SnapshotFault> {
            if (!item.bucket &&
                (hasKeys ? filler.take(item) : contents.addRecord(found.key(), item.key, item.value)))
                return std::nullopt;
            return SnapshotFault{SnapshotFault::Kind::Damaged,
                                 QStringLiteral("an item of the bucket \"%1\" is malformed, at byte %2")
                                     .arg(QLatin1String(known))
                                     .arg(item.valueOffset)};
        };
        const qint64 readBefore = reader.bytesRead();
        if (auto fault = reader.walk(found.mapped(), take))
            return fault;
        if (hasKeys)
            contents.pages.keyBytes = reader.bytesRead() - readBefore;
        else if (found.key() == "lease")
            contents.pages.leaseBytes = reader.bytesRead() - readBefore;
    }
    readOthers(reader, buckets, contents);
    contents.pages.pageSize = reader.pageSize();
    contents.pages.allBytes = reader.size();
    contents.pages.usedBytes = 2 * reader.pageSize() + reader.bytesRead();
    return std::nullopt;
}

/// Where the SHA-256 of a snapshot begins, even if other bytes follow it. 0 if the file has none.
qint64 findChecksum(const RawFile &file, bool isOfMember)
{
    constexpr qint64 size = SnapshotStream::checksumSize;
    FileWindow window(file);
    const auto [newer, older] = bolt::metasOf(window);
    const qint64 tail = file.size() % 512; // etcd's restore looks only at this
    if (isOfMember || !newer.isIntact || newer.pages > bolt::mostPages)
        return tail == size ? file.size() - size : 0;

    // A snapshot's two meta pages name the same tree, and its checksum follows the last page. A member's
    // database has zeros or uncommitted pages there, and ends with a whole page.
    const qint64 end = qint64(newer.pages) * newer.pageSize;
    const auto wordAt = [&window](qint64 offset) {
        const std::optional<QByteArrayView> bytes = window.bytes(offset, 8);
        return bytes ? bolt::numberAt<quint64>(*bytes, 0) : 0;
    };
    if (end + size > file.size())
        return 0;
    if (newer.rootPage == older.rootPage && wordAt(end) > bolt::mostPages && wordAt(end + size - 8) != 0 &&
        (file.size() % newer.pageSize != 0 || wordAt(end + size) == 0))
        return end;
    return tail >= size ? file.size() - tail : 0;
}

SnapshotFault::Content contentOfOtherFile(const RawFile &file)
{
    using enum SnapshotFault::Content;
    const QByteArrayView magic("SQLite format 3");
    return file.size() == 0 ? Empty : FileWindow(file).bytes(0, magic.size()) == magic ? Sqlite : Unknown;
}

constexpr qint64 recordOverhead = 128; // bytes added per record for its map node and two QByteArray headers

bool decodeMeta(SnapshotFacts &facts, QByteArrayView key, QByteArrayView value)
{
    if (key == QByteArrayView("consistent_index") && value.size() == 8)
        facts.appliedIndex = qFromBigEndian<qint64>(value.data());
    // scheduledCompactRev counts too, because an unfinished compaction may have removed part of the history.
    if (key != QByteArrayView("scheduledCompactRev") && key != QByteArrayView("finishedCompactRev"))
        return true;
    const std::optional<stored::Revision> at = stored::revision(value);
    if (at) {
        facts.compacted = std::max(facts.compacted, Position{at->main});
        // The store is at least at the compaction revision, even if compacting removed the newest versions.
        facts.position.value = std::max(facts.position.value, at->main);
    }
    return at.has_value();
}

/// Adds what one item of a bucket says to `contents`. False if the item is damaged.
bool decodeRecord(SnapshotContents &contents, const QByteArray &bucket, QByteArrayView key,
                  QByteArrayView value)
{
    if (bucket == "lease") {
        const std::optional<qint64> seconds = stored::grantedTime(value);
        const qint64 id = key.size() == 8 ? qFromBigEndian<qint64>(key.data()) : 0;
        if (!seconds || id == 0)
            return false;
        contents.leases[id].granted = *seconds;
    } else if (bucket == "meta") {
        return decodeMeta(contents.facts, key, value);
    } else if (bucket == "auth" && key == QByteArrayView("authEnabled")) {
        contents.accounts.isEnabled = value.startsWith('\1');
    } else if (bucket == "authUsers") {
        const std::optional<QByteArrayList> roles = stored::rolesOfUser(value);
        if (!roles)
            return false;
        contents.accounts.users[key.toByteArray()] = *roles;
    } else if (bucket == "authRoles") {
        const std::optional<PermissionList> permissions = stored::permissionsOfRole(value);
        if (!permissions)
            return false;
        contents.accounts.roles[key.toByteArray()] = *permissions;
    } else if (bucket == "members") {
        const std::optional<Member> member = stored::member(key, value);
        if (!member)
            return false;
        contents.members.push_back(*member);
    } else if (bucket == "cluster" && key == QByteArrayView("clusterVersion") && value.size() <= 32) {
        contents.facts.clusterVersion = value.toByteArray();
    } else if (bucket == "alarm") {
        const std::optional<Alarm> alarm = stored::alarm(key);
        if (!alarm)
            return false;
        contents.facts.alarms.push_back(*alarm);
    }
    return true;
}

/// For each version in a damaged database, whether it is shown with the certain keys or with the uncertain
/// keys. If a key is certain now, its versions up to its last uncertain one are shown with neither.
struct VersionKinds
{
    std::vector<bool> isOfCertain;
    std::vector<bool> isOfUncertain;
};

/// Also sets `loss.certainKeys` and `loss.uncertainKeys`.
VersionKinds kindsOfVersions(const VersionLog &log, const KeyOrder &order, DatabaseLoss &loss)
{
    std::vector<bool> isCertain(log.size());
    for (VersionNumber number = 0; number < log.size(); ++number)
        isCertain[number] = loss.isCertain(log.at(number).modRevision);

    VersionKinds kinds{std::vector<bool>(log.size()), std::vector<bool>(log.size())};
    loss.certainKeys = loss.uncertainKeys = 0;
    const std::span<const KeyOrder::Life> lives = order.within(KeyRange::all());
    bool isKeyCertain = false;
    bool isCertainSince = false; // this version and all later versions of the key are certain
    for (size_t i = lives.size(); i-- > 0;) {
        const auto [number, end] = lives[i];
        const bool isDelete = log.isDelete(number);
        const bool isLastOfKey =
            isDelete ? i + 1 == lives.size() || log.key(lives[i + 1].number) != log.key(number)
                     : end >= log.size();
        if (isLastOfKey) {
            isKeyCertain = isCertainSince = isCertain[number];
            (isKeyCertain ? loss.certainKeys : loss.uncertainKeys) += isDelete ? 0 : 1;
        }
        isCertainSince = isCertainSince && isCertain[number];
        kinds.isOfCertain[number] = isCertainSince;
        kinds.isOfUncertain[number] = !isKeyCertain;
    }
    return kinds;
}

} // namespace

std::shared_ptr<SnapshotContents> SnapshotContents::create()
{
    return freedOnWorker(new SnapshotContents);
}

std::optional<SnapshotFault> SnapshotContents::read(const QString &path, SnapshotProgress &progress)
{
    if (auto fault = file.open(path))
        return fault;
    facts.path = path;
    facts.modified = file.modified() / 1'000'000;
    if (auto fault = unpackSnapshot(file, facts, progress))
        return fault;
    return readOpenFile(progress);
}

std::optional<SnapshotFault> SnapshotContents::readOpenFile(SnapshotProgress &progress)
{
    checksumOffset = findChecksum(file, facts.isDataDirectory);
    std::optional<SnapshotFault> fault =
        facts.choice.salvages ? salvageDatabase(*this, progress) : readIntactDatabase(*this, progress);
    if (file.hasChanged()) // which also explains any damage
        return SnapshotFault{SnapshotFault::Kind::Changed};
    if (fault && fault->kind == SnapshotFault::Kind::NoDatabase)
        fault->content = contentOfOtherFile(file);
    return fault;
}

std::optional<SnapshotFault> readIntactDatabase(SnapshotContents &contents, SnapshotProgress &progress)
{
    contents.makeEmpty();
    BoltReader reader(contents.file, [&progress](qint64 bytes) {
        progress.done.store(bytes, std::memory_order_relaxed);
        return !progress.stop.isStopped();
    });
    if (auto fault = reader.start())
        return fault;
    progress.total = reader.size();
    if (auto fault = readBuckets(reader, contents))
        return fault;
    if (!contents.order.build(progress.stop))
        return SnapshotFault{SnapshotFault::Kind::Cancelled};
    return std::nullopt;
}

bool SnapshotContents::matchesChecksum(SnapshotProgress &progress) const
{
    constexpr qint64 pieceSize = 256 * 1024;
    FileWindow window(file);
    Sha256 hash;
    for (qint64 offset = 0; offset < checksumOffset; offset += pieceSize) {
        const auto piece = window.bytes(offset, std::min(pieceSize, checksumOffset - offset));
        if (!piece || progress.stop.isStopped())
            return false;
        hash.add(*piece);
        progress.done = offset;
    }
    return window.bytes(checksumOffset, SnapshotStream::checksumSize) == QByteArrayView(hash.finish());
}

void SnapshotContents::makeEmpty()
{
    log = VersionLog();
    (void)order.build({});
    pages = {.pageSize = bolt::usualPage};
    records.clear();
    areRecordsComplete = true;
    recordBytes = 0;
    decodeRecords();
    facts.fileSize = file.size();
    facts.position = {1}; // that of a cluster in which nothing was written
    facts.compacted = {};
    facts.appliedIndex = 0;
    facts.versions = 0;
}

void SnapshotContents::append(const StoredVersion &version)
{
    if (const auto lease = leases.find(version.lease); lease != leases.end())
        lease->second.versions.push_back(log.size());
    if (pages.leaves.empty())
        pages.leaves.emplace_back();
    log.append(version);
    facts.versions = log.size();
    facts.position.value = std::max(facts.position.value, version.modRevision);
}

VersionLog SnapshotContents::takeLog()
{
    for (auto &[id, lease] : leases)
        lease.versions.clear();
    pages.leaves.clear();
    facts.versions = 0;
    return std::exchange(log, {});
}

bool SnapshotContents::addRecord(const QByteArray &bucket, QByteArrayView key, QByteArrayView value)
{
    if (!decodeRecord(*this, bucket, key, value))
        return false;
    recordBytes += key.size() + value.size() + recordOverhead;
    if (recordBytes > maxRecordBytes) {
        areRecordsComplete = false;
        return true;
    }
    std::map<QByteArray, QByteArray> &items = records[bucket];
    items.insert_or_assign(items.end(), key.toByteArray(), value.toByteArray());
    return true;
}

void SnapshotContents::decodeRecords()
{
    leases.clear();
    accounts = {};
    accounts.roles.try_emplace(rootName); // the role root can be granted without being created
    members.clear();
    facts.alarms.clear();
    facts.clusterVersion.clear();
    for (const auto &[bucket, items] : records) {
        for (const auto &[key, value] : items)
            decodeRecord(*this, bucket, key, value);
    }
    for (VersionNumber number = 0; !leases.empty() && number < log.size(); ++number) {
        if (const auto lease = leases.find(log.at(number).lease); lease != leases.end())
            lease->second.versions.push_back(number);
    }
}

bool SnapshotContents::keepChosenKeys(SnapshotProgress &progress)
{
    using enum RecoveryChoice::Keys;
    if (!facts.loss)
        return true;
    DatabaseLoss &loss = *facts.loss;
    const VersionKinds kinds = kindsOfVersions(log, order, loss);
    loss.shown = facts.choice.keys;
    if (loss.shown == Best)
        loss.shown = loss.certainKeys == 0 && loss.uncertainKeys > 0 ? Uncertain : Certain;
    if (loss.shown == Certain && loss.uncertainUpTo > 1)
        facts.compacted = std::max(facts.compacted, Position{loss.uncertainUpTo});

    const std::vector<bool> &isKept = loss.shown == Certain ? kinds.isOfCertain : kinds.isOfUncertain;
    if (loss.shown == Both || std::find(isKept.begin(), isKept.end(), false) == isKept.end())
        return !progress.stop.isStopped();
    const VersionLog all = takeLog();
    for (VersionNumber number = 0; number < all.size() && !progress.stop.isStopped(); ++number) {
        if (isKept[number])
            append(all.at(number));
    }
    return order.build(progress.stop);
}

} // namespace etcdscope
