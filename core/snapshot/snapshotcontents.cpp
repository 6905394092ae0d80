// SPDX-License-Identifier: Apache-2.0
#include "core/snapshot/snapshotcontents.h"

#include "core/snapshot/boltreader.h"
#include "core/snapshot/packedsnapshot.h"
#include "core/snapshot/storedrecords.h"
#include "core/store/snapshotstream.h"

#include <QCoreApplication>
#include <QThread>
#include <QThreadPool>
#include <QtEndian>

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope {

namespace {

/// Takes the items of etcd's buckets into the contents. Each function returns false for a damaged item.
class ContentsFiller final
{
public:
    using Item = BoltReader::Item;

    explicit ContentsFiller(SnapshotContents &contents)
        : m_contents(contents)
    {
    }

    bool takeKey(const Item &item)
    {
        const std::optional<stored::Revision> at = stored::revision(item.key);
        if (!at || std::pair(at->main, at->sub) < m_last || m_contents.log.size() == VersionLog::mostVersions)
            return false;
        m_last = {at->main, at->sub};
        noteRevision(at->main);
        if (item.value.isEmpty()) // `etcdutl snapshot restore --bump-revision` leaves such a mark
            return true;
        const std::optional<StoredVersion> version = stored::keyVersion(*at, item.value, item.valueOffset);
        if (!version)
            return false;
        if (const auto lease = m_contents.leases.find(version->lease); lease != m_contents.leases.end())
            lease->second.versions.push_back(m_contents.log.size());
        if (std::exchange(m_leafOffset, item.leafOffset) != item.leafOffset)
            m_contents.pages.leaves.push_back({m_contents.log.size(), quint32(item.leafSize)});
        m_contents.log.append(*version);
        return true;
    }

    bool takeMeta(const Item &item)
    {
        SnapshotFacts &facts = m_contents.facts;
        if (is(item, "consistent_index") && item.value.size() == 8)
            facts.appliedIndex = qFromBigEndian<qint64>(item.value.data());
        // A compaction that is only scheduled has removed a part of the history already.
        if (!is(item, "scheduledCompactRev") && !is(item, "finishedCompactRev"))
            return true;
        const std::optional<stored::Revision> at = stored::revision(item.value);
        if (at) {
            facts.compacted = std::max(facts.compacted, Position{at->main});
            noteRevision(at->main); // the newest changes may be deletions that the compaction has removed
        }
        return at.has_value();
    }

    bool takeLease(const Item &item)
    {
        const std::optional<qint64> seconds = stored::grantedTime(item.value);
        const qint64 id = item.key.size() == 8 ? qFromBigEndian<qint64>(item.key.data()) : 0;
        if (!seconds || id == 0)
            return false;
        m_contents.leases[id].granted = *seconds;
        return true;
    }

    bool takeAuthentication(const Item &item)
    {
        if (is(item, "authEnabled"))
            m_contents.accounts.isEnabled = item.value.startsWith('\1');
        return true;
    }

    bool takeUser(const Item &item)
    {
        const std::optional<QByteArrayList> roles = stored::rolesOfUser(item.value);
        if (roles)
            m_contents.accounts.users[item.key.toByteArray()] = *roles;
        return roles.has_value();
    }

    bool takeRole(const Item &item)
    {
        const std::optional<PermissionList> permissions = stored::permissionsOfRole(item.value);
        if (permissions)
            m_contents.accounts.roles[item.key.toByteArray()] = *permissions;
        return permissions.has_value();
    }

    bool takeMember(const Item &item)
    {
        const std::optional<Member> member = stored::member(item.key, item.value);
        if (member)
            m_contents.members.push_back(*member);
        return member.has_value();
    }

    bool takeCluster(const Item &item)
    {
        if (is(item, "clusterVersion") && item.value.size() <= 32)
            m_contents.facts.clusterVersion = item.value.toByteArray();
        return true;
    }

    bool takeAlarm(const Item &item)
    {
        const std::optional<Alarm> alarm = stored::alarm(item.key);
        if (alarm)
            m_contents.facts.alarms.push_back(*alarm);
        return alarm.has_value();
    }

private:
    static bool is(const Item &item, QByteArrayView name) { return item.key == name; }

    void noteRevision(qint64 revision)
    {
        m_contents.facts.position.value = std::max(m_contents.facts.position.value, revision);
    }

    SnapshotContents &m_contents;
    std::pair<qint64, qint64> m_last{1, 0}; // main and sub revision
    qint64 m_leafOffset = -1;               // of the last version
};

struct KnownBucket
{
    const char *name;
    bool (ContentsFiller::*take)(const BoltReader::Item &);
    bool isRequired = false;
    std::optional<BoltReader::Bucket> found = {};
};

/// Reads buckets only so that their pages count as used. Their damage keeps nobody from the keys.
void walkOthers(BoltReader &reader, std::vector<BoltReader::Bucket> waiting)
{
    const auto noteInner = [&waiting](const BoltReader::Item &item) -> std::optional<SnapshotFault> {
        if (item.bucket && item.bucket->rootPage != 0)
            waiting.push_back(*item.bucket);
        return std::nullopt;
    };
    while (!waiting.empty()) {
        const BoltReader::Bucket bucket = waiting.back();
        waiting.pop_back();
        if (const auto fault = reader.walk(bucket, noteInner);
            fault && fault->kind != SnapshotFault::Kind::Damaged)
            return;
    }
}

std::optional<SnapshotFault> readBuckets(BoltReader &reader, SnapshotContents &contents)
{
    // The leases come before the keys, which are attached to them.
    std::array<KnownBucket, 9> buckets{{{"meta", &ContentsFiller::takeMeta, true},
                                        {"lease", &ContentsFiller::takeLease},
                                        {"key", &ContentsFiller::takeKey, true},
                                        {"auth", &ContentsFiller::takeAuthentication},
                                        {"authUsers", &ContentsFiller::takeUser},
                                        {"authRoles", &ContentsFiller::takeRole},
                                        {"members", &ContentsFiller::takeMember},
                                        {"cluster", &ContentsFiller::takeCluster},
                                        {"alarm", &ContentsFiller::takeAlarm}}};
    std::vector<BoltReader::Bucket> others;
    const auto find = [&buckets, &others](const BoltReader::Item &item) -> std::optional<SnapshotFault> {
        const auto known = std::ranges::find_if(
            buckets, [&item](const KnownBucket &one) { return item.key == QByteArrayView(one.name); });
        if (known != buckets.end())
            known->found = item.bucket;
        else if (item.bucket && item.bucket->rootPage != 0)
            others.push_back(*item.bucket);
        return std::nullopt;
    };
    if (auto fault = reader.walk(reader.root(), find))
        return fault;
    if (std::ranges::any_of(buckets, [](const KnownBucket &one) { return one.isRequired && !one.found; }))
        return SnapshotFault{SnapshotFault::Kind::NotOfEtcd};

    ContentsFiller filler(contents);
    for (const KnownBucket &bucket : buckets) {
        const auto take = [&](const BoltReader::Item &item) -> std::optional<SnapshotFault> {
            if (!item.bucket && (filler.*bucket.take)(item))
                return std::nullopt;
            return SnapshotFault{SnapshotFault::Kind::Damaged,
                                 QStringLiteral("an item of the bucket \"%1\" is malformed, at byte %2")
                                     .arg(QLatin1String(bucket.name))
                                     .arg(item.valueOffset)};
        };
        const qint64 readBefore = reader.bytesRead();
        if (auto fault = bucket.found ? reader.walk(*bucket.found, take) : std::nullopt)
            return fault;
        if (bucket.take == &ContentsFiller::takeKey)
            contents.pages.keyBytes = reader.bytesRead() - readBefore;
    }
    walkOthers(reader, std::move(others));
    contents.pages.pageSize = reader.pageSize();
    contents.pages.allBytes = reader.size();
    contents.pages.usedBytes = 2 * reader.pageSize() + reader.bytesRead();
    return std::nullopt;
}

} // namespace

std::shared_ptr<SnapshotContents> SnapshotContents::create()
{
    const auto release = [](SnapshotContents *contents) {
        const QCoreApplication *const application = QCoreApplication::instance();
        if (application && application->thread() == QThread::currentThread() &&
            !QCoreApplication::closingDown())
            QThreadPool::globalInstance()->start([contents] { delete contents; });
        else
            delete contents;
    };
    return {new SnapshotContents, release};
}

bool SnapshotContents::hasChecksum() const
{
    // A database has whole sectors. etcd's restore recognises the checksum in the same way.
    return file.size() % 512 == SnapshotStream::checksumSize;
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
    facts.fileSize = file.size();
    facts.position = {1};                 // that of a cluster in which nothing was written
    accounts.roles.try_emplace(rootName); // it can be granted without having been added

    BoltReader reader(file, [&progress](qint64 bytes) {
        progress.done.store(bytes, std::memory_order_relaxed);
        return !progress.isCancelled;
    });
    std::optional<SnapshotFault> fault = reader.start();
    if (!fault) {
        progress.total = reader.size();
        fault = readBuckets(reader, *this);
    }
    if (file.hasChanged()) // which also explains any damage
        return SnapshotFault{SnapshotFault::Kind::Changed};
    if (fault)
        return fault;
    facts.versions = log.size();
    if (!order.build(progress.isCancelled))
        return SnapshotFault{SnapshotFault::Kind::Cancelled};
    return std::nullopt;
}

} // namespace etcdscope
