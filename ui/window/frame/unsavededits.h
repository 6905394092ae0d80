// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/workspace.h"

#include <QObject>

class QAbstractButton;
class QAction;

namespace etcdscope {

class ActionRegistry;
class KeySpace;
class SessionView;

/// The menu behind "3 unsaved edits" in the status bar, and the action Stage All. Owned by the view.
class UnsavedEdits final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UnsavedEdits)

public:
    UnsavedEdits(SessionView &view, QAbstractButton &button, ActionRegistry &registry);

    /// Enables or disables Stage All. Call it when the number of unsaved edits may have changed.
    void updateActions();

signals:
    void editChosen(const etcdscope::Destination &destination);
    void statusReported(const QString &text);

private:
    void showList();
    void stageAll(KeySpace &keys);

    SessionView &m_view;
    QAbstractButton &m_button;
    QAction *m_stageAll;
};

} // namespace etcdscope
