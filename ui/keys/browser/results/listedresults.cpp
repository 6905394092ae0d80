// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/listedresults.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/query/keybatches.h"
#include "core/models/searchresults.h"
#include "ui/keys/browser/results/namecopier.h"
#include "ui/keys/browser/results/querypage.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/text/format.h"
#include "ui/text/query/querysentences.h"

#include <QStackedWidget>

#include <algorithm>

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

ListedResults::ListedResults(const Parts &parts, QObject *parent)
    : QObject(parent)
    , m_parts(parts)
{
    for (const ResultTable *const list : {&parts.matches, &parts.queryPage.table()}) {
        // A result opens only when the user moves to it, not when the rows change under the selection.
        connect(list, &ResultTable::selectionMovedByUser, this, [this, list] {
            if (list != &table() || !currentTarget().isKey())
                return;
            emit movedToKey();
            if (hasSelection()) // make the panel show the selection instead of this one key
                QMetaObject::invokeMethod(this, &ListedResults::selectionSettled, Qt::QueuedConnection);
        });
        connect(list, &ResultTable::selectionOrRowsChanged, this, &ListedResults::updateSelection);
    }
    connect(&parts.bar, &ResultBar::moreMenuAboutToShow, this,
            [this](QMenu &menu) { table().results().addSortMenu(menu); });
    connect(&parts.bar, &ResultBar::selectAllRequested, this, [this] {
        ResultTable &list = table();
        list.setFocus(Qt::OtherFocusReason); // the focused Select All link is about to be hidden
        // Select All clears the selection if there is one row: selected, it would not mean "all results".
        list.results().rowCount() > 1 ? list.selectAll() : list.clearSelection();
    });
    auto *const copier = new NameCopier(m_parts.keys.index(), this);
    connect(copier, &NameCopier::statusMessageRequested, this, &ListedResults::statusMessageRequested);
    connect(&parts.bar, &ResultBar::requested, this, [this, copier](ResultAction action) {
        action == ResultAction::CopyNames ? copyNames(*copier) : emit actionRequested(action);
    });
}

bool ListedResults::showsCondition() const
{
    return m_parts.stack.currentWidget() == &m_parts.queryPage;
}

bool ListedResults::showsMatches() const
{
    return m_parts.stack.currentWidget() == &m_parts.matches;
}

bool ListedResults::isShown() const
{
    return showsCondition() ? m_parts.conditions.isSearchForTypedQuery() : showsMatches();
}

ResultTable &ListedResults::table() const
{
    return showsCondition() ? m_parts.queryPage.table() : m_parts.matches;
}

QueryText ListedResults::query() const
{
    return m_parts.search.isActive() && !m_parts.search.isAddress() ? m_parts.search.query().text()
                                                                    : QueryText();
}

qint64 ListedResults::shownRevision() const
{
    if (!m_parts.keys.store().features().changes)
        return 0;
    const qint64 ofIndex =
        std::max(m_parts.keys.feed().position().value, m_parts.keys.index().newestChange().modRevision);
    if (!isShown())
        return ofIndex;
    return std::max({ofIndex, m_parts.conditions.search().position().value,
                     m_parts.found.fullSearch().position().value,
                     m_parts.found.serverSearch().position().value});
}

void ListedResults::updateBar()
{
    m_parts.bar.setScope(resultScope());
    m_parts.bar.setVisible(showsCondition() || showsMatches());
}

void ListedResults::refresh()
{
    m_parts.matches.refresh();
    m_parts.queryPage.table().refresh();
}

// --- the selection ---

KeyTarget ListedResults::currentTarget() const
{
    const QByteArray key = isShown() ? table().highlightedKey() : QByteArray();
    if (key.isEmpty())
        return {};
    const bool isGone = m_parts.keys.feed().isComplete() && !indexedItem(m_parts.keys.index(), key);
    return {.kind = KeyTarget::Kind::Key, .bytes = key, .isGoing = isGone};
}

bool ListedResults::hasSelection() const
{
    return isShown() && table().hasDeliberateSelection();
}

SelectedKeys ListedResults::selection() const
{
    SelectedKeys selected;
    selected.rows = table().selectedCount();
    const QByteArrayList keys =
        selected.rows > ResultTable::maxSelected ? QByteArrayList() : table().selectedKeys(selected.rows);
    if (keys.size() == 1)
        selected.only = {.kind = KeyTarget::Kind::Key, .bytes = keys.first()};
    for (const QByteArray &key : keys)
        selected.parts.push_back(BulkPart::key(key, m_parts.keys.index().separator()));
    return selected;
}

QList<KeyTarget> ListedResults::selectedRows(int maxRows) const
{
    QList<KeyTarget> rows;
    const QByteArrayList keys = table().selectedKeys(maxRows);
    for (const QByteArray &key : keys)
        rows.append({.kind = KeyTarget::Kind::Key, .bytes = key});
    return rows;
}

