// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"
#include "core/cluster/findings.h"
#include "core/logs/logdigest.h"

#include <QByteArray>
#include <QDateTime>
#include <QSet>
#include <QString>

#include <optional>
#include <vector>

namespace etcdscope {

/// What a report is made of.
struct ReportFacts
{
    QDateTime time = {};
    std::optional<ClusterState> cluster = {}; ///< empty = none was asked
    QString endpoint = {};
    bool hasAlarms = true;           ///< false for the v2 API, which cannot tell them
    QSet<quint64> withoutLogin = {}; ///< the members to which the session's login was not sent
    LogDigest logs = {};
    int keyLevels = 2;
};

struct ReportFinding
{
    QString id = {}; ///< scripts rely on it
    ClusterFinding::Severity severity = ClusterFinding::Severity::Note;
    QString text = {};
};

/// The first `levels` parts of a name, with the slash after them: "/a/b/" of "/a/b/c" for 2. Empty for 0.
[[nodiscard]] QByteArray keyDownTo(const QByteArray &key, int levels);

/// The findings of the cluster and of the logs, worst first. Those that need two readings are left out.
[[nodiscard]] std::vector<ReportFinding> reportFindings(const ReportFacts &facts);

} // namespace etcdscope
