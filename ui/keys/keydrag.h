// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPersistentModelIndex>
#include <QPoint>
#include <QTimer>

class QDropEvent;
class QWidget;

namespace etcdscope {

class KeySpaceView;
class KeyTreeView;

/// Drags rows out of a view's tree, and takes drops on it. A drop moves within the tree and copies from
/// another; Ctrl forces a copy and Shift a move. It only opens a preview, see KeyPaste. The view owns this
/// object.
class KeyDrag final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyDrag)

public:
    explicit KeyDrag(KeySpaceView &view);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void start();
    void handleDrag(QDropEvent &event);
    void highlight(const QByteArray &folder);
    void scrollAtEdge();
    void leave();

    KeySpaceView &m_view;
    KeyTreeView &m_tree;
    QWidget *m_highlight = nullptr; // made at the first drag
    QPoint m_position;              // of the pointer, in the tree's viewport
    QPersistentModelIndex m_hovered;
    QTimer m_expand;
    QTimer m_scroll;
};

} // namespace etcdscope
