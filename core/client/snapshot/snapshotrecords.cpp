// SPDX-License-Identifier: Apache-2.0
// The part of SnapshotContents that keeps and decodes the buckets other than "key".
#include "core/client/snapshot/snapshotcontents.h"
#include "core/client/snapshot/storedrecords.h"

#include <QtEndian>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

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

} // namespace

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

} // namespace etcdscope
