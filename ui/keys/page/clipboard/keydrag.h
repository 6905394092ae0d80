// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPersistentModelIndex>
#include <QPoint>
#include <QTimer>

class QDropEvent;
class QWidget;

namespace etcdscope {

class KeyNavigator;
class KeyTreeView;

/// Handles dragging rows from a key tree and dropping rows on it. By default, a drop moves keys within a tree
/// and copies them from another tree. Ctrl forces a copy, and Shift a move. A drop only opens a preview, see
/// KeyPaste. The navigator owns this object.
class KeyDrag final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyDrag)

public:
    explicit KeyDrag(KeyNavigator &navigator);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void startDrag();
    void handleDrag(QDropEvent &event);
    void highlightFolder(const QByteArray &folder);
    void scrollAtEdge();
    void clearDragFeedback();

    KeyNavigator &m_navigator;
    KeyTreeView &m_tree;
    QWidget *m_highlight = nullptr; // the frame around the drop target; created on demand
    QPoint m_position;              // of the pointer, in the tree's viewport
    QPersistentModelIndex m_hovered;
    QTimer m_expand;
    QTimer m_scroll;
};

} // namespace etcdscope
