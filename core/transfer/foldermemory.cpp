// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/foldermemory.h"

#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"

#include <QFileInfo>

namespace etcdscope {

namespace {

QByteArray placeOfFolder(KeySpace &keys, const QByteArray &prefix)
{
    return QByteArray::number(keys.feed().clusterId()) + ' ' + QByteArray::number(int(keys.store().api())) +
           ' ' + prefix;
}

} // namespace

void rememberFolder(KeySpace &keys, const QString &path, const QByteArray &prefix, Position position)
{
    if (keys.store().features().changes)
        keys.preferences().setRevisionOfFolder(QFileInfo(path).canonicalFilePath(),
                                               placeOfFolder(keys, prefix), position.value);
}

Position positionOfFolder(KeySpace &keys, const QString &path, const QByteArray &prefix)
{
    const Position position{keys.preferences().revisionOfFolder(QFileInfo(path).canonicalFilePath(),
                                                                placeOfFolder(keys, prefix))};
    // Discard a saved revision that is newer than the cluster's: the cluster was restored from a backup.
    return position.value <= keys.feed().position().value ? position : Position();
}

} // namespace etcdscope
