// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/editoractions.h"

#include "ui/edit/values/valueeditor.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editoroptions.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/actionregistry.h"

#include <QKeyEvent>

namespace etcdscope {

namespace {

/// Ctrl+0 is not in shortcutOf(), because it works on every page, also without an editor.
constexpr QKeyCombination resetZoomKeys = Qt::CTRL | Qt::Key_0;

bool resetsZoom(const QKeyEvent &event)
{
    return event.key() == resetZoomKeys.key() &&
           (event.modifiers() & ~Qt::KeypadModifier) == resetZoomKeys.keyboardModifiers();
}

} // namespace

EditorActions::EditorActions(QWidget &window, ActionRegistry &registry, QSettings &settings)
    : QObject(&window)
    , m_window(window)
{
    MenuSection section = MenuSection::GoInValue;
    const auto add = [&](EditorCommand command, const char *id, const QString &text) {
        const QKeySequence keys =
            command == EditorCommand::ResetZoom ? QKeySequence(resetZoomKeys) : shortcutOf(command);
        // The shortcut is only for display in menus: Qt::WidgetShortcut on the window keeps it from firing.
        QAction *const action =
            registry.add(&window, {.id = id,
                                   .text = text,
                                   .group = tr("Editor"),
                                   .shortcuts = keys.isEmpty() ? QList<QKeySequence>() : QList{keys},
                                   .context = Qt::WidgetShortcut,
                                   .section = section});
        connect(action, &QAction::triggered, this, [this, command] { run(command); });
        m_actions.insert(command, action);
        return action;
    };
    add(EditorCommand::GoToLine, "editor.goToLine", tr("Go to L&ine…"));
    add(EditorCommand::GoToError, "editor.goToError", tr("Go to Next Pr&oblem"));
    add(EditorCommand::GoToBracket, "editor.goToBracket", tr("Go to B&racket"));
    section = MenuSection::Folding;
    add(EditorCommand::Fold, "editor.fold", tr("&Fold"));
    add(EditorCommand::Unfold, "editor.unfold", tr("U&nfold"));
    section = MenuSection::Lines;
    add(EditorCommand::Indent, "editor.indent", tr("&Indent Lines"));
    add(EditorCommand::Outdent, "editor.outdent", tr("&Outdent Lines"));
    add(EditorCommand::ToggleComment, "editor.toggleComment", tr("Toggle &Comment"));
    add(EditorCommand::MoveLinesUp, "editor.moveLinesUp", tr("Move Lines &Up"));
    add(EditorCommand::MoveLinesDown, "editor.moveLinesDown", tr("Move Lines &Down"));
    add(EditorCommand::DuplicateLines, "editor.duplicateLines", tr("Du&plicate Lines"));
    section = MenuSection::FormatValue;
    add(EditorCommand::FormatJson, "editor.formatJson", tr("Format &JSON"));
    section = MenuSection::Other;
    add(EditorCommand::MinifyJson, "editor.minifyJson", tr("&Minify JSON"));
    section = MenuSection::EditorView;
    add(EditorCommand::WordWrap, "editor.wordWrap", tr("Word Wra&p"))->setCheckable(true);
    add(EditorCommand::ShowWhitespace, "editor.showWhitespace", tr("Show &Whitespace"))->setCheckable(true);
    section = MenuSection::Zoom;
    add(EditorCommand::ZoomIn, "editor.zoomIn", tr("Zoom &In"));
    add(EditorCommand::ZoomOut, "editor.zoomOut", tr("Zoom &Out"));
    add(EditorCommand::ResetZoom, "editor.resetZoom", tr("&Reset Zoom"));

    EditorOptions::shared().load(settings);
    updateChecks();
    connect(&EditorOptions::shared(), &EditorOptions::changed, this, [this, &settings] {
        EditorOptions::shared().save(settings);
        updateChecks();
    });
    window.installEventFilter(this);
}

void EditorActions::updateChecks()
{
    m_actions.value(EditorCommand::WordWrap)->setChecked(EditorOptions::shared().wrapsWords());
    m_actions.value(EditorCommand::ShowWhitespace)->setChecked(EditorOptions::shared().showsWhitespace());
}

void EditorActions::updateAvailability()
{
    const ValueEditor *const editor = targetEditor();
    for (auto entry = m_actions.cbegin(); entry != m_actions.cend(); ++entry) {
        if (!changesOptions(entry.key()))
            ActionRegistry::setUnavailable(entry.value(), editor ? editor->whyUnavailable(entry.key())
                                                                 : tr("No value is open."));
    }
}

ValueEditor *EditorActions::targetEditor() const
{
    ValueEditor *found = nullptr;
    const auto editors = m_window.findChildren<ValueEditor *>();
    for (ValueEditor *const editor : editors) {
        if (editor->isVisible() && editor->isEnabled() &&
            (!found || editor->isAncestorOf(m_window.focusWidget())))
            found = editor;
    }
    return found;
}

void EditorActions::run(EditorCommand command)
{
    if (changesOptions(command))
        EditorOptions::shared().run(command);
    else if (ValueEditor *const editor = targetEditor())
        editor->run(command);
}

/// Handles key presses that no widget has used, so that some editor commands also work from the key tree.
bool EditorActions::eventFilter(QObject *, QEvent *event)
{
    const bool isPress = event->type() == QEvent::KeyPress;
    if ((isPress || event->type() == QEvent::ShortcutOverride) &&
        resetsZoom(*static_cast<QKeyEvent *>(event))) {
        event->accept();
        if (isPress)
            run(EditorCommand::ResetZoom);
        return true;
    }
    if (!isPress)
        return false;
    const std::optional<EditorCommand> command = editorCommandFor(*static_cast<QKeyEvent *>(event));
    if (!command || !(needsValueEditor(*command) || changesOptions(*command)) || !targetEditor())
        return false;
    run(*command);
    return true;
}

} // namespace etcdscope
