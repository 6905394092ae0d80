// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/keybrowser.h"

#include "core/apps/definitions/apps.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/keybatches.h"
#include "core/models/keytreemodel.h"
#include "core/models/searchresults.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/browser/nokeysnotice.h"
#include "ui/keys/browser/results/layoutbuttons.h"
#include "ui/keys/browser/results/matchmodel.h"
#include "ui/keys/browser/results/querypage.h"
#include "ui/keys/browser/results/querystatus.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/browser/search/exactrow.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/browser/search/searchnote.h"
#include "ui/keys/tree/directoryopener.h"
#include "ui/keys/tree/hiddenkeys.h"
#include "ui/keys/tree/keycolumns.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/keys/tree/loadline.h"
#include "ui/keys/tree/slotnames.h"
#include "ui/text/errortext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/environmentlook.h"
#include "ui/workspace/pageframe.h"

#include <QApplication>
#include <QHeaderView>
#include <QPushButton>
#include <QSignalBlocker>
#include <QTreeView>

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

constexpr int goingTime = 1'200; // milliseconds a deleted row is still seen
constexpr int matchIndent = 8;   // as far in as the title of the column

} // namespace

KeyBrowser::KeyBrowser(KeySpace &keys, const Environment &environment, QWidget *parent, KeySpace *present)
    : QWidget(parent)
    , m_keys(keys)
    , m_model(new KeyTreeModel(keys.index(), this))
    , m_found(new SearchResults(keys, this))
    , m_conditions(new ConditionSearch(keys, this))
    , m_search(new SearchBar(keys, *m_found, *m_conditions, (present ? present : &keys)->preferences(), this))
    , m_status(new QueryStatus(keys, *m_conditions, this))
    , m_exact(new ExactRow(this))
    , m_missing(new MessageBar(this))
    , m_stack(new PageStack(this))
    , m_tree(new KeyTreeView(*m_model, this))
    , m_opener(new DirectoryOpener(keys, *m_tree))
    , m_matches(new ResultTable(*new MatchModel(keys, *m_found, this), matchIndent, this))
    , m_queryPage(new QueryPage(keys, *m_conditions, this))
    , m_layoutButtons(
          new LayoutButtons(*m_conditions, m_queryPage->table().results(), keys.store().features(), this))
    , m_empty(new EmptyView(this))
    , m_notice(new NoKeysNotice(keys, *m_found, *m_search, *m_empty, this))
    , m_hidden(keys.store().features().hiddenKeys ? new HiddenKeys(keys, this) : nullptr)
    , m_load(new LoadLine(keys, this))
    , m_bar(new ResultBar(!keys.store().features().changes ? ResultBar::Source::Snapshot
                          : present                        ? ResultBar::Source::Past
                                                           : ResultBar::Source::Cluster,
                          this))
{
    setObjectName(QStringLiteral("keyBrowser"));
    const StoreFeatures features = keys.store().features();
    nameColumns(*m_model, features, environment.isProduction() ? environmentLabel(environment) : QString());
    if (auto *const delegate = qobject_cast<KeyTreeDelegate *>(m_tree->itemDelegate()))
        delegate->setClock(&(present ? present : &keys)->feed().clock());
    m_model->setDraftTest([&drafts = keys.drafts()](const QByteArray &key) { return drafts.contains(key); });
    m_model->setSlotNames(std::bind_front(&SlotNames::name, new SlotNames(keys, m_model)));
    connect(&keys.preferences(), &Preferences::changed, m_tree->viewport(), qOverload<>(&QWidget::update));
    sizeColumns(*m_tree, m_tree->header(), features);
    buildLayout();
    connectSearch();
    connectResults();
    connect(m_tree, &KeyTreeView::targetChanged, this, [this] {
        if (m_stack->currentIndex() == TreePage)
            reportRow();
    });
    const auto reportSelection = [this] {
        emit selectionSettled();
        // Select All changes the selection without moving to a row.
        if (!m_awaited.bytes.isEmpty() && m_stack->currentIndex() == TreePage &&
            m_tree->selectionModel()->hasSelection())
            reportRow();
    };
    // One transaction can change the selection once for each of its keys. Report only the result.
    connect(m_tree->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this, reportSelection, isQueued = std::make_shared<bool>(false)] {
                if (std::exchange(*isQueued, true))
                    return;
                const auto report = [reportSelection, isQueued] {
                    *isQueued = false;
                    reportSelection();
                };
                QMetaObject::invokeMethod(this, report, Qt::QueuedConnection);
            });
    connect(m_tree, &KeyTreeView::keyActivated, this, &KeyBrowser::keyActivated);
    connect(m_tree, &KeyTreeView::menuRequested, this, &KeyBrowser::menuRequested);
    connect(m_load, &LoadLine::refreshRequested, this, &KeyBrowser::refreshRequested);
    connect(m_load, &LoadLine::everythingRequested, this, &KeyBrowser::everythingRequested);
    connect(m_notice, &NoKeysNotice::refreshRequested, this, &KeyBrowser::refreshRequested);
    connect(m_notice, &NoKeysNotice::signInRequested, this, &KeyBrowser::signInRequested);
    connect(m_notice, &NoKeysNotice::newKeyRequested, this, &KeyBrowser::newKeyRequested);
    connect(m_notice, &NoKeysNotice::searchContinued, this, &KeyBrowser::focusList);
    if (m_hidden) {
        m_hidden->hide();
        connect(m_hidden, &HiddenKeys::keyActivated, this, &KeyBrowser::keyActivated);
        connect(m_hidden, &HiddenKeys::left, this, &KeyBrowser::focusList);
    }
    connectFeed();
    connectApps(present);
    updatePage();
}

