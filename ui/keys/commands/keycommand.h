// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/keyeditor/commandplaces.h"
#include "ui/keylist/results/resultscope.h"
#include "ui/keys/commands/keycontext.h"
#include "ui/widgets/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/menusection.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QKeySequence>
#include <QList>
#include <QString>

#include <functional>
#include <optional>

namespace etcdscope {

/// One command of the Keys page. Its action, its shortcut and its entries in menus and in the palette follow
/// from this value; see KeyCommandActions.
struct KeyCommand
{
    /// The main window handles a shortcut with the scope Window. The action only shows it.
    enum class Scope { View, Lists, Window };
    enum class Toggle { None, Off, OnAndRemembered };
    /// What the command does in the menu of a table's rows. With OpensKey, the row's key is opened first.
    enum class InTable { OneRow, AllRows, OpensKey, Unlisted };

    QByteArray id = {}; ///< "keys.save"
    QString text = {};  ///< translated, with mnemonic
    QString terms = {}; ///< translated; other words for the palette, separated by ", "
    std::optional<Glyph> icon = {};
    QKeySequence shortcut = {};
    Scope scope = Scope::View; ///< where the focus must be for the shortcut
    ActionRegistry::Effect effect = ActionRegistry::Effect::Local;
    MenuSection section = MenuSection::Other;
    QList<CommandPlace> places = {};
    InTable inTable = InTable::OneRow;
    Toggle toggle = Toggle::None; ///< and its first state
    /// For a toggle whose state can change elsewhere.
    std::function<bool(const KeyContext &)> isChecked = {};
    /// Whether the context menus list it now; null = always.
    std::function<bool(const KeyContext &)> isListed = {};
    /// Why it cannot run now, or an empty text; null = it always can. It is asked at every change of the
    /// target or the open key, so it must be cheap. ActionRegistry adds the refusal of a read-only session.
    std::function<QString(const KeyContext &)> whyNot = {};
    /// Null for a toggle that its place follows by itself.
    std::function<void(const KeyContext &)> run = {};
};

/// The table of all commands of a view. Each family is a function in a file of its own.
class KeyCommands final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::KeyCommands)

public:
    /// In the order in which they stand within a menu section. Only texts and places depend on `features`.
    [[nodiscard]] static QList<KeyCommand> all(const StoreFeatures &features);

private:
    using enum CommandPlace;
    using Effect = ActionRegistry::Effect;
    using InTable = KeyCommand::InTable;
    using Scope = KeyCommand::Scope;
    using Toggle = KeyCommand::Toggle;

    static QList<KeyCommand> finding();
    static QList<KeyCommand> viewing(const StoreFeatures &features);
    static QList<KeyCommand> editing(const StoreFeatures &features);
    static QList<KeyCommand> copying(const StoreFeatures &features);
    static QList<KeyCommand> inspecting();
    static QList<KeyCommand> transferring();
    static QList<KeyCommand> tabbing();
    static QList<KeyCommand> going();

    // Common values of KeyCommand::whyNot.
    static QString needsRow(const KeyContext &context);
    /// A key or folder that is neither deleted nor only staged.
    static QString needsStoredRow(const KeyContext &context);
    /// The same for a key. Several rows always do, because the command takes the keys among them.
    static QString needsStoredKey(const KeyContext &context);
    static QString needsEditor(const KeyContext &context);

    /// The same commands, with `section` and `effect` wherever they name none.
    static QList<KeyCommand> withDefaults(QList<KeyCommand> commands, MenuSection section,
                                          Effect effect = Effect::Local);
    /// The same command, but while the results of a search are meant, it does `action` with them.
    static KeyCommand alsoForResults(ResultAction action, KeyCommand command);
};

} // namespace etcdscope
