// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/search/readingchooser.h"

#include "core/connections/profiles/pastedkey.h"
#include "core/keys/query/query.h"
#include "core/models/searchresults.h"

#include <algorithm>

namespace etcdscope {

QueryText ReadingChooser::Choice::text() const
{
    QueryText read = typed;
    read.pattern = readings.at(index).pattern;
    read.isLiteral |= readings.at(index).kind != SearchReading::Kind::Exact || pasted;
    read.inValues &= !pasted;
    return read;
}

void ReadingChooser::setTyped(const QueryText &typed)
{
    if (typed == m_choice.typed)
        return;
    QueryText widened = m_choice.typed;
    widened.inValues = true;
    if (m_isSettled && typed == widened) {
        m_choice.typed = typed;
        return addToHistory();
    }
    m_isGiven = m_isGiven && typed.pattern.text == m_choice.typed.pattern.text;
    m_isSettled = false;
    m_choice = {.typed = typed, .readings = {{.pattern = typed.pattern}}};
    if (m_isGiven || typed.pattern.kind != KeyPattern::Kind::Substring)
        return;
    m_choice.pasted = readPastedKey(typed.pattern.text);
    const Query query(typed);
    // Text like `a or b` is not also searched as separate words. The status line offers it as a condition.
    if (m_choice.pasted || (query.kind() == Query::Kind::Plain && query.asSeparateWords().isEmpty()))
        m_choice.readings = readingsOf(typed.pattern, m_choice.pasted);
    if (const std::vector<SearchReading> again = m_choice.readings;
        m_choice.text().inValues && again.size() > 1) {
        m_choice.nameReadings = again.size();
        m_choice.readings.insert(m_choice.readings.end(), again.begin(), again.end());
    }
}

QueryText ReadingChooser::restoreQuery(const QueryText &reading)
{
    const auto former = std::ranges::find(m_history, reading, &Choice::text);
    m_isGiven = former == m_history.end();
    m_isSettled = true;
    m_choice = m_isGiven ? Choice{.typed = reading, .readings = {{.pattern = reading.pattern}}} : *former;
    return m_choice.typed;
}

bool ReadingChooser::tryNextReading(const SearchResults &results)
{
    if (!canTryNextReading() || results.isSearching() || results.source() == SearchResults::Source::Server)
        return false;
    const bool wasChoosingByName = isChoosingByName();
    m_isSettled = results.hasMatches();
    if (m_isSettled)
        return wasChoosingByName;
    if (results.searchesValues() && results.fullSearch().state() != QuerySearch::State::Complete)
        return false;
    ++m_choice.index;
    addToHistory();
    return true;
}

void ReadingChooser::addToHistory()
{
    constexpr size_t maxHistory = 500; // a keystroke adds an entry for each reading that it tries
    m_history.push_front(m_choice);
    if (m_history.size() > maxHistory)
        m_history.pop_back();
}

} // namespace etcdscope