KeyBrowser::~KeyBrowser()
{
    m_queryPage->table().disconnect(this);
    m_queryPage->disconnect(this);
    m_matches->disconnect(this);
    delete m_matches;
    delete m_queryPage; // before its search
    delete m_tree;      // before its model
}

void KeyBrowser::buildLayout()
{
    m_missing->setObjectName(QStringLiteral("browserMissing"));
    m_empty->setObjectName(QStringLiteral("browserEmpty"));
    m_tree->setFrameShape(QFrame::NoFrame);
    m_stack->addWidget(m_tree);
    m_matches->setObjectName(QStringLiteral("searchResults"));
    m_matches->setAccessibleName(tr("Matching keys"));
    // Earlier releases have stored a header with other columns under the name of the list.
    m_matches->horizontalHeader()->setObjectName(QStringLiteral("searchResultColumns"));
    m_stack->addWidget(m_matches);
    m_empty->setFocusPolicy(Qt::ClickFocus); // so that keys can be pasted into an empty cluster
    m_stack->addWidget(m_empty);
    m_stack->addWidget(m_queryPage);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    m_head = &head->parts();
    m_head->setContentsMargins(8, 0, 8, 1);
    m_head->addWidget(m_search, 1);
    m_head->addWidget(m_layoutButtons);
    m_widen = new QPushButton(this);
    m_widen->setObjectName(QStringLiteral("resultWiden"));
    m_bar->addLink(*m_widen);
    connect(m_widen, &QPushButton::clicked, this, &KeyBrowser::toggleWidth);
    auto *const content = new QWidget(this);
    QVBoxLayout *const column = newColumn(content);
    column->addWidget(m_exact);
    column->addWidget(newPane({.content = m_stack, .footer = m_bar}, this), 3);
    if (m_hidden)
        column->addWidget(m_hidden, 2);
    // updateHeads() shows either the line of the search or that of the loading.
    QWidget *const facts =
        stacked({&m_search->options(), m_status, &m_search->note(), m_load}, nullptr, this);
    framePage(*this, {.header = head, .facts = facts, .notices = {m_missing}, .content = content});
}

