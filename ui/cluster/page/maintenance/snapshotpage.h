// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/maintenance/snapshotsave.h"
#include "ui/cluster/page/clusteractions.h"
#include "ui/cluster/page/maintenance/toolpage.h"

#include <QElapsedTimer>

class QPushButton;

namespace etcdscope {

class KeySpace;
class OpenTabs;
class RestoreCommandsView;
struct RestoreTask;

/// Shows a SnapshotSave, which goes on while the page is hidden, and on request how to restore the file.
class SnapshotPage final : public ToolPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotPage)

public:
    /// `save` is borrowed. `source` is a sentence that says where the snapshot comes from.
    SnapshotPage(OpenTabs &openTabs, SnapshotSave &save, const QString &source, const RestoreTask &task,
                 const ClusterActions &actions);

    [[nodiscard]] SnapshotSave &save() const { return *m_save; }
    [[nodiscard]] QString headline() const;

    /// Says that the snapshot lacks these keys of the v2 API, and offers to export them. `keys` is borrowed.
    void tellOfV2(KeySpace &keys);

signals:
    void openRequested(const QString &path);

private:
    void refresh();
    [[nodiscard]] QString explanation() const;

    SnapshotSave *const m_save;
    const QString m_source;
    QElapsedTimer m_clock;
    RestoreCommandsView *m_command;
    QPushButton *m_again;
    QPushButton *m_cancel;
    QPushButton *m_restore;
    QPushButton *m_open;
};

} // namespace etcdscope
