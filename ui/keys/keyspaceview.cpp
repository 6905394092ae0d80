// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/keyspaceview.h"

#include "core/base/printable.h"
#include "core/edit/openkey.h"
#include "core/keys/rowdetails.h"
#include "core/models/keytreemodel.h"
#include "core/session/session.h"
#include "ui/keybulk/bulktext.h"
#include "ui/keyeditor/keyactions.h"
#include "ui/keyeditor/keymessages.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keyeditor/keytabbar.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/results/backtoresults.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keylist/search/searchbar.h"
#include "ui/keys/clipboard/keycopier.h"
#include "ui/keys/conflictresolver.h"
#include "ui/keys/externaleditor.h"
#include "ui/keys/keyclipboard.h"
#include "ui/keys/keydrag.h"
#include "ui/keys/keyfinder.h"
#include "ui/keys/keytabs.h"
#include "ui/keys/parts/keypanel.h"
#include "ui/keys/replaceactions.h"
#include "ui/keys/valuehit.h"
#include "ui/keytree/directoryopener.h"
#include "ui/keytree/keycolumns.h"
#include "ui/keytree/keytreeview.h"
#include "ui/text/query/rightstext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/listandpage.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QApplication>
#include <QHeaderView>
#include <QMenu>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {
constexpr int targetUpdateInterval = 100; // milliseconds

/// Says in a panel why the shortcut that was pressed there does nothing.
MessageBar *reasonBar(ActionRegistry &registry, const char *name, QWidget *panel)
{
    auto *const bar = new MessageBar(panel);
    bar->setObjectName(QLatin1String(name));
    registry.explainIn(panel, bar);
    return bar;
}
} // namespace

KeySpaceView::KeySpaceView(Session &session, Link &link, ActionRegistry &registry, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_link(link)
    , m_keys(link.keys())
    , m_target(new WriteTarget(session, this, link.api()))
    , m_openKey(new OpenKey(m_keys, this))
    , m_copier(new KeyCopier(session, link, this))
    , m_browser(new KeyBrowser(m_keys, session.settings().environment, this))
    , m_finder(new KeyFinder(
          m_keys,
          [this](const QByteArray &key) {
              goToKey(key);
              focusValue();
          },
          this))
    , m_parts(nullptr)
    , m_actions(new KeyActions(this, m_browser->lists(), m_keys.store(), registry))
    , m_panel(new KeyPanel(link, *m_openKey, *m_actions, *m_target, registry, this))
    , m_tabs(new KeyTabs(*this, *m_openKey, registry))
{
    setObjectName(QStringLiteral("keySpaceView"));
    buildLayout(registry);
    connectParts();
    connectTabs();
    connectActions();
    new ConflictResolver(*this, registry);
    new ReplaceActions(*this, registry);
    new KeyClipboard(*this, registry);
    new KeyDrag(*this);
    new ValueHit(*this);
    connectResults();
    m_external = new ExternalEditor(*this, session, *m_openKey);
    showDetails();
}

KeySpaceView::~KeySpaceView()
{
    m_panel->flush();
    qApp->disconnect(this);
    m_browser->disconnect(this);
    m_external->close();
}

void KeySpaceView::buildLayout(ActionRegistry &registry)
{
    auto *const right = new QWidget(this);
    auto *const column = new QVBoxLayout(right);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    auto *const back = new BackToResults(right);
    column->addWidget(back);
    column->addWidget(reasonBar(registry, "keyReason", right));
    column->addWidget(m_panel, 1);
    auto *const left = new QWidget(this);
    auto *const list = new QVBoxLayout(left);
    list->setContentsMargins(0, 0, 0, 0);
    list->setSpacing(0);
    list->addWidget(reasonBar(registry, "listReason", left));
    list->addWidget(m_browser, 1);
    m_parts = new ListAndPage(QStringLiteral("keysSplitter"), left, right, this);
    connect(m_parts, &ListAndPage::coversListChanged, back,
            [this, back] { back->setVisible(m_parts->coversList()); });
    connect(back, &BackToResults::clicked, this, &KeySpaceView::focusList);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_parts);
}

