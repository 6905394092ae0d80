// SPDX-License-Identifier: Apache-2.0
#include "app/storage/historykeeper.h"

namespace etcdscope {

HistoryKeeper::HistoryKeeper(KeySpace &keys, const QString &path, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_keeper(m_drafts, keys.journal(), m_stage, m_templates, path)
{
    // The keeper's last save reads the journal.
    connect(&keys, &KeySpace::closing, this, [this] { delete this; });
}

SavedWork HistoryKeeper::storedWork() const
{
    return workOf(m_drafts, m_keys.journal(), m_stage, m_templates);
}

void HistoryKeeper::removeStoredEdits()
{
    for (const QByteArray &key : m_drafts.keys())
        m_drafts.remove(key);
    m_drafts.setNewKey({});
    m_stage.dropIf([](const StagedChange &) { return true; });
}

void HistoryKeeper::stop()
{
    m_keeper.stop();
    (void)m_keys.pending().restore(storedWork(), m_keys.templates());
}

} // namespace etcdscope