void KeyBrowser::setHeadActions(QAction &create, const QList<QAction *> &more)
{
    m_listButtons = new QWidget(this);
    auto *const newKey = new QToolButton(m_listButtons);
    newKey->setObjectName(QStringLiteral("browserNewKey"));
    newKey->setAccessibleName(ActionRegistry::plainTextOf(&create));
    newKey->setIcon(glyphIcon(Glyph::Add));
    newKey->setAutoRaise(true);
    newKey->setFocusPolicy(Qt::TabFocus);
    const auto follow = [newKey, action = &create] {
        newKey->setEnabled(action->isEnabled());
        newKey->setToolTip(action->toolTip());
    };
    connect(&create, &QAction::changed, newKey, follow);
    connect(newKey, &QToolButton::clicked, &create, &QAction::trigger);
    follow();

    const auto fill = [more](QMenu &menu) {
        menu.setToolTipsVisible(true); // why something is not available
        menu.addActions(more);
    };
    QHBoxLayout *const row = newRow(m_listButtons, 4);
    row->addWidget(newKey);
    row->addWidget(newMoreMenuButton(QStringLiteral("browserMore"), tr("List actions"), fill, m_listButtons));
    m_head->addWidget(m_listButtons);
}

void KeyBrowser::setApiSwitch(QWidget &choice)
{
    m_head->insertWidget(0, &choice);
}

void KeyBrowser::connectApps(KeySpace *present)
{
    Apps &apps = Apps::of(m_keys);
    if (present) { // a past revision has preferences of its own
        const Apps &now = Apps::of(*present);
        apps.setIgnored({}, now.isIgnored({}));
        for (const AppInstallation &one : now.recognized())
            apps.setIgnored(one.root, now.isIgnored(one.root));
    }
    // In a chain of joined folders, the app's own folder may be an outer one.
    m_model->setAppNames([this](const QModelIndex &row) {
        const auto app = Apps::of(m_keys).at(row.data(KeyTreeModel::KeyBytesRole).toByteArray());
        return app && app->root.startsWith(
                          m_tree->outermostOnLine(row).data(KeyTreeModel::KeyBytesRole).toByteArray())
                   ? app->definition->name
                   : QString();
    });
    connect(&apps, &Apps::installationsChanged, m_tree->viewport(), qOverload<>(&QWidget::update));
    auto *const rest = new QTimer(this); // walking through the tree reads nothing
    rest->setSingleShot(true);
    rest->setInterval(250);
    connect(this, &KeyBrowser::targetChanged, rest, qOverload<>(&QTimer::start));
    connect(m_tree, &KeyTreeView::targetChanged, rest, qOverload<>(&QTimer::start));
    connect(rest, &QTimer::timeout, &apps,
            [this, &apps] { m_lookingForApp = apps.recognizeAppsOnPath(currentTarget().bytes); });
}

void KeyBrowser::connectFeed()
{
    const LiveFeed *feed = &m_keys.feed();
    connect(feed, &LiveFeed::firstRows, this, &KeyBrowser::applied);
    connect(feed, &LiveFeed::progressed, this, &KeyBrowser::applied);
    connect(feed, &LiveFeed::applied, this, &KeyBrowser::applied);
    connect(feed, &LiveFeed::stateChanged, this, &KeyBrowser::applied);
    connect(feed, &LiveFeed::recentChanged, this, [this] {
        if (const Position since = m_keys.feed().recentSince(); since.isValid())
            m_model->setRecentSince(since.value);
        refreshResults();
    });
    connect(&m_keys.drafts(), &DraftStore::changed, this, [this](const QByteArray &key) {
        m_model->noteDraft(key);
        refreshResults();
    });
    m_model->setStage(&m_keys.stage());
    m_model->readStage();
    connect(&m_keys.stage(), &Stage::changed, this, [this] {
        changeStagedRows(&KeyTreeModel::readStage);
        updatePage();
        tree().viewport()->update();
        refreshResults();
    });
    m_purge.setSingleShot(true);
    m_purge.setInterval(goingTime);
    connect(&m_purge, &QTimer::timeout, this, [this] {
        m_keys.index().purge();
        changeStagedRows(&KeyTreeModel::updateStagedRows);
        updatePage();
    });
}