void KeySpaceView::connectParts()
{
    connect(m_browser, &KeyBrowser::targetChanged, this, &KeySpaceView::targetChanged);
    connect(m_browser, &KeyBrowser::selectionSettled, this, &KeySpaceView::selectionSettled);
    connect(m_browser, &KeyBrowser::keyActivated, this, [this](const QByteArray &key) {
        openKey(key);
        focusValue();
    });
    connect(m_browser, &KeyBrowser::keyTyped, this, &KeySpaceView::openTyped);
    connect(m_browser, &KeyBrowser::menuRequested, this, &KeySpaceView::showMenu);
    connect(m_browser, &KeyBrowser::refreshRequested, this, &KeySpaceView::refresh);
    connect(m_browser, &KeyBrowser::signInRequested, this, &KeySpaceView::signInRequested);
    connect(m_browser, &KeyBrowser::everythingRequested, m_actions->readOnDemand, &QAction::trigger);
    connect(m_browser, &KeyBrowser::newKeyRequested, this,
            [this] { startNewKey(m_keys.feed().ranges().hull().begin); });
    connect(&m_session, &Session::rightsChanged, this, &KeySpaceView::rightsChanged);
    connect(&m_keys.feed(), &LiveFeed::stateChanged, this, &KeySpaceView::rightsChanged);
    rightsChanged();
    connect(m_panel, &KeyPanel::left, this, &KeySpaceView::focusList);
    connect(m_panel, &KeyPanel::sheetLeft, this, [this] {
        targetChanged(currentTarget());
        selectionSettled();
        focusList();
    });
    connect(&m_keys.bulk(), &BulkRunner::currentChanged, this, &KeySpaceView::watchBulk);
    connect(m_panel, &KeyPanel::renaming, this, [this](const QByteArray &newName) { m_renamed = newName; });
    connect(m_panel, &KeyPanel::newKeyRequested, this, [this](const QByteArray &key) { startNewKey(key); });
    connect(m_panel, &KeyPanel::created, this, &KeySpaceView::keyCreated);
    connect(m_panel, &KeyPanel::noted, this, &KeySpaceView::messageRequested);
    connect(m_panel, &KeyPanel::openRequested, this, [this](const QByteArray &key) {
        goToKey(key);
        if (!isAncestorOf(window()->focusWidget())) // it went with the button that was pressed
            focusList();
    });
    connect(m_openKey, &OpenKey::written, this, [this](const WriteOutcome &outcome, bool isDeletion) {
        if (const QString text = KeyMessages::statusText(outcome, isDeletion, *m_openKey); !text.isEmpty())
            emit messageRequested(text);
    });
    connect(m_openKey, &OpenKey::opened, this, &KeySpaceView::openFolderInstead, Qt::QueuedConnection);
    connect(m_target, &WriteTarget::unlockRequested, this, &KeySpaceView::unlockRequested);
    const auto offer = [this] {
        m_browser->setWritable(m_target->refusal().isEmpty());
        m_browser->resultBar().setWriteRefusal(m_target->refusal());
    };
    connect(m_target, &WriteTarget::changed, this, offer);
    offer();
    connect(m_copier, &KeyCopier::noted, this, &KeySpaceView::messageRequested);
    m_targetUpdate.setSingleShot(true);
    m_targetUpdate.setInterval(targetUpdateInterval);
    connect(&m_targetUpdate, &QTimer::timeout, this, [this] {
        if (!m_maybeFolder.isEmpty())
            openFolderInstead();
        selectRenamed();
        const KeyTarget target = currentTarget();
        m_actions->updateTarget(target);
        if (target.isDirectory() && m_openKey->state() == OpenKey::State::Nothing)
            m_panel->updateDirectory(target);
    });
    const auto scheduleUpdate = [this] {
        if (!m_targetUpdate.isActive())
            m_targetUpdate.start();
    };
    connect(&m_keys.feed(), &LiveFeed::applied, this, scheduleUpdate);
    connect(&m_keys.feed(), &LiveFeed::progressed, this, scheduleUpdate);
    connect(&m_keys.stage(), &Stage::changed, this, scheduleUpdate);
}

