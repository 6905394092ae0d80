// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profilestore.h"
#include "core/connections/profiles/secretremoval.h"

#include <QList>
#include <QStringList>
#include <QUuid>

class QSettings;

namespace etcdscope {

class SecretKeeper;

/// Removes saved connections, and can restore the last removal. The secrets of a connection are deleted only
/// when its removal becomes final: at the next remove(), at forgetRemoved(), or when this object ends.
/// Connections owns it.
class ProfileRemoval final
{
    Q_DISABLE_COPY_MOVE(ProfileRemoval)

public:
    /// Everything is borrowed and must outlive this object. `settings` records which secrets are still to be
    /// deleted, and may be null.
    ProfileRemoval(ProfileStore &store, SecretKeeper &secrets, QSettings *settings);
    ~ProfileRemoval();

    /// Removes connections, and folders with their contents.
    void remove(const QList<QUuid> &ids, const QList<QStringList> &folders);
    /// Restores what the last remove() removed.
    void undoRemove();
    /// Makes the last remove() final, and deletes the secrets of the removed connections.
    void forgetRemoved();
    /// Deletes the secrets that earlier runs of the program could not delete. Call it once the store is
    /// loaded.
    void forgetEarlier();

private:
    ProfileStore &m_store;
    QList<ProfileStore::Removed> m_removed;
    QList<QStringList> m_removedFolders;
    SecretRemoval m_secretRemoval;
};

} // namespace etcdscope
