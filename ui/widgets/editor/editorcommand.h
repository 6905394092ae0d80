// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QKeySequence>
#include <QList>

#include <optional>

class QKeyEvent;

namespace etcdscope {

/// The commands of a text editor. ValueEditor::run() handles all, CodeEditor::run() those from Indent on.
enum class EditorCommand {
    GoToLine,
    GoToError,
    FormatJson,
    MinifyJson,
    Indent,
    Outdent,
    ToggleComment,
    MoveLinesUp,
    MoveLinesDown,
    DuplicateLines,
    GoToBracket,
    Fold,
    Unfold,
    WordWrap,
    ShowWhitespace,
    ZoomIn,
    ZoomOut,
    ResetZoom,
};

[[nodiscard]] constexpr bool needsValueEditor(EditorCommand command)
{
    return command < EditorCommand::Indent;
}

[[nodiscard]] constexpr bool editsText(EditorCommand command)
{
    return command >= EditorCommand::FormatJson && command <= EditorCommand::DuplicateLines;
}

/// Whether the command changes the EditorOptions, and so needs no editor.
[[nodiscard]] constexpr bool changesOptions(EditorCommand command)
{
    return command >= EditorCommand::WordWrap;
}

/// The shortcut that menus show; it may be empty. The editors handle the keys themselves, so that they take
/// precedence over the window's shortcuts.
[[nodiscard]] QKeySequence shortcutOf(EditorCommand command);
[[nodiscard]] std::optional<EditorCommand> editorCommandFor(const QKeyEvent &event);

} // namespace etcdscope