void KeySpaceView::connectTabs()
{
    connect(m_tabs, &KeyTabs::showRequested, this, [this](const QByteArray &key, bool focusesValue) {
        m_isOffList = m_browser->search().isActive(); // revealing the key would end the search
        m_isOffList ? openKey(key) : goToKey(key);
        m_parts->turnToPage();
        if (focusesValue) // passing a Secret's tab is no request to see its values
            m_panel->page().focusValue(false);
    });
    connect(m_tabs, &KeyTabs::lastClosed, this, [this] {
        m_isOffList = false;
        focusList();
        targetChanged({});
        m_actions->setTarget(currentTarget());
        if (auto *const list = qobject_cast<QAbstractItemView *>(m_browser->focusWidget())) {
            list->clearSelection(); // so that a click on the same row opens the key again
            const auto reopen = [this] {
                if (m_shown.kind == KeyTarget::Kind::None)
                    targetChanged(currentTarget());
            };
            connect(list->selectionModel(), &QItemSelectionModel::selectionChanged, this, reopen,
                    Qt::SingleShotConnection);
        }
    });
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, const QWidget *now) {
        if (m_isOffList && m_browser->isAncestorOf(now))
            targetChanged(m_browser->currentTarget());
    });
}

void KeySpaceView::resumeEdit(const QByteArray &key)
{
    m_parts->turnToPage();
    if (key.isEmpty())
        return m_panel->resumeNewKey();
    goToKey(key);
    focusValue();
}

/// What the tree has beside the keys.
void KeySpaceView::showDetails()
{
    KeyTreeModel &model = tree().keys();
    model.readDetails(m_keys.store(), m_link.leases(), &m_keys.preferences());
    model.setDraftTestBelow([&drafts = m_keys.drafts()](const QByteArray &prefix) {
        const QList<QByteArray> keys = drafts.keys();
        return std::ranges::any_of(keys, [&prefix](const QByteArray &key) { return key.startsWith(prefix); });
    });
    // What could not be read while the connection was lost.
    connect(&m_keys.feed(), &LiveFeed::stateChanged, model.details(), &RowDetails::look);
    new KeyColumns(tree(), features(), *m_actions->values, m_actions->fitNames);
}

void KeySpaceView::rightsChanged()
{
    const LiveFeed &feed = m_keys.feed();
    const bool isRefused = feed.state() == LiveFeed::State::Failed && feed.lastError() &&
                           feed.lastError()->kind == ErrorKind::PermissionDenied;
    const SessionRights &rights = m_link.rights();
    m_openKey->setRights(rights.rights());
    m_browser->setLimitedByRights(isLimitedByRights(m_session, m_link));
    m_browser->setRights(isRefused ? QString() : missingText(rights),
                         isRefused ? refusalText(m_session, rights) : QString());
}

void KeySpaceView::takeLayout(const KeySpaceView &other)
{
    m_parts->splitter().restoreState(other.m_parts->splitter().saveState());
    tree().header()->restoreState(other.tree().header()->saveState());
    m_actions->fitNames->setChecked(other.m_actions->fitNames->isChecked());
    m_actions->values->setChecked(other.m_actions->values->isChecked());
}

void KeySpaceView::focusList()
{
    m_parts->turnToList();
    m_browser->focusList();
}

void KeySpaceView::focusValue()
{
    m_parts->turnToPage();
    if (m_panel->tabBar().isActive()) // the user has come to work on this key
        m_panel->tabBar().pin(m_openKey->key());
    m_panel->focusValue();
}

int KeySpaceView::unsavedCount() const
{
    m_panel->flush();
    const int unapplied = m_external->collect();
    return unapplied + int(m_keys.draftsInMemoryOnly());
}

StoreFeatures KeySpaceView::features() const
{
    return m_keys.store().features();
}

// --- which key ---

bool KeySpaceView::actsOnPanel() const
{
    return m_isOffList || m_browser->isElsewhere() || m_parts->coversList();
}

/// What the panel shows is what is acted on, also where it is none of the rows of the list.
KeyTarget KeySpaceView::currentTarget() const
{
    return actsOnPanel() ? m_shown : m_browser->currentTarget();
}

SelectedKeys KeySpaceView::selection() const
{
    const SelectedKeys rows =
        actsOnPanel() ? selectionOf(m_shown, m_keys.index().separator()) : m_browser->selection();
    return within(rows, m_keys.feed().ranges());
}

void KeySpaceView::selectionSettled()
{
    const qint64 rows = actsOnPanel() ? 1 : m_browser->selection().rows;
    const bool hadSeveral = std::exchange(m_selectedRows, rows) > 1;
    m_actions->setHasSeveral(rows > 1);
    if (rows > 1) {
        m_panel->page().flush();
        m_panel->showSeveral(rows);
    } else if (hadSeveral && m_panel->showsSeveral()) {
        targetChanged(currentTarget());
    }
}

