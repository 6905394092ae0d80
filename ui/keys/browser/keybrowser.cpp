// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/keybrowser.h"

#include "core/edit/writes/keyspace.h"
#include "core/models/keytreemodel.h"
#include "core/models/searchresults.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/browser/applabels.h"
#include "ui/keys/browser/listbuttons.h"
#include "ui/keys/browser/nokeysnotice.h"
#include "ui/keys/browser/results/layoutbuttons.h"
#include "ui/keys/browser/results/listedresults.h"
#include "ui/keys/browser/results/matchmodel.h"
#include "ui/keys/browser/results/querypage.h"
#include "ui/keys/browser/results/querystatus.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/browser/search/exactrow.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/browser/search/searchnote.h"
#include "ui/keys/browser/searchentry.h"
#include "ui/keys/browser/treeupdater.h"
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
#include "ui/widgets/messagebar.h"
#include "ui/workspace/environmentlook.h"
#include "ui/workspace/pageframe.h"

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPushButton>
#include <QSignalBlocker>
#include <QTreeView>

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

constexpr int matchIndent = 8;             // as far in as the title of the column
constexpr int leastWidthForLayout = 1'100; // in pixels; a narrower window hides "Group by" and "Columns"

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
    m_entry = new SearchEntry({.keys = keys,
                               .search = *m_search,
                               .exact = *m_exact,
                               .found = *m_found,
                               .matches = *m_matches,
                               .conditions = *m_conditions,
                               .queryPage = *m_queryPage,
                               .tree = *m_tree},
                              this);
    m_results = new ListedResults({.keys = keys,
                                   .search = *m_search,
                                   .found = *m_found,
                                   .matches = *m_matches,
                                   .conditions = *m_conditions,
                                   .queryPage = *m_queryPage,
                                   .stack = *m_stack,
                                   .bar = *m_bar},
                                  this);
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
    for (const QAbstractItemView *const list : m_stack->findChildren<QAbstractItemView *>())
        connect(list, &QAbstractItemView::clicked, this, &KeyBrowser::rowClicked);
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
    auto *const apps = new AppLabels(
        keys, present, *m_tree, [this] { return currentTarget().bytes; }, this);
    connect(this, &KeyBrowser::targetChanged, apps, &AppLabels::recognizeSoon);
    updatePage();
}

KeyBrowser::~KeyBrowser()
{
    for (const ResultTable *const table : {m_matches, &m_queryPage->table()}) {
        table->disconnect(this);
        table->disconnect(m_results);
        table->disconnect(m_entry);
    }
    m_queryPage->disconnect(this);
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
    m_listButtons = newListButtons(create, more, tr("List actions"), this);
    m_head->addWidget(m_listButtons);
}

void KeyBrowser::setApiSwitch(QWidget &choice)
{
    m_head->insertWidget(0, &choice);
}

void KeyBrowser::connectSearch()
{
    connect(m_search, &SearchBar::changed, this, [this] {
        updatePage();
        m_entry->resume();
    });
    connect(m_entry, &SearchEntry::keyTyped, this, &KeyBrowser::keyTyped);
    connect(m_entry, &SearchEntry::listFocusRequested, this, &KeyBrowser::focusList);
    connect(m_load, &LoadLine::needChanged, this, &KeyBrowser::updateHeads);
    connect(m_search, &SearchBar::listRequested, this, [this] {
        // The user moves from the search field into the list, so select a row. Other ways of focusing the
        // list select nothing, because a selection changes which keys the result bar acts on.
        if (m_results->isShown())
            m_results->table().ensureRowSelected();
        focusList();
    });
    connect(m_search, &SearchBar::left, this, &KeyBrowser::focusList);
}

