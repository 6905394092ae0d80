// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/replay/replayverdict.h"
#include "core/analysis/datadir/replay/storedmessage.h"
#include "core/store/members.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

struct LoggedRequest;

/// Applies requests to the members, the version and the alarms in the records of a database.
class ReplayedCluster final
{
public:
    explicit ReplayedCluster(BucketRecords &records);

    /// Whether the cluster has version 3.`minor` or a newer one. False if the records do not say.
    [[nodiscard]] bool isAtLeast(int minor) const { return m_minorVersion >= minor; }
    [[nodiscard]] bool isOnlyVoter(quint64 memberId) const;

    /// Whether the active alarms (NOSPACE, CORRUPT) make etcd reject the request.
    [[nodiscard]] ReplayVerdict alarmVerdict(const LoggedRequest &request) const;
    /// In etcd up to 3.5, an alarm turns off permission checks until the member restarts.
    [[nodiscard]] bool maySkipPermissions() const { return !isAtLeast(6) && (m_isFull || m_isCorrupt); }

    // The applyTo…() functions change the records only if etcd would accept the request.
    [[nodiscard]] ReplayVerdict applyToMembers(const LoggedRequest &request);
    void applyToVersion(const LoggedRequest &request);
    void applyToAlarms(const LoggedRequest &request);
    [[nodiscard]] std::vector<Member> members() const;

private:
    void store(const Member &member);
    void readVersion();
    void readAlarms();

    BucketRecords &m_records;
    int m_minorVersion = 0;
    bool m_isFull = false;
    bool m_isCorrupt = false;
    bool m_hadBothAlarms = false; // both alarms were active together, and at least one still is
};

} // namespace etcdscope
