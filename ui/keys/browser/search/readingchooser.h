// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "core/keys/search/searchreading.h"

#include <deque>
#include <optional>
#include <vector>

namespace etcdscope {

class SearchResults;

/// Chooses how to interpret the search text: literally, trimmed, as a wildcard pattern or as words (see
/// readingsOf()). The first reading with a match is kept until the text or a search option changes.
///
/// Searching the values only adds results: the names choose the reading, as they do without values. A value
/// chooses it only if no reading matches a name.
class ReadingChooser final
{
public:
    /// Starts again by searching for the text literally, unless `typed` is unchanged or only adds the values.
    void setTyped(const QueryText &typed);
    /// Sets a query that needs no interpretation, such as a saved query or an earlier text(). Returns the
    /// text for the search field. If the query comes from a recent search, that is what the user typed then.
    [[nodiscard]] QueryText restoreQuery(const QueryText &reading);
    /// Switches to the next interpretation of the text if the search for this one has ended without a match.
    /// Returns whether text() has to be searched again: after such a switch, or when isChoosingByName() ends.
    [[nodiscard]] bool tryNextReading(const SearchResults &results);

    /// The query for the current interpretation of the typed text.
    [[nodiscard]] QueryText text() const { return m_choice.text(); }
    [[nodiscard]] SearchReading::Kind kind() const { return m_choice.readings.at(m_choice.index).kind; }
    [[nodiscard]] const QueryText &typed() const { return m_choice.typed; }
    [[nodiscard]] const std::optional<NamedKey> &pastedKey() const { return m_choice.pasted; }
    /// Whether the values must not be searched yet, because the names are choosing the reading.
    [[nodiscard]] bool isChoosingByName() const
    {
        return !m_isSettled && m_choice.index < m_choice.nameReadings;
    }
    [[nodiscard]] bool canTryNextReading() const
    {
        return !m_isSettled && m_choice.index + 1 < m_choice.readings.size();
    }

private:
    struct Choice
    {
        QueryText typed = {};
        std::optional<NamedKey> pasted = {};
        std::vector<SearchReading> readings = {SearchReading()};
        size_t index = 0;
        size_t nameReadings = 0; // so many of the first readings are chosen only by a matching name

        [[nodiscard]] QueryText text() const;
    };

    void addToHistory();

    Choice m_choice;
    std::deque<Choice> m_history; // recent non-literal interpretations, newest first, for restoreQuery()
    bool m_isSettled = false;
    bool m_isGiven = false; // restoreQuery() set this text, so it is not reinterpreted when an option changes
};

} // namespace etcdscope
