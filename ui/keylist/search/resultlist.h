// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keytree/keytarget.h"

#include <QTreeView>

namespace etcdscope {

/// A list of keys that a search found. Enter or a double click chooses a key, Escape leaves. The current key
/// stays current when the results are put in order anew.
class ResultList final : public QTreeView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ResultList)

public:
    /// The results are borrowed. They answer KeyTreeModel::KeyBytesRole and SearchResults::MarksRole.
    explicit ResultList(QAbstractItemModel &results, QWidget *parent = nullptr);

    [[nodiscard]] KeyTarget currentTarget() const;
    /// No row is current any more.
    void leave();

signals:
    /// The user stands on another row.
    void targetChanged(const etcdscope::KeyTarget &target);
    /// The key shall be shown in the tree.
    void chosen(const QByteArray &key);
    void left();
    /// Up from the first row, or Down from the last.
    void leftUp();
    void leftDown();
    void menuRequested(const QPoint &globalPosition);

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    void restoreCurrent();

    QByteArray m_current; // while the results are reset
    int m_scrolled = 0;
    bool m_restoring = false;
};

} // namespace etcdscope
