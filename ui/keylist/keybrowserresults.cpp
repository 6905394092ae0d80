// SPDX-License-Identifier: Apache-2.0
// KeyBrowser: the results of a search as a whole.
#include "core/edit/keyspace.h"
#include "core/models/searchresults.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/results/layoutbuttons.h"
#include "ui/keylist/results/namecopier.h"
#include "ui/keylist/results/querypage.h"
#include "ui/keylist/results/querystatus.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keylist/results/resulttable.h"
#include "ui/keylist/search/conditionsearch.h"
#include "ui/keylist/search/searchbar.h"
#include "ui/text/format.h"
#include "ui/text/query/querysentences.h"

#include <QStackedWidget>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// One more than can be copied is enough to be refused.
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
    const ResultTable *const table = &m_queryPage->table();
    connect(table, &ResultTable::chosen, this, &KeyBrowser::keyActivated);
    connect(table, &ResultTable::left, this, &KeyBrowser::leaveResults);
    connect(table, &ResultTable::leftUp, m_search, &SearchBar::focusEnd);
    connect(table, &ResultTable::menuRequested, this, &KeyBrowser::menuRequested);
    connect(table, &ResultTable::placeChanged, this, [this] {
        const bool hadSeveral = std::exchange(m_hasSeveralResults, hasSelectedResults());
        m_bar->setScope(resultScope());
        if (hadSeveral != m_hasSeveralResults)
            emit selectionSettled();
    });
    connect(m_queryPage, &QueryPage::currentKeyChanged, this, [this] {
        m_awaited.clear();
        emit targetChanged(currentTarget());
    });
    connect(m_status, &QueryStatus::queryProposed, this, [this](const QueryText &text) {
        m_search->setQuery(text, true);
        m_search->focusEnd();
    });
    connect(m_status, &QueryStatus::outdated, this, &KeyBrowser::updateResults);
    auto *const copier = new NameCopier(m_keys.index(), this);
    connect(copier, &NameCopier::noted, this, &KeyBrowser::noted);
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
    return m_conditions->isCurrent();
}

/// What could be text too shows its matches as text, if it has any, until it is run.
bool KeyBrowser::showsCondition() const
{
    const bool hasTextMatches = m_found->rowCount() > 0 || m_values->rowCount() > 0;
    return m_search->isCondition() &&
           (m_conditions->isCurrent() || !m_search->query().couldBeText() || !hasTextMatches);
}

void KeyBrowser::updateResults()
{
    if (m_search->isCondition())
        m_status->showCondition(
            m_found->isSearching() || !m_search->query().couldBeText() ? 0 : m_found->search().matches(),
            !isWide());
    else // its hints are about the text as it was typed
        m_status->showText(m_search->exactQuery(), *m_values, m_found->rowCount());
    if (isWide())
        m_queryPage->follow();
    m_layoutButtons->setVisible(isWide());
    m_layoutButtons->setEnabled(m_conditions->isCurrent());
    if (m_listButtons)
        m_listButtons->setVisible(!isWide());
    m_bar->setScope(resultScope());
    m_bar->setVisible(isWide() || m_stack->currentIndex() == ResultsPage);
}

bool KeyBrowser::hasSelectedResults() const
{
    return isWide() && m_conditions->isCurrent() && m_queryPage->table().hasDeliberateSelection();
}

SelectedKeys KeyBrowser::selectedResults() const
{
    SelectedKeys selected;
    selected.rows = m_queryPage->table().selectedCount();
    const QByteArrayList keys = selected.rows > ResultTable::maxSelected
                                    ? QByteArrayList()
                                    : m_queryPage->table().selectedKeys(selected.rows);
    if (keys.size() == 1)
        selected.only = {.kind = KeyTarget::Kind::Key, .bytes = keys.first()};
    for (const QByteArray &key : keys)
        selected.parts.push_back(BulkPart::key(key, m_keys.index().separator()));
    return selected;
}

ResultScope KeyBrowser::resultScope() const
{
    if (!m_search->isActive())
        return {};
    const QString unfinished = tr("The search is not complete.");
    ResultScope scope{.query = m_search->query().text()};
    if (isWide()) {
        const ResultTable &table = m_queryPage->table();
        if (m_search->query().mistake())
            scope.refusal = queryMistakeSentence(m_search->query());
        else if (!m_conditions->isCurrent() || m_conditions->search().state() != QuerySearch::State::Complete)
            scope.refusal = unfinished;
        else
            scope.count = m_conditions->search().rowCount();
        scope.isSelection = hasSelectedResults() && !table.isAllSelected();
        if (scope.isSelection)
            scope.count = table.selectedCount();
        if (scope.isSelection && scope.count > ResultTable::maxSelected)
            scope.refusal =
                tr("Select at most %1 rows, or all of them.").arg(formatNumber(ResultTable::maxSelected));
        else if (scope.isSelection && scope.count == 0)
            scope.refusal = tr("Only groups are selected. Expand them and select their keys.");
        else if (scope.isSelection)
            scope.selected = table.selectedKeys(ResultTable::maxSelected);
        return scope;
    }
    scope.query.isLiteral = m_search->isCondition() || scope.query.isLiteral;
    const bool hasValues = m_search->searchesValues();
    if (m_found->source() == SearchResults::Source::Server) {
        scope = {.prefix = m_found->server().prefix(), .count = m_found->server().total()};
        if (m_found->isSearching() || !m_found->server().position().isValid() || m_found->server().error())
            scope.refusal = unfinished;
    } else if (KeyMatcher(scope.query.pattern).fault()) {
        scope.refusal = tr("Invalid regular expression.");
    } else if (m_found->isSearching() || m_found->search().gaveUp() ||
               (hasValues && m_values->state() != QuerySearch::State::Complete)) {
        scope.refusal = unfinished;
    } else if (!m_keys.feed().isComplete()) {
        scope.hasUnloaded = true;
    } else if (const qint64 names = m_found->search().matches();
               !hasValues || names == 0 || m_values->rowCount() == 0) {
        scope.count = names + m_values->rowCount(); // otherwise a key may be in both
    }
    return scope;
}

void KeyBrowser::copyNames(NameCopier &copier)
{
    const ResultScope &scope = m_bar->scope();
    if (isWide())
        return copier.copy(scope.isSelection ? scope.selected : namesFoundBy(m_conditions->search()));
    const bool isServer = m_found->source() == SearchResults::Source::Server;
    if (isServer ? scope.count != m_found->rowCount() : scope.hasUnloaded)
        return emit noted(tr("Nothing was copied: some keys are not loaded. Export the results instead."));
    if (!isServer)
        return copier.copy(namesFoundBy(*m_values), scope.query.pattern);
    QByteArrayList keys;
    for (int row = 0; row < m_found->rowCount(); ++row)
        keys.append(m_found->keyAt(row));
    copier.copy(keys);
}

} // namespace etcdscope
