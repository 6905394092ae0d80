// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/keys/query/keybatches.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/keys/editor/newkeypage.h"
#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/keys/page/parts/conflictresolver.h"
#include "ui/keys/page/parts/externaleditor.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/page/parts/keytabs.h"
#include "ui/keys/tables/tablepanel.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/workspace/writetarget.h"

#include <QGuiApplication>

#include <algorithm>
#include <vector>

namespace etcdscope {

namespace {

/// With `resumes`, a key that the user has begun keeps its name.
void startNewKeyHere(const KeyContext &context, bool isDirectory, bool resumes = false)
{
    const TablePanel *const typed = context.typedTable();
    const QByteArray &name = context.target.bytes;
    const QByteArray folder = typed ? typed->table().scope().prefix
                              : context.target.isDirectory()
                                  ? name
                                  : name.first(name.lastIndexOf(context.separator()) + 1);
    context.navigator.startNewKey(resumes ? QByteArray() : folder, isDirectory);
    if (NewKeyPage *const form = context.panel.forms().shownForm(); form && typed)
        form->useTypedTable(typed->table().contents()->layout, typed->exampleRow());
}

/// Brings the open key's page to the front, since the list, a sheet or a form may cover it.
KeyPage &turnToKey(const KeyContext &context)
{
    context.navigator.turnToPanel().showKey();
    return context.page;
}

void startDelete(const KeyContext &context)
{
    if (context.source == CommandTarget::Source::Table && context.typedTable() &&
        context.typedTable()->stageDeletionWithIndex())
        return;
    const SelectedKeys &selected = context.selection;
    KeyPanel &panel = context.navigator.turnToPanel();
    if (selected.only.isKey() && !panel.writeTarget().asksToType(1))
        panel.forms().openDeleteKey(selected.only.bytes);
    else if (!selected.isEmpty())
        panel.forms().openDelete(selected);
}

void startRename(const KeyContext &context, BulkKind kind)
{
    const SelectedKeys &selected = context.selection;
    if (!selected.isEmpty() && selected.parts.empty())
        return context.showStatus(KeyCommands::tr("Too many rows selected"));
    KeyPanel &panel = context.navigator.turnToPanel();
    if (!selected.isEmpty())
        panel.forms().openRename(selected, kind);
}

void editTimeToLive(const KeyContext &context)
{
    if (!context.hasSeveral)
        return turnToKey(context).editTimeToLive();
    if (context.selection.rows > CommandTarget::maxRows)
        return context.showStatus(
            KeyCommands::tr("Select at most %1 rows.").arg(formatNumber(CommandTarget::maxRows)));
    const QList<KeyTarget> rows = context.rows();
    if (std::ranges::any_of(rows, &KeyTarget::isDirectory))
        return context.showStatus(
            KeyCommands::tr("Set TTL takes several keys, but no folders. Select only keys."));
    std::vector<QByteArray> keys;
    for (const KeyTarget &row : rows)
        keys.push_back(row.bytes);
    context.navigator.turnToPanel().forms().openTimeToLive(keys);
}

/// The lease of the target; 0 if it has none.
qint64 leaseOfTarget(const KeyContext &context)
{
    if (context.isOpenKey() && context.key.current())
        return context.key.current()->lease.idIfKnown();
    const auto item =
        context.target.isKey() ? indexedItem(context.keys().index(), context.target.bytes) : std::nullopt;
    return item ? item->lease.idIfKnown() : 0;
}

/// Returns `command`, set up to carry out `task` with the target's lease on the Leases page.
KeyCommand onLease(ToLease::Task task, KeyCommand command)
{
    command.effect = ActionRegistry::Effect::Writes;
    command.section = MenuSection::MoreViews;
    command.takes = KeyCommand::Takes::OneRow;
    command.staysOnPage = true;
    command.whyNot = [](const KeyContext &c) {
        return leaseOfTarget(c) != 0 ? QString() : KeyCommands::tr("Select a key that has a lease.");
    };
    command.run = [task](const KeyContext &c) { c.navigateTo(ToLease{leaseOfTarget(c), task}); };
    return command;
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
        return c.target.isDirectory() ? tr("This is a folder, not a key.") : needsRow(c);
    };
    return {
        {.id = "keys.openTab",
         .text = tr("Open in Ta&b"),
         .effect = Effect::Reads,
         .section = MenuSection::OpenKey,
         .places = {KeyMenu},
         .takes = Takes::OneRow,
         .isListed = isNoFolder,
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
         .takes = Takes::Rows,
         .run =
             [](const KeyContext &c) { startNewKeyHere(c, false, !c.keys().drafts().newKey().isEmpty()); }},
        {.id = "keys.newHere",
         .text = tr("New Key &Here…"),
         .effect = Effect::Writes,
         .section = MenuSection::NewKey,
         .places = {KeyMenu},
         .takes = Takes::OneRow,
         .whyNot = [](const KeyContext &c) { return c.typedTable() ? QString() : needsRow(c); },
         .run = [](const KeyContext &c) { startNewKeyHere(c, false); }},
        {.id = "keys.newDirectory",
         .text = tr("New D&irectory…"),
         .effect = Effect::Writes,
         .section = MenuSection::NewKey,
         .places =
             features.explicitDirectories ? QList{KeyMenuUnderMore, EmptySpaceMenu} : QList<CommandPlace>(),
         .takes = Takes::Rows,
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
         .takes = Takes::OpenKey,
         .whyNot = [](const KeyContext &c) { return c.page.refusals().save; },
         .run = [](const KeyContext &c) { turnToKey(c).startSave(); },
         .runInForm = &NewKeyPage::save},
        {.id = "keys.stage",
         .text = tr("Sta&ge"),
         .shortcut = Qt::CTRL | Qt::SHIFT | Qt::Key_S,
         .section = MenuSection::SaveKey,
         .places = {MenuBar, Stage},
         .takes = Takes::OpenKey,
         .whyNot = [](const KeyContext &c) { return c.page.refusals().save; },
         .run = [](const KeyContext &c) { c.page.stage(); },
         .runInForm = &NewKeyPage::requestStage},
        {.id = "keys.writeAgain",
         .text = tr("Write Again"),
         .terms = tr("touch, notify watchers, same value"),
         .effect = Effect::Writes,
         .section = MenuSection::SaveKey,
         .places = {WriteAgain},
         .takes = Takes::OpenKey,
         .whyNot =
             [](const KeyContext &c) {
                 if (!c.features().changes || c.key.isWriting())
                     return c.page.refusals().save;
                 if (!c.key.current())
                     return tr("Open a key first.");
                 return c.key.draft() || c.key.staged() ? tr("Save or discard your change of this key first.")
                                                        : QString();
             },
         .run = [](const KeyContext &c) { c.key.writeAgain(); }},
        {.id = "keys.revert",
         .text = tr("Discard &Edit"),
         .section = MenuSection::DiscardEdit,
         .places = {MenuBar, Discard},
         .takes = Takes::OpenKey,
         .whyNot = [](const KeyContext &c) { return c.page.refusals().discard; },
         .run = [](const KeyContext &c) { c.page.revert(); }},
        {.id = "keys.resolve",
         .text = tr("Resolve Conflicts"),
         .section = MenuSection::DiscardEdit,
         .takes = Takes::OpenKey,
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
         .takes = Takes::Rows,
         .whyNot = needsTransaction,
         .run = [](const KeyContext &c) { startRename(c, BulkKind::Rename); }},
        {.id = "keys.duplicate",
         .text = tr("D&uplicate…"),
         .scope = Scope::Lists,
         .effect = Effect::Writes,
         .section = MenuSection::ChangeKey,
         .places = {MenuBar, KeyMenu},
         .takes = Takes::Rows,
         .whyNot = needsTransaction,
         .run = [](const KeyContext &c) { startRename(c, BulkKind::Duplicate); }},
        openKeyFirst(
            {.id = "keys.setTimeToLive",
             .text = tr("Set &TTL…"),
             .terms = tr("time to live, expiry, refresh TTL, remove TTL"),
             .effect = Effect::Writes,
             .section = MenuSection::ChangeKey,
             .places = {MenuBar, KeyMenu},
             .takes = Takes::Rows,
             .whyNot =
                 [](const KeyContext &c) { return c.hasSeveral ? QString() : c.page.refusals().timeToLive; },
             .run = editTimeToLive,
             .runInForm = &NewKeyPage::editTimeToLive}),
        onLease(ToLease::Task::KeepAlive,
                {.id = "keys.keepLeaseAlive", .text = tr("Keep Lease Alive"), .terms = tr("keep alive")}),
        onLease(ToLease::Task::Revoke, {.id = "keys.revokeLease", .text = tr("Revoke Lease…")}),
        {.id = "keys.favourite",
         .text = tr("Favorite"),
         .terms = tr("Favourite"),
         .icon = Glyph::Star,
         .shortcut = Qt::CTRL | Qt::Key_D,
         .section = MenuSection::MoreViews,
         .places = {MenuBar, KeyMenu, Favorite},
         .takes = Takes::OneRow,
         .staysOnPage = true,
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
                                                     .takes = Takes::Rows,
                                                     .whyNot = needsStoredRow,
                                                     .run = startDelete}),
        extendToVersions(
            [](const KeyContext &c, const Entry &version) { c.external.openReadOnly(version); },
            openKeyFirst({.id = "keys.openExternally",
                          .text = tr("Open in Externa&l Editor"),
                          .shortcut = Qt::CTRL | Qt::SHIFT | Qt::Key_E,
                          .section = MenuSection::OpenKey,
                          .places = {KeyMenu},
                          .takes = Takes::OneRow,
                          .whyNot =
                              [](const KeyContext &c) {
                                  if (!c.features().changes)
                                      return unchangeableText();
                                  return c.key.hasValue() ? QString() : tr("No value is open.");
                              },
                          .run =
                              [](const KeyContext &c) {
                                  c.panel.tabBar().pin(
                                      c.key.key()); // pin the key's tab: closing it would remove the file
                                  c.external.open();
                              }})),
    };
}

} // namespace etcdscope
