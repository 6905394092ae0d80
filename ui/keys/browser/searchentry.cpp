// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/searchentry.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/models/searchresults.h"
#include "ui/keys/browser/results/querypage.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/browser/search/exactrow.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/tree/keytreeview.h"

#include <utility>

namespace etcdscope {

namespace {

/// Whether the text is a pattern or a list of words, and so is not the name of one key.
bool describesKeys(const Query &query)
{
    const KeyPattern::Kind kind = query.text().pattern.kind;
    return kind == KeyPattern::Kind::Wildcard || kind == KeyPattern::Kind::Words;
}

} // namespace

SearchEntry::SearchEntry(const Parts &parts, QObject *parent)
    : QObject(parent)
    , m_parts(parts)
{
    connect(&parts.search, &SearchBar::entered, this, &SearchEntry::enter);
    connect(&parts.exact, &QAbstractButton::clicked, this, [this] {
        const QByteArray typed = m_parts.search.typedKey().bytes;
        emit keyTyped(typed, m_parts.keys.index().find(typed) || !folderNamed(typed));
    });
    connect(&parts.matches, &ResultTable::chosen, this, [this] { m_hasOpenedMatch = true; });
}

void SearchEntry::updateExactRow()
{
    const bool isSearch = m_parts.search.isActive();
    const TypedKey typed = isSearch ? m_parts.search.typedKey() : TypedKey();
    const bool isLoaded = m_parts.keys.index().find(typed.bytes) || folderNamed(typed.bytes);
    const bool isNoName = describesKeys(m_parts.search.query()) && m_parts.found.rowCount() > 0 && !isLoaded;
    const bool isKeyName = !isNoName && typed.problem.isEmpty();
    m_parts.exact.setVisible(isSearch && isKeyName && (isLoaded || !m_showsCondition));
    if (m_parts.exact.isHidden())
        return;
    const bool isFolder = !m_parts.keys.index().find(typed.bytes) && folderNamed(typed.bytes);
    m_parts.exact.present(printable(typed.bytes), isFolder, meansExactKey());
}

/// The prefix of the folder with this name, which may lack the separator at its end.
std::optional<QByteArray> SearchEntry::folderNamed(const QByteArray &name) const
{
    const QByteArray prefix = directoryNamed(name, m_parts.keys.index().separator());
    return m_parts.keys.index().findDirectory(prefix) ? std::optional(prefix) : std::nullopt;
}

/// Whether a search text that matches no name should be opened as a key rather than searched in values.
bool SearchEntry::looksLikeKey() const
{
    const KeyIndex &index = m_parts.keys.index();
    const LiveFeed &feed = m_parts.keys.feed();
    if (m_parts.search.searchesValues() && feed.isComplete())
        return false;
    const QByteArray typed = m_parts.search.typedKey().bytes;
    const qsizetype separator = typed.indexOf(index.separator());
    if (m_parts.search.text().startsWith(QLatin1Char(index.separator())) ||
        m_parts.search.text().startsWith(u"\\x") ||
        (separator >= 0 && index.findDirectory(typed.first(separator + 1))))
        return true;
    const bool knowsTopLevel =
        feed.isComplete() || (feed.mode() == LoadMode::OnDemand && feed.state() == LiveFeed::State::Live &&
                              index.unlistedCount(rootDirectory) == 0);
    return !knowsTopLevel && !typed.contains(' ');
}

/// Whether Enter opens what was typed instead of the first match.
bool SearchEntry::meansExactKey() const
{
    const QByteArray typed = m_parts.search.typedKey().bytes;
    if (!m_parts.search.isActive() || m_parts.keys.index().find(typed) || folderNamed(typed))
        return true;
    if (m_parts.search.query().kind() == Query::Kind::Condition ||
        m_showsCondition) // or a condition with a syntax error
        return false;
    if (describesKeys(m_parts.search.query()) && m_parts.found.hasMatches())
        return false;
    const bool namesKey = m_parts.search.reading() == SearchReading::Kind::Pasted;
    const bool hasFoundNothing = !m_parts.found.hasMatches() && !m_parts.found.isSearching();
    return namesKey || (hasFoundNothing && looksLikeKey());
}

void SearchEntry::enter(bool exactly)
{
    const TypedKey typed = m_parts.search.typedKey();
    if (!exactly && m_parts.search.isChoosingReading() && !m_parts.keys.index().find(typed.bytes) &&
        !folderNamed(typed.bytes)) {
        m_entered = m_parts.search.text(); // handle Enter later, once the text's interpretation is chosen
        return;
    }
    if (exactly || meansExactKey()) {
        m_entered.clear();
        if (typed.problem.isEmpty())
            emit keyTyped(typed.bytes, exactly);
        else
            m_parts.search.showProblem(typed.problem);
    } else if (m_parts.search.query().kind() == Query::Kind::Condition || m_showsCondition) {
        m_entered.clear();
        if (m_parts.queryPage.hasResults() &&
            m_parts.conditions.search().state() != QuerySearch::State::Stopped)
            emit m_parts.search.listRequested();
        else
            m_parts.conditions.run();
    } else if (m_parts.found.hasMatches()) {
        m_entered.clear();
        emit listFocusRequested(); // leave the search field now, not only when the value has loaded
        m_parts.matches.chooseCurrent();
    } else if (m_parts.found.isSearching()) {
        m_entered = m_parts.search.text(); // the first match opens as soon as it is found
    } else if (m_parts.search.query().kind() == Query::Kind::Plain && !m_parts.search.searchesValues()) {
        m_parts.search.searchValuesToo();
    }
}

void SearchEntry::resume()
{
    if (!m_entered.isEmpty() && !m_parts.search.isChoosingReading() &&
        (m_parts.found.hasMatches() || !m_parts.found.isSearching())) {
        if (std::exchange(m_entered, {}) == m_parts.search.text())
            enter(false);
    }
    if (m_stepAfter && !m_parts.found.isSearching())
        m_parts.matches.selectAdjacentKey(*std::exchange(m_stepAfter, std::nullopt),
                                          m_parts.tree.currentTarget().bytes);
}

bool SearchEntry::canStep() const
{
    return m_parts.search.isActive() || m_hasOpenedMatch;
}

void SearchEntry::step(bool forward)
{
    if (m_showsCondition) {
        if (m_parts.queryPage.hasResults())
            m_parts.queryPage.table().selectAdjacentKey(forward);
    } else if (m_parts.search.isActive()) {
        m_parts.matches.selectAdjacentKey(forward);
    } else if (m_hasOpenedMatch && m_parts.search.focusLastText()) {
        m_stepAfter = forward;
    }
}

} // namespace etcdscope
