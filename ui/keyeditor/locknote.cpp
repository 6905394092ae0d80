// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/locknote.h"

#include "core/coordination/lockobserver.h"
#include "core/store/lockrecipe.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/workspace.h"

namespace etcdscope {

LockNote::LockNote(const LockObserver *locks, QWidget *parent)
    : Remark(QStringLiteral("keyLock"), parent)
    , m_locks(locks)
{
    connect(this, &Remark::linkClicked, this, [this] { Workspace::lead(bar(), ToLock{m_id}); });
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
