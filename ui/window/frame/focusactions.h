// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/commandoffer.h"

#include <QKeySequence>
#include <QObject>
#include <QPointer>

#include <optional>

class QAction;
class QMainWindow;
class QTabWidget;
class QWidget;

namespace etcdscope {

class ActionRegistry;

/// The enabled action of `focus`, or of a widget around it, that has this shortcut; null if there is none.
[[nodiscard]] QAction *actionAtFocus(const QWidget *focus, const QKeySequence &keys);

/// Undo, Redo, Cut, Copy, Paste and Select All in the Edit menu. Each does what its shortcut does at the
/// keyboard focus. If the text there has nothing to undo or redo, those two take the nearest CommandOffer in
/// the current tab, such as the undo of a write. The window owns this object.
class FocusActions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FocusActions)

public:
    /// Registers the actions as those of `window`. `tabs` is borrowed.
    FocusActions(QMainWindow &window, const QTabWidget &tabs, ActionRegistry &registry);

    /// Names the next step in Undo and Redo, and disables Undo, Redo, Cut and Paste if they would do nothing.
    /// Call this before the actions are shown, because no widget tells when it can undo.
    void updateAvailability();
    /// Gives Undo and Redo their plain texts and usual shortcuts again, for a list of shortcuts.
    void resetUndoAndRedo();

private:
    [[nodiscard]] QWidget *focusBehindMenu() const;
    [[nodiscard]] std::optional<CommandOffer> undoOfferAtFocus(SharedCommand command) const;
    void updateUndoAction(SharedCommand command);
    void resetUndoAction(SharedCommand command);
    void pressAtFocus(const QKeySequence &keys);

    QMainWindow &m_window;
    const QTabWidget &m_tabs;
    QAction *m_undo = nullptr;
    QAction *m_redo = nullptr;
    QAction *m_cut = nullptr;
    QAction *m_paste = nullptr;
    QPointer<QWidget> m_beforeMenu; // had the keyboard before the menu bar
};

} // namespace etcdscope
