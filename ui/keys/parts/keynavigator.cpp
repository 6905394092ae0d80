// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/parts/keynavigator.h"

#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "core/keys/rowdetails.h"
#include "core/models/keytreemodel.h"
#include "core/tables/slots.h"
#include "ui/keybulk/bulktext.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keyeditor/keytabbar.h"
#include "ui/keyeditor/newkeypage.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keylist/search/searchbar.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/keys/parts/keytabs.h"
#include "ui/keytree/directoryopener.h"
#include "ui/keytree/keytreeview.h"
#include "ui/widgets/listandpage.h"
#include "ui/workspace/workspace.h"

#include <QAbstractItemView>
#include <QApplication>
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
    connect(&browser, &KeyBrowser::targetChanged, this, &KeyNavigator::show);
    connect(&browser, &KeyBrowser::selectionSettled, this, &KeyNavigator::selectionSettled);
    connect(&browser, &KeyBrowser::keyActivated, this, [this](const QByteArray &name) {
        openKey(name);
        focusValue();
    });
    connect(&browser, &KeyBrowser::keyTyped, this, &KeyNavigator::openTyped);
    connect(&browser, &KeyBrowser::newKeyRequested, this,
            [this] { startNewKey(m_keys.feed().ranges().hull().begin); });
    connect(&browser, &KeyBrowser::resultsRequested, this, &KeyNavigator::actOnResults);
    connect(&parts, &ListAndPage::coversListChanged, this, &KeyNavigator::announceCurrent);
    connect(&panel, &KeyPanel::left, this, &KeyNavigator::focusList);
    connect(&panel, &KeyPanel::sheetLeft, this, [this] {
        show(currentTarget());
        selectionSettled();
        focusList();
    });
    connect(&panel, &KeyPanel::renaming, this, [this](const QByteArray &newName) { m_renamed = newName; });
    connect(&panel, &KeyPanel::newKeyRequested, this, [this](const QByteArray &name) { startNewKey(name); });
    connect(&panel, &KeyPanel::tableRequested, this, &KeyNavigator::showTable);
    connect(&panel, &KeyPanel::folderRequested, this, &KeyNavigator::goToFolder);
    connect(&panel, &KeyPanel::openRequested, this, [this](const QByteArray &name) {
        goToKey(name);
        if (!m_parts.isAncestorOf(
                m_parts.window()->focusWidget())) // it went with the button that was pressed
            focusList();
    });
    connect(&key, &OpenKey::opened, this, &KeyNavigator::openFolderInstead, Qt::QueuedConnection);
    connectTabs();
    connectSearch();
    followKeys();
}

void KeyNavigator::connectTabs()
{
    connect(&m_tabs, &KeyTabs::showRequested, this, [this](const QByteArray &key, bool focusesValue) {
        m_browser.search().isActive() ? openKey(key) : goToKey(key); // revealing it would end the search
        m_parts.turnToPage();
        if (focusesValue) // passing a Secret's tab is no request to see its values
            m_panel.page().focusValue(false);
    });
    connect(&m_tabs, &KeyTabs::lastClosed, this, [this] {
        visit(locationOf({})); // first, or the list would open its current result when it gets the focus
        focusList();
        show({});
        announceCurrent();
        if (auto *const list = qobject_cast<QAbstractItemView *>(m_browser.focusWidget())) {
            list->clearSelection(); // so that a click on the same row opens the key again
            const auto reopen = [this] {
                if (m_shown.kind == KeyTarget::Kind::None)
                    show(currentTarget());
            };
            connect(list->selectionModel(), &QItemSelectionModel::selectionChanged, this, reopen,
                    Qt::SingleShotConnection);
        }
    });
    connect(&m_browser.tree(), &KeyTreeView::tabRequested, &m_panel.tabBar(), &KeyTabBar::pin);
}

