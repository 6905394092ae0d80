// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/clusteractions.h"

#include <QAction>
#include <QCoreApplication>
#include <QMenu>

namespace etcdscope {

namespace {

/// Joins the groups with separator actions, which get the same parent as the first action.
QList<QAction *> joinWithSeparators(const QList<QList<QAction *>> &groups)
{
    QList<QAction *> entries;
    for (const QList<QAction *> &group : groups) {
        if (!entries.isEmpty()) {
            entries += new QAction(entries.first()->parent());
            entries.last()->setSeparator(true);
        }
        entries += group;
    }
    return entries;
}

} // namespace

QList<QAction *> ClusterActions::memberPageMenu() const
{
    return joinWithSeparators({{copyId, copyClientUrl, copyPeerUrl},
                               {moveLeader, promote, defragmentMember, update},
                               {replace, remove}});
}

QList<QAction *> ClusterActions::memberRowMenu() const
{
    return joinWithSeparators({{showMember}, memberPageMenu()});
}

QList<QAction *> ClusterActions::clusterMenu(QWidget *parent) const
{
    auto *const member = new QMenu(QCoreApplication::translate("ClusterActions", "Selected Member"), parent);
    member->addActions({showMember, moveLeader, promote, update, replace, remove});
    return joinWithSeparators({{add, member->menuAction()},
                               {alarms, compareHashes, findDifferingKeys, space, saveReport},
                               {pause, metrics, exportCsv, exportPng},
                               {recoverQuorum, readLocally, downgrade, showWork}});
}

} // namespace etcdscope
