// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/profileremoval.h"

#include <utility>

namespace etcdscope {

ProfileRemoval::ProfileRemoval(ProfileStore &store, SecretKeeper &secrets, QSettings *settings)
    : m_store(store)
    , m_secretRemoval(secrets, settings)
{
}

ProfileRemoval::~ProfileRemoval()
{
    forgetRemoved();
}

void ProfileRemoval::remove(const QList<QUuid> &ids, const QList<QStringList> &folders)
{
    forgetRemoved();
    QList<QUuid> all = ids;
    const auto profiles = m_store.profiles();
    for (const QStringList &folder : folders) {
        for (const Profile &profile : profiles) {
            if (profile.folder.mid(0, folder.size()) == folder && !all.contains(profile.id))
                all += profile.id;
        }
    }
    for (const QUuid &id : std::as_const(all)) {
        if (const auto removed = m_store.remove(id))
            m_removed += *removed;
    }
    const auto known = m_store.folders();
    for (const QStringList &folder : folders) {
        for (const QStringList &other : known) {
            if (other.mid(0, folder.size()) == folder && !m_removedFolders.contains(other))
                m_removedFolders += other;
        }
    }
    for (qsizetype i = m_removedFolders.size(); i-- > 0;)
        m_store.removeFolder(m_removedFolders[i]);
}

void ProfileRemoval::forgetEarlier()
{
    const auto owed = m_secretRemoval.owed();
    for (const QUuid &id : owed) {
        if (m_store.profile(id))
            m_secretRemoval.drop(id); // it was put back
        else
            m_secretRemoval.remove(id);
    }
}

void ProfileRemoval::undoRemove()
{
    for (const QStringList &folder : std::as_const(m_removedFolders))
        m_store.addFolder(folder);
    // Backwards: each stood before one that may have been removed after it.
    for (qsizetype i = m_removed.size(); i-- > 0;)
        m_store.restore(m_removed[i]);
    m_removed.clear();
    m_removedFolders.clear();
}

void ProfileRemoval::forgetRemoved()
{
    for (const ProfileStore::Removed &removed : std::as_const(m_removed))
        m_secretRemoval.remove(removed.entry.profile.id);
    m_removed.clear();
    m_removedFolders.clear();
}

} // namespace etcdscope
