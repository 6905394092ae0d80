// SPDX-License-Identifier: Apache-2.0
#include "core/edit/cellbackup.h"

#include "core/edit/pendingchanges.h"

#include <utility>

namespace etcdscope {

CellBackup::CellBackup(PendingChanges &pending)
    : QObject(&pending)
{
}

CellBackup &CellBackup::of(PendingChanges &pending)
{
    auto *const found = pending.findChild<CellBackup *>(QString(), Qt::FindDirectChildrenOnly);
    return found ? *found : *new CellBackup(pending);
}

void CellBackup::setDraft(std::optional<Draft> draft)
{
    if (!draft && !m_draft)
        return;
    m_draft = std::move(draft);
    emit changed();
}

} // namespace etcdscope
