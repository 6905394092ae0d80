// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/keys/browser/results/resultscope.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/commandplaces.h"
#include "ui/workspace/menusection.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QKeySequence>
#include <QList>
#include <QString>

#include <functional>
#include <optional>

namespace etcdscope {

class NewKeyPage;

/// Describes one command of the Keys page. KeyCommandActions creates its action, its shortcut and its entries
/// in the menus and the command palette.
struct KeyCommand
{
    /// Where the focus must be for the shortcut. With Window, the main window handles the shortcut itself.
    enum class Scope { View, Lists, Window };
    enum class Toggle { None, Off, OnAndRemembered };
    /// What the command acts on. It is disabled, with the reason, while the user has selected anything else.
    enum class Takes {
        Nothing, ///< its context has no target
        OneRow,
        Rows,    ///< any number of them
        OpenKey, ///< the key in the editor, while that is the target
    };

    QByteArray id = {};
    QString text = {};  ///< translated, with mnemonic
    QString terms = {}; ///< translated; other words for the palette, separated by ", "
    std::optional<Glyph> icon = {};
    QKeySequence shortcut = {};
    Scope scope = Scope::View;
    ActionRegistry::Effect effect = ActionRegistry::Effect::Local;
    MenuSection section = MenuSection::Other;
    QList<CommandPlace> places = {};
    Takes takes = Takes::Nothing;
    /// Whether it can run on another page without bringing the Keys page to the front.
    bool staysOnPage = false;
    Toggle toggle = Toggle::None; ///< whether it is checkable, and its initial state
    /// Returns the checked state. Set it for a toggle whose state can also change without the action.
    std::function<bool(const KeyContext &)> isChecked = {};
    /// Whether the context menus list it now; null = always.
    std::function<bool(const KeyContext &)> isListed = {};
    /// Returns why the command is disabled, or an empty text; null = always enabled. It runs at every change
    /// of the target or open key, so it must be cheap. ActionRegistry adds the check for a read-only session.
    std::function<QString(const KeyContext &)> whyNot = {};
    /// Null for a toggle whose widget connects to the action's toggled() signal instead.
    std::function<void(const KeyContext &)> run = {};
    /// If set, this runs instead while the New Key form is shown.
    void (NewKeyPage::*runInForm)() = nullptr;
};

/// The table of all commands of the Keys page. Each group of commands is a function in its own file.
class KeyCommands final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::KeyCommands)

public:
    /// Returns the commands in their menu order. Only their texts and places depend on `features`.
    [[nodiscard]] static QList<KeyCommand> all(const StoreFeatures &features);

private:
    using enum CommandPlace;
    using Effect = ActionRegistry::Effect;
    using Takes = KeyCommand::Takes;
    using Scope = KeyCommand::Scope;
    using Toggle = KeyCommand::Toggle;

    static QList<KeyCommand> findCommands();
    static QList<KeyCommand> viewCommands(const StoreFeatures &features);
    static QList<KeyCommand> editCommands(const StoreFeatures &features);
    static QList<KeyCommand> copyCommands(const StoreFeatures &features);
    static QList<KeyCommand> inspectCommands();
    static QList<KeyCommand> tableCommands();
    static QList<KeyCommand> transferCommands();
    static QList<KeyCommand> tabCommands();

    // Common values of KeyCommand::whyNot.
    static QString needsRow(const KeyContext &context);
    /// Requires a key or folder that is neither deleted nor only staged. Several selected rows always pass.
    static QString needsStoredRow(const KeyContext &context);
    /// Like needsStoredRow(), but refuses a single folder.
    static QString needsStoredKey(const KeyContext &context);
    static QString needsEditor(const KeyContext &context);
    /// A value of KeyCommand::isListed, for a command that never applies to one folder.
    static bool isNoFolder(const KeyContext &context);

    /// Returns `commands`, with `section` and `effect` filled in where a command has not set them.
    static QList<KeyCommand> withDefaults(QList<KeyCommand> commands, MenuSection section,
                                          Effect effect = Effect::Local);
    /// Returns `command`, changed to run `action` on the search results whenever those are the target.
    static KeyCommand extendToSearchResults(ResultAction action, KeyCommand command);
    /// Returns `command`, changed to open its target first if that is one key and not open yet.
    static KeyCommand openKeyFirst(KeyCommand command);
    /// Returns `command`, changed to call `use` instead while a History shows a version that the key's editor
    /// does not show. `use` gets that version once it is read.
    static KeyCommand extendToVersions(void (*use)(const KeyContext &, const Entry &), KeyCommand command);
};

} // namespace etcdscope