void KeyBrowser::connectResults()
{
    for (const ResultTable *const table : {m_matches, &m_queryPage->table()}) {
        connect(table, &ResultTable::chosen, this, &KeyBrowser::keyActivated);
        connect(table, &ResultTable::escapePressed, this, &KeyBrowser::leaveResults);
        connect(table, &ResultTable::upPressedOnFirstRow, m_search, &SearchBar::focusEnd);
        connect(table, &ResultTable::menuRequested, this, &KeyBrowser::menuRequested);
    }
    connect(m_status, &QueryStatus::queryProposed, this, [this](const QueryText &text) {
        m_search->setQuery(text, true);
        m_search->focusEnd();
    });
    connect(m_status, &QueryStatus::columnWarningChanged, this, &KeyBrowser::updateResults);
    connect(m_results, &ListedResults::movedToKey, this, &KeyBrowser::reportRow);
    connect(m_results, &ListedResults::selectionSettled, this, &KeyBrowser::selectionSettled);
    connect(m_results, &ListedResults::actionRequested, this, &KeyBrowser::resultsRequested);
    connect(m_results, &ListedResults::statusMessageRequested, this, &KeyBrowser::noted);
}

void KeyBrowser::connectFeed()
{
    auto *const updater = new TreeUpdater(m_keys, *m_tree, *m_opener, this);
    // The user stays on a new key when it is written and its staged row gives way to the stored one.
    connect(updater, &TreeUpdater::currentStagedRowRemoved, this, [this](const KeyTarget &row) {
        if (m_awaited.bytes.isEmpty())
            m_awaited = row;
    });
    connect(updater, &TreeUpdater::stagedRowsUpdated, this, &KeyBrowser::showAwaited);
    connect(updater, &TreeUpdater::rowsChanged, this, &KeyBrowser::updatePage);
    connect(updater, &TreeUpdater::marksChanged, m_results, &ListedResults::refresh);
    connect(updater, &TreeUpdater::feedApplied, this, [this] {
        if (m_search->isActive())
            m_search->updateScope();
        m_matches->refresh();
    });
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
    m_entry->setShowsCondition(page == ConditionPage);
    m_stack->setCurrentIndex(page);
    showAwaited();
    if (wasWide != isWide())
        emit wideChanged(isWide());
    if (hadFocus)
        focusList();
    QMetaObject::invokeMethod(this, &KeyBrowser::selectionSettled, Qt::QueuedConnection);
}

bool KeyBrowser::isWide() const
{
    return m_stack->currentIndex() == ConditionPage;
}

bool KeyBrowser::isConditionRun() const
{
    return m_conditions->isSearchForTypedQuery();
}

/// Whether to list the condition's results. Text such as `env=prod` may be a condition or plain text, so its
/// text matches, if it has any, are listed until the condition is run.
bool KeyBrowser::showsCondition() const
{
    const bool hasTextMatches = m_found->rowCount() > 0;
    return m_search->isCondition() &&
           (m_conditions->isSearchForTypedQuery() || !m_search->query().couldBeText() || !hasTextMatches);
}

/// Shows or hides the rows below the search field, such as the search note and the loading progress.
void KeyBrowser::updateHeads()
{
    const bool isSearch = m_search->isActive();
    const LoadLine::Need need = m_load->need();
    m_search->note().setVisible(isSearch && !isWide());
    m_load->setVisible(!isSearch && need != LoadLine::Need::None);
    m_tree->header()->setVisible(need != LoadLine::Need::Passing && width() >= minColumnsWidth);
    m_entry->updateExactRow();
}

void KeyBrowser::updateResults()
{
    if (m_search->isCondition())
        m_status->showCondition(m_found->isSearching() || !m_search->query().couldBeText()
                                    ? 0
                                    : m_found->loadedKeySearch().matches(),
                                !isWide());
    else // pass the text exactly as typed, because the status line's hints refer to that
        m_status->showTextSearchStatus(m_search->exactQuery(), m_found->fullSearch(),
                                       m_found->loadedKeySearch().matches());
    if (isWide())
        m_queryPage->showSearchState();
    m_layoutButtons->setVisible(isWide());
    m_layoutButtons->setEnabled(m_conditions->isSearchForTypedQuery());
    if (m_listButtons)
        m_listButtons->setVisible(!isWide());
    updateWidenButton();
    m_results->updateBar();
}

