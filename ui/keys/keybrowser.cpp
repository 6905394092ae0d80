// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/keybrowser.h"

#include "core/base/printable.h"
#include "core/edit/keyspace.h"
#include "core/models/keytreemodel.h"
#include "core/models/searchresults.h"
#include "core/models/valuematches.h"
#include "core/preferences/preferences.h"
#include "core/values/valueline.h"
#include "core/values/valuetext.h"
#include "ui/keys/listbuttons.h"
#include "ui/keys/nokeysnotice.h"
#include "ui/keys/search/exactrow.h"
#include "ui/keys/search/foundkeys.h"
#include "ui/keys/search/resultlist.h"
#include "ui/keys/search/searchbar.h"
#include "ui/keys/search/searchnote.h"
#include "ui/keys/tree/directoryopener.h"
#include "ui/keys/tree/hiddenkeys.h"
#include "ui/keys/tree/keycolumns.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/keys/tree/loadline.h"
#include "ui/keys/tree/slotnames.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/pagestack.h"
#include "ui/workspace/environmentlook.h"
#include "ui/workspace/errortext.h"
#include "ui/workspace/storetext.h"

#include <QApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QTreeView>
#include <QVBoxLayout>

#include <functional>
#include <utility>

namespace etcdscope {

namespace {

constexpr int goingTime = 1'200; // milliseconds a deleted row is still seen

} // namespace

KeyBrowser::KeyBrowser(KeySpace &keys, const Environment &environment, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_model(new KeyTreeModel(keys.index(), this))
    , m_found(new SearchResults(keys, this))
    , m_values(new ValueSearch(keys.store(), keys.index(), this))
    , m_search(new SearchBar(keys, *m_found, *m_values, this))
    , m_exact(new ExactRow(this))
    , m_missing(new MessageBar(this))
    , m_stack(new PageStack(this))
    , m_tree(new KeyTreeView(*m_model, this))
    , m_opener(new DirectoryOpener(keys, *m_tree))
    , m_results(new FoundKeys(*m_found, *new ValueMatches(*m_values, this), this))
    , m_empty(new EmptyView(this))
    , m_notice(new NoKeysNotice(keys, *m_found, *m_values, *m_search, *m_empty, this))
    , m_hidden(keys.store().features().hiddenKeys ? new HiddenKeys(keys, this) : nullptr)
    , m_load(new LoadLine(keys, this))
{
    setObjectName(QStringLiteral("keyBrowser"));
    const StoreFeatures features = keys.store().features();
    nameColumns(*m_model, features, environmentLabel(environment));
    nameColumns(*m_found, features, environmentLabel(environment));
    m_model->setDraftTest([&drafts = keys.drafts()](const QByteArray &key) { return drafts.contains(key); });
    m_model->setSlotNames(std::bind_front(&SlotNames::name, new SlotNames(keys, m_model)));
    connect(&keys.preferences(), &Preferences::changed, m_tree->viewport(), qOverload<>(&QWidget::update));
    sizeColumns(*m_tree, m_tree->header(), features);
    QHeaderView *const found = m_results->names().header();
    sizeColumns(m_results->names(), found, features);
    for (int column = KeyTreeModel::NameColumn + 1; column < KeyTreeModel::ColumnCount; ++column)
        found->hideSection(column); // they have no heads here
    buildLayout();
    connectSearch();
    connect(m_tree, &KeyTreeView::targetChanged, this, [this](const KeyTarget &target) {
        m_awaited.clear();
        emit targetChanged(target);
    });
    // The row that was current before something else was looked at can be clicked again.
    connect(m_tree->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &KeyBrowser::selectionChanged, Qt::QueuedConnection);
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
        connect(m_hidden, &HiddenKeys::keyActivated, this, [this](const QByteArray &key) {
            await(key);
            emit keyActivated(key);
        });
        connect(m_hidden, &HiddenKeys::left, this, &KeyBrowser::focusList);
    }
    connectFeed();
    updatePage();
}

KeyBrowser::~KeyBrowser()
{
    delete m_tree; // before its model
}

void KeyBrowser::buildLayout()
{
    m_missing->setObjectName(QStringLiteral("browserMissing"));
    m_empty->setObjectName(QStringLiteral("browserEmpty"));
    m_tree->setFrameShape(QFrame::NoFrame);
    m_stack->addWidget(m_tree);
    m_stack->addWidget(m_results);
    m_stack->addWidget(m_empty);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    m_head = &head->parts();
    m_head->setContentsMargins(8, 0, 8, 1);
    m_head->addWidget(m_search, 1);
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    m_column->addWidget(head);
    m_column->addWidget(m_missing);
    m_column->addWidget(&m_search->note());
    m_column->addWidget(m_exact);
    m_column->addWidget(m_load);
    m_column->addWidget(m_stack, 3);
    if (m_hidden)
        m_column->addWidget(m_hidden, 2);
}

void KeyBrowser::setHeadActions(QAction &create, const QList<QAction *> &more)
{
    m_head->addWidget(new ListButtons(create, more, this));
}

void KeyBrowser::setHeads(const std::vector<QWidget *> &heads)
{
    for (QWidget *const head : m_heads)
        head->deleteLater();
    m_heads = heads;
    for (size_t i = 0; i < heads.size(); ++i) {
        m_column->insertWidget(int(i) + 1, heads[i]); // behind the field
        heads[i]->show();
    }
}

void KeyBrowser::connectSearch()
{
    connect(m_values, &ValueSearch::restarted, this, [this] {
        m_values->setDecoder(
            [rules = m_keys.preferences().rules()](QByteArrayView key, QByteArrayView value) {
                return searchText(value, rules.ruleOf(key).encoding);
            });
        m_values->setCover([rules = m_keys.preferences().rules()](QByteArrayView key, QByteArrayView value) {
            return coveredSearchText(value.toByteArray(), rules.ruleOf(key).encoding);
        });
    });
    connect(m_search, &SearchBar::changed, this, &KeyBrowser::searchChanged);
    connect(m_search, &SearchBar::entered, this, &KeyBrowser::enter);
    connect(m_exact, &QAbstractButton::clicked, this, [this] {
        const QByteArray typed = m_search->typedKey().bytes;
        emit keyTyped(typed, m_keys.index().find(typed) || !folderNamed(typed));
    });
    connect(m_values, &ValueSearch::progressed, this,
            &KeyBrowser::updateHeads); // after the list has its rows
    connect(m_load, &LoadLine::needChanged, this, &KeyBrowser::updateHeads);
    connect(m_search, &SearchBar::listRequested, this, &KeyBrowser::focusList);
    connect(m_search, &SearchBar::left, this, &KeyBrowser::focusList);
    connect(m_results, &FoundKeys::chosen, this, &KeyBrowser::revealResult);
    connect(m_results, &FoundKeys::menuRequested, this, &KeyBrowser::menuRequested);
    connect(m_results, &FoundKeys::fieldRequested, m_search, &SearchBar::focusText);
    connect(m_results, &FoundKeys::left, this, [this] {
        m_search->clear();
        focusList();
    });
    connect(m_results, &FoundKeys::targetChanged, this, [this](const KeyTarget &target) {
        if (m_stack->currentIndex() == ResultsPage)
            emit targetChanged(target);
    });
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
        m_results->updateRows();
    });
    connect(&m_keys.drafts(), &DraftStore::changed, this, [this](const QByteArray &key) {
        m_model->noteDraft(key);
        m_results->updateRows();
    });
    m_model->setStage(&m_keys.stage());
    m_model->readStage();
    connect(&m_keys.stage(), &Stage::changed, this, [this] {
        changeStagedRows(&KeyTreeModel::readStage);
        updatePage();
        tree().viewport()->update();
        m_results->updateRows();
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
        await(before.bytes);
    if (!m_awaited.isEmpty() && !m_search->isActive() && m_model->indexOf(m_awaited).isValid())
        reveal(QByteArray(m_awaited));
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
    if (!m_awaited.isEmpty() && (m_keys.index().find(m_awaited) || m_keys.index().findDirectory(m_awaited)))
        reveal(QByteArray(m_awaited));
    if (m_keys.feed().mode() == LoadMode::OnDemand) {
        m_opener->readWanted();
        m_opener->readTowards(m_awaited);
    }
    if (m_search->isActive())
        m_search->updateScope();
    m_results->updateRows();
}

void KeyBrowser::setRights(const QString &missing, const QString &refusal)
{
    m_notice->setRefusal(refusal);
    if (std::exchange(m_missingText, missing) != missing) {
        if (missing.isEmpty())
            m_missing->dismiss();
        else
            m_missing->showMessage(MessageBar::Severity::Warning, missing,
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
    const bool mayFindValues =
        m_search->searchesValues() &&
        (!m_values->matches().empty() || m_values->state() == ValueSearch::State::Reading);
    const bool noResult = isSearch && m_found->rowCount() == 0 && !m_found->isSearching() && !mayFindValues;
    Page page = isSearch ? ResultsPage : TreePage;
    if ((treeIsEmpty && !isServer) || noResult)
        page = EmptyPage;
    if (page == EmptyPage)
        m_notice->update();
    m_results->setValuesShown(m_search->searchesValues());
    updateHeads();
    if (page == m_stack->currentIndex())
        return;
    const bool standsIn = std::exchange(m_fieldStandsIn, false) &&
                          m_search->isAncestorOf(window()->focusWidget()) && m_search->text().isEmpty();
    const bool hadFocus = m_stack->currentWidget()->hasFocus() || m_results->hasKeyboard() || standsIn;
    const bool wereResults = m_stack->currentIndex() == ResultsPage;
    m_stack->setCurrentIndex(page);
    if (hadFocus)
        focusList();
    if (!wereResults || page != TreePage || m_revealing)
        return;
    if (isElsewhere())
        emit targetChanged({.kind = KeyTarget::Kind::Key, .bytes = m_awaited});
    else if (m_tree->currentTarget().kind != KeyTarget::Kind::None)
        emit targetChanged(m_tree->currentTarget());
}

/// The row below the field: what was searched, how much is loaded, or the heads of the tree's columns.
void KeyBrowser::updateHeads()
{
    const bool isSearch = m_search->isActive();
    const LoadLine::Need need = m_load->need();
    m_search->note().setVisible(isSearch);
    m_load->setVisible(!isSearch && need != LoadLine::Need::None);
    m_tree->header()->setVisible(need != LoadLine::Need::Passing);
    const TypedKey typed = isSearch ? m_search->typedKey() : TypedKey();
    m_exact->setVisible(isSearch && typed.problem.isEmpty());
    if (!isSearch || !typed.problem.isEmpty())
        return;
    const bool isFolder = !m_keys.index().find(typed.bytes) && folderNamed(typed.bytes);
    m_exact->present(printable(typed.bytes), isFolder, meansExactKey());
}

// --- the field ---

/// The prefix of the folder with this name, which may lack the separator at its end.
std::optional<QByteArray> KeyBrowser::folderNamed(const QByteArray &name) const
{
    const QByteArray prefix = directoryNamed(name, m_keys.index().separator());
    return m_keys.index().findDirectory(prefix) ? std::optional(prefix) : std::nullopt;
}

/// Whether Enter opens what was typed instead of the first match.
bool KeyBrowser::meansExactKey() const
{
    const QByteArray typed = m_search->typedKey().bytes;
    return m_search->isAddress() || m_keys.index().find(typed) || folderNamed(typed) ||
           (m_results->firstKey().isEmpty() && !m_found->isSearching());
}

void KeyBrowser::enter(bool exactly)
{
    const TypedKey typed = m_search->typedKey();
    if (exactly || meansExactKey()) {
        m_entered.clear();
        if (typed.problem.isEmpty())
            emit keyTyped(typed.bytes, exactly);
        else
            m_search->showProblem(typed.problem);
    } else if (const QByteArray first = m_results->firstKey(); !first.isEmpty()) {
        m_entered.clear();
        revealResult(first);
    } else {
        m_entered = m_search->text(); // the first match opens as soon as it is found
    }
}

void KeyBrowser::searchChanged()
{
    updatePage();
    if (!m_entered.isEmpty() && (!m_results->firstKey().isEmpty() || !m_found->isSearching())) {
        if (std::exchange(m_entered, {}) == m_search->text())
            enter(false);
    }
    if (m_stepAfter && !m_found->isSearching())
        m_results->step(*std::exchange(m_stepAfter, std::nullopt), m_lastFound);
}

/// F3 and Shift+F3 walk through the matches, also once one was opened.
bool KeyBrowser::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent *>(event)->key() == Qt::Key_F3 &&
        (m_search->isActive() || !m_lastSearch.isEmpty())) {
        event->accept(); // else it would search in the value
        return true;
    }
    return QWidget::event(event);
}

void KeyBrowser::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_F3)
        step(!(event->modifiers() & Qt::ShiftModifier));
    else if (event->key() == Qt::Key_Escape && m_keys.feed().state() == LiveFeed::State::Loading)
        m_keys.feed().cancelReading(); // from the empty field, which has the keyboard until there are rows
    else
        QWidget::keyPressEvent(event);
}

