// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>

class QAction;
class QWidget;

namespace etcdscope {

/// The actions of the Cluster workspace, which owns them.
struct ClusterActions
{
    QAction *add = nullptr;
    QAction *moveLeader = nullptr;
    QAction *promote = nullptr;
    QAction *update = nullptr;
    QAction *replace = nullptr;
    QAction *remove = nullptr;
    QAction *showMember = nullptr;
    QAction *copyId = nullptr;
    QAction *copyClientUrl = nullptr;
    QAction *copyPeerUrl = nullptr;
    QAction *showBoard = nullptr;
    QAction *compareHashes = nullptr;
    QAction *findDifferingKeys = nullptr;
    QAction *recoverQuorum = nullptr;
    QAction *readLocally = nullptr;
    QAction *pause = nullptr;
    QAction *metrics = nullptr;
    QAction *exportCsv = nullptr;
    QAction *exportPng = nullptr;
    QAction *saveReport = nullptr; // the timeline makes it
    // MaintenanceTools makes these.
    QAction *snapshot = nullptr;
    QAction *compact = nullptr;
    QAction *defragment = nullptr;
    QAction *defragmentMember = nullptr;
    QAction *recover = nullptr;
    QAction *alarms = nullptr;
    QAction *raiseAlarm = nullptr;
    QAction *disarm = nullptr;
    QAction *space = nullptr;
    QAction *downgrade = nullptr;
    QAction *enableDowngrade = nullptr;
    QAction *cancelDowngrade = nullptr;
    QAction *showWork = nullptr;

    [[nodiscard]] QList<QAction *> ofMember() const
    {
        return {defragmentMember, moveLeader, promote, update, replace, remove};
    }

    // The entries of the menus, with new separators between their groups.
    [[nodiscard]] QList<QAction *> memberPageMenu() const;
    [[nodiscard]] QList<QAction *> memberRowMenu() const;
    /// The groups are members, checks, charts and recovery.
    [[nodiscard]] QList<QAction *> clusterMenu(QWidget *parent) const; ///< `parent` owns its submenu
};

} // namespace etcdscope
