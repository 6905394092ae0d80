// SPDX-License-Identifier: Apache-2.0
#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "core/preferences/preferences.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keyeditor/keytabbar.h"
#include "ui/keys/commands/keycommand.h"
#include "ui/keys/commands/keycontext.h"
#include "ui/keys/parts/conflictresolver.h"
#include "ui/keys/parts/externaleditor.h"
#include "ui/keys/parts/keynavigator.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/keys/parts/keytabs.h"
#include "ui/text/storetext.h"
#include "ui/workspace/writetarget.h"

#include <QGuiApplication>

namespace etcdscope {

namespace {

void startNewKeyHere(const KeyContext &context, bool isDirectory)
{
    const QByteArray &name = context.target.bytes;
    context.navigator.startNewKey(
        context.target.isDirectory() ? name : name.first(name.lastIndexOf(context.separator()) + 1),
        isDirectory);
}

/// Brings the open key's page to the front, since the list, a sheet or a form may cover it.
KeyPage &turnToKey(const KeyContext &context)
{
    context.navigator.turnToPanel().showKey();
    return context.page;
}

/// Returns the folder table's row if that table has the focus, and otherwise the selection.
SelectedKeys focusedKeys(const KeyContext &context)
{
    const KeyTarget row = context.panel.focusedTableRow();
    return row.kind == KeyTarget::Kind::None || !context.tableRows.isEmpty()
               ? context.selection()
               : within(selectionOf(row, context.separator()), context.keys().feed().ranges());
}

void startDelete(const KeyContext &context)
{
    if (context.tableRows.size() != 1 && context.panel.deleteTableRows())
        return;
    const SelectedKeys selected = focusedKeys(context);
    KeyPanel &panel = context.navigator.turnToPanel();
    if (selected.only.isKey() && !panel.writeTarget().asksToType(1))
        panel.showDeleteKey(selected.only.bytes);
    else if (!selected.isEmpty())
        panel.showDelete(selected);
}

void startRename(const KeyContext &context, BulkKind kind)
{
    const SelectedKeys selected = focusedKeys(context);
    if (!selected.isEmpty() && selected.parts.empty())
        return context.showStatus(KeyCommands::tr("Too many rows selected"));
    KeyPanel &panel = context.navigator.turnToPanel();
    if (!selected.isEmpty())
        panel.showRename(selected, kind);
}

} // namespace

QList<KeyCommand> KeyCommands::editCommands(const StoreFeatures &features)
{
    const auto needsTransaction = [](const KeyContext &c) {
        if (QString reason = needsStoredRow(c); !reason.isEmpty() || c.features().transactions)
            return reason;
        return tr("The v2 API cannot do this atomically. Create a new key and delete this one.");
    };
    const auto needsOneKey = [](const KeyContext &c) {
        if (c.hasSeveral && !c.navigator.usesShownTarget())
            return tr("Select one row.");
        return c.target.isDirectory() ? tr("This is a folder, not a key.") : needsRow(c);
    };
    return {
        {.id = "keys.openTab",
         .text = tr("Open in Ta&b"),
         .effect = Effect::Reads,
         .section = MenuSection::OpenKey,
         .places = {KeyMenu},
         .whyNot = needsOneKey,
         .run =
             [](const KeyContext &c) {
                 c.panel.tabBar().pin(c.target.bytes);
                 emit c.tabs.showRequested(c.target.bytes, true);
             }},
        {.id = "keys.new",
         .text = tr("&New Key…"),
         .terms = tr("put, in-order key"),
         .shortcut = Qt::CTRL | Qt::Key_N,
         .effect = Effect::Writes,
         .section = MenuSection::NewKey,
         .places = {MenuBar, EmptySpaceMenu, NewKey},
         .run =
             [](const KeyContext &c) {
                 c.keys().drafts().newKey().isEmpty() ? startNewKeyHere(c, false)
                                                      : c.navigator.startNewKey({});
             }},
        {.id = "keys.newHere",
         .text = tr("New Key &Here…"),
         .effect = Effect::Writes,
         .section = MenuSection::NewKey,
         .places = {KeyMenu, NewKeyHere},
         .whyNot = needsRow,
         .run = [](const KeyContext &c) { startNewKeyHere(c, false); }},
        {.id = "keys.newDirectory",
         .text = tr("New D&irectory…"),
         .effect = Effect::Writes,
         .section = MenuSection::NewKey,
         .places = features.explicitDirectories ? QList{MenuBar, KeyMenu, EmptySpaceMenu, NewDirectory}
                                                : QList{NewDirectory},
         .whyNot =
             [](const KeyContext &c) {
                 return c.features().explicitDirectories ? QString()
                                                         : tr("The v3 API has no real directories. Create a "
                                                              "key below the new path instead.");
             },
         .run = [](const KeyContext &c) { startNewKeyHere(c, true); }},
        {.id = "keys.save",
         .text = tr("&Save…"),
         .shortcut = Qt::CTRL | Qt::Key_S,
         .effect = Effect::Writes,
         .section = MenuSection::SaveKey,
         .places = {MenuBar, Save},
         .whyNot = [](const KeyContext &c) { return c.page.refusals().save; },
         .run = [](const KeyContext &c) { turnToKey(c).startSave(); }},
        {.id = "keys.stage",
         .text = tr("Sta&ge"),
         .shortcut = Qt::CTRL | Qt::SHIFT | Qt::Key_S,
         .section = MenuSection::SaveKey,
         .places = {MenuBar, Stage},
         .whyNot = [](const KeyContext &c) { return c.page.refusals().save; },
         .run = [](const KeyContext &c) { c.page.stage(); }},
        {.id = "keys.revert",
         .text = tr("Discard &Edit"),
         .section = MenuSection::DiscardEdit,
         .places = {MenuBar, Discard},
         .whyNot = [](const KeyContext &c) { return c.page.refusals().discard; },
         .run = [](const KeyContext &c) { c.page.revert(); }},
        {.id = "keys.resolve",
         .text = tr("Resolve Conflicts"),
         .section = MenuSection::DiscardEdit,
         .whyNot =
             [](const KeyContext &c) {
                 return c.conflicts.hasConflict() ? QString() : tr("The open key has no conflict.");
             },
         .run = [](const KeyContext &c) { c.conflicts.open(c.key.key()); }},
        {.id = "keys.rename",
         .text = tr("&Rename…"),
         .terms = tr("move"),
         .shortcut = Qt::Key_F2,
         .scope = Scope::Lists,
         .effect = Effect::Writes,
         .section = MenuSection::ChangeKey,
         .places = {MenuBar, KeyMenu},
         .whyNot = needsTransaction,
         .run = [](const KeyContext &c) { startRename(c, BulkKind::Rename); }},
        {.id = "keys.duplicate",
         .text = tr("D&uplicate…"),
         .scope = Scope::Lists,
         .effect = Effect::Writes,
         .section = MenuSection::ChangeKey,
         .places = {MenuBar, KeyMenu},
         .whyNot = needsTransaction,
         .run = [](const KeyContext &c) { startRename(c, BulkKind::Duplicate); }},
        {.id = "keys.setTimeToLive",
         .text = tr("Set &TTL…"),
         .terms = tr("time to live, expiry, refresh TTL, remove TTL"),
         .effect = Effect::Writes,
         .section = MenuSection::ChangeKey,
         .places = {MenuBar, KeyMenu},
         .inTable = InTable::OpensKey,
         .whyNot =
             [](const KeyContext &c) {
                 return c.hasSeveral && !c.navigator.usesShownTarget() ? tr("Select one key to set its TTL.")
                                                                       : c.page.refusals().timeToLive;
             },
         .run = [](const KeyContext &c) { turnToKey(c).editTimeToLive(); }},
        {.id = "keys.favourite",
         .text = tr("&Favorite"),
         .terms = tr("Favourite"),
         .icon = Glyph::Star,
         .shortcut = Qt::CTRL | Qt::Key_D,
         .section = MenuSection::ChangeKey,
         .places = {MenuBar, KeyMenu, FolderMenu, Favorite},
         .toggle = Toggle::Off,
         .isChecked = [](const KeyContext &c) { return c.keys().preferences().isFavourite(c.target.bytes); },
         .whyNot = needsRow,
         .run =
             [needsTransaction](const KeyContext &c) {
                 c.keys().preferences().setFavourite(c.target.bytes, c.isChecked);
                 // Ctrl+D duplicates in many programs, so point users of the shortcut to Duplicate.
                 const bool isShortcut = QGuiApplication::keyboardModifiers().testFlag(Qt::ControlModifier);
                 if (!c.isChecked)
                     c.showStatus(tr("Removed from favorites."));
                 else if (isShortcut && needsTransaction(c).isEmpty())
                     c.showStatus(tr("Added to favorites. For a copy, choose Key → Duplicate."));
                 else
                     c.showStatus(tr("Added to favorites."));
             }},
        extendToSearchResults(ResultAction::Delete, {.id = "keys.delete",
                                                     .text = tr("&Delete…"),
                                                     .shortcut = Qt::Key_Delete,
                                                     .scope = Scope::Lists,
                                                     .effect = Effect::Writes,
                                                     .section = MenuSection::DeleteKey,
                                                     .places = {MenuBar, KeyMenu, Delete},
                                                     .inTable = InTable::AllRows,
                                                     .whyNot = needsStoredRow,
                                                     .run = startDelete}),
        {.id = "keys.openExternally",
         .text = tr("Open in Externa&l Editor"),
         .shortcut = Qt::CTRL | Qt::SHIFT | Qt::Key_E,
         .section = MenuSection::OpenKey,
         .places = {KeyMenu},
         .inTable = InTable::OpensKey,
         .whyNot =
             [](const KeyContext &c) {
                 if (!c.features().changes)
                     return unchangeableText();
                 return c.key.hasValue() ? QString() : tr("No value is open.");
             },
         .run =
             [](const KeyContext &c) {
                 c.panel.tabBar().pin(c.key.key()); // pin the key's tab: closing it would remove the file
                 c.external.open();
             }},
    };
}

} // namespace etcdscope
