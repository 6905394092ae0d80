// SPDX-License-Identifier: Apache-2.0
#include "app/storage/historykeeper.h"

namespace etcdscope {

HistoryKeeper::HistoryKeeper(KeySpace &keys, const QString &path, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_stored(keys.journal(), keys.preferences())
    , m_keeper(m_stored, keys.journal(), m_templates, path)
{
    // Delete this object before the journal is destroyed, because m_keeper's last save reads the journal.
    connect(&keys, &KeySpace::closing, this, [this] { delete this; });
}

SavedWork HistoryKeeper::storedWork() const
{
    return workOf(m_stored.drafts(), m_keys.journal(), m_stored.stage(), m_templates);
}

void HistoryKeeper::removeStoredEdits()
{
    m_stored.clear();
}

void HistoryKeeper::stopAndMoveEditsToTab()
{
    m_keeper.stop();
    (void)m_keys.pending().restore(storedWork(), m_keys.templates());
}

} // namespace etcdscope