void ListedResults::selectOnly(const KeyTarget &item)
{
    // A hidden list of results keeps its current row, so that Back can return to it.
    if (ResultTable &list = table(); list.isVisible()) {
        if (const int row = item.isKey() ? list.results().rowOf({item.bytes}) : -1; row >= 0)
            list.selectionModel()->setCurrentIndex(
                list.model()->index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        else
            list.clearSelection();
    }
}

void ListedResults::selectWhenListed(const QList<KeyTarget> &rows)
{
    m_awaited = {query(), {}};
    for (const KeyTarget &row : rows)
        m_awaited.second += row.bytes;
    selectAwaited();
}

void ListedResults::selectAwaited()
{
    const auto awaited = std::exchange(m_awaited, {}); // selecting leads here again
    if (!awaited.second.isEmpty() && awaited.first == query() && !table().selectKeys(awaited.second))
        m_awaited = awaited;
}

void ListedResults::updateSelection()
{
    if (!isShown() || !table().isAllSelected())
        m_allSelectedAt = 0;
    else if (m_allSelectedAt == 0 && allResults().refusal.isEmpty())
        m_allSelectedAt = shownRevision();
    selectAwaited();
    m_parts.bar.setScope(resultScope());
    const qint64 selected = hasSelection() ? table().selectedCount() : 0;
    if (std::exchange(m_selectedCount, selected) != selected)
        QMetaObject::invokeMethod(this, &ListedResults::selectionSettled, Qt::QueuedConnection);
}

// --- what the actions of the bar mean ---

/// Returns the keys that the result bar acts on: the selected rows. If no row or every row is selected, the
/// scope is all results, including those that are not listed. See also ResultScope::isAllSelected.
ResultScope ListedResults::resultScope() const
{
    ResultScope scope = allResults();
    const ResultTable &list = table();
    const bool hasRows = list.selectedCount() > 0 || list.hasDeliberateSelection();
    if (!isShown() || !hasRows)
        return scope;
    if (list.isAllSelected()) {
        scope.isAllSelected = true;
        if (scope.count == list.selectedCount() && scope.count < ResultTable::maxSelected)
            scope.selected = list.selectedKeys(ResultTable::maxSelected);
        else
            scope.revision = m_allSelectedAt;
        return scope;
    }
    // For text matches, act on the selected keys and drop the query. It need not match them: a search for a
    // DNS name also lists that name's record keys.
    if (!showsCondition())
        scope = {};
    scope.isSelection = true;
    scope.count = list.selectedCount();
    if (scope.count > ResultTable::maxSelected)
        scope.refusal =
            tr("Select at most %1 rows, or all of them.").arg(formatNumber(ResultTable::maxSelected));
    else if (scope.selected = list.selectedKeys(ResultTable::maxSelected); scope.selected.isEmpty())
        scope.refusal = tr("Only groups are selected. Expand them and select their keys.");
    return scope;
}

ResultScope ListedResults::allResults() const
{
    if (!m_parts.search.isActive())
        return {};
    return showsCondition() ? conditionScope() : textScope();
}

ResultScope ListedResults::conditionScope() const
{
    ResultScope scope{.query = m_parts.search.query().text()};
    if (m_parts.search.query().mistake())
        scope.refusal = queryMistakeSentence(m_parts.search.query());
    else if (!m_parts.conditions.isSearchForTypedQuery() ||
             m_parts.conditions.search().state() != QuerySearch::State::Complete)
        scope.refusal = tr("The search is not complete.");
    else
        scope.count = m_parts.conditions.search().rowCount();
    return scope;
}

ResultScope ListedResults::textScope() const
{
    const QString unfinished = tr("The search is not complete.");
    const bool hasAll = m_parts.found.fullSearch().state() == QuerySearch::State::Complete;
    ResultScope scope{.query = m_parts.search.query().text()};
    scope.query.isLiteral = m_parts.search.isCondition() || scope.query.isLiteral;
    if (m_parts.found.source() == SearchResults::Source::Server) {
        scope = {.prefix = m_parts.found.serverSearch().prefix(),
                 .count = m_parts.found.serverSearch().total()};
        if (m_parts.found.isSearching() || !m_parts.found.serverSearch().position().isValid() ||
            m_parts.found.serverSearch().error())
            scope.refusal = unfinished;
    } else if (KeyMatcher(scope.query.pattern).fault()) {
        scope.refusal = tr("Invalid regular expression.");
    } else if (m_parts.found.isSearching() || m_parts.found.loadedKeySearch().gaveUp() ||
               (m_parts.found.searchesValues() && !hasAll)) {
        scope.refusal = unfinished;
    } else if (hasAll) {
        scope.count = m_parts.found.fullSearch().rowCount();
    } else if (m_parts.keys.feed().isComplete()) {
        scope.count = m_parts.found.loadedKeySearch().matches();
    } else {
        scope.hasUnloaded = true;
    }
    return scope;
}

void ListedResults::copyNames(NameCopier &copier)
{
    const ResultScope &scope = m_parts.bar.scope();
    if (scope.isSelection)
        return copier.copy(scope.selected);
    const QuerySearch &all = showsCondition() ? m_parts.conditions.search() : m_parts.found.fullSearch();
    if (all.state() == QuerySearch::State::Complete)
        return copier.copy(namesFoundBy(all));
    const bool isServer = m_parts.found.source() == SearchResults::Source::Server;
    if (isServer ? scope.count != m_parts.found.rowCount() : scope.hasUnloaded)
        return emit statusMessageRequested(
            tr("Nothing was copied: some keys are not loaded. Export the results instead."));
    if (!isServer)
        return copier.copy({}, m_parts.found.loadedKeySearch().matcher().pattern());
    QByteArrayList keys;
    for (int row = 0; row < m_parts.found.rowCount(); ++row)
        keys.append(m_parts.found.keyAt(row));
    copier.copy(keys);
}

} // namespace etcdscope