void KeyBrowser::setSplit(ListAndPage &split)
{
    m_split = &split;
}

bool KeyBrowser::isWidened() const
{
    return !m_split || width() >= std::min(minColumnsWidth, m_split->maxListWidth());
}

void KeyBrowser::toggleWidth()
{
    m_split->setListWidth(isWidened() ? sidebarWidth : wideSidebarWidth);
}

void KeyBrowser::updateWidenButton()
{
    m_widen->setText(isWidened() ? tr("Narrow", "a verb: make the sidebar narrow") : tr("Widen"));
    m_widen->setVisible(m_split && m_split->maxListWidth() > sidebarWidth && !isWide());
}

void KeyBrowser::setLimitedByRights(bool isLimited)
{
    m_status->setLimitedByRights(isLimited);
    updateResults();
}

bool KeyBrowser::isLimitedByRights() const
{
    return m_status->isLimitedByRights();
}

void KeyBrowser::setShowsValues(bool showsValues)
{
    m_found->setShowsPreviews(showsValues);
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
    return m_stack->currentIndex() == TreePage ? m_tree->currentTarget() : m_results->currentTarget();
}

SelectedKeys KeyBrowser::selection() const
{
    const char separator = m_keys.index().separator();
    if (m_results->hasSelection())
        return m_results->selection();
    return m_stack->currentIndex() == TreePage ? selectionOf(*m_tree, separator, m_results->shownRevision())
                                               : selectionOf(currentTarget(), separator);
}

qint64 KeyBrowser::selectedRowCount() const
{
    if (m_results->hasSelection())
        return m_results->table().selectedCount();
    return m_stack->currentIndex() == TreePage ? highlightedRowCount(*m_tree) : selection().rows;
}

QList<KeyTarget> KeyBrowser::selectedRows(int most) const
{
    if (m_results->hasSelection())
        return m_results->selectedRows(most);
    return m_stack->currentIndex() == TreePage ? rowsOf(*m_tree, most) : QList{currentTarget()};
}

QueryText KeyBrowser::listedQuery() const
{
    return m_results->query();
}

ResultScope KeyBrowser::allResults() const
{
    return m_results->allResults();
}

bool KeyBrowser::isOnValueHit() const
{
    return m_stack->currentIndex() == ResultsPage && m_found->matchesByValue(m_matches->highlightedKey());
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
    m_results->stopSelecting();
    if (query.isEmpty())
        m_search->clear();
    else if (listedQuery() != query)
        m_search->setQuery(query, true);
    updatePage();
    const QSignalBlocker quiet(this);
    if (!query.isEmpty())
        m_results->selectOnly(item);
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
    m_results->selectWhenListed(rows);
}

bool KeyBrowser::selectNeighbour()
{
    const KeyTarget deleted = currentTarget();
    if (m_results->isShown())
        m_results->table().selectNeighbour();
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
    m_results->stopSelecting();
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

void KeyBrowser::leaveResults()
{
    if (m_search->stopReading())
        return;
    m_search->clear();
    focusList();
}

bool KeyBrowser::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent *>(event)->key() == Qt::Key_F3 &&
        m_entry->canStep()) {
        event->accept(); // take F3 as a key press here, or it would trigger Find Next in Value
        return true;
    }
    if (event->type() == QEvent::Resize) {
        m_layoutButtons->setNarrow(window()->width() < leastWidthForLayout);
        m_matches->setCompact(width() < minColumnsWidth);
        updateHeads();
        updateWidenButton();
    }
    return QWidget::event(event);
}

void KeyBrowser::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_F3)
        m_entry->step(!(event->modifiers() & Qt::ShiftModifier));
    else if (event->key() == Qt::Key_Escape && m_keys.feed().state() == LiveFeed::State::Loading)
        m_keys.feed().cancelReading(); // Escape also stops the loading from an empty search field
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
