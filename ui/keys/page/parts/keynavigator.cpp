// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/parts/keynavigator.h"

#include "core/apps/tables/slots.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/keys/feed/rowdetails.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/bulk/bulktext.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/keys/editor/newkeypage.h"
#include "ui/keys/page/parts/commandtarget.h"
#include "ui/keys/page/parts/folderpage.h"
#include "ui/keys/page/parts/foldersorter.h"
#include "ui/keys/page/parts/keylist.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/page/parts/keytabs.h"
#include "ui/keys/tables/tablepanel.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/workspace/tablocation.h"
#include "ui/workspace/workspace.h"

#include <QApplication>

#include <chrono>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr int maxRememberedRows = 1'000; // Back does not restore a larger selection

Location locationOfRow(const KeyTarget &row, const QueryText &query = {})
{
    if (row.bytes.isEmpty())
        return {.query = query};
    return {.kind = row.isKey() ? Location::Kind::Key : Location::Kind::Folder,
            .name = row.bytes,
            .query = query};
}

} // namespace

KeyNavigator::KeyNavigator(TabLocation &tab, OpenKey &key, KeyBrowser &browser, KeyPanel &panel,
                           KeyTabs &tabs, ListAndPage &parts, QObject *parent)
    : QObject(parent)
    , m_tab(tab)
    , m_key(key)
    , m_keys(key.keys())
    , m_browser(browser)
    , m_panel(panel)
    , m_tabs(tabs)
    , m_parts(parts)
{
    connect(&parts, &ListAndPage::coversListChanged, this, [this] { m_tab.recordMove(Arrival::Redirect); });
    connect(&tab, &TabLocation::targetChanged, this, &KeyNavigator::targetChanged);
    connectList();
    connectPanel();
    connectTabs();
    connectKeys();
    connectDeletions();
    new FolderSorter(*this);
}

void KeyNavigator::disconnectParts()
{
    m_list->disconnect(this);
    m_browser.disconnect(this);
    m_panel.disconnect(this);
    m_panel.forms().disconnect(this);
    qApp->disconnect(this);
}

void KeyNavigator::connectList()
{
    m_list = new KeyList(m_browser, m_parts, this);
    connect(m_list, &KeyList::rowChosen, this, &KeyNavigator::goToRow);
    connect(m_list, &KeyList::selectionChanged, this, &KeyNavigator::updateSelection);
    connect(m_list, &KeyList::searchEdited, this, &KeyNavigator::addSearchToHistory);
    connect(&m_browser, &KeyBrowser::rowClicked, this, &KeyNavigator::openClickedRow);
    connect(&m_browser, &KeyBrowser::keyActivated, this, [this](const QByteArray &key) {
        goToListedKey(key, historyArrivalKindForListedKey(false));
        focusValue();
    });
    connect(&m_browser, &KeyBrowser::keyTyped, this, &KeyNavigator::openTyped);
    connect(&m_browser, &KeyBrowser::newKeyRequested, this,
            [this] { startNewKey(m_keys.feed().ranges().hull().begin); });
    connect(&m_browser, &KeyBrowser::resultsRequested, this, &KeyNavigator::actOnResults);
    // Selected rows of a table win over their folder, so they must end when the user returns to the folder.
    // Leaving the search field is no such return.
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget *former, const QWidget *now) {
        const bool returns = m_browser.lists()->isAncestorOf(now) && !m_browser.search().isAncestorOf(former);
        if (returns && m_panel.clearTableSelection())
            emit targetChanged(); // the location is not recorded again, so Back still restores the rows
    });
}

