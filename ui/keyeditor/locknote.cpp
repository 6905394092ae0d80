// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/locknote.h"

#include "core/coordination/lockobserver.h"
#include "core/store/lockrecipe.h"
#include "ui/workspace/workspace.h"

namespace etcdscope {

LockNote::LockNote(const LockObserver *locks, QWidget *parent)
    : NoteLine(Glyph::Locked, QStringLiteral("keyLock"), parent)
    , m_locks(locks)
{
    setContentsMargins(16, 4, 12, 4);
    connect(this, &NoteLine::linkClicked, this, [this] { Workspace::lead(this, ToLock{m_id}); });
}

void LockNote::setEntry(const std::optional<Entry> &entry)
{
    m_id = m_locks && entry ? m_locks->lockOf(*entry) : QByteArray();
    setText(m_id.isEmpty() ? QString()
            : hasLeaderKeyName(entry->key)
                ? tr("This looks like a leader key. Other programs may depend on it.")
                : tr("This key belongs to a lock or an election. Other programs depend on it."),
            tr("Show in Locks"));
}

} // namespace etcdscope
