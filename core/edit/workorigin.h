// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// Where the work in a file was done, and by whom.
struct WorkOrigin
{
    QString connection = {};   ///< its name, or else its address; empty = not known
    QByteArrayList users = {}; ///< of etcd, who were signed in meanwhile
    /// The names of files that have the same cluster id, but are of another cluster, as the person has said.
    QStringList otherClusters = {};
};

} // namespace etcdscope
