// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

class QAction;

namespace etcdscope {

class ClusterMonitor;
class MessageBar;

/// Tells the user how a comparison of the members' hashes has ended.
class HashMessage final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::HashMessage)

public:
    /// Shows the monitor's last result in `message`. Differing hashes are a finding, so they only dismiss the
    /// message. If a member wants a login, a button allows it and triggers `compare`. The monitor must
    /// outlive that action.
    static void show(MessageBar &message, ClusterMonitor &monitor, QAction &compare);
};

} // namespace etcdscope
