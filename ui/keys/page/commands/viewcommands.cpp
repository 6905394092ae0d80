// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/slots.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/models/keytreemodel.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/edit/values/viewers/valueviewer.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/listandpage.h"

#include <QHeaderView>

namespace etcdscope {

namespace {

bool isFolderInTree(const KeyContext &context)
{
    return context.target.isDirectory() && context.source == CommandTarget::Source::List;
}

QString needsFolder(const KeyContext &context)
{
    return isFolderInTree(context) ? QString() : KeyCommands::tr("Select a folder in the tree first.");
}

/// Returns a command that shows or hides a column of the tree. `exists` is false if the API lacks the column.
KeyCommand columnToggle(const QByteArray &id, const QString &title, int column, bool exists)
{
    return {.id = id,
            .text = title,
            .section = MenuSection::Columns,
            .places = exists ? QList{CommandPlace::MenuBar} : QList<CommandPlace>(),
            .toggle = KeyCommand::Toggle::Off,
            .isChecked =
                [column](const KeyContext &c) { return !c.browser.tree().header()->isSectionHidden(column); },
            .whyNot =
                [exists](const KeyContext &) {
                    return exists ? QString() : KeyCommands::tr("These keys have no such column.");
                },
            .run =
                [column](const KeyContext &c) {
                    ColumnPolicy::of(c.browser.tree())->setWanted(column, c.isChecked);
                    if (c.isChecked && !c.browser.isWidened())
                        c.browser.toggleWidth();
                }};
}

bool showsSidebar(const KeyContext &context)
{
    return context.browser.isVisibleTo(&context.navigator.parts());
}

void toggleSidebar(const KeyContext &context)
{
    if (!showsSidebar(context))
        return context.navigator.focusList();
    const bool wasInPanel = context.panel.isAncestorOf(context.panel.window()->focusWidget());
    ListAndPage::around(context.browser)->hideList();
    if (!wasInPanel)
        context.panel.focusValue();
}

QString needsLoading(const KeyContext &context)
{
    const LiveFeed::State state = context.keys().feed().state();
    const bool isLoading = state == LiveFeed::State::Loading || state == LiveFeed::State::Comparing;
    return isLoading ? QString() : KeyCommands::tr("No keys are loading.");
}

} // namespace

QList<KeyCommand> KeyCommands::viewCommands(const StoreFeatures &features)
{
    QList<KeyCommand> commands{
        {.id = "keys.typedTables",
         .text = tr("&Typed Tables"),
         .terms = tr("slots, txaioetcd"),
         .effect = Effect::Reads,
         .section = MenuSection::KeyList,
         .places = {ListMenu},
         .whyNot =
             [](const KeyContext &c) {
                 return c.features().binaryKeysAndValues ? QString() : tr("The v2 API has no binary keys.");
             },
         .run =
             [](const KeyContext &c) {
                 c.navigator.showTable(slotsOf(c.keys().index()).value(0, bigEndian(1, 2)), true);
             }},
        {.id = "keys.schema",
         .text = tr("Schema and Key Pattern…"),
         .terms = tr("protobuf, FlatBuffers, format of values"),
         .section = MenuSection::KeyList,
         .takes = Takes::OpenKey,
         .whyNot = needsEditor,
         .run = [](const KeyContext &c) { c.page.editFormat(); }},
        {.id = "keys.sidebar",
         .text = tr("Show Side&bar"),
         .terms = tr("hide the tree, Full Width"),
         .shortcut = Qt::CTRL | Qt::Key_B,
         .section = MenuSection::KeyList,
         .places = {MenuBar},
         .toggle = Toggle::Off,
         .isChecked = showsSidebar,
         .run = toggleSidebar},
        {.id = "keys.widen",
         .text = tr("Wide Sidebar"),
         .terms = tr("Widen"),
         .section = MenuSection::Columns,
         .places = {MenuBar},
         .toggle = Toggle::Off,
         .isChecked = [](const KeyContext &c) { return c.browser.isWidened(); },
         .run = [](const KeyContext &c) { c.navigator.turnToList().toggleWidth(); }},
        {.id = "keys.values",
         .text = tr("Show Values in &List"),
         .terms = tr("Values in the List"),
         .effect = Effect::Reads,
         .section = MenuSection::KeyList,
         .places = {MenuBar, ShowValues},
         .toggle = Toggle::OnAndRemembered},
        {.id = "keys.fitNames",
         .text = tr("Fit Key Column"),
         .terms = tr("Fit the Key Column"),
         .section = MenuSection::Columns,
         .places = {MenuBar, FitNames},
         .toggle = Toggle::OnAndRemembered},
        columnToggle("keys.versionColumn", tr("Version"), KeyTreeModel::VersionColumn,
                     features.history && features.versions),
        columnToggle("keys.revisionColumn", features.history ? tr("Revision") : tr("Index"),
                     KeyTreeModel::RevisionColumn, true),
        columnToggle("keys.leaseColumn", tr("Lease"), KeyTreeModel::LeaseColumn, features.leases),
        {.id = "keys.expandBelow",
         .text = tr("Expand &All Below"),
         .scope = Scope::Lists,
         .section = MenuSection::MoreFolders,
         .places = {KeyMenu, ListMenu},
         .takes = Takes::OneRow,
         .isListed = isFolderInTree,
         .whyNot = needsFolder,
         .run =
             [](const KeyContext &c) {
                 if (!c.browser.tree().expandAllBelow())
                     c.showStatus(tr("Too many keys to expand all"));
             }},
        {.id = "keys.collapseBelow",
         .text = tr("C&ollapse All Below"),
         .scope = Scope::Lists,
         .section = MenuSection::MoreFolders,
         .places = {KeyMenu},
         .takes = Takes::OneRow,
         .isListed = isFolderInTree,
         .whyNot = needsFolder,
         .run = [](const KeyContext &c) { c.browser.tree().collapseAllBelow(); }},
        {.id = "keys.collapseAll",
         .text = tr("C&ollapse All"),
         .section = MenuSection::CollapseList,
         .places = {MenuBar, ListMenu},
         .run = [](const KeyContext &c) { c.browser.tree().collapseAll(); }},
        {.id = "keys.readAgain",
         .text = tr("Reload Ke&ys"),
         .effect = Effect::Reads,
         .section = MenuSection::Reading,
         .places = {ListMenu},
         .run =
             [](const KeyContext &c) {
                 c.session.refresh();
                 c.key.reload();
             }},
        {.id = "keys.stopReading",
         .text = tr("S&top Loading"),
         .shortcut = Qt::Key_Escape,
         .scope = Scope::Lists,
         .section = MenuSection::Reading,
         .whyNot = needsLoading,
         .run = [](const KeyContext &c) { c.keys().feed().cancelReading(); }},
        {.id = "keys.readOnDemand",
         .text = tr("Load &Folders on Demand"),
         .terms = tr("Load Folders When Opened"),
         .effect = Effect::Reads,
         .section = MenuSection::Reading,
         .places = {ListMenu, LoadOnDemand},
         .toggle = Toggle::Off,
         .isChecked = [](const KeyContext &c) { return c.session.settings().loadMode == LoadMode::OnDemand; },
         .run =
             [](const KeyContext &c) {
                 c.session.setLoadMode(c.isChecked ? LoadMode::OnDemand : LoadMode::Everything);
             }},
        {.id = "keys.showHidden",
         .text = tr("Show &Hidden Keys"),
         .effect = Effect::Reads,
         .section = MenuSection::Reading,
         .places = features.hiddenKeys ? QList{ListMenu} : QList<CommandPlace>(),
         .toggle = Toggle::Off,
         .whyNot =
             [](const KeyContext &c) {
                 return c.features().hiddenKeys ? QString() : tr("The v3 API has no hidden keys.");
             },
         .run = [](const KeyContext &c) { c.browser.showHidden(c.isChecked); }},
    };
    int digit = Qt::Key_1;
    for (const ValueViewer &viewer : valueViewers()) {
        commands += KeyCommand{.id = "keys.view" + viewer.id,
                               .text = viewer.title,
                               .shortcut = digit <= Qt::Key_9 ? QKeySequence(Qt::ALT | Qt::Key(digit))
                                                              : QKeySequence(),
                               .section = MenuSection::Viewers,
                               .takes = Takes::OpenKey,
                               .run = [id = viewer.id](const KeyContext &c) {
                                   c.navigator.turnToPanel().page().editor().chooseViewer(id);
                               }};
        ++digit;
    }
    return commands;
}

} // namespace etcdscope
