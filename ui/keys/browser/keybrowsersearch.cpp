// SPDX-License-Identifier: Apache-2.0
// KeyBrowser: what the field and its keys do.
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/models/searchresults.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/layoutbuttons.h"
#include "ui/keys/browser/results/querypage.h"
#include "ui/keys/browser/results/resulttable.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/browser/search/exactrow.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/browser/search/searchnote.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/keys/tree/loadline.h"

#include <QEvent>
#include <QHeaderView>
#include <QKeyEvent>
#include <QStackedWidget>

#include <utility>

namespace etcdscope {

namespace {
constexpr int leastWidthForLayout = 1'100; // in pixels; a narrower window hides "Group by" and "Columns"

/// Whether the text is a pattern or a list of words, and so is not the name of one key.
bool describesKeys(const Query &query)
{
    const KeyPattern::Kind kind = query.text().pattern.kind;
    return kind == KeyPattern::Kind::Wildcard || kind == KeyPattern::Kind::Words;
}
} // namespace

void KeyBrowser::connectSearch()
{
    connect(m_search, &SearchBar::changed, this, &KeyBrowser::searchChanged);
    connect(m_search, &SearchBar::entered, this, &KeyBrowser::enter);
    connect(m_exact, &QAbstractButton::clicked, this, [this] {
        const QByteArray typed = m_search->typedKey().bytes;
        emit keyTyped(typed, m_keys.index().find(typed) || !folderNamed(typed));
    });
    connect(m_load, &LoadLine::needChanged, this, &KeyBrowser::updateHeads);
    connect(m_search, &SearchBar::listRequested, this, [this] {
        // The user moves from the search field into the list, so select a row. Other ways of focusing the
        // list select nothing, because a selection changes which keys the result bar acts on.
        if (showsResults())
            resultTable().ensureRowSelected();
        focusList();
    });
    connect(m_matches, &ResultTable::chosen, this, [this] { m_hasOpenedMatch = true; });
    connect(m_search, &SearchBar::left, this, &KeyBrowser::focusList);
}

void KeyBrowser::setShowsValues(bool showsValues)
{
    m_found->setShowsPreviews(showsValues);
}

bool KeyBrowser::isOnValueHit() const
{
    return m_stack->currentIndex() == ResultsPage && m_found->matchesByValue(m_matches->highlightedKey());
}

void KeyBrowser::leaveResults()
{
    if (m_search->stopReading())
        return;
    m_search->clear();
    focusList();
}

/// Shows or hides the rows below the search field, such as the search note and the loading progress.
void KeyBrowser::updateHeads()
{
    const bool isSearch = m_search->isActive();
    const LoadLine::Need need = m_load->need();
    m_search->note().setVisible(isSearch && !isWide());
    m_load->setVisible(!isSearch && need != LoadLine::Need::None);
    m_tree->header()->setVisible(need != LoadLine::Need::Passing && width() >= minColumnsWidth);
    const TypedKey typed = isSearch ? m_search->typedKey() : TypedKey();
    const bool isLoaded = m_keys.index().find(typed.bytes) || folderNamed(typed.bytes);
    const bool isNoName = describesKeys(m_search->query()) && m_found->rowCount() > 0 && !isLoaded;
    const bool isKeyName = !isNoName && typed.problem.isEmpty();
    m_exact->setVisible(isSearch && isKeyName && (isLoaded || !isWide()));
    if (m_exact->isHidden())
        return;
    const bool isFolder = !m_keys.index().find(typed.bytes) && folderNamed(typed.bytes);
    m_exact->present(printable(typed.bytes), isFolder, meansExactKey());
}

/// The prefix of the folder with this name, which may lack the separator at its end.
std::optional<QByteArray> KeyBrowser::folderNamed(const QByteArray &name) const
{
    const QByteArray prefix = directoryNamed(name, m_keys.index().separator());
    return m_keys.index().findDirectory(prefix) ? std::optional(prefix) : std::nullopt;
}

/// Whether a search text that matches no name should be opened as a key rather than searched in values.
bool KeyBrowser::looksLikeKey() const
{
    const KeyIndex &index = m_keys.index();
    const LiveFeed &feed = m_keys.feed();
    if (m_search->searchesValues() && feed.isComplete())
        return false;
    const QByteArray typed = m_search->typedKey().bytes;
    const qsizetype separator = typed.indexOf(index.separator());
    if (m_search->text().startsWith(QLatin1Char(index.separator())) || m_search->text().startsWith(u"\\x") ||
        (separator >= 0 && index.findDirectory(typed.first(separator + 1))))
        return true;
    const bool knowsTopLevel =
        feed.isComplete() || (feed.mode() == LoadMode::OnDemand && feed.state() == LiveFeed::State::Live &&
                              index.unlistedCount(rootDirectory) == 0);
    return !knowsTopLevel && !typed.contains(' ');
}

/// Whether Enter opens what was typed instead of the first match.
bool KeyBrowser::meansExactKey() const
{
    const QByteArray typed = m_search->typedKey().bytes;
    if (!m_search->isActive() || m_keys.index().find(typed) || folderNamed(typed))
        return true;
    if (m_search->query().kind() == Query::Kind::Condition || isWide()) // or a condition with a syntax error
        return false;
    if (describesKeys(m_search->query()) && m_found->hasMatches())
        return false;
    const bool namesKey = m_search->reading() == SearchReading::Kind::Pasted;
    const bool hasFoundNothing = !m_found->hasMatches() && !m_found->isSearching();
    return namesKey || (hasFoundNothing && looksLikeKey());
}

void KeyBrowser::enter(bool exactly)
{
    const TypedKey typed = m_search->typedKey();
    if (!exactly && m_search->isChoosingReading() && !m_keys.index().find(typed.bytes) &&
        !folderNamed(typed.bytes)) {
        m_entered = m_search->text(); // handle Enter later, once the text's interpretation is chosen
        return;
    }
    if (exactly || meansExactKey()) {
        m_entered.clear();
        if (typed.problem.isEmpty())
            emit keyTyped(typed.bytes, exactly);
        else
            m_search->showProblem(typed.problem);
    } else if (m_search->query().kind() == Query::Kind::Condition || isWide()) {
        m_entered.clear();
        if (m_queryPage->hasResults() && m_conditions->search().state() != QuerySearch::State::Stopped)
            emit m_search->listRequested();
        else
            m_conditions->run();
    } else if (m_found->hasMatches()) {
        m_entered.clear();
        focusList(); // leave the search field now, not only when the value has loaded
        m_matches->chooseCurrent();
    } else if (m_found->isSearching()) {
        m_entered = m_search->text(); // the first match opens as soon as it is found
    } else if (m_search->query().kind() == Query::Kind::Plain && !m_search->searchesValues()) {
        m_search->searchValuesToo();
    }
}

void KeyBrowser::searchChanged()
{
    updatePage();
    if (!m_entered.isEmpty() && !m_search->isChoosingReading() &&
        (m_found->hasMatches() || !m_found->isSearching())) {
        if (std::exchange(m_entered, {}) == m_search->text())
            enter(false);
    }
    if (m_stepAfter && !m_found->isSearching())
        m_matches->selectAdjacentKey(*std::exchange(m_stepAfter, std::nullopt),
                                     m_tree->currentTarget().bytes);
}

/// F3 and Shift+F3 step through the matches, even after a match was opened and the search has closed.
bool KeyBrowser::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent *>(event)->key() == Qt::Key_F3 &&
        (m_search->isActive() || m_hasOpenedMatch)) {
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
        step(!(event->modifiers() & Qt::ShiftModifier));
    else if (event->key() == Qt::Key_Escape && m_keys.feed().state() == LiveFeed::State::Loading)
        m_keys.feed().cancelReading(); // Escape also stops the loading from an empty search field
    else
        QWidget::keyPressEvent(event);
}

void KeyBrowser::step(bool forward)
{
    if (isWide()) {
        if (m_queryPage->hasResults())
            m_queryPage->table().selectAdjacentKey(forward);
    } else if (m_search->isActive()) {
        m_matches->selectAdjacentKey(forward);
    } else if (m_hasOpenedMatch && m_search->focusLastText()) {
        m_stepAfter = forward;
    }
}

} // namespace etcdscope
