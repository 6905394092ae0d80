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

/// Drags rows out of a view's tree, and takes drops on it. A drop moves within the tree and copies from
/// another; Ctrl forces a copy and Shift a move. It only opens a preview, see KeyPaste. The navigator owns
/// this object.
class KeyDrag final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyDrag)

public:
    explicit KeyDrag(KeyNavigator &navigator);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void start();
    void handleDrag(QDropEvent &event);
    void highlight(const QByteArray &folder);
    void scrollAtEdge();
    void leave();

    KeyNavigator &m_navigator;
    KeyTreeView &m_tree;
    QWidget *m_highlight = nullptr; // made at the first drag
    QPoint m_position;              // of the pointer, in the tree's viewport
    QPersistentModelIndex m_hovered;
    QTimer m_expand;
    QTimer m_scroll;
};

} // namespace etcdscope
