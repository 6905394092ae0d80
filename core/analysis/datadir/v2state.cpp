// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/v2state.h"

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/replay/replayedcluster.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <array>
#include <optional>

namespace etcdscope {

namespace {

/// A quick test that avoids decoding most v3 requests. A v2 request starts with its ID, method and path.
bool mayBeV2Request(QByteArrayView data)
{
    const QByteArrayView head = data.first(std::min<qsizetype>(data.size(), 48));
    return std::ranges::any_of(std::array{"PUT", "POST", "DELETE", "QGET", "SYNC"},
                               [head](const char *method) { return head.contains(QByteArrayView(method)); });
}

bool hasAllEntriesAfter(const MemberFiles &files, qint64 index)
{
    const RaftLog::Facts &log = files.log->facts();
    const auto isHarmless = [index](const RaftLogFault &fault) {
        return fault.kind == RaftLogFault::Kind::TornTail || fault.lastIndex < index;
    };
    return log.lastIndex >= files.databaseIndex && (log.lastIndex == index || files.log->rowOf(index + 1)) &&
           std::ranges::all_of(log.faults, isHarmless);
}

} // namespace

void readV2State(MemberFiles &files, const SnappedStore &snapped, qint64 index, const StopToken &stop)
{
    const bool isComplete = hasAllEntriesAfter(files, index);
    files.hasV2Keys = snapped.hasKeys;
    BucketRecords records{{"members", snapped.members}};
    for (const auto &[bucket, items] : files.contents->records) {
        if (!isComplete && bucket.startsWith("members"))
            records[bucket] = items;
    }
    ReplayedCluster cluster(records);
    const RaftLog &log = *files.log;
    RaftLog::Reader reader(log);
    // The database's member list includes all applied requests. Read those only to find a missing name.
    bool readsAll = isComplete || std::ranges::any_of(cluster.members(), &QString::isEmpty, &Member::name);
    for (qsizetype row = log.rowOf(index).value_or(0); row < log.size() && !stop.isStopped(); ++row) {
        const RaftLog::Entry entry = log.at(row);
        if (entry.isOverwritten || entry.index <= index)
            continue;
        if (!readsAll && !entry.isConfChange && entry.index <= files.databaseIndex)
            continue;
        const std::optional<QByteArrayView> data = reader.dataOf(row);
        if (!data || (!entry.isConfChange && !mayBeV2Request(*data)))
            continue;
        const LoggedRequest request = decodeRequest(*data, entry.isConfChange);
        if ((request.name == "v2-put" || request.name == "v2-post") && request.subject.startsWith("/1/"))
            files.hasV2Keys = true;
        if (request.kind == LoggedRequest::Kind::V2)
            files.lastV2Entry = entry.index;
        if (request.kind == LoggedRequest::Kind::Member && files.statusOf(entry) != RequestStatus::NotKnown) {
            (void)cluster.applyToMembers(request);
            // A replayed member-add can clear the name, so read the later requests that set it.
            readsAll = readsAll || entry.isConfChange;
        }
    }
    files.mayHaveV2Keys = files.hasV2Keys || !isComplete;
    if (const std::vector<Member> members = cluster.members(); !members.empty())
        files.members = members;
}

} // namespace etcdscope