void KeyBrowser::step(bool forward)
{
    if (m_search->isActive()) {
        m_results->step(forward);
    } else if (!m_lastSearch.isEmpty()) {
        m_stepAfter = forward;
        m_search->setText(m_lastSearch);
    }
}

void KeyBrowser::setWritable(bool writable)
{
    if (m_notice->setWritable(writable))
        updatePage();
}

void KeyBrowser::setHasOthers()
{
    m_notice->setHasOthers();
    updatePage();
}

// --- where the keyboard is ---

bool KeyBrowser::openFolder(const QByteArray &prefix)
{
    const QModelIndex folder = m_model->indexOfDirectory(prefix);
    if (!folder.isValid())
        return false;
    const QScopedValueRollback guard(m_revealing, true);
    m_search->clear();
    updatePage();
    m_awaited.clear();
    m_tree->reveal(prefix, true);
    m_tree->expand(folder);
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
    return m_stack->currentIndex() == ResultsPage ? m_results->currentTarget() : KeyTarget();
}

SelectedKeys KeyBrowser::selection() const
{
    const char separator = m_keys.index().separator();
    return m_stack->currentIndex() == TreePage ? selectionOf(m_tree->selectionModel()->selection(), separator)
                                               : selectionOf(currentTarget(), separator);
}

