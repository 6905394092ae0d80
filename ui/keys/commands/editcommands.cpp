// SPDX-License-Identifier: Apache-2.0
#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keyeditor/keytabbar.h"
#include "ui/keys/commands/keycommand.h"
#include "ui/keys/commands/keycontext.h"
#include "ui/keys/parts/conflictresolver.h"
#include "ui/keys/parts/externaleditor.h"
#include "ui/keys/parts/keynavigator.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/text/storetext.h"
#include "ui/workspace/writetarget.h"

namespace etcdscope {

namespace {

void startNewKeyHere(const KeyContext &context, bool isDirectory)
{
    const QByteArray &name = context.target.bytes;
    context.navigator.startNewKey(
        context.target.isDirectory() ? name : name.first(name.lastIndexOf(context.separator()) + 1),
        isDirectory);
}

/// Something else can be in the place of the open key.
KeyPage &turnToKey(const KeyContext &context)
{
    context.navigator.turnToPanel().showKey();
    return context.page;
}

/// The table row that has the keyboard, or else the selection.
SelectedKeys focusedKeys(const KeyContext &context)
{
    const KeyTarget row = context.panel.focusedTableRow();
    return row.kind == KeyTarget::Kind::None
               ? context.selection()
               : within(selectionOf(row, context.separator()), context.keys().feed().ranges());
}

void startDelete(const KeyContext &context)
{
    if (context.panel.deleteTableRows())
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
        return context.say(KeyCommands::tr("Too many rows selected"));
    KeyPanel &panel = context.navigator.turnToPanel();
    if (!selected.isEmpty())
        panel.showRename(selected, kind);
}

} // namespace

QList<KeyCommand> KeyCommands::editing()
{
    const auto needsTransaction = [](const KeyContext &c) {
        if (QString reason = needsStoredRow(c); !reason.isEmpty() || c.features().transactions)
            return reason;
        return tr("The v2 API cannot do this atomically. Create a new key and delete this one.");
    };
    return {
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
         .places = {KeyMenus, NewKeyHere},
         .whyNot = needsRow,
         .run = [](const KeyContext &c) { startNewKeyHere(c, false); }},
        {.id = "keys.newDirectory",
         .text = tr("New D&irectory…"),
         .effect = Effect::Writes,
         .section = MenuSection::NewKey,
         .places = {MenuBar, KeyMenus, EmptySpaceMenu, NewDirectory},
         .isListed = [](const KeyContext &c) { return c.features().explicitDirectories; },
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
         .section = MenuSection::SaveKey,
         .places = {MenuBar, Discard},
         .whyNot = [](const KeyContext &c) { return c.page.refusals().discard; },
         .run = [](const KeyContext &c) { c.page.revert(); }},
        {.id = "keys.resolve",
         .text = tr("Resolve Conflicts"),
         .section = MenuSection::SaveKey,
         .places = {MenuBar},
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
         .places = {MenuBar, KeyMenus},
         .whyNot = needsTransaction,
         .run = [](const KeyContext &c) { startRename(c, BulkKind::Rename); }},
        {.id = "keys.duplicate",
         .text = tr("D&uplicate…"),
         .scope = Scope::Lists,
         .effect = Effect::Writes,
         .section = MenuSection::ChangeKey,
         .places = {MenuBar, KeyMenus},
         .whyNot = needsTransaction,
         .run = [](const KeyContext &c) { startRename(c, BulkKind::Duplicate); }},
        {.id = "keys.setTimeToLive",
         .text = tr("Set &TTL…"),
         .terms = tr("time to live, expiry, refresh TTL, remove TTL"),
         .effect = Effect::Writes,
         .section = MenuSection::ChangeKey,
         .places = {MenuBar, ValueMenu},
         .whyNot =
             [](const KeyContext &c) {
                 return c.hasSeveral && !c.navigator.isOffList() ? tr("Select one key to set its TTL.")
                                                                 : c.page.refusals().timeToLive;
             },
         .run = [](const KeyContext &c) { turnToKey(c).editTimeToLive(); }},
        alsoForResults(ResultAction::Delete, {.id = "keys.delete",
                                              .text = tr("&Delete…"),
                                              .shortcut = Qt::Key_Delete,
                                              .scope = Scope::Lists,
                                              .effect = Effect::Writes,
                                              .section = MenuSection::ChangeKey,
                                              .places = {MenuBar, KeyMenus, Delete},
                                              .whyNot = needsStoredRow,
                                              .run = startDelete}),
        {.id = "keys.openExternally",
         .text = tr("Open in Externa&l Editor"),
         .shortcut = Qt::CTRL | Qt::SHIFT | Qt::Key_E,
         .section = MenuSection::ChangeKey,
         .places = {MenuBar, ValueMenu},
         .whyNot =
             [](const KeyContext &c) {
                 if (!c.features().changes)
                     return unchangeableText();
                 return c.key.hasValue() ? QString() : tr("No value is open.");
             },
         .run =
             [](const KeyContext &c) {
                 c.panel.tabBar().pin(c.key.key()); // the file ends with the tab
                 c.external.open();
             }},
    };
}

} // namespace etcdscope
