// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/slots.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/edit/review/comparepage.h"
#include "ui/keys/history/historypage.h"
#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/text/destination.h"
#include "ui/widgets/accessibility/systemkeys.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/writetarget.h"

#include <algorithm>

namespace etcdscope {

namespace {

QString needsPast(const KeyContext &context)
{
    return context.features().history ? QString() : KeyCommands::tr("The v2 API has no history.");
}

/// Returns the key spaces of all open tabs: this one first, then those with the same API, then the rest.
QList<ComparePage::Source> comparableKeys(const KeyContext &context)
{
    QList<ComparePage::Source> sources;
    QList<ComparePage::Source> ofOtherApi;
    for (Session *const session : context.openTabs.sessions()) {
        for (Link *const link : session->links()) {
            QList<ComparePage::Source> &list = link->api() == context.link.api() ? sources : ofOtherApi;
            const auto showStage = [&tabs = context.openTabs, session, link] {
                tabs.navigateTo(*session, ToStage{.api = link->api()});
            };
            list.insert(link == &context.link ? 0 : list.size(),
                        {WriteTarget(*session, nullptr, link->api()).text(), &link->keys(), showStage});
        }
    }
    return sources + ofOtherApi;
}

void startComparison(const KeyContext &context)
{
    const QList<KeyTarget> rows = context.rows(3);
    if (rows.size() > 2 || std::ranges::any_of(rows, &KeyTarget::isDirectory))
        return context.showStatus(KeyCommands::tr("Select one or two keys to compare."));
    const HistoryPage *const history =
        rows.size() == 1 && context.features().history ? context.panel.historyWithVersion() : nullptr;
    context.panel.showComparison(comparableKeys(context), rows.first().bytes, rows.last().bytes,
                                 history ? history->selectedVersion()->revision : 0);
    context.navigator.focusValue();
}

void startWatch(const KeyContext &context)
{
    constexpr int maxWatches = 50;
    const QList<KeyTarget> rows = context.rows(maxWatches + 1);
    if (rows.size() > maxWatches)
        return context.showStatus(
            KeyCommands::tr("Select at most %1 rows, or watch their folder.").arg(maxWatches));
    ToWatch watch{
        .item = context.target.bytes, .api = context.link.api(), .isFolder = context.target.isDirectory()};
    for (const KeyTarget &row : context.hasSeveral ? rows : QList<KeyTarget>()) {
        // Only the highlighted rows of a partly selected folder are meant.
        const auto isInside = [&row](const KeyTarget &other) {
            return row.isDirectory() && other.bytes != row.bytes && other.bytes.startsWith(row.bytes);
        };
        if (std::ranges::none_of(rows, isInside))
            watch.several += row.isDirectory() ? KeyRange::prefix(row.bytes) : KeyRange::single(row.bytes);
    }
    context.navigateTo(watch);
}

void showAsTable(const KeyContext &context)
{
    const QByteArray &key = context.target.bytes;
    const QByteArray folder = key.first(directorySize(key, context.separator()));
    if (!slotOf(key).isEmpty())
        context.navigator.showTable(slotOf(key), true);
    else if (!folder.isEmpty())
        context.navigator.showTable(folder, false);
    else
        context.showStatus(KeyCommands::tr("This key is not in a folder"));
}

} // namespace

QList<KeyCommand> KeyCommands::inspectCommands()
{
    const auto needsWatchableRow = [](const KeyContext &c) {
        return c.features().changes ? needsRow(c) : tr("A snapshot cannot be watched.");
    };
    const QList<KeyCommand> commands{
        {.id = "keys.history",
         .text = tr("History"),
         .terms = tr("versions, restore a value, revert a change"),
         .icon = Glyph::History,
         .shortcut = systemkeys::history,
         .section = MenuSection::InspectKey,
         .places = {MenuBar, KeyMenu, History},
         .takes = Takes::OneRow,
         .whyNot = [](const KeyContext &c) { return c.target.isStaged ? needsStoredRow(c) : needsRow(c); },
         .run =
             [](const KeyContext &c) {
                 // A folder whose keys are all gone opens as a key that does not exist.
                 const bool isGoneFolder = c.target.bytes.endsWith(c.separator()) && c.isOpenKey() &&
                                           c.key.state() == OpenKey::State::Absent && !c.key.wasDeleted();
                 if (c.target.isKey() && !isGoneFolder)
                     c.navigator.showHistory(c.target.bytes);
                 else
                     c.navigateTo(ToFolderHistory{.folder = c.target.bytes, .api = c.link.api()});
             }},
        {.id = "keys.allHistory",
         .text = tr("&History of All Keys"),
         .terms = tr("what happened, recent changes, events"),
         .places = {MenuBar, ListMenu},
         .run = [](const KeyContext &c) { c.navigateTo(ToFolderHistory{.api = c.link.api()}); }},
        {.id = "keys.travel",
         .text = tr("Bro&wse Past Keys"),
         .terms = tr("Time Travel, keys at a revision, restore a folder"),
         .shortcut = Qt::CTRL | Qt::SHIFT | Qt::Key_H,
         .places = {MenuBar, ListMenu},
         .takes = Takes::Rows,
         .staysOnPage = true,
         .whyNot = needsPast,
         .run =
             [](const KeyContext &c) {
                 c.navigateTo(ToPast{.item = c.target.isKey() ? c.target.bytes : QByteArray()});
             }},
        {.id = "keys.changesSince",
         .text = tr("Summary of Changes"),
         .terms = tr("Changes Since, what changed, last visit, yesterday, roll back a deploy"),
         .whyNot = needsPast,
         .run =
             [](const KeyContext &c) {
                 c.navigateTo(ToFolderHistory{.view = ToFolderHistory::View::Summary});
             }},
        {.id = "keys.folderChangesSince",
         .text = tr("Summary of Changes in Folder"),
         .terms = tr("Changes in Folder Since"),
         .takes = Takes::OneRow,
         .staysOnPage = true,
         .whyNot =
             [](const KeyContext &c) {
                 return c.target.isDirectory() ? needsPast(c) : tr("Select a folder first.");
             },
         .run =
             [](const KeyContext &c) {
                 c.navigateTo(
                     ToFolderHistory{.folder = c.target.bytes, .view = ToFolderHistory::View::Summary});
             }},
        extendToSearchResults(ResultAction::Watch, {.id = "keys.watch",
                                                    .text = tr("&Watch"),
                                                    .terms = tr("Watch This"),
                                                    .section = MenuSection::InspectKey,
                                                    .places = {MenuBar, KeyMenu, CommandPlace::Watch},
                                                    .takes = Takes::Rows,
                                                    .staysOnPage = true,
                                                    .whyNot = needsWatchableRow,
                                                    .run = startWatch}),
        {.id = "keys.compare",
         .text = tr("Compare With…"),
         .places = {MenuBar, KeyMenu},
         .takes = Takes::Rows,
         .isListed = isNoFolder,
         .whyNot = needsStoredKey,
         .run = startComparison},
        {.id = "keys.table",
         .text = tr("Show as Ta&ble"),
         .places = {MenuBar, KeyMenu, ShowTable},
         .takes = Takes::OneRow,
         .whyNot = needsRow,
         .run = showAsTable},
    };
    return withDefaults(commands, MenuSection::MoreViews, Effect::Reads);
}

} // namespace etcdscope
