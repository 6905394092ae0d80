// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/clipboard/keydrag.h"

#include "core/edit/writes/keyspace.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/page/clipboard/keymimedata.h"
#include "ui/keys/page/clipboard/keypaste.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/tree/keytreeview.h"

#include <QDrag>
#include <QDropEvent>
#include <QGuiApplication>
#include <QRegion>
#include <QScrollBar>

namespace etcdscope {

KeyDrag::KeyDrag(KeyNavigator &navigator)
    : QObject(&navigator)
    , m_navigator(navigator)
    , m_tree(navigator.browser().tree())
{
    // The tree's parent accepts the drops, because an empty cluster shows a notice instead of the tree.
    navigator.browser().lists()->setAcceptDrops(true);
    navigator.browser().lists()->installEventFilter(this);
    // Queued, because the drag runs its own event loop, during which the tree's tab may be closed.
    connect(&m_tree, &KeyTreeView::dragRequested, this, &KeyDrag::startDrag, Qt::QueuedConnection);
    m_expand.setSingleShot(true);
    m_expand.setInterval(700);
    connect(&m_expand, &QTimer::timeout, this, [this] {
        if (m_hovered.isValid())
            m_tree.expand(m_hovered);
    });
    m_scroll.setInterval(50);
    connect(&m_scroll, &QTimer::timeout, this, &KeyDrag::scrollAtEdge);
}

void KeyDrag::startDrag()
{
    std::unique_ptr<KeyMimeData> data = KeyMimeData::fromSelection(m_navigator);
    if (!data || !QGuiApplication::mouseButtons().testFlag(Qt::LeftButton))
        return;
    auto *const drag = new QDrag(m_tree.window());
    drag->setMimeData(data.release());
    drag->exec(Qt::CopyAction | Qt::MoveAction,
               Qt::CopyAction); // the result is ignored: the drop target performs a move itself
}

bool KeyDrag::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::DragLeave)
        clearDragFeedback();
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::DragMove &&
        event->type() != QEvent::Drop)
        return QObject::eventFilter(watched, event);
    handleDrag(*static_cast<QDropEvent *>(event));
    return true;
}

void KeyDrag::handleDrag(QDropEvent &event)
{
    const auto *const data = qobject_cast<const KeyMimeData *>(event.mimeData());
    if (!data)
        return event.ignore();
    m_position = m_tree.viewport()->mapFrom(m_navigator.browser().lists(), event.position().toPoint());
    const bool isOnTree = m_tree.isVisible() && m_tree.viewport()->rect().contains(m_position);
    const QModelIndex row =
        isOnTree ? m_tree.indexAt(m_position).siblingAtColumn(KeyTreeModel::NameColumn) : QModelIndex();
    const bool isOwn = data->source == &m_navigator;
    KeyTarget target = m_tree.targetAt(row);
    if (isOwn && isOnTree && !row.isValid()) { // a drop below the last row goes to the top level
        const QByteArray root(1, m_navigator.keys().index().separator());
        target = {.kind = KeyTarget::Kind::Directory,
                  .bytes = data->names.first().startsWith(root) ? root : QByteArray()};
    }
    const bool isMove = !event.modifiers().testFlag(Qt::ControlModifier) &&
                        (isOwn || event.modifiers().testFlag(Qt::ShiftModifier));
    const KeyPaste paste(*data, m_navigator, target, isMove);
    const bool isPossible = paste.refusal().isEmpty();
    event.setDropAction(isMove ? Qt::MoveAction : Qt::CopyAction);
    // Always accept DragEnter, because Qt sends no DragMove or Drop after a rejected one.
    event.setAccepted(isPossible || event.type() == QEvent::DragEnter);
    if (event.type() == QEvent::Drop) {
        clearDragFeedback();
        paste.preview();
        return;
    }
    highlightFolder(paste.folder());
    m_highlight->setVisible(isPossible);
    if (m_hovered != row)
        m_expand.start();
    m_hovered = row;
    if (!m_scroll.isActive())
        m_scroll.start();
}

void KeyDrag::highlightFolder(const QByteArray &folder)
{
    if (!m_highlight) {
        m_highlight = new QWidget(m_tree.viewport());
        m_highlight->setAttribute(Qt::WA_TransparentForMouseEvents);
        m_highlight->setBackgroundRole(QPalette::Link);
        m_highlight->setAutoFillBackground(true);
    }
    const QRect all = m_tree.viewport()->rect();
    const QRect row = m_tree.visualRect(m_tree.keys().indexOfDirectory(folder));
    m_highlight->setGeometry(row.intersects(all) ? QRect(0, row.top(), all.width(), row.height()) : all);
    m_highlight->setMask(QRegion(m_highlight->rect()) - m_highlight->rect().adjusted(2, 2, -2, -2));
}

void KeyDrag::scrollAtEdge()
{
    QScrollBar *const bar = m_tree.verticalScrollBar();
    const int before = bar->value();
    if (m_position.y() < m_tree.autoScrollMargin())
        bar->triggerAction(QScrollBar::SliderSingleStepSub);
    else if (m_position.y() > m_tree.viewport()->height() - m_tree.autoScrollMargin())
        bar->triggerAction(QScrollBar::SliderSingleStepAdd);
    if (bar->value() != before) { // another row is under the pointer now
        m_expand.stop();
        m_highlight->hide();
    }
}

void KeyDrag::clearDragFeedback()
{
    m_expand.stop();
    m_scroll.stop();
    m_hovered = QModelIndex();
    if (m_highlight)
        m_highlight->hide();
}

} // namespace etcdscope
