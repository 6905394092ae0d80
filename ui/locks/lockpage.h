// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/locks/locktext.h"

#include <QByteArray>
#include <QWidget>

class QAction;
class QLabel;
class QTreeView;

namespace etcdscope {

class CutLabel;
class KeyLabel;
class LockQueueModel;

/// Shows one lock: who holds it, who waits for it, and this program's own claim on it.
class LockPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LockPage)

public:
    /// The board is borrowed. The actions become buttons below the queue, in this order.
    LockPage(const LockBoard &board, LockKind kind, const QList<QAction *> &actions,
             QWidget *parent = nullptr);

    /// Shows this lock. Call it again when the board has changed.
    void show(const QByteArray &name);
    void tick();
    /// Returns the selected contender, or else the holder; null when the queue is empty.
    [[nodiscard]] const Contender *current() const;
    void focusQueue();

signals:
    void currentChanged();
    void menuRequested(const QPoint &global);

private:
    void buildQueue();

    const LockBoard &m_board;
    const LockKind m_kind;
    QByteArray m_name;
    CutLabel *m_title;
    KeyLabel *m_place;
    QLabel *m_state;
    QLabel *m_claims;
    LockQueueModel *m_model;
    QTreeView *m_queue;
};

} // namespace etcdscope