void KeyNavigator::connectSearch()
{
    const SearchBar *const search = &m_browser.search();
    // The search also reports new results, which must not lead away from a key that was opened meanwhile.
    connect(search, &SearchBar::changed, this, [this, search, former = QueryText()]() mutable {
        const QueryText query =
            search->isActive() && !search->isAddress() ? search->query().text() : QueryText();
        if (std::exchange(former, query) != query && !query.isEmpty())
            visit({.kind = Location::Kind::Search, .query = query});
    });
    // Queued, because going to a key ends the search before that key is shown.
    const auto leaveEndedSearch = [this, search] {
        if (!search->isActive() && m_history.current().kind == Location::Kind::Search)
            visit(locationOf(m_shown));
    };
    connect(search, &SearchBar::changed, this, leaveEndedSearch, Qt::QueuedConnection);
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, const QWidget *now) {
        if (!isKeyOverSearch() || !m_browser.isAncestorOf(now) || m_browser.search().isAddress())
            return;
        const KeyTarget row = m_browser.currentTarget();
        if (row.bytes != m_shown.bytes)
            return show(row);
        visit(locationOf(row));
        announceCurrent();
    });
}

void KeyNavigator::followKeys()
{
    m_targetUpdate.setSingleShot(true);
    m_targetUpdate.setInterval(std::chrono::milliseconds(100));
    connect(&m_targetUpdate, &QTimer::timeout, this, [this] {
        if (!m_maybeFolder.isEmpty())
            openFolderInstead();
        selectRenamed();
        const KeyTarget target = currentTarget();
        if (target != m_announced)
            announce(target);
        if (target.isDirectory() && m_key.state() == OpenKey::State::Nothing)
            m_panel.updateDirectory(target);
    });
    const auto scheduleUpdate = [this] {
        if (!m_targetUpdate.isActive())
            m_targetUpdate.start();
    };
    connect(&m_keys.feed(), &LiveFeed::applied, this, scheduleUpdate);
    connect(&m_keys.feed(), &LiveFeed::progressed, this, scheduleUpdate);
    connect(&m_keys.stage(), &Stage::changed, this, scheduleUpdate);
    connect(&m_keys.bulk(), &BulkRunner::currentChanged, this, [this] {
        if (const BulkRun *run = m_keys.bulk().current())
            connect(run, &Job::finished, this, [this, run] {
                emit noted(doneText(*run));
                m_targetUpdate.start();
            });
    });
}

// --- which keys are meant ---

/// The user has gone to a key while the results of a search stay in the list.
bool KeyNavigator::isKeyOverSearch() const
{
    return m_history.current().kind == Location::Kind::Key && m_browser.search().isActive();
}

bool KeyNavigator::isOffList() const
{
    // The open key stays beside the matches of a text until one of them is chosen.
    const bool isBesideMatches = m_browser.search().isActive() && !m_browser.isWide() && !hasSeveral() &&
                                 m_browser.currentTarget().kind == KeyTarget::Kind::None;
    return isKeyOverSearch() || m_browser.isElsewhere() || isBesideMatches;
}

bool KeyNavigator::actsOnPanel() const
{
    return isOffList() || m_parts.coversList();
}

KeyTarget KeyNavigator::currentTarget() const
{
    return actsOnPanel() ? m_shown : m_browser.currentTarget();
}

SelectedKeys KeyNavigator::selection() const
{
    const SelectedKeys rows =
        actsOnPanel() ? selectionOf(m_shown, m_keys.index().separator()) : m_browser.selection();
    return within(rows, m_keys.feed().ranges());
}

void KeyNavigator::announce(const KeyTarget &target)
{
    m_announced = target;
    emit announced(target);
}

void KeyNavigator::selectionSettled()
{
    const qint64 rows = actsOnPanel() ? 1 : m_browser.selection().rows;
    const bool hadSeveral = std::exchange(m_selectedRows, rows) > 1;
    if (hadSeveral != hasSeveral())
        emit announced(m_announced);
    if (rows > 1) {
        m_panel.page().flush();
        m_panel.showSeveral(rows);
    } else if (hadSeveral && m_panel.showsSeveral()) {
        show(currentTarget());
    }
}

