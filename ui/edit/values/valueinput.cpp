// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valueinput.h"

#include "ui/edit/values/viewers/viewer.h"
#include "ui/edit/values/viewers/viewerstack.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QCoreApplication>
#include <QDropEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QUrl>

namespace etcdscope {

ValueInput::ValueInput(ViewerStack &viewers, QObject *parent)
    : QObject(parent)
    , m_viewers(viewers)
{
    viewers.installViewerFilter(*this);
}

bool ValueInput::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == RefusedEditEvent::registeredType())
        emit editRefused(static_cast<RefusedEditEvent *>(event));
    if (event->type() == QEvent::KeyPress && watched == m_viewers.currentWidget() &&
        m_viewers.canPasteOverMask() && static_cast<QKeyEvent *>(event)->matches(QKeySequence::Paste)) {
        m_viewers.textOnScreen()->paste();
        return true;
    }
    switch (event->type()) {
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress:
        return handleKey(*static_cast<QKeyEvent *>(event)) || QObject::eventFilter(watched, event);
    case QEvent::DragEnter:
    case QEvent::DragMove:
    case QEvent::Drop:
        return handleDrag(*static_cast<QDropEvent *>(event)) || QObject::eventFilter(watched, event);
    default:
        return QObject::eventFilter(watched, event);
    }
}

/// A viewer that only reads has no undo of its own: there it takes the whole edit back.
bool ValueInput::handleUndo(const QKeyEvent &event)
{
    const bool undo = event.matches(QKeySequence::Undo);
    const bool onlyReads = m_viewers.viewer().onlyReads() || m_viewers.isWhollyMasked();
    if (!onlyReads || (!undo && !event.matches(QKeySequence::Redo)))
        return false;
    if (event.type() == QEvent::KeyPress && undo)
        emit undoRequested();
    else if (event.type() == QEvent::KeyPress)
        emit redoRequested();
    return true;
}

/// In the value these keys find in the value, whatever they are shortcuts of elsewhere.
bool ValueInput::handleKey(QKeyEvent &event)
{
    // This comes first, because some desktops also use Ctrl+G for Find Next.
    if (const auto command = editorCommandFor(event); command && needsValueEditor(*command)) {
        event.accept();
        if (event.type() == QEvent::KeyPress)
            emit commandRequested(*command);
        return true;
    }
    if (event.keyCombination() == (Qt::CTRL | Qt::Key_Y) && !event.matches(QKeySequence::Redo) &&
        m_viewers.currentWidget()->hasFocus()) {
        QKeyEvent redo(event.type(), Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        event.accept();
        QCoreApplication::sendEvent(m_viewers.currentWidget(), &redo);
        return true;
    }
    // Outside of an editor, Ctrl+Z takes back a write. One press too many must not do that.
    if (handleUndo(event) || (event.type() == QEvent::ShortcutOverride && event.key() == Qt::Key_Z &&
                              event.modifiers() & Qt::ControlModifier)) {
        event.accept();
        return true;
    }
    const bool next = event.matches(QKeySequence::FindNext);
    const bool previous = event.matches(QKeySequence::FindPrevious);
    const bool replaces = m_viewers.isEditable() && event.keyCombination() == (Qt::CTRL | Qt::Key_R);
    if (!next && !previous && !replaces && !event.matches(QKeySequence::Find))
        return false;
    event.accept();
    if (event.type() == QEvent::ShortcutOverride)
        return true;
    if (next || previous)
        emit findNextRequested(next);
    else if (replaces)
        emit replaceRequested();
    else
        emit findRequested();
    return true;
}

/// A file is taken as a value; anything else is left to the viewer.
bool ValueInput::handleDrag(QDropEvent &event)
{
    const QList<QUrl> urls = event.mimeData()->urls();
    if (urls.isEmpty())
        return false;
    const bool taken = m_viewers.isEditable() && urls.size() == 1 && urls.first().isLocalFile();
    event.setAccepted(taken);
    if (!taken)
        return true;
    event.setDropAction(Qt::CopyAction);
    if (event.type() == QEvent::Drop)
        emit fileDropped(urls.first().toLocalFile());
    return true;
}

} // namespace etcdscope
