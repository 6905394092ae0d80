// SPDX-License-Identifier: Apache-2.0
// KeyBrowser: the results of a search as a whole.
#include "core/edit/writes/keyspace.h"
#include "core/models/searchresults.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/layoutbuttons.h"
#include "ui/keys/browser/results/namecopier.h"
#include "ui/keys/browser/results/querypage.h"
#include "ui/keys/browser/results/querystatus.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/text/format.h"
#include "ui/text/query/querysentences.h"

#include <QStackedWidget>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Returns at most NameCopier::maxNames + 1 names. The extra name makes NameCopier refuse the copy.
QByteArrayList namesFoundBy(const QuerySearch &search)
{
    QByteArrayList keys;
    for (qint64 row = 0; row < std::min<qint64>(search.rowCount(), NameCopier::maxNames + 1); ++row)
        keys.append(search.row(row).key);
    return keys;
}

} // namespace

void KeyBrowser::connectResults()
{
    for (const ResultTable *const table : {m_matches, &m_queryPage->table()}) {
        // A result opens only when the user moves to it, not when the rows change under the selection.
        connect(table, &ResultTable::selectionMovedByUser, this, [this, table] {
            if (table != &resultTable() || !currentTarget().isKey())
                return;
            reportRow();
            if (hasSelectedResults()) // make the panel show the selection instead of this one key
                QMetaObject::invokeMethod(this, &KeyBrowser::selectionSettled, Qt::QueuedConnection);
        });
        connect(table, &ResultTable::chosen, this, &KeyBrowser::keyActivated);
        connect(table, &ResultTable::escapePressed, this, &KeyBrowser::leaveResults);
        connect(table, &ResultTable::upPressedOnFirstRow, m_search, &SearchBar::focusEnd);
        connect(table, &ResultTable::menuRequested, this, &KeyBrowser::menuRequested);
        connect(table, &ResultTable::selectionOrRowsChanged, this, &KeyBrowser::updateSelection);
    }
    connect(m_bar, &ResultBar::moreMenuAboutToShow, this,
            [this](QMenu &menu) { resultTable().results().addSortMenu(menu); });
    connect(m_bar, &ResultBar::selectAllRequested, this, [this] {
        ResultTable &table = resultTable();
        table.setFocus(Qt::OtherFocusReason); // the focused Select All link is about to be hidden
        // Select All clears the selection if there is one row: selected, it would not mean "all results".
        table.results().rowCount() > 1 ? table.selectAll() : table.clearSelection();
    });
    connect(m_status, &QueryStatus::queryProposed, this, [this](const QueryText &text) {
        m_search->setQuery(text, true);
        m_search->focusEnd();
    });
    connect(m_status, &QueryStatus::columnWarningChanged, this, &KeyBrowser::updateResults);
    auto *const copier = new NameCopier(m_keys.index(), this);
    connect(copier, &NameCopier::statusMessageRequested, this, &KeyBrowser::noted);
    connect(m_bar, &ResultBar::requested, this, [this, copier](ResultAction action) {
        action == ResultAction::CopyNames ? copyNames(*copier) : emit resultsRequested(action);
    });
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
    m_bar->setScope(resultScope());
    m_bar->setVisible(isWide() || m_stack->currentIndex() == ResultsPage);
}

void KeyBrowser::refreshResults()
{
    m_matches->refresh();
    m_queryPage->table().refresh();
}

void KeyBrowser::selectAwaitedResults()
{
    const auto awaited = std::exchange(m_awaitedResults, {}); // selecting leads here again
    if (!awaited.second.isEmpty() && awaited.first == listedQuery() &&
        !resultTable().selectKeys(awaited.second))
        m_awaitedResults = awaited;
}

void KeyBrowser::updateSelection()
{
    if (!showsResults() || !resultTable().isAllSelected())
        m_allSelectedAt = 0;
    else if (m_allSelectedAt == 0 && allResults().refusal.isEmpty())
        m_allSelectedAt = shownRevision();
    selectAwaitedResults();
    m_bar->setScope(resultScope());
    const qint64 selected = hasSelectedResults() ? resultTable().selectedCount() : 0;
    if (std::exchange(m_selectedResults, selected) != selected)
        QMetaObject::invokeMethod(this, &KeyBrowser::selectionSettled, Qt::QueuedConnection);
}

ResultTable &KeyBrowser::resultTable() const
{
    return isWide() ? m_queryPage->table() : *m_matches;
}

bool KeyBrowser::showsResults() const
{
    return isWide() ? m_conditions->isSearchForTypedQuery() : m_stack->currentIndex() == ResultsPage;
}

bool KeyBrowser::hasSelectedResults() const
{
    return showsResults() && resultTable().hasDeliberateSelection();
}