/// A result that is open in place of the results takes all commands. A key or folder beside the matches of a
/// text keeps Watch and Delete, which its page offers too.
bool KeyNavigator::meansResults(ResultAction action) const
{
    if (!m_browser.search().isActive() || m_parts.coversList())
        return false;
    return (action != ResultAction::Watch && action != ResultAction::Delete) || m_browser.isWide() ||
           m_shown.kind == KeyTarget::Kind::None;
}

void KeyNavigator::actOnResults(ResultAction action)
{
    const ResultScope scope = m_browser.resultBar().scope();
    if (const QString refusal = m_browser.resultBar().refusalOf(action); !refusal.isEmpty())
        emit noted(refusal);
    else if (action == ResultAction::Delete)
        turnToPanel().showDelete(searchedKeys(scope, m_keys), scope.query);
    else
        Workspace::lead(&m_panel, resultDestination(action, scope, m_keys));
}

// --- going somewhere ---

void KeyNavigator::show(const KeyTarget &target)
{
    using enum LocationHistory::Arrival;
    m_shown = target;
    visit(locationOf(target), m_browser.tree().isStepping() ? Step : Choice);
    announce(target);
    if (target.isKey())
        return showKeyInPanel(target.bytes);
    m_panel.page().flush();
    m_key.close();
    target.isDirectory() ? m_panel.showDirectory(target) : m_panel.showNothing();
}

void KeyNavigator::openKey(const QByteArray &key)
{
    visit({.kind = key.isEmpty() ? Location::Kind::Nowhere : Location::Kind::Key, .name = key});
    showKeyInPanel(key);
}

void KeyNavigator::showKeyInPanel(const QByteArray &key)
{
    m_shown = {.kind = KeyTarget::Kind::Key, .bytes = key};
    announceCurrent();
    m_panel.page().flush();
    const RowDetails *const details = m_browser.tree().keys().details();
    const ValuePreviews::Preview *const preview = details ? details->value(key) : nullptr;
    m_tabs.open(key, preview ? preview->entry : std::nullopt);
    m_panel.showKey();
}

void KeyNavigator::goToKey(const QByteArray &key)
{
    m_browser.reveal(key);
    if (isDirectory(key))
        show({.kind = KeyTarget::Kind::Directory, .bytes = key, .isExplicit = true});
    else
        openKey(key);
}

void KeyNavigator::openTyped(const QByteArray &key, bool exactly)
{
    const QByteArray folder = directoryNamed(key, m_keys.index().separator());
    if (!exactly && !isDirectory(folder) && !m_keys.index().find(key) && m_browser.openFolder(folder)) {
        show(currentTarget()); // also when it was current already
        focusList();
        return;
    }
    m_maybeFolder = exactly ? QByteArray() : key;
    goToKey(key);
    m_parts.turnToPage();
    m_panel.tabBar().markOpened(key);
    m_panel.focusValue();
}

void KeyNavigator::goToFolder(const QByteArray &prefix)
{
    const QByteArray slot =
        slotOf(prefix); // a separator in the key of a typed table is a byte like any other
    showFolder(slot.isEmpty() ? prefix : slot);
    focusList();
}

void KeyNavigator::showFolder(const QByteArray &prefix)
{
    if (m_browser.openFolder(prefix))
        return show(currentTarget());
    m_browser.reveal(prefix);
    show({.kind = KeyTarget::Kind::Directory, .bytes = prefix, .isExplicit = isDirectory(prefix)});
}

/// Somebody may go to a folder without the separator at its end, or before it is loaded.
void KeyNavigator::openFolderInstead()
{
    const QByteArray &key = m_key.key();
    if (m_key.state() != OpenKey::State::Absent || m_key.hasValue())
        return;
    const QByteArray folder = directoryNamed(key, m_keys.index().separator());
    if (!m_keys.index().findDirectory(folder))
        return;
    if (isDirectory(folder) || key == m_maybeFolder)
        visit({.kind = Location::Kind::Folder, .name = folder}, LocationHistory::Arrival::Redirect);
    if (isDirectory(folder)) {
        goToKey(folder);
    } else if (key == m_maybeFolder) {
        m_maybeFolder.clear();
        m_browser.openFolder(folder);
        show(currentTarget());
        focusList();
    }
}

