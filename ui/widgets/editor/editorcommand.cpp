// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/editorcommand.h"

#include <QKeyEvent>

namespace etcdscope {

namespace {

struct EditorShortcut
{
    EditorCommand command;
    QKeyCombination keys;
};

constexpr EditorShortcut editorShortcuts[] = {
    {EditorCommand::GoToLine, Qt::CTRL | Qt::Key_G},
    {EditorCommand::GoToError, Qt::Key_F8},
    {EditorCommand::FormatJson, Qt::SHIFT | Qt::ALT | Qt::Key_F},
    {EditorCommand::FormatJson, Qt::CTRL | Qt::SHIFT | Qt::Key_I},
    {EditorCommand::ToggleComment, Qt::CTRL | Qt::Key_Slash},
    {EditorCommand::MoveLinesUp, Qt::ALT | Qt::Key_Up},
    {EditorCommand::MoveLinesDown, Qt::ALT | Qt::Key_Down},
    {EditorCommand::DuplicateLines, Qt::SHIFT | Qt::ALT | Qt::Key_Down},
    {EditorCommand::GoToBracket, Qt::CTRL | Qt::SHIFT | Qt::Key_Backslash},
    {EditorCommand::GoToBracket, Qt::CTRL | Qt::Key_Bar},
    {EditorCommand::Fold, Qt::CTRL | Qt::Key_BracketLeft},
    {EditorCommand::Fold, Qt::CTRL | Qt::Key_BraceLeft},
    {EditorCommand::Unfold, Qt::CTRL | Qt::Key_BracketRight},
    {EditorCommand::Unfold, Qt::CTRL | Qt::Key_BraceRight},
    {EditorCommand::WordWrap, Qt::ALT | Qt::Key_Z},
    {EditorCommand::ZoomIn, Qt::CTRL | Qt::Key_Plus},
    {EditorCommand::ZoomIn, Qt::CTRL | Qt::Key_Equal},
    {EditorCommand::ZoomOut, Qt::CTRL | Qt::Key_Minus},
};

} // namespace

QKeySequence shortcutOf(EditorCommand command)
{
    for (const EditorShortcut &shortcut : editorShortcuts) {
        if (shortcut.command == command)
            return shortcut.keys;
    }
    return {};
}

std::optional<EditorCommand> editorCommandFor(const QKeyEvent &event)
{
    // Accept a symbol with or without Shift, because the keyboard layout decides whether it needs Shift.
    const bool isSymbol = event.key() <= Qt::Key_AsciiTilde && !QChar::isLetter(char32_t(event.key()));
    const Qt::KeyboardModifiers pressed = event.modifiers() & ~(Qt::KeypadModifier | Qt::GroupSwitchModifier);
    for (const EditorShortcut &shortcut : editorShortcuts) {
        const Qt::KeyboardModifiers wanted = shortcut.keys.keyboardModifiers();
        if (shortcut.keys.key() == event.key() &&
            (pressed == wanted || (isSymbol && pressed == (wanted | Qt::ShiftModifier))))
            return shortcut.command;
    }
    return std::nullopt;
}

} // namespace etcdscope
