// SPDX-License-Identifier: Apache-2.0
#include "ui/datadir/savesnapshot.h"

#include "core/session/session.h"
#include "ui/datadir/savesnapshotdialog.h"

namespace etcdscope {

void saveAsSnapshot(Session &session, QWidget *parent)
{
    auto *const dialog = new SaveSnapshotDialog(*session.snapshot(), parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

} // namespace etcdscope