SelectedKeys KeyBrowser::selectedResults() const
{
    SelectedKeys selected;
    selected.rows = resultTable().selectedCount();
    const QByteArrayList keys = selected.rows > ResultTable::maxSelected
                                    ? QByteArrayList()
                                    : resultTable().selectedKeys(selected.rows);
    if (keys.size() == 1)
        selected.only = {.kind = KeyTarget::Kind::Key, .bytes = keys.first()};
    for (const QByteArray &key : keys)
        selected.parts.push_back(BulkPart::key(key, m_keys.index().separator()));
    return selected;
}

/// Returns the keys that the result bar acts on: the selected rows. If no row or every row is selected, the
/// scope is all results, including those that are not listed. See also ResultScope::isAllSelected.
ResultScope KeyBrowser::resultScope() const
{
    ResultScope scope = allResults();
    const ResultTable &table = resultTable();
    const bool hasRows = table.selectedCount() > 0 || table.hasDeliberateSelection();
    if (!showsResults() || !hasRows)
        return scope;
    if (table.isAllSelected()) {
        scope.isAllSelected = true;
        if (scope.count == table.selectedCount() && scope.count < ResultTable::maxSelected)
            scope.selected = table.selectedKeys(ResultTable::maxSelected);
        else
            scope.revision = m_allSelectedAt;
        return scope;
    }
    // For text matches, act on the selected keys and drop the query. It need not match them: a search for a
    // DNS name also lists that name's record keys.
    if (!isWide())
        scope = {};
    scope.isSelection = true;
    scope.count = table.selectedCount();
    if (scope.count > ResultTable::maxSelected)
        scope.refusal =
            tr("Select at most %1 rows, or all of them.").arg(formatNumber(ResultTable::maxSelected));
    else if (scope.selected = table.selectedKeys(ResultTable::maxSelected); scope.selected.isEmpty())
        scope.refusal = tr("Only groups are selected. Expand them and select their keys.");
    return scope;
}

ResultScope KeyBrowser::allResults() const
{
    if (!m_search->isActive())
        return {};
    return isWide() ? conditionScope() : textScope();
}

ResultScope KeyBrowser::conditionScope() const
{
    ResultScope scope{.query = m_search->query().text()};
    if (m_search->query().mistake())
        scope.refusal = queryMistakeSentence(m_search->query());
    else if (!m_conditions->isSearchForTypedQuery() ||
             m_conditions->search().state() != QuerySearch::State::Complete)
        scope.refusal = tr("The search is not complete.");
    else
        scope.count = m_conditions->search().rowCount();
    return scope;
}

ResultScope KeyBrowser::textScope() const
{
    const QString unfinished = tr("The search is not complete.");
    const bool hasAll = m_found->fullSearch().state() == QuerySearch::State::Complete;
    ResultScope scope{.query = m_search->query().text()};
    scope.query.isLiteral = m_search->isCondition() || scope.query.isLiteral;
    if (m_found->source() == SearchResults::Source::Server) {
        scope = {.prefix = m_found->serverSearch().prefix(), .count = m_found->serverSearch().total()};
        if (m_found->isSearching() || !m_found->serverSearch().position().isValid() ||
            m_found->serverSearch().error())
            scope.refusal = unfinished;
    } else if (KeyMatcher(scope.query.pattern).fault()) {
        scope.refusal = tr("Invalid regular expression.");
    } else if (m_found->isSearching() || m_found->loadedKeySearch().gaveUp() ||
               (m_found->searchesValues() && !hasAll)) {
        scope.refusal = unfinished;
    } else if (hasAll) {
        scope.count = m_found->fullSearch().rowCount();
    } else if (m_keys.feed().isComplete()) {
        scope.count = m_found->loadedKeySearch().matches();
    } else {
        scope.hasUnloaded = true;
    }
    return scope;
}

void KeyBrowser::copyNames(NameCopier &copier)
{
    const ResultScope &scope = m_bar->scope();
    if (scope.isSelection)
        return copier.copy(scope.selected);
    const QuerySearch &all = isWide() ? m_conditions->search() : m_found->fullSearch();
    if (all.state() == QuerySearch::State::Complete)
        return copier.copy(namesFoundBy(all));
    const bool isServer = m_found->source() == SearchResults::Source::Server;
    if (isServer ? scope.count != m_found->rowCount() : scope.hasUnloaded)
        return emit noted(tr("Nothing was copied: some keys are not loaded. Export the results instead."));
    if (!isServer)
        return copier.copy({}, m_found->loadedKeySearch().matcher().pattern());
    QByteArrayList keys;
    for (int row = 0; row < m_found->rowCount(); ++row)
        keys.append(m_found->keyAt(row));
    copier.copy(keys);
}

} // namespace etcdscope