/// The user stays on a new key when it is written and its staged row gives way to the stored one.
void KeyBrowser::changeStagedRows(void (KeyTreeModel::*change)())
{
    const KeyTarget before = m_tree->currentTarget();
    (m_model->*change)();
    if (before.isStaged && m_tree->currentTarget().kind == KeyTarget::Kind::None && before.isKey())
        m_awaited = m_awaited.bytes.isEmpty() ? before : m_awaited;
    showAwaited();
}

void KeyBrowser::applied()
{
    changeStagedRows(&KeyTreeModel::updateStagedRows);
    if (m_keys.feed().recentSince().isValid())
        m_model->setRecentSince(m_keys.feed().recentSince().value);
    if (m_keys.index().goingCount() > 0 && !m_purge.isActive())
        m_purge.start();
    updatePage();
    m_opener->openFirstDirectories();
    if (m_keys.feed().state() == LiveFeed::State::Live || m_keys.feed().isPolling() ||
        m_keys.feed().isFromCache())
        m_tree->setJoinsDirectories(true);
    if (m_keys.feed().mode() == LoadMode::OnDemand)
        m_opener->readWanted();
    if (m_search->isActive())
        m_search->updateScope();
    m_matches->refresh();
}

void KeyBrowser::setRights(const QString &missing, const QString &refusal)
{
    m_notice->setRefusal(refusal);
    if (std::exchange(m_missingText, missing) != missing) {
        if (missing.isEmpty())
            m_missing->dismiss();
        else
            m_missing->showMessage(Severity::Warning, missing,
                                   tr("Ask for a role that can read these keys, then reload (F5)."));
    }
    updatePage();
}

// --- what is shown ---

void KeyBrowser::updatePage()
{
    const bool isSearch = m_search->isActive();
    const bool isServer = isSearch && m_found->source() == SearchResults::Source::Server;
    // Staged rows must not hide why no keys are loaded.
    const bool showsStaged = !isSearch && m_keys.feed().state() == LiveFeed::State::Live;
    const bool treeIsEmpty =
        (showsStaged ? m_model->rowCount() : m_keys.index().rowCount(rootDirectory)) == 0;
    const bool mayFindMore =
        m_found->isSearching() || m_found->fullSearch().state() == QuerySearch::State::Reading;
    const bool noResult = isSearch && m_found->rowCount() == 0 && !mayFindMore;
    Page page = isSearch ? ResultsPage : TreePage;
    if ((treeIsEmpty && !isServer) || noResult)
        page = EmptyPage;
    if (showsCondition())
        page = ConditionPage;
    if (page == EmptyPage)
        m_notice->update();
    if (page != m_stack->currentIndex())
        turnTo(page);
    updateHeads();
    updateResults();
}

void KeyBrowser::turnTo(Page page)
{
    const bool standsIn = std::exchange(m_fieldStandsIn, false) &&
                          m_search->isAncestorOf(window()->focusWidget()) && m_search->text().isEmpty();
    const bool hadFocus = m_stack->currentWidget()->hasFocus() ||
                          m_queryPage->isAncestorOf(QApplication::focusWidget()) || standsIn;
    const bool wasWide = isWide();
    m_stack->setCurrentIndex(page);
    showAwaited();
    if (wasWide != isWide())
        emit wideChanged(isWide());
    if (hadFocus)
        focusList();
    QMetaObject::invokeMethod(this, &KeyBrowser::selectionSettled, Qt::QueuedConnection);
}

