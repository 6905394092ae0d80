// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// The connection and the users whose edits a work file holds.
struct WorkOrigin
{
    QString connection = {};   ///< its name, or else its address; empty = unknown
    QByteArrayList users = {}; ///< the etcd users who were signed in during the work
    /// Work files with the same cluster ID that are not offered for restoring here, as after Ignore.
    QStringList otherClusters = {};
};

} // namespace etcdscope
