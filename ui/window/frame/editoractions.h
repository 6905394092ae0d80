// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/editor/editorcommand.h"

#include <QMap>
#include <QObject>
#include <QPointer>

class QAction;
class QSettings;

namespace etcdscope {

class ActionRegistry;
class ValueEditor;

/// Puts the commands of the value editor into the menus and the palette, and stores the EditorOptions. A
/// command goes to the editor with the focus, or else to the one on screen. The window owns this object.
class EditorActions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EditorActions)

public:
    EditorActions(QWidget &window, ActionRegistry &registry, QSettings &settings);

    /// Enables only the commands that the current editor can run. Call this before the actions are shown.
    void updateAvailability();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] ValueEditor *targetEditor() const;
    void run(EditorCommand command);
    void updateChecks();

    QWidget &m_window;
    QMap<EditorCommand, QAction *> m_actions;
};

} // namespace etcdscope