void KeyNavigator::connectPanel()
{
    connect(&m_panel, &KeyPanel::left, this, &KeyNavigator::focusList);
    connect(&m_panel.page(), &KeyPage::left, this, [this] {
        m_location.origin == Location::Origin::Table ? m_tab.backAction()->trigger() : focusList();
    });
    connect(&m_panel.page(), &KeyPage::resolvingChanged, this,
            [this] { m_tab.recordMove(Arrival::Redirect); });
    connect(&m_panel, &KeyPanel::sheetLeft, this, &KeyNavigator::leaveSheet);
    connect(&m_panel, &KeyPanel::tableSelectionChanged, this, &KeyNavigator::updateTableSelection);
    connect(&m_panel, &KeyPanel::turned, this, [this] {
        if (const Location::Tool tool = m_panel.shownTool(); tool != m_location.tool) {
            m_location.tool = tool;
            m_tab.recordMove(tool != Location::Tool::None ? Arrival::Choice : Arrival::Redirect);
        }
        emit targetChanged();
    });
    connect(&m_panel, &KeyPanel::newKeyRequested, this, [this](const QByteArray &name) {
        startNewKey(name);
        if (NewKeyPage *const form = m_panel.forms().shownForm())
            form->acceptName(name);
    });
    connect(&m_panel, &KeyPanel::folderRequested, this, &KeyNavigator::goToFolder);
    connect(&m_panel, &KeyPanel::slotChosen, this, [this](const QByteArray &slot) { showTable(slot, true); });
    connect(&m_panel, &KeyPanel::tableRowOpened, this, [this](const KeyTarget &row) {
        Location opened = locationOfRow(row.isKey() ? rowOfName(row.bytes) : row);
        opened.origin = Location::Origin::Table;
        goTo(opened);
        m_panel.focusValue();
    });
    connect(&m_panel.forms(), &KeyForms::openRequested, this, [this](const QByteArray &key) {
        goToKey(key);
        if (!m_parts.isAncestorOf(m_parts.window()->focusWidget())) // the clicked button is gone, so refocus
            focusList();
    });
}

void KeyNavigator::connectTabs()
{
    connect(&m_tabs, &KeyTabs::showRequested, this, [this](const KeyTab &tab, bool focusesValue) {
        goToTab(tab);
        m_parts.turnToPage();
        if (focusesValue)
            m_panel.focusValue();
    });
    connect(&m_tabs, &KeyTabs::openKeyRenamed, this, [this](const QByteArray &key) {
        setLocation({.kind = Location::Kind::Key,
                     .name = key,
                     .query = m_browser.listedQuery(),
                     .tool = m_location.tool},
                    Arrival::Redirect);
        m_list->showLocation(m_location);
    });
    connect(&m_tabs, &KeyTabs::lastTabClosed, this, [this] {
        m_list->takeFocus();
        goTo({.query = m_browser.listedQuery()});
    });
    connect(&m_browser.tree(), &KeyTreeView::tabRequested, this,
            [this](const QByteArray &key) { m_panel.tabBar().pin(key); });
}

void KeyNavigator::connectKeys()
{
    connect(&m_key, &OpenKey::opened, this, &KeyNavigator::redirectToFolder, Qt::QueuedConnection);
    m_targetUpdate.setSingleShot(true);
    m_targetUpdate.setInterval(std::chrono::milliseconds(100));
    connect(&m_targetUpdate, &QTimer::timeout, this, [this] {
        if (location().origin == Location::Origin::TypedName)
            redirectToFolder();
        goToRenamed();
        emit targetChanged();
        if (const KeyTarget folder = shownTarget(); folder.isDirectory())
            m_panel.updateDirectory(folder);
    });
    const auto scheduleUpdate = [this] {
        if (!m_targetUpdate.isActive())
            m_targetUpdate.start();
    };
    connect(&m_keys.feed(), &LiveFeed::applied, this, scheduleUpdate);
    connect(&m_keys.feed(), &LiveFeed::progressed, this, scheduleUpdate);
    connect(&m_keys.stage(), &Stage::changed, this, scheduleUpdate);
    connect(&m_browser.search(), &SearchBar::changed, this, scheduleUpdate);
    connect(&m_keys.bulk(), &BulkRunner::currentChanged, this, [this] {
        if (const BulkRun *run = m_keys.bulk().current())
            connect(run, &Job::finished, this, [this] { m_targetUpdate.start(); });
    });
    connect(&m_keys.feed(), &LiveFeed::applied, this, &KeyNavigator::goToRenamed, Qt::QueuedConnection);
    connect(&m_keys.pending(), &PendingChanges::renamed, this, [this](const Stage::Renames &renames) {
        m_tab.renameKeys(m_keys.store().api(), [&renames](const QByteArray &name) {
            return renames.value(name, {name, {}}).key;
        });
        goToRenamed();
    });
}

