// SPDX-License-Identifier: Apache-2.0
#include "ui/datadir/savesnapshot.h"

#include "core/session/session.h"
#include "ui/datadir/savesnapshotdialog.h"

namespace etcdscope {

void saveAsSnapshot(OpenTabs &openTabs, Session &session, QWidget *parent)
{
    auto *dialog = parent->findChild<SaveSnapshotDialog *>(QString(), Qt::FindDirectChildrenOnly);
    if (!dialog) {
        dialog = new SaveSnapshotDialog(openTabs, *session.snapshot(), session.jobs(), parent);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
    }
    dialog->show();
    dialog->raise();
    dialog->activateWindow();
}

} // namespace etcdscope
