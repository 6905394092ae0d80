// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/tree/keytarget.h"

#include <QObject>
#include <QTimer>

namespace etcdscope {

class DirectoryOpener;
class KeySpace;
class KeyTreeModel;
class KeyTreeView;

/// Keeps a tree in step with the feed, the drafts and the stage of its key space. The index brings the stored
/// rows by itself. This class adds the staged rows and the marks, removes deleted rows after they were seen
/// to go, and opens and joins directories as the keys arrive. A KeyBrowser owns it.
class TreeUpdater final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TreeUpdater)

public:
    /// All are borrowed.
    TreeUpdater(KeySpace &keys, KeyTreeView &tree, DirectoryOpener &opener, QObject *parent);

signals:
    /// The user was on the staged row of a new key, and that row has gone, for example because the key was
    /// written. stagedRowsUpdated() follows.
    void currentStagedRowRemoved(const etcdscope::KeyTarget &row);
    /// The staged rows fit the index and the stage again, so every row can be looked up. rowsChanged()
    /// follows.
    void stagedRowsUpdated();
    /// Rows may have come or gone.
    void rowsChanged();
    /// Other keys may be recent, have a draft or be staged.
    void marksChanged();
    /// A change of the feed has been handled completely.
    void feedApplied();

private:
    void changeStagedRows(void (KeyTreeModel::*change)());
    void applyFeed();

    KeySpace &m_keys;
    KeyTreeView &m_tree;
    DirectoryOpener &m_opener;
    QTimer m_purge; // deleted rows are seen to go
};

} // namespace etcdscope
