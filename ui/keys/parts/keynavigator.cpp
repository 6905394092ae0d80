// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/parts/keynavigator.h"

#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "core/keys/rowdetails.h"
#include "core/models/keytreemodel.h"
#include "core/tables/slots.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keyeditor/keytabbar.h"
#include "ui/keyeditor/newkeypage.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keylist/results/resulttable.h"
#include "ui/keylist/search/searchbar.h"
#include "ui/keys/parts/foldersorter.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/keys/parts/keytabs.h"
#include "ui/keytree/keytreeview.h"
#include "ui/widgets/listandpage.h"
#include "ui/workspace/workspace.h"

#include <QAbstractItemView>
#include <QGuiApplication>
#include <QScopedValueRollback>

#include <chrono>
#include <optional>
#include <utility>

namespace etcdscope {

KeyNavigator::KeyNavigator(OpenKey &key, KeyBrowser &browser, KeyPanel &panel, KeyTabs &tabs,
                           ListAndPage &parts, QObject *parent)
    : QObject(parent)
    , m_key(key)
    , m_keys(key.keys())
    , m_browser(browser)
    , m_panel(panel)
    , m_tabs(tabs)
    , m_parts(parts)
{
    connect(&parts, &ListAndPage::coversListChanged, this, [this] {
        m_history.setListHiddenByPanel(m_parts.coversList());
        updateSelection();
    });
    connectList();
    connectPanel();
    connectTabs();
    connectKeys();
    new FolderSorter(*this);
}

void KeyNavigator::connectList()
{
    connect(&m_browser, &KeyBrowser::targetChanged, this, &KeyNavigator::goToRow);
    connect(&m_browser, &KeyBrowser::selectionSettled, this, &KeyNavigator::updateSelection);
    for (const QAbstractItemView *const list : m_browser.lists()->findChildren<QAbstractItemView *>())
        connect(list, &QAbstractItemView::clicked, this, &KeyNavigator::openClickedRow);
    connect(&m_browser, &KeyBrowser::keyActivated, this, [this](const QByteArray &key) {
        goToListedKey(key, historyArrivalKindForListedKey(false));
        focusValue();
    });
    connect(&m_browser, &KeyBrowser::keyTyped, this, &KeyNavigator::openTyped);
    connect(&m_browser, &KeyBrowser::newKeyRequested, this,
            [this] { startNewKey(m_keys.feed().ranges().hull().begin); });
    connect(&m_browser, &KeyBrowser::resultsRequested, this, &KeyNavigator::actOnResults);
    connect(&m_browser.search(), &SearchBar::changed, this, [this] {
        if (m_browser.search().isActive())
            addSearchToHistory();
        else // the search ended; wait until the tree has reported its current row, then record the location
            QMetaObject::invokeMethod(this, &KeyNavigator::addSearchToHistory, Qt::QueuedConnection);
    });
}

void KeyNavigator::connectPanel()
{
    connect(&m_panel, &KeyPanel::left, this, &KeyNavigator::focusList);
    connect(&m_panel.page(), &KeyPage::left, this,
            [this] { location().origin == Location::Origin::Table ? goBack() : focusList(); });
    connect(&m_panel, &KeyPanel::sheetLeft, this, [this] {
        turnToList();
        showInPanel();
        focusList();
    });
    connect(&m_panel, &KeyPanel::newKeyRequested, this,
            [this](const QByteArray &name) { startNewKey(name); });
    connect(&m_panel, &KeyPanel::folderRequested, this, &KeyNavigator::goToFolder);
    connect(&m_panel, &KeyPanel::slotChosen, this, [this](const QByteArray &slot) { showTable(slot, true); });
    connect(&m_panel, &KeyPanel::tableRowOpened, this, [this](const KeyTarget &row) {
        Location opened = row.isKey() ? locationOfKey(row.bytes) : Location::ofRow(row);
        opened.origin = Location::Origin::Table;
        goTo(opened);
        m_panel.focusValue();
    });
    connect(&m_panel, &KeyPanel::openRequested, this, [this](const QByteArray &key) {
        goToKey(key);
        if (!m_parts.isAncestorOf(m_parts.window()->focusWidget())) // the clicked button is gone, so refocus
            focusList();
    });
}

void KeyNavigator::connectTabs()
{
    connect(&m_tabs, &KeyTabs::showRequested, this, [this](const QByteArray &key, bool focusesValue) {
        goToListedKey(key);
        m_parts.turnToPage();
        if (focusesValue)
            m_panel.page().focusValue();
    });
    connect(&m_tabs, &KeyTabs::openKeyRenamed, this, [this](const QByteArray &key) {
        m_history.visit({.kind = Location::Kind::Key, .name = key, .query = listedQuery()},
                        Arrival::Redirect);
        showInList();
    });
    connect(&m_tabs, &KeyTabs::lastTabClosed, this, [this] {
        m_isMovingList = true; // focusing a list makes its first row current; do not open that row
        focusList();
        m_isMovingList = false;
        goTo({.query = listedQuery()});
    });
    connect(&m_browser.tree(), &KeyTreeView::tabRequested, &m_panel.tabBar(), &KeyTabBar::pin);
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
        emitTargetChanged();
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
}

KeyTarget KeyNavigator::shownTarget() const
{
    const Location &at = location();
    if (KeyTarget row = m_browser.currentTarget(); at.pointsToRow(row))
        return row;
    if (at.kind == Location::Kind::Folder)
        return {.kind = KeyTarget::Kind::Directory, .bytes = at.name, .isExplicit = isDirectory(at.name)};
    if (at.kind == Location::Kind::Key)
        return {.kind = KeyTarget::Kind::Key,
                .bytes = at.name,
                .isGoing = m_key.state() == OpenKey::State::Absent && m_key.wasDeleted()};
    return {};
}

bool KeyNavigator::usesShownTarget() const
{
    if (m_parts.coversList())
        return !m_panel.showsSeveral();
    if (m_panel.showsRun()) // the panel shows a bulk operation, which may have deleted the location's key
        return false;
    return !m_parts.showsOnlyList() && !location().pointsToRow(m_browser.currentTarget()) &&
           m_browser.selectedRows(2).size() < 2;
}

KeyTarget KeyNavigator::currentTarget() const
{
    return usesShownTarget() ? shownTarget() : m_browser.currentTarget();
}

SelectedKeys KeyNavigator::selection() const
{
    const SelectedKeys rows =
        usesShownTarget() ? selectionOf(shownTarget(), m_keys.index().separator()) : m_browser.selection();
    return within(rows, m_keys.feed().ranges());
}

/// Whether `action` applies to the search results. It does while a search is active, unless a key's page
/// covers the results. Beside text matches, Watch and Delete apply to the open key or folder instead, because
/// its page has buttons for them.
bool KeyNavigator::targetsResults(ResultAction action) const
{
    if (!m_browser.search().isActive() || m_parts.coversList())
        return false;
    const bool isOfferedByPage = action == ResultAction::Watch || action == ResultAction::Delete;
    return !isOfferedByPage || m_browser.isWide() || m_hasSeveral ||
           currentTarget().kind == KeyTarget::Kind::None;
}

void KeyNavigator::actOnResults(ResultAction action)
{
    const ResultScope scope = m_browser.resultBar().scope();
    if (const QString refusal = m_browser.resultBar().refusalOf(action); !refusal.isEmpty())
        emit statusMessageRequested(refusal);
    else if (action == ResultAction::Delete)
        turnToPanel().showDelete(searchedKeys(scope, m_keys), scope.query);
    else
        Workspace::lead(&m_panel, resultDestination(action, scope, m_keys));
}

void KeyNavigator::goTo(const Location &destination, Arrival arrival)
{
    m_history.visit(destination, arrival);
    showInList();
    showInPanel();
}

void KeyNavigator::showInList()
{
    const QScopedValueRollback moving(m_isMovingList, true);
    const Location &at = location();
    if (at.query.isEmpty()) {
        const bool isFolder = at.kind == Location::Kind::Folder || at.kind == Location::Kind::Slot;
        if (!isFolder || !m_browser.openFolder(at.name))
            m_browser.reveal(at.name);
        return;
    }
    if (listedQuery() != at.query)
        m_browser.search().setQuery(at.query, true);
    for (ResultTable *const list : m_browser.lists()->findChildren<ResultTable *>()) {
        if (!list->isVisible()) // a hidden list keeps its current row, so that Back can return to it
            continue;
        const int row = at.kind == Location::Kind::Key ? list->results().rowOf({at.name}) : -1;
        if (row >= 0)
            list->selectionModel()->setCurrentIndex(list->model()->index(row, 0),
                                                    QItemSelectionModel::ClearAndSelect |
                                                        QItemSelectionModel::Rows);
        else
            list->clearSelection();
    }
}

void KeyNavigator::showInPanel()
{
    const Location at = location();
    m_panel.page().flush();
    if (at.kind == Location::Kind::Key) {
        const RowDetails *const details = m_browser.tree().keys().details();
        const ValuePreviews::Preview *const preview = details ? details->value(at.name) : nullptr;
        m_tabs.open(at.name, preview ? preview->entry : std::nullopt);
        m_panel.showKey();
    } else {
        m_key.close();
        if (at.kind == Location::Kind::Folder)
            m_panel.showDirectory(shownTarget());
        else if (at.kind == Location::Kind::Slot)
            m_panel.showSlot(at.name);
        else
            m_panel.showNothing();
    }
    updateSelection();
}

/// Shows the location after Back or Forward. The focus stays in the list or in the panel, but goes to the
/// search field if the location is a search whose current row is not the open key.
void KeyNavigator::showFromHistory()
{
    const bool wasInPanel = m_parts.coversList() || m_panel.isAncestorOf(m_panel.window()->focusWidget());
    showInList();
    showInPanel();
    const bool hasRow = shownTarget().isKey() && location().pointsToRow(m_browser.currentTarget());
    if (!location().query.isEmpty() && !hasRow)
        turnToList().search().focusEnd();
    else if (!wasInPanel || m_parts.showsOnlyList())
        focusList();
    else if (location().kind == Location::Kind::Key)
        m_panel.page().focusValue();
    else
        m_panel.focusValue();
}

/// While several rows are selected, the panel shows their number instead of a key or folder.
void KeyNavigator::updateSelection()
{
    if (m_isMovingList)
        return;
    const qint64 rows = usesShownTarget() ? 1 : m_browser.selection().rows;
    m_hasSeveral = rows > 1;
    if (m_hasSeveral) {
        m_panel.page().flush();
        m_panel.showSeveral(rows);
    } else if (m_panel.showsSeveral()) {
        if (const KeyTarget row = m_browser.currentTarget(); row.kind != KeyTarget::Kind::None)
            m_history.visit(Location::ofRow(row, listedQuery()), Arrival::Step);
        return showInPanel();
    }
    emitTargetChanged();
}

/// Returns the search whose results are listed. A key name that is typed after Ctrl+L is not a search.
QueryText KeyNavigator::listedQuery() const
{
    const SearchBar &search = m_browser.search();
    return search.isActive() && !search.isAddress() ? search.query().text() : QueryText();
}

/// While results fill the whole view, moving between their rows adds no entry to the history.
KeyNavigator::Arrival KeyNavigator::historyArrivalKindForListedKey(bool isStep) const
{
    if (m_parts.showsOnlyList() && !location().query.isEmpty() && location().query == listedQuery())
        return Arrival::Redirect;
    return isStep ? Arrival::Step : Arrival::Choice;
}

void KeyNavigator::goToRow(const KeyTarget &row)
{
    if (m_isMovingList)
        return;
    const bool isResult = m_browser.search().isActive();
    if (isResult && row.kind == KeyTarget::Kind::None) // no result row is current: keep showing the open key
        return emitTargetChanged();
    const bool isStep =
        isResult ? QGuiApplication::mouseButtons() == Qt::NoButton : m_browser.tree().isStepping();
    // If the row is the current location already, leave the panel alone: it may show a form by now.
    const bool isShown = location().pointsToRow(row);
    m_history.visit(Location::ofRow(row, listedQuery()), historyArrivalKindForListedKey(isStep));
    isShown ? updateSelection() : showInPanel();
}

void KeyNavigator::openClickedRow()
{
    const KeyTarget row = m_browser.currentTarget();
    if (!row.isKey() || QGuiApplication::keyboardModifiers() != Qt::NoModifier)
        return;
    goToRow(row); // a click on the current row emits no targetChanged()
    if (!m_parts.isNarrow())
        return;
    turnToPanel().showKey();
    m_panel.page().setFocus(Qt::MouseFocusReason); // so that Escape works while the value loads
    m_panel.page().focusValue();
}

void KeyNavigator::addSearchToHistory()
{
    const QueryText query = listedQuery();
    if (m_isMovingList || query == location().query)
        return;
    m_history.visit({.kind = location().kind, .name = location().name, .query = query},
                    query.isEmpty() ? Arrival::Choice : Arrival::Typing);
    emit historyChanged();
}

bool KeyNavigator::isDirectory(const QByteArray &key) const
{
    return m_keys.store().features().explicitDirectories && key.endsWith(m_keys.index().separator());
}

Location KeyNavigator::locationOfKey(const QByteArray &key) const
{
    return Location::ofRow(
        {.kind = isDirectory(key) ? KeyTarget::Kind::Directory : KeyTarget::Kind::Key, .bytes = key});
}

void KeyNavigator::goToKey(const QByteArray &key)
{
    goTo(locationOfKey(key));
}

/// Opens `key` without ending the search, so that the results stay in the list.
void KeyNavigator::goToListedKey(const QByteArray &key, Arrival arrival)
{
    Location destination = locationOfKey(key);
    destination.query = listedQuery();
    goTo(destination, arrival);
}

void KeyNavigator::openTyped(const QByteArray &key, bool exactly)
{
    const QByteArray folder = directoryNamed(key, m_keys.index().separator());
    const bool isLoadedFolder = m_browser.tree().keys().indexOfDirectory(folder).isValid();
    if (!exactly && isLoadedFolder && !isDirectory(folder) && !m_keys.index().find(key))
        return goToFolder(folder);
    Location destination = locationOfKey(key);
    destination.origin = exactly ? Location::Origin::Other : Location::Origin::TypedName;
    goTo(destination);
    m_parts.turnToPage();
    m_panel.focusValue();
}

/// If the open key does not exist but a folder of that name does, such as `/app/` for `/app`, goes there.
void KeyNavigator::redirectToFolder()
{
    if (m_key.state() != OpenKey::State::Absent || m_key.hasValue())
        return;
    const QByteArray folder = directoryNamed(m_key.key(), m_keys.index().separator());
    const bool mayBeFolder = isDirectory(folder) || location().origin == Location::Origin::TypedName;
    if (!mayBeFolder || !m_keys.index().findDirectory(folder))
        return;
    goTo({.kind = Location::Kind::Folder, .name = folder}, Arrival::Redirect);
    if (!isDirectory(folder))
        focusList();
}

void KeyNavigator::goToFolder(const QByteArray &prefix)
{
    // A typed table (binary keys below one prefix, its slot) has no subfolders, so go to the table itself.
    const QByteArray slot = slotOf(prefix);
    goTo({.kind = Location::Kind::Folder, .name = slot.isEmpty() ? prefix : slot});
    focusList();
}

void KeyNavigator::goBack()
{
    if (m_parts.coversList() && location().origin != Location::Origin::Table)
        focusList();
    else if (m_history.goBack())
        showFromHistory();
}

void KeyNavigator::goForward()
{
    if (m_history.goForward())
        showFromHistory();
}

void KeyNavigator::resumeEdit(const QByteArray &key)
{
    m_parts.turnToPage();
    if (key.isEmpty())
        return m_panel.resumeNewKey();
    goToKey(key);
    focusValue();
}

void KeyNavigator::showHistory(const QByteArray &key)
{
    goToListedKey(key, historyArrivalKindForListedKey(false));
    turnToPanel().showHistory();
}

void KeyNavigator::showTable(const QByteArray &prefix, bool isSlot)
{
    goTo({.kind = isSlot ? Location::Kind::Slot : Location::Kind::Folder, .name = prefix});
    focusValue();
}

void KeyNavigator::startNewKey(const QByteArray &beginning, bool isDirectory)
{
    turnToPanel().showNewKey(beginning, isDirectory ? NewKeyPage::Make::Directory : NewKeyPage::Make::Key);
}

/// After a rename, goes to the new name, as soon as the watch has added its row to the tree.
void KeyNavigator::goToRenamed()
{
    const QByteArray name = m_panel.newNameOfShownRun();
    if (name.isEmpty() || m_keys.bulk().isBusy())
        return;
    const KeyTreeView &tree = m_browser.tree();
    const QModelIndex key = tree.keys().indexOf(name);
    const QModelIndex row = key.isValid() ? key : tree.keys().indexOfDirectory(name);
    if (!row.isValid())
        return;
    const bool hadFocus = m_panel.isAncestorOf(m_panel.window()->focusWidget());
    goTo(Location::ofRow(tree.targetAt(row), listedQuery()));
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

void KeyNavigator::focusList()
{
    turnToList().focusList();
}

void KeyNavigator::focusValue()
{
    m_parts.turnToPage();
    if (m_panel.tabBar().isActive()) // the user means to work on this key, so keep its tab open
        m_panel.tabBar().pin(m_key.key());
    m_panel.focusValue();
}

} // namespace etcdscope
