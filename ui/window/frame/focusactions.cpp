// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/focusactions.h"

#include "ui/workspace/actionregistry.h"
#include "ui/workspace/menusection.h"

#include <QAbstractSpinBox>
#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMainWindow>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QTabWidget>

namespace etcdscope {

namespace {

/// A combo box and a spin box have the keyboard focus for the field in them.
const QWidget *typedInto(const QWidget *focus)
{
    if (!qobject_cast<const QComboBox *>(focus) && !qobject_cast<const QAbstractSpinBox *>(focus))
        return focus;
    const auto *const field = focus->findChild<QLineEdit *>(QString(), Qt::FindDirectChildrenOnly);
    return field ? field : focus;
}

/// Whether the text at `focus` has a step of its own to undo or redo. Asks the widget or the nearest one
/// around it that has the property: QLineEdit and ValueEditor have undoAvailable and redoAvailable.
bool hasTypingStep(const QWidget *focus, SharedCommand command)
{
    const bool isUndo = command == SharedCommand::Undo;
    const QWidget *widget = typedInto(focus);
    const auto *const text = qobject_cast<const QPlainTextEdit *>(widget);
    for (; widget; widget = widget->parentWidget()) {
        const QVariant available = widget->property(isUndo ? "undoAvailable" : "redoAvailable");
        if (available.isValid())
            return available.toBool();
    }
    const QTextDocument *const document = text && !text->isReadOnly() ? text->document() : nullptr;
    return document && (isUndo ? document->isUndoAvailable() : document->isRedoAvailable());
}

QKeySequence shortcutOfUndo(SharedCommand command)
{
    return command == SharedCommand::Undo ? QKeySequence::Undo : QKeySequence::Redo;
}

/// "Undo Rename…", or only "Undo" without a step.
QString textOfUndo(SharedCommand command, const UndoStep &step)
{
    const bool isUndo = command == SharedCommand::Undo;
    if (step.name.isEmpty())
        return isUndo ? FocusActions::tr("&Undo") : FocusActions::tr("&Redo");
    const QString text =
        (isUndo ? FocusActions::tr("&Undo %1") : FocusActions::tr("&Redo %1")).arg(step.name);
    return step.opensReview ? text + u'…' : text;
}

/// Whether the widget handles these keys itself, so that they trigger no shortcut.
bool overridesShortcut(QWidget &focus, QKeyCombination key)
{
    QKeyEvent wanted(QEvent::ShortcutOverride, key.key(), key.keyboardModifiers());
    wanted.ignore();
    QCoreApplication::sendEvent(&focus, &wanted);
    return wanted.isAccepted();
}

/// The keys that trigger the offered action at `focus`; empty if none do. A widget that offers an action for
/// itself handles the usual keys.
QKeySequence shortcutAtFocus(const CommandOffer &offer, QWidget *focus)
{
    if (offer.place == focus)
        return shortcutOfUndo(offer.command);
    const QKeySequence keys = offer.action->shortcut();
    const bool isReached =
        !keys.isEmpty() && offer.place->isAncestorOf(focus) && !overridesShortcut(*focus, keys[0]);
    return isReached ? keys : QKeySequence();
}

} // namespace

QAction *actionAtFocus(const QWidget *focus, const QKeySequence &keys)
{
    for (const QWidget *around = focus; around && !around->isWindow(); around = around->parentWidget()) {
        for (QAction *const action : around->actions()) {
            if (action->isEnabled() && action->shortcuts().contains(keys) &&
                (around == focus || action->shortcutContext() != Qt::WidgetShortcut))
                return action;
        }
    }
    return nullptr;
}

FocusActions::FocusActions(QMainWindow &window, const QTabWidget &tabs, ActionRegistry &registry)
    : QObject(&window)
    , m_window(window)
    , m_tabs(tabs)
{
    // Text fields, editors and lists have the shortcuts themselves, so here they are only shown: the window
    // itself never has the focus.
    const auto add = [this, &registry](const char *id, const QString &text, MenuSection section,
                                       QKeySequence::StandardKey keys) {
        QAction *action = registry.add(&m_window, {.id = id,
                                                   .text = text,
                                                   .group = tr("Edit"),
                                                   .shortcuts = {QKeySequence(keys)},
                                                   .context = Qt::WidgetShortcut,
                                                   .section = section});
        connect(action, &QAction::triggered, this, [this, keys] {
            std::optional<CommandOffer> offer;
            if (keys == QKeySequence::Undo || keys == QKeySequence::Redo)
                offer =
                    undoOfferAtFocus(keys == QKeySequence::Undo ? SharedCommand::Undo : SharedCommand::Redo);
            offer ? offer->action->trigger() : pressAtFocus(keys);
        });
        return action;
    };
    m_undo = add("edit.undo", tr("&Undo"), MenuSection::Undo, QKeySequence::Undo);
    m_redo = add("edit.redo", tr("&Redo"), MenuSection::Undo, QKeySequence::Redo);
    m_cut = add("edit.cut", tr("Cu&t"), MenuSection::Clipboard, QKeySequence::Cut);
    add("edit.copy", tr("&Copy"), MenuSection::Clipboard, QKeySequence::Copy);
    m_paste = add("edit.paste", tr("&Paste"), MenuSection::Clipboard, QKeySequence::Paste);
    add("edit.selectAll", tr("Select &All"), MenuSection::Clipboard, QKeySequence::SelectAll);
    // Who opens a menu with the keyboard has moved it to the menu bar.
    connect(qApp, &QApplication::focusChanged, this,
            [this, bar = m_window.menuBar()](QWidget *before, QWidget *now) {
                if (now == bar)
                    m_beforeMenu = before;
            });
}

void FocusActions::updateAvailability()
{
    updateUndoAction(SharedCommand::Undo);
    updateUndoAction(SharedCommand::Redo);
    const QWidget *const focus = focusBehindMenu();
    const QWidget *const field = typedInto(focus);
    const QVariant readOnly = field ? field->property("readOnly") : QVariant();
    const bool isEditable = readOnly.isValid() && !readOnly.toBool();
    for (QAction *const action : {m_cut, m_paste})
        ActionRegistry::setUnavailableIf(action, {{!isEditable && !actionAtFocus(focus, action->shortcut()),
                                                   tr("No text is being edited.")}});
}

void FocusActions::resetUndoAndRedo()
{
    resetUndoAction(SharedCommand::Undo);
    resetUndoAction(SharedCommand::Redo);
}

QWidget *FocusActions::focusBehindMenu() const
{
    return m_window.menuBar()->hasFocus() ? m_beforeMenu.data() : m_window.focusWidget();
}

/// The innermost offer that has a step. There is none while the text at the focus has a step of its own.
std::optional<CommandOffer> FocusActions::undoOfferAtFocus(SharedCommand command) const
{
    const QWidget *const focus = focusBehindMenu();
    const QWidget *const tab = m_tabs.currentWidget();
    if (!tab || hasTypingStep(focus, command))
        return std::nullopt;
    for (const CommandOffer &offer : offersAround(command, tab->isAncestorOf(focus) ? focus : tab)) {
        if (!offer.nextStep().name.isEmpty())
            return offer;
    }
    return std::nullopt;
}

void FocusActions::updateUndoAction(SharedCommand command)
{
    const bool isUndo = command == SharedCommand::Undo;
    QAction *const action = isUndo ? m_undo : m_redo;
    QWidget *const focus = focusBehindMenu();
    resetUndoAction(command);
    QString reason;
    if (const std::optional<CommandOffer> offer = undoOfferAtFocus(command)) {
        action->setText(textOfUndo(command, offer->nextStep()));
        reason = ActionRegistry::reasonOf(offer->action);
        // In an editor, one Ctrl+Z too many must not reach a write. Only the menu, which names it, does.
        action->setShortcut(shortcutAtFocus(*offer, focus));
    } else if (hasTypingStep(focus, command)) {
        action->setText(textOfUndo(command, {tr("Typing")}));
    } else {
        reason = isUndo ? tr("There is nothing to undo.") : tr("There is nothing to redo.");
    }
    ActionRegistry::setUnavailable(action, reason);
}

void FocusActions::resetUndoAction(SharedCommand command)
{
    QAction *const action = command == SharedCommand::Undo ? m_undo : m_redo;
    action->setText(textOfUndo(command, {}));
    action->setShortcut(shortcutOfUndo(command));
}

void FocusActions::pressAtFocus(const QKeySequence &keys)
{
    // While the menu bar has the focus, these keys are the shortcut of the very action that sends them.
    if (m_window.menuBar()->hasFocus() && m_beforeMenu)
        m_beforeMenu->setFocus(Qt::OtherFocusReason);
    QWidget *focus = m_window.focusWidget();
    if (!focus || focus == m_window.menuBar() || keys.isEmpty())
        return;
    const QKeyCombination key = keys[0];
    if (QAction *const action = overridesShortcut(*focus, key) ? nullptr : actionAtFocus(focus, keys))
        return action->trigger();
    QKeyEvent press(QEvent::KeyPress, key.key(), key.keyboardModifiers());
    QCoreApplication::sendEvent(focus, &press);
}

} // namespace etcdscope
