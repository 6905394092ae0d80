// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/searchreading.h"
#include "core/query/querytext.h"

#include <deque>
#include <optional>
#include <vector>

namespace etcdscope {

class SearchResults;

/// Chooses how to interpret the search text: literally, trimmed, as a wildcard pattern or as words (see
/// readingsOf()). The first reading with a match is kept until the text or a search option changes.
class ReadingChooser final
{
public:
    /// Starts again by searching for the text literally, unless `typed` is unchanged.
    void setTyped(const QueryText &typed);
    /// Sets a query that needs no interpretation, such as a saved query or an earlier text(). Returns the
    /// text for the search field. If the query comes from a recent search, that is what the user typed then.
    [[nodiscard]] QueryText restoreQuery(const QueryText &reading);
    /// Switches to the next interpretation of the text if the search for this one has ended without a match.
    /// Returns whether it did, so that text() has to be searched.
    [[nodiscard]] bool tryNextReading(const SearchResults &results);

    /// The query for the current interpretation of the typed text.
    [[nodiscard]] QueryText text() const { return m_choice.text(); }
    [[nodiscard]] SearchReading::Kind kind() const { return m_choice.readings.at(m_choice.index).kind; }
    [[nodiscard]] const QueryText &typed() const { return m_choice.typed; }
    [[nodiscard]] const std::optional<NamedKey> &pastedKey() const { return m_choice.pasted; }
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

        [[nodiscard]] QueryText text() const;
    };

    Choice m_choice;
    std::deque<Choice> m_history; // recent non-literal interpretations, newest first, for restoreQuery()
    bool m_isSettled = false;
    bool m_isGiven = false; // restoreQuery() set this text, so it is not reinterpreted when an option changes
};

} // namespace etcdscope