void KeyNavigator::fillLocation(Location &location) const
{
    location = m_location;
    location.api = m_keys.store().api();
    location.isCovered =
        m_panel.forms().shownForm() || (m_parts.coversList() && m_location.origin != Location::Origin::Table);
    if (m_panel.page().isResolving()) // it has the shortcuts of Back and Forward
        location.whyNotLeave = tr("Leave Resolve Conflicts first.");
}

void KeyNavigator::uncover()
{
    if (NewKeyPage *const form = m_panel.forms().shownForm())
        form->putAside();
    else
        focusList();
}

/// The focus stays in the list or in the panel, but goes to the search field if the location is a search
/// whose current row is not the open key.
void KeyNavigator::showLocation(const Location &location)
{
    const bool wasInPanel = m_parts.coversList() || m_panel.isAncestorOf(m_panel.window()->focusWidget());
    Location own{
        .kind = location.kind, .name = location.name, .query = location.query, .tool = location.tool};
    if (own.isSamePlace(m_location)) // the user returns from another page, which has changed nothing here
        return;
    own.origin = location.origin;
    goTo(own);
    const bool hasRow = shownTarget().isKey() && isAt(m_browser.currentTarget());
    if (own.tool != Location::Tool::None || !location.tableRows.isEmpty())
        turnToPanel().focusValue();
    else if (!own.query.isEmpty() && !hasRow)
        turnToList().search().focusEnd();
    else if (!wasInPanel || m_parts.showsOnlyList())
        focusList();
    else
        m_panel.focusValue();
    restoreSelection(location);
}

void KeyNavigator::restoreSelection(const Location &location)
{
    QList<KeyTarget> rows;
    for (const auto &[name, kind] : location.rows) {
        rows +=
            KeyTarget{.kind = kind == Location::Kind::Key ? KeyTarget::Kind::Key : KeyTarget::Kind::Directory,
                      .bytes = name};
    }
    m_browser.selectRows(rows);
    if (!location.tableRows.isEmpty() && location.tool == Location::Tool::None)
        m_panel.folderPage().table().selectKeys(location.tableRows);
}

void KeyNavigator::updateTableSelection()
{
    recordSelection();
    emit targetChanged();
}

void KeyNavigator::recordSelection()
{
    const CommandTarget target(*this);
    const bool isTable = target.source() == CommandTarget::Source::Table;
    const bool isList = target.source() == CommandTarget::Source::List &&
                        (target.hasSeveral() || m_browser.search().isActive());
    if (target.source() == CommandTarget::Source::OtherPage)
        return;
    m_location.rows.clear();
    m_location.tableRows.clear();
    if ((isTable || isList) && target.count() <= maxRememberedRows) {
        for (const KeyTarget &row : target.rows(maxRememberedRows)) {
            if (isTable)
                m_location.tableRows += row.bytes;
            else
                m_location.rows.emplace_back(row.bytes, locationOfRow(row).kind);
        }
    }
    m_tab.recordMove(Arrival::Redirect);
}

bool KeyNavigator::isAt(const KeyTarget &row) const
{
    return row.bytes == m_location.name && row.isKey() == (m_location.kind == Location::Kind::Key);
}

KeyTarget KeyNavigator::shownTarget() const
{
    if (KeyTarget row = m_browser.currentTarget(); isAt(row))
        return row;
    if (m_location.kind == Location::Kind::Folder)
        return {.kind = KeyTarget::Kind::Directory,
                .bytes = m_location.name,
                .isExplicit = rowOfName(m_location.name).isDirectory()};
    if (m_location.kind == Location::Kind::Key)
        return {.kind = KeyTarget::Kind::Key,
                .bytes = m_location.name,
                .isGoing = m_key.state() == OpenKey::State::Absent && m_key.wasDeleted()};
    return {};
}

