// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/editor/editorcommand.h"
#include "ui/widgets/lists/viewhint.h"

#include <QObject>

class QDropEvent;
class QKeyEvent;

namespace etcdscope {

class ViewerStack;

/// Turns the keys and drops that mean the same in every viewer of a value into signals, and leaves all others
/// to the viewer. It filters the events of the viewers, and of any other widget that it is installed on. The
/// value editor owns it.
class ValueInput final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueInput)

public:
    /// `viewers` is borrowed.
    ValueInput(ViewerStack &viewers, QObject *parent);

    /// Takes a key press or a shortcut override. Returns whether the event was used.
    [[nodiscard]] bool handleKey(QKeyEvent &event);

signals:
    /// Only for a command that needsValueEditor().
    void commandRequested(etcdscope::EditorCommand command);
    /// These two come only if the viewer has no undo of its own.
    void undoRequested();
    void redoRequested();
    void findRequested();
    void findNextRequested(bool forward);
    void replaceRequested();
    /// This comes only while the value is editable.
    void fileDropped(const QString &path);
    /// The user has tried to edit a read-only viewer. The receiver may change the event's answer.
    void editRefused(etcdscope::RefusedEditEvent *event);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] bool handleUndo(const QKeyEvent &event);
    [[nodiscard]] bool handleDrag(QDropEvent &event);

    const ViewerStack &m_viewers;
};

} // namespace etcdscope
