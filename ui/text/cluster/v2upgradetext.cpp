// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/v2upgradetext.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

struct V2UpgradeText
{
    Q_DECLARE_TR_FUNCTIONS(V2UpgradeText)
};

} // namespace

/// etcd 3.6 replays the WAL from the last raft snapshot, so the steps force a snapshot after the last v2
/// entry. A restart alone takes none.
QStringList v2UpgradeSteps()
{
    return {V2UpgradeText::tr("Export the v2 keys that you need, then delete all v2 keys and directories, "
                              "also hidden keys with a TTL, and all v2 users and roles."),
            V2UpgradeText::tr("Restart each member on etcd 3.5, without --enable-v2 and with "
                              "--snapshot-count=1."),
            V2UpgradeText::tr("After the last restart, write two v3 keys, and check that every member then "
                              "logs “saved snapshot”."),
            V2UpgradeText::tr("Upgrade the members, and remove --snapshot-count=1.")};
}

} // namespace etcdscope