void KeySpaceView::targetChanged(const KeyTarget &target)
{
    m_isOffList = false;
    m_shown = target;
    m_actions->setTarget(target);
    switch (target.kind) {
    case KeyTarget::Kind::Key:
        openKey(target.bytes);
        break;
    case KeyTarget::Kind::Directory:
        m_panel->page().flush();
        m_openKey->close();
        m_panel->showDirectory(target);
        break;
    case KeyTarget::Kind::None:
        m_panel->page().flush();
        m_openKey->close();
        m_panel->showNothing();
        break;
    }
}

void KeySpaceView::openKey(const QByteArray &key)
{
    m_shown = {.kind = KeyTarget::Kind::Key, .bytes = key};
    m_actions->setTarget(currentTarget());
    m_panel->page().flush();
    const RowDetails *const details = tree().keys().details();
    const ValuePreviews::Preview *const preview = details ? details->value(key) : nullptr;
    m_tabs->open(key, preview ? preview->entry : std::nullopt);
    m_panel->showKey();
}

void KeySpaceView::goToKey(const QByteArray &key)
{
    m_browser->reveal(key);
    if (isDirectory(key))
        targetChanged({.kind = KeyTarget::Kind::Directory, .bytes = key, .isExplicit = true});
    else
        openKey(key);
}

void KeySpaceView::showHistory(const QByteArray &key)
{
    openKey(key);
    m_parts->turnToPage();
    m_panel->showHistory();
}

void KeySpaceView::openTyped(const QByteArray &key, bool exactly)
{
    const QByteArray folder = directoryNamed(key, m_keys.index().separator());
    if (!exactly && !isDirectory(folder) && !m_keys.index().find(key) && m_browser->openFolder(folder)) {
        targetChanged(currentTarget()); // also when it was current already
        focusList();
        return;
    }
    m_maybeFolder = exactly ? QByteArray() : key;
    goToKey(key);
    focusValue();
}

/// Somebody may go to a folder without the separator at its end, or before it is loaded.
void KeySpaceView::openFolderInstead()
{
    const QByteArray &key = m_openKey->key();
    if (m_openKey->state() != OpenKey::State::Absent || m_openKey->hasValue())
        return;
    const QByteArray folder = directoryNamed(key, m_keys.index().separator());
    if (!m_keys.index().findDirectory(folder))
        return;
    if (isDirectory(folder)) {
        goToKey(folder);
    } else if (key == m_maybeFolder) {
        m_maybeFolder.clear();
        m_browser->openFolder(folder);
        targetChanged(currentTarget());
        focusList();
    }
}

bool KeySpaceView::isDirectory(const QByteArray &key) const
{
    return features().explicitDirectories && key.endsWith(m_keys.index().separator());
}

void KeySpaceView::showRun()
{
    m_panel->showRun();
}

void KeySpaceView::watchBulk()
{
    if (const BulkRun *run = m_keys.bulk().current())
        connect(run, &Job::finished, this, [this, run] {
            emit messageRequested(doneText(*run));
            m_targetUpdate.start();
        });
}

/// Who has renamed a folder goes on with it. Its new row comes with the changes of the cluster.
void KeySpaceView::selectRenamed()
{
    if (m_renamed.isEmpty())
        return;
    KeyTreeModel &model = tree().keys();
    QModelIndex row = model.indexOf(m_renamed);
    if (!row.isValid())
        row = model.indexOfDirectory(m_renamed);
    if (m_panel->showsRun() && (!row.isValid() || m_keys.bulk().isBusy()))
        return; // not yet
    m_renamed.clear();
    if (!m_panel->showsRun() || !row.isValid())
        return; // the user has gone elsewhere
    openDirectory(row.parent().data(KeyTreeModel::KeyBytesRole).toByteArray(), false);
    tree().setCurrentIndex(row);
    tree().scrollTo(row);
}

// --- the rest ---

void KeySpaceView::showMenu(const QPoint &globalPosition)
{
    m_actions->setTarget(currentTarget());
    QMenu *const menu = m_actions->makeMenu(this);
    emit menuMade(menu);
    menu->popup(globalPosition);
}

KeyTreeView &KeySpaceView::tree() const
{
    return m_browser->tree();
}

void KeySpaceView::openDirectory(const QByteArray &prefix, bool children)
{
    m_browser->opener().open(prefix, children);
}

void KeySpaceView::refresh()
{
    m_session.refresh();
    m_openKey->reload();
}

} // namespace etcdscope
