// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valueeditor.h"

#include "ui/edit/values/valuereader.h"
#include "ui/widgets/lists/viewhint.h"

#include <QCoreApplication>
#include <QDropEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QUrl>

#include <utility>

namespace etcdscope {

/// Keys come from the buttons around the viewer, which leave them to their parents.
bool ValueEditor::event(QEvent *event)
{
    if ((event->type() == QEvent::Show || event->type() == QEvent::Hide) && !event->spontaneous()) {
        for (QWidget *const part : std::as_const(m_lent)) {
            if (part)
                part->setVisible(event->type() == QEvent::Show);
        }
        emit statusChanged();
    }
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    return (isKey && handleKey(*static_cast<QKeyEvent *>(event))) || QWidget::event(event);
}

bool ValueEditor::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == RefusedEditEvent::registeredType())
        explainRefusedEdit(*static_cast<RefusedEditEvent *>(event));
    if (event->type() == QEvent::KeyPress && watched == shownWidget() && canPasteOverMask() &&
        static_cast<QKeyEvent *>(event)->matches(QKeySequence::Paste)) {
        textEditor()->paste();
        return true;
    }
    switch (event->type()) {
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress:
        return handleKey(*static_cast<QKeyEvent *>(event)) || QWidget::eventFilter(watched, event);
    case QEvent::DragEnter:
    case QEvent::DragMove:
    case QEvent::Drop:
        return handleDrag(*static_cast<QDropEvent *>(event)) || QWidget::eventFilter(watched, event);
    default:
        return QWidget::eventFilter(watched, event);
    }
}

/// A viewer that only reads has no undo of its own: there it takes the whole edit back.
bool ValueEditor::handleUndo(const QKeyEvent &event)
{
    const bool undo = event.matches(QKeySequence::Undo);
    const bool onlyReads =
        m_viewer.isRich() || isWhollyMasked() || (m_viewer.decodes() && !m_reader->isEditable());
    if (!onlyReads || (!undo && !event.matches(QKeySequence::Redo)))
        return false;
    if (event.type() == QEvent::KeyPress && undo)
        undoReplacement();
    else if (event.type() == QEvent::KeyPress)
        redoReplacement();
    return true;
}

/// In the value these keys find in the value, whatever they are shortcuts of elsewhere.
bool ValueEditor::handleKey(QKeyEvent &event)
{
    // This comes first, because some desktops also use Ctrl+G for Find Next.
    if (const auto command = editorCommandFor(event); command && needsValueEditor(*command)) {
        event.accept();
        if (event.type() == QEvent::KeyPress)
            run(*command);
        return true;
    }
    if (event.keyCombination() == (Qt::CTRL | Qt::Key_Y) && !event.matches(QKeySequence::Redo) &&
        shownWidget()->hasFocus()) {
        QKeyEvent redo(event.type(), Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        event.accept();
        QCoreApplication::sendEvent(shownWidget(), &redo);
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
    const bool replaces = m_editable && event.keyCombination() == (Qt::CTRL | Qt::Key_R);
    if (!next && !previous && !replaces && !event.matches(QKeySequence::Find))
        return false;
    event.accept();
    if (event.type() == QEvent::ShortcutOverride)
        return true;
    if (next || previous)
        findNext(next);
    else if (replaces)
        findAndReplace();
    else
        find();
    return true;
}

/// A file is taken as a value; anything else is left to the viewer.
bool ValueEditor::handleDrag(QDropEvent &event)
{
    const QList<QUrl> urls = event.mimeData()->urls();
    if (urls.isEmpty())
        return false;
    const bool taken = m_editable && urls.size() == 1 && urls.first().isLocalFile();
    event.setAccepted(taken);
    if (!taken)
        return true;
    event.setDropAction(Qt::CopyAction);
    if (event.type() == QEvent::Drop)
        emit fileDropped(urls.first().toLocalFile());
    return true;
}

} // namespace etcdscope
