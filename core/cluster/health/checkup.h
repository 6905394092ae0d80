// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/findings.h"

#include <QDateTime>
#include <QString>

#include <vector>

namespace etcdscope {

/// Whether other computers may reach this URL, as far as its text tells. False for loopback, for a Unix
/// socket, and for what is no http or https URL. No name is looked up.
[[nodiscard]] bool isNetworkAddress(const QString &url);
/// Whether the host is 0.0.0.0 or ::, which a server can listen on, but nobody can connect to.
[[nodiscard]] bool isWildcardAddress(const QString &url);

/// Whether any finding depends on ClusterState::authentication. If not, the monitor need not request it.
[[nodiscard]] bool dependsOnAuthentication(const ClusterState &state);

/// Appends the findings on releases, certificates, authentication and TLS. findingsOf() calls this last,
/// because an upgrade is suggested only if `findings` has no other problem.
void addCheckUp(std::vector<ClusterFinding> &findings, const ClusterState &state, const QDateTime &now);

} // namespace etcdscope