bool KeyBrowser::isWidened() const
{
    const ListAndPage *const parts = ListAndPage::around(*this);
    return !parts || width() >= std::min(minColumnsWidth, parts->maxListWidth());
}

void KeyBrowser::toggleWidth()
{
    ListAndPage::around(*this)->setListWidth(isWidened() ? sidebarWidth : wideSidebarWidth);
}

void KeyBrowser::updateWidenButton()
{
    const ListAndPage *const parts = ListAndPage::around(*this);
    m_widen->setText(isWidened() ? tr("Narrow", "a verb: make the sidebar narrow") : tr("Widen"));
    m_widen->setVisible(parts && parts->maxListWidth() > sidebarWidth && !isWide());
}

void KeyBrowser::setWritable(bool writable)
{
    if (m_notice->setWritable(writable))
        updatePage();
}

void KeyBrowser::setHasOthers()
{
    m_notice->setHasOthers();
    m_status->setHasOtherApi();
    updatePage();
}

// --- where the keyboard is ---

bool KeyBrowser::openFolder(const QByteArray &prefix)
{
    if (!m_model->indexOfDirectory(prefix).isValid())
        return false;
    showItem({.kind = KeyTarget::Kind::Directory, .bytes = prefix}, {});
    reportRow();
    return true;
}

QWidget *KeyBrowser::lists() const
{
    return m_stack;
}

KeyTarget KeyBrowser::currentTarget() const
{
    if (m_stack->currentIndex() == TreePage)
        return m_tree->currentTarget();
    const QByteArray key = showsResults() ? resultTable().highlightedKey() : QByteArray();
    if (key.isEmpty())
        return {};
    const bool isGone = m_keys.feed().isComplete() && !indexedItem(m_keys.index(), key);
    return {.kind = KeyTarget::Kind::Key, .bytes = key, .isGoing = isGone};
}

SelectedKeys KeyBrowser::selection() const
{
    const char separator = m_keys.index().separator();
    if (hasSelectedResults())
        return selectedResults();
    return m_stack->currentIndex() == TreePage ? selectionOf(*m_tree, separator, shownRevision())
                                               : selectionOf(currentTarget(), separator);
}

qint64 KeyBrowser::selectedRowCount() const
{
    if (hasSelectedResults())
        return resultTable().selectedCount();
    return m_stack->currentIndex() == TreePage ? highlightedRowCount(*m_tree) : selection().rows;
}

/// No key of the list was created after this revision. 0 for a store that never changes.
qint64 KeyBrowser::shownRevision() const
{
    if (!m_keys.store().features().changes)
        return 0;
    const qint64 ofIndex =
        std::max(m_keys.feed().position().value, m_keys.index().newestChange().modRevision);
    if (!showsResults())
        return ofIndex;
    return std::max({ofIndex, m_conditions->search().position().value, m_found->fullSearch().position().value,
                     m_found->serverSearch().position().value});
}

QList<KeyTarget> KeyBrowser::selectedRows(int most) const
{
    if (hasSelectedResults()) {
        QList<KeyTarget> rows;
        const QByteArrayList keys = resultTable().selectedKeys(most);
        for (const QByteArray &key : keys)
            rows.append({.kind = KeyTarget::Kind::Key, .bytes = key});
        return rows;
    }
    return m_stack->currentIndex() == TreePage ? rowsOf(*m_tree, most) : QList{currentTarget()};
}

QueryText KeyBrowser::listedQuery() const
{
    return m_search->isActive() && !m_search->isAddress() ? m_search->query().text() : QueryText();
}

void KeyBrowser::reveal(const QByteArray &key)
{
    showItem({.kind = KeyTarget::Kind::Key, .bytes = key}, {});
    if (m_awaited.bytes.isEmpty())
        reportRow();
}