KeyTarget KeyNavigator::rowOfName(const QByteArray &name) const
{
    const bool isDirectory =
        m_keys.store().features().explicitDirectories && name.endsWith(m_keys.index().separator());
    return {.kind = isDirectory ? KeyTarget::Kind::Directory : KeyTarget::Kind::Key, .bytes = name};
}

void KeyNavigator::actOnResults(ResultAction action)
{
    const ResultScope scope = m_browser.resultBar().scope();
    if (const QString refusal = m_browser.resultBar().refusalOf(action); !refusal.isEmpty())
        emit statusMessageRequested(refusal);
    else if (action != ResultAction::Delete)
        Workspace::lead(&m_panel, resultDestination(action, scope, m_keys));
    else
        turnToSheet().forms().openDelete(searchedKeys(scope, m_keys), scope.query);
}

void KeyNavigator::setLocation(Location location, Arrival arrival)
{
    if (location.isSamePlace(m_location) && location.origin != Location::Origin::TypedName)
        location.origin = m_location.origin;
    m_location = std::move(location);
    m_tab.recordMove(arrival);
}

void KeyNavigator::goTo(const Location &destination, Arrival arrival)
{
    setLocation(destination, arrival);
    m_list->showLocation(m_location);
    showInPanel();
}

void KeyNavigator::showInPanel()
{
    const Location at = location();
    // A widget that the panel hides may pass the focus to the list, which then makes its first row current.
    QSignalBlocker quietList(m_list);
    m_panel.page().flush();
    if (at.kind == Location::Kind::Key) {
        const RowDetails *const details = m_browser.tree().keys().details();
        const ValuePreviews::Preview *const preview = details ? details->value(at.name) : nullptr;
        m_tabs.open(at.name, preview ? preview->entry : std::nullopt);
    } else {
        m_key.close();
    }
    m_panel.showLocation(at, at.kind == Location::Kind::Folder ? shownTarget() : KeyTarget());
    quietList.unblock();
    updateSelection();
}

/// The keyboard returns to the rows that the sheet was about.
void KeyNavigator::leaveSheet()
{
    const bool wasTool = std::exchange(m_location.tool, Location::Tool::None) != Location::Tool::None;
    m_tab.recordMove(Arrival::Redirect);
    const bool isTable = !wasTool && CommandTarget(*this).source() == CommandTarget::Source::Table;
    if (!isTable)
        turnToList();
    showInPanel();
    isTable ? m_panel.focusValue() : focusList();
}

/// While several rows are selected, the panel shows their number instead of a key or folder.
void KeyNavigator::updateSelection()
{
    const bool isListHidden = m_parts.coversList() && !m_panel.showsSeveral();
    m_selectedRows = isListHidden ? 1 : m_browser.selectedRowCount();
    if (m_selectedRows > 1) {
        m_panel.page().flush();
        m_panel.showSeveral(m_selectedRows);
    } else if (m_panel.showsSeveral()) {
        if (const KeyTarget row = m_browser.currentTarget(); row.kind != KeyTarget::Kind::None)
            setLocation(locationOfRow(row, m_browser.listedQuery()), Arrival::Step);
        return showInPanel();
    }
    recordSelection();
    emit targetChanged();
}

/// While results fill the whole view, moving between their rows adds no entry to the history.
KeyNavigator::Arrival KeyNavigator::historyArrivalKindForListedKey(bool isStep) const
{
    if (m_parts.showsOnlyList() && !location().query.isEmpty() && location().query == m_browser.listedQuery())
        return Arrival::Redirect;
    return isStep ? Arrival::Step : Arrival::Choice;
}

void KeyNavigator::goToRow(const KeyTarget &row)
{
    const bool isStep = m_list->isStepping();
    // If the row is the current location already, leave the panel alone: it may show a form by now.
    const bool isShown = isAt(row);
    Location chosen = locationOfRow(row, m_browser.listedQuery());
    chosen.tool = isShown ? m_location.tool : Location::Tool::None;
    setLocation(chosen, historyArrivalKindForListedKey(isStep));
    isShown ? updateSelection() : showInPanel();
}

