// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/slots.h"
#include "core/keys/index/keyindex.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/page/parts/keyplaces.h"
#include "ui/keys/page/parts/replacelauncher.h"
#include "ui/text/storetext.h"

namespace etcdscope {

namespace {

/// Returns the prefix of the folder that contains the target; empty at the top level. From a folder's table,
/// the way up leads out of that folder.
QByteArray folderAboveTarget(const KeyContext &context)
{
    const KeyTarget target =
        context.source == CommandTarget::Source::Table ? context.navigator.shownTarget() : context.target;
    if (const QByteArray slot = slotOf(target.bytes); !slot.isEmpty())
        return target.isKey() ? slot : QByteArray();
    const QByteArray name = target.isKey() ? target.bytes : target.bytes.left(target.bytes.size() - 1);
    return name.first(directorySize(name, context.separator()));
}

/// The user opens a result to look at it, so only several selected rows narrow the search down.
void startReplaceInKeys(const KeyContext &context)
{
    ResultScope results;
    if (context.source == CommandTarget::Source::List || context.source == CommandTarget::Source::Panel)
        results = context.hasSeveral ? context.browser.resultBar().scope() : context.browser.allResults();
    context.replace.replaceInKeys(context.selection, results);
}

} // namespace

QList<KeyCommand> KeyCommands::findCommands()
{
    const QList<KeyCommand> commands{
        {.id = "keys.filter",
         .text = tr("&Search Keys"),
         .terms = tr("regular expression, fuzzy search, match case"),
         .shortcut = Qt::CTRL | Qt::Key_F,
         .section = MenuSection::FindKeys,
         .places = {MenuBar},
         .run =
             [](const KeyContext &c) {
                 if (!c.panel.focusTableFilter())
                     c.navigator.turnToList().focusFilter();
             }},
        {.id = "keys.searchValues",
         .text = tr("Search &in Values"),
         .effect = Effect::Reads,
         .section = MenuSection::FindKeys,
         .run =
             [](const KeyContext &c) {
                 c.navigator.turnToList().focusFilter();
                 c.browser.search().searchValuesToo();
             }},
        {.id = "keys.findInvalid",
         .text = tr("Find Invalid Values"),
         .effect = Effect::Reads,
         .section = MenuSection::FindKeys,
         .run =
             [](const KeyContext &c) {
                 c.navigator.turnToList().focusFilter();
                 c.browser.search().setQuery({.pattern = {.text = QStringLiteral("has @problem")}}, true);
             }},
        {.id = "keys.parent",
         .text = tr("P&arent Folder"),
         .shortcut = Qt::ALT | Qt::Key_Up,
         .effect = Effect::Reads,
         .section = MenuSection::Locations,
         .places = {MenuBar, ParentFolder},
         .takes = Takes::Rows,
         .whyNot =
             [](const KeyContext &c) {
                 if (QString reason = needsRow(c); !reason.isEmpty())
                     return reason;
                 return folderAboveTarget(c).isEmpty() ? tr("This is the top level.") : QString();
             },
         .run = [](const KeyContext &c) { c.navigator.goToFolder(folderAboveTarget(c)); }},
        {.id = "keys.goto",
         .text = tr("&Go to Key…"),
         .shortcut = Qt::CTRL | Qt::Key_L,
         .effect = Effect::Reads,
         .section = MenuSection::GoToKey,
         .places = {MenuBar, GoToKey},
         .run =
             [](const KeyContext &c) {
                 c.navigator.turnToList().focusAddress(c.navigator.shownTarget().bytes);
             }},
        {.id = "keys.places",
         .text = tr("Favorites and Recent &Keys…"),
         .terms = tr("Favourites and Recent Keys"),
         .shortcut = Qt::CTRL | Qt::Key_E,
         .section = MenuSection::GoToKey,
         .places = {MenuBar, ListMenu},
         .run = [](const KeyContext &c) { c.places.showMenu(); }},
        {.id = "keys.find",
         .text = tr("Find in &Value"),
         .places = {MenuBar},
         .takes = Takes::OpenKey,
         .whyNot = needsEditor,
         .run = [](const KeyContext &c) { c.page.editor().find(); }},
        {.id = "keys.findNext",
         .text = tr("Find &Next in Value"),
         .shortcut = Qt::Key_F3,
         .takes = Takes::OpenKey,
         .whyNot = needsEditor,
         .run = [](const KeyContext &c) { c.page.editor().findNext(true); }},
        {.id = "keys.findPrevious",
         .text = tr("Find Pr&evious in Value"),
         .shortcut = Qt::SHIFT | Qt::Key_F3,
         .takes = Takes::OpenKey,
         .whyNot = needsEditor,
         .run = [](const KeyContext &c) { c.page.editor().findNext(false); }},
        {.id = "keys.replace",
         .text = tr("Replace in Value"),
         .shortcut = Qt::CTRL | Qt::Key_R,
         .places = {MenuBar},
         .takes = Takes::OpenKey,
         .whyNot =
             [](const KeyContext &c) { return c.features().changes ? needsEditor(c) : unchangeableText(); },
         .run = [](const KeyContext &c) { c.replace.replaceInValue(); }},
        {.id = "keys.replaceInKeys",
         .text = tr("Replace in Keys…"),
         .shortcut = Qt::CTRL | Qt::SHIFT | Qt::Key_F,
         .effect = Effect::Reads,
         .section = MenuSection::FindKeys,
         .places = {MenuBar, KeyMenuUnderMore, ResultsMenu},
         .takes = Takes::Rows,
         .isListed =
             [](const KeyContext &c) {
                 return c.features().changes && (c.target.isDirectory() || c.hasSeveral);
             },
         .whyNot = [](const KeyContext &c) { return c.features().changes ? QString() : unchangeableText(); },
         .run = startReplaceInKeys},
    };
    return withDefaults(commands, MenuSection::FindInValue);
}

} // namespace etcdscope