void KeyBrowser::showItem(const KeyTarget &item, const QueryText &query)
{
    m_awaited = {};
    m_awaitedResults = {};
    if (query.isEmpty())
        m_search->clear();
    else if (listedQuery() != query)
        m_search->setQuery(query, true);
    updatePage();
    const QSignalBlocker quiet(this);
    // A hidden list of results keeps its current row, so that Back can return to it.
    if (ResultTable &list = resultTable(); !query.isEmpty() && list.isVisible()) {
        if (const int row = item.isKey() ? list.results().rowOf({item.bytes}) : -1; row >= 0)
            list.selectionModel()->setCurrentIndex(
                list.model()->index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        else
            list.clearSelection();
    }
    m_awaited = item;
    if (item.bytes.isEmpty())
        m_tree->selectionModel()->clearSelection();
    showAwaited();
}

void KeyBrowser::selectRows(const QList<KeyTarget> &rows)
{
    if (!m_search->isActive()) {
        if (m_awaited.bytes.isEmpty()) // otherwise the item is gone, and other rows must not take its place
            m_tree->selectRows(rows);
        return;
    }
    m_awaitedResults = {listedQuery(), {}};
    for (const KeyTarget &row : rows)
        m_awaitedResults.second += row.bytes;
    selectAwaitedResults();
}

bool KeyBrowser::selectNeighbour()
{
    const KeyTarget deleted = currentTarget();
    if (showsResults())
        resultTable().selectNeighbour();
    else if (m_stack->currentIndex() == TreePage && m_awaited.bytes.isEmpty())
        m_tree->selectNeighbour();
    return !currentTarget().bytes.isEmpty() && currentTarget().bytes != deleted.bytes;
}

void KeyBrowser::showAwaited()
{
    if (m_awaited.bytes.isEmpty() || m_search->isActive())
        return;
    const QSignalBlocker quiet(this);
    const KeyTarget item = std::exchange(m_awaited, {});
    if (m_tree->reveal(item.bytes, item.isDirectory())) {
        m_tree->expand(item.isDirectory() ? m_tree->currentIndex() : QModelIndex());
        return;
    }
    m_tree->selectionModel()->clearSelection();
    m_awaited = item;
    m_opener->readTowards(item.bytes);
}

/// The tree goes to a row that was chosen among the results when the search ends.
void KeyBrowser::reportRow()
{
    const KeyTarget row = currentTarget();
    m_awaitedResults = {};
    if (m_stack->currentIndex() == TreePage)
        m_awaited = {};
    else if (row.isKey())
        m_awaited = row;
    emit targetChanged(row);
}

void KeyBrowser::focusList()
{
    switch (m_stack->currentIndex()) {
    case TreePage:
        if (!m_tree->currentIndex().isValid()) {
            // The first row must not take the place of a key that is still to be loaded.
            const KeyTarget awaited = m_awaited;
            const QSignalBlocker quiet(awaited.bytes.isEmpty() ? nullptr : this);
            m_tree->setCurrentIndex(m_model->index(0, 0));
            m_awaited = awaited;
            showAwaited();
        }
        m_tree->setFocus(Qt::OtherFocusReason);
        break;
    case ResultsPage:
        m_matches->setFocus(Qt::OtherFocusReason);
        break;
    case ConditionPage:
        m_queryPage->hasResults() ? m_queryPage->table().setFocus(Qt::OtherFocusReason)
                                  : m_search->focusEnd();
        break;
    default:
        m_search->focusText();
        m_fieldStandsIn = true;
        break;
    }
}

void KeyBrowser::showHidden(bool show)
{
    if (!m_hidden)
        return;
    m_hidden->setVisible(show);
    if (show)
        m_hidden->read();
    else
        focusList();
}

void KeyBrowser::focusFilter()
{
    m_fieldStandsIn = false;
    m_search->focusLastText();
}

void KeyBrowser::focusAddress(const QByteArray &key)
{
    m_fieldStandsIn = false;
    m_search->focusAddress(key);
}

} // namespace etcdscope
