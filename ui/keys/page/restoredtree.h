// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/page/treeplace.h"

#include <QList>
#include <QObject>

namespace etcdscope {

class KeySpaceView;
class KeysWorkspace;
class Session;

/// Brings the tree of one key space back to a place once its keys are there: opens directories, selects the
/// key, opens the key space itself. Leaves out what is not there any more, and does not take the person away
/// from another row. Only reads. Deletes itself when it is done.
class RestoredTree final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RestoredTree)

public:
    /// `workspace` becomes the parent. Waits for the key space that `place` means, which need not come. `all`
    /// are the places of all trees of the workspace, this one among them.
    RestoredTree(Session &session, KeysWorkspace &workspace, const TreePlace &place,
                 const QList<TreePlace> &all);

    /// Adds to `place`, which is what the tree shows now, what is still to be restored.
    void addRemaining(TreePlace &place) const;

private:
    void look();
    void proceed();
    [[nodiscard]] bool isUntouched(const KeySpaceView &view) const;

    Session &m_session;
    KeysWorkspace &m_workspace;
    TreePlace m_place; // what is still to be done
    const QList<TreePlace> m_all;
    KeySpaceView *m_view = nullptr;
};

} // namespace etcdscope