bool KeyNavigator::isDirectory(const QByteArray &key) const
{
    return m_keys.store().features().explicitDirectories && key.endsWith(m_keys.index().separator());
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
    openKey(key);
    turnToPanel().showHistory();
}

void KeyNavigator::showTable(const QByteArray &prefix, bool isSlot)
{
    if (isSlot && !m_browser.openFolder(prefix)) { // an empty one has no row in the tree
        m_browser.reveal(prefix);
        show({});
        m_panel.showSlot(prefix);
    } else {
        showFolder(prefix);
    }
    focusValue();
}

void KeyNavigator::startNewKey(const QByteArray &beginning, bool isDirectory)
{
    m_browser.stopAwaiting();
    turnToPanel().showNewKey(beginning, isDirectory ? NewKeyPage::Make::Directory : NewKeyPage::Make::Key);
}

/// Who has renamed a folder goes on with it. Its new row comes with the changes of the cluster.
void KeyNavigator::selectRenamed()
{
    if (m_renamed.isEmpty())
        return;
    KeyTreeModel &model = m_browser.tree().keys();
    QModelIndex row = model.indexOf(m_renamed);
    if (!row.isValid())
        row = model.indexOfDirectory(m_renamed);
    if (m_panel.showsRun() && (!row.isValid() || m_keys.bulk().isBusy()))
        return; // not yet
    m_renamed.clear();
    if (!m_panel.showsRun() || !row.isValid())
        return; // the user has gone elsewhere
    m_browser.opener().open(row.parent().data(KeyTreeModel::KeyBytesRole).toByteArray(), false);
    const bool hadFocus = m_panel.isAncestorOf(m_panel.window()->focusWidget());
    m_browser.tree().setCurrentIndex(row);
    m_browser.tree().scrollTo(row);
    if (hadFocus && !m_browser.search().isActive())
        focusList();
}

// --- the history ---

/// The user stays at a search while moving through its results.
Location KeyNavigator::locationOf(const KeyTarget &row) const
{
    if (m_browser.search().isActive())
        return {.kind = Location::Kind::Search, .query = m_browser.search().query().text()};
    if (row.bytes.isEmpty())
        return {};
    return {.kind = row.isKey() ? Location::Kind::Key : Location::Kind::Folder, .name = row.bytes};
}

void KeyNavigator::visit(const Location &location, LocationHistory::Arrival arrival)
{
    if (m_isShowingLocation)
        return;
    const auto directions = [this] { return std::pair(m_history.canGoBack(), m_history.canGoForward()); };
    const auto before = directions();
    m_history.visit(location, arrival);
    if (directions() != before)
        emit directionsChanged();
}

void KeyNavigator::goBack()
{
    if (!m_history.canGoBack())
        return;
    m_history.goBack();
    showLocation();
}

void KeyNavigator::goForward()
{
    if (!m_history.canGoForward())
        return;
    m_history.goForward();
    showLocation();
}

/// Brings the list, the tabs and the panel to the current location.
void KeyNavigator::showLocation()
{
    const QScopedValueRollback guard(m_isShowingLocation, true);
    const Location location = m_history.current();
    const bool isInList = m_browser.isAncestorOf(m_browser.window()->focusWidget());
    SearchBar &search = m_browser.search();
    if (location.kind == Location::Kind::Folder) {
        goToFolder(location.name);
    } else if (location.kind == Location::Kind::Search) {
        if (!search.isActive() || search.query().text() != location.query)
            search.setQuery(location.query, true);
        turnToList();
        if (const KeyTarget row = m_browser.currentTarget(); row.kind == KeyTarget::Kind::None) {
            search.focusEnd();
        } else {
            show(row);
            focusList();
        }
    } else if (isInList) {
        goToKey(location.name);
        focusList();
    } else {
        goToKey(location.name);
        turnToPanel().page().focusValue(false); // passing a Secret is no request to see its values
    }
    emit directionsChanged();
    announceCurrent();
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
    if (m_panel.tabBar().isActive()) // the user has come to work on this key
        m_panel.tabBar().pin(m_key.key());
    m_panel.focusValue();
}

} // namespace etcdscope