void KeyNavigator::openClickedRow()
{
    const KeyTarget row = m_browser.currentTarget();
    if (m_panel.clearTableSelection())
        updateTableSelection();
    if (!row.isKey() || QGuiApplication::keyboardModifiers() != Qt::NoModifier)
        return;
    goToRow(row); // a click on the current row emits no targetChanged()
    if (!m_parts.isNarrow())
        return;
    turnToPanel().showKey();
    focusPanel();
}

void KeyNavigator::addSearchToHistory()
{
    const QueryText query = m_browser.listedQuery();
    if (query == location().query)
        return;
    setLocation({.kind = m_location.kind, .name = m_location.name, .query = query, .tool = m_location.tool},
                query.isEmpty() ? Arrival::Choice : Arrival::Typing);
}

/// The user moves on only from what they have deleted. A key that another client deletes stays open.
void KeyNavigator::connectDeletions()
{
    connect(&m_key, &OpenKey::written, this, [this](const WriteOutcome &outcome, bool isDeletion) {
        if (isDeletion && outcome.kind == WriteOutcome::Kind::Done && shownTarget().bytes == outcome.key)
            goToNeighbour();
    });
    connect(&m_panel, &KeyPanel::sheetLeft, this, [this] {
        const KeyTarget row = m_browser.currentTarget();
        if (std::exchange(m_hasDeleted, false) && (row.isGoing || row.bytes.isEmpty()))
            goToNeighbour();
    });
    connect(&m_browser, &KeyBrowser::targetChanged, this, [this] { m_hasDeleted = false; });
    connect(&m_keys.bulk(), &BulkRunner::currentChanged, this, [this] {
        if (const BulkRun *run = m_keys.bulk().current())
            m_hasDeleted = run->kind() == BulkKind::Delete;
    });
}

void KeyNavigator::goToNeighbour()
{
    if (m_panel.forms().shownForm() || !m_list->selectNeighbour())
        return;
    setLocation(locationOfRow(m_browser.currentTarget(), m_browser.listedQuery()), Arrival::Redirect);
    showInPanel();
}

void KeyNavigator::goToKey(const QByteArray &key)
{
    goTo(locationOfRow(rowOfName(key)));
}

/// Opens `key` without ending the search, so that the results stay in the list.
void KeyNavigator::goToListedKey(const QByteArray &key, Arrival arrival)
{
    goTo(locationOfRow(rowOfName(key), m_browser.listedQuery()), arrival);
}

void KeyNavigator::goToTab(const KeyTab &tab)
{
    tab.isFolder ? goTo({.kind = Location::Kind::Folder, .name = tab.name}) : goToListedKey(tab.name);
}

void KeyNavigator::openTyped(const QByteArray &key, bool exactly)
{
    const QByteArray folder = directoryNamed(key, m_keys.index().separator());
    const bool isLoadedFolder = m_browser.tree().keys().indexOfDirectory(folder).isValid();
    if (!exactly && isLoadedFolder && !rowOfName(folder).isDirectory() && !m_keys.index().find(key))
        return goToFolder(folder);
    Location destination = locationOfRow(rowOfName(key));
    destination.origin = exactly ? Location::Origin::Other : Location::Origin::TypedName;
    goTo(destination);
    focusPanel();
}

/// If the open key does not exist but a folder of that name does, such as `/app/` for `/app`, goes there.
void KeyNavigator::redirectToFolder()
{
    if (m_key.state() != OpenKey::State::Absent || m_key.hasValue())
        return;
    const QByteArray folder = directoryNamed(m_key.key(), m_keys.index().separator());
    const bool mayBeFolder =
        rowOfName(folder).isDirectory() || location().origin == Location::Origin::TypedName;
    if (!mayBeFolder || !m_keys.index().findDirectory(folder))
        return;
    goTo({.kind = Location::Kind::Folder, .name = folder}, Arrival::Redirect);
    if (!rowOfName(folder).isDirectory())
        focusList();
}

void KeyNavigator::goToFolder(const QByteArray &prefix)
{
    // A typed table (binary keys below one prefix, its slot) has no subfolders, so go to the table itself.
    const QByteArray slot = slotOf(prefix);
    goTo({.kind = Location::Kind::Folder, .name = slot.isEmpty() ? prefix : slot});
    focusList();
}