QList<KeyTarget> KeyBrowser::selectedRows(int most) const
{
    return m_stack->currentIndex() == TreePage ? rowsOf(m_tree->selectionModel()->selection(), most)
                                               : QList{currentTarget()};
}

void KeyBrowser::reveal(const QByteArray &key)
{
    const QScopedValueRollback guard(m_revealing, true);
    m_search->clear();
    updatePage();
    m_awaited.clear();
    if (!m_tree->reveal(key)) {
        await(key);
        m_opener->readTowards(m_awaited);
    }
}

void KeyBrowser::await(const QByteArray &key)
{
    m_tree->selectionModel()->clearSelection();
    m_awaited = key;
}

void KeyBrowser::selectionChanged()
{
    emit selectionSettled();
    if (!isElsewhere() || !m_tree->selectionModel()->hasSelection())
        return;
    m_awaited.clear();
    emit targetChanged(m_tree->currentTarget());
}

void KeyBrowser::revealResult(const QByteArray &key)
{
    m_lastSearch = m_search->text();
    m_lastFound = key;
    reveal(key);
    if (m_awaited.isEmpty()) {
        emit targetChanged(m_tree->currentTarget()); // also when it was current already
        focusList();
    } else {
        emit keyActivated(key); // not loaded: it can be worked on all the same
    }
}

void KeyBrowser::focusList()
{
    switch (m_stack->currentIndex()) {
    case TreePage:
        if (!m_tree->currentIndex().isValid())
            m_tree->setCurrentIndex(m_model->index(0, 0));
        m_tree->setFocus(Qt::OtherFocusReason);
        break;
    case ResultsPage:
        m_results->focusFirst();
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
    m_search->focusText();
}

void KeyBrowser::focusAddress(const QByteArray &key)
{
    m_search->focusAddress(key);
}

} // namespace etcdscope
