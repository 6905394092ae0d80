// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"
#include "core/cluster/findings.h"

#include <QDateTime>
#include <QString>

#include <vector>

namespace etcdscope {

/// Whether other computers may reach this URL, as far as its text tells. False for loopback, for a Unix
/// socket, and for what is no http or https URL. No name is looked up.
[[nodiscard]] bool isNetworkAddress(const QString &url);

/// Whether a finding depends on ClusterState::authentication. Otherwise nobody has to ask for it.
[[nodiscard]] bool dependsOnAuthentication(const ClusterState &state);

/// Appends what is to say of releases, certificates, authentication and TLS. It is a part of findingsOf().
/// `findings` has all others already: only a cluster without trouble is told the next step of an upgrade.
void addCheckUp(std::vector<ClusterFinding> &findings, const ClusterState &state, const QDateTime &now);

} // namespace etcdscope