void KeyNavigator::resumeEdit(const QByteArray &key)
{
    m_parts.turnToPage();
    if (key.isEmpty())
        return m_panel.forms().resumeNewKey();
    goToKey(key);
    focusValue();
}

void KeyNavigator::showHistory(const QByteArray &key)
{
    m_tab.beginJump();
    goToListedKey(key, historyArrivalKindForListedKey(false));
    turnToPanel().showHistory();
}

void KeyNavigator::showFolderHistory(const ToFolderHistory &destination)
{
    m_tab.beginJump();
    const QByteArray &folder = destination.folder;
    goTo({.kind = folder.isEmpty() ? Location::Kind::Nothing : Location::Kind::Folder, .name = folder});
    turnToPanel().showFolderHistory(destination);
}

void KeyNavigator::showTable(const QByteArray &prefix, bool isSlot)
{
    goTo({.kind = isSlot ? Location::Kind::Slot : Location::Kind::Folder, .name = prefix});
    focusValue();
}

void KeyNavigator::startNewKey(const QByteArray &beginning, bool isDirectory)
{
    turnToPanel().forms().openNewKey(beginning,
                                     isDirectory ? NewKeyPage::Make::Directory : NewKeyPage::Make::Key);
}

/// After a rename, goes to the new name, as soon as the watch has added its row to the tree.
void KeyNavigator::goToRenamed()
{
    const QByteArray name = m_panel.forms().newNameOfShownRun();
    const BulkRun *const run = m_keys.bulk().current();
    if (name.isEmpty() || !run || !isAllDone(*run)) // a report of skipped keys stays
        return;
    const KeyTreeView &tree = m_browser.tree();
    const QModelIndex key = tree.keys().indexOf(name);
    const QModelIndex row = key.isValid() ? key : tree.keys().indexOfDirectory(name);
    if (!row.isValid())
        return;
    const bool hadFocus = m_panel.isAncestorOf(m_panel.window()->focusWidget());
    const QByteArray old = m_panel.forms().oldNameOfShownRun();
    const KeyTarget renamed = tree.targetAt(row);
    goTo(locationOfRow(renamed, m_browser.listedQuery()));
    if (!old.isEmpty()) {
        m_tab.renameKeys(m_keys.store().api(), [&](const QByteArray &place) {
            const bool isMoved = renamed.isKey() ? place == old : place.startsWith(old);
            return isMoved ? QByteArray(name + place.sliced(old.size())) : place;
        });
        m_keys.index().purge(); // or the rows would move again when the old row goes
    }
    if (hadFocus && !m_browser.search().isActive())
        focusList();
}

KeyBrowser &KeyNavigator::turnToList()
{
    m_parts.turnToList();
    return m_browser;
}

KeyPanel &KeyNavigator::turnToPanel()
{
    m_panel.page().flush();
    m_parts.turnToPage();
    return m_panel;
}

/// A panel that was hidden may have a key that has nothing to do with the sheet, so it is emptied.
KeyPanel &KeyNavigator::turnToSheet()
{
    const bool wasHidden = m_parts.showsOnlyList();
    turnToPanel();
    if (wasHidden && !m_panel.showsSeveral() && !isAt(m_browser.currentTarget()))
        m_panel.showNothing();
    return m_panel;
}

void KeyNavigator::focusList()
{
    turnToList().focusList();
}

void KeyNavigator::focusPanel()
{
    m_parts.turnToPage();
    // While the value loads, nothing could take the focus from the hidden list, and the list would come back.
    if (m_parts.coversList() && m_panel.page().isVisible())
        m_panel.page().setFocus(Qt::OtherFocusReason);
    m_panel.focusValue();
}

void KeyNavigator::focusValue()
{
    if (m_panel.tabBar().isActive() &&
        m_location.kind == Location::Kind::Key) // the user means to work on this key, so its tab stays
        m_panel.tabBar().pin(m_key.key());
    focusPanel();
}

} // namespace etcdscope
