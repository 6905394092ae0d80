// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/searchreading.h"
#include "core/query/querytext.h"

#include <deque>
#include <optional>
#include <vector>

namespace etcdscope {

class SearchResults;

/// Decides how the text in the search field is read. It goes through the readings (see readingsOf()) until
/// one has a match. That reading then stays until the text or a mode changes.
class ReadingChooser final
{
public:
    /// Starts again at the exact reading, unless nothing has changed.
    void setTyped(const QueryText &typed);
    /// Sets a reading that is not chosen again, such as a saved query or a former result of text(). Returns
    /// the text for the field. For one of the last searches, that is what the user had typed.
    [[nodiscard]] QueryText restore(const QueryText &reading);
    /// Moves on to the next reading if the search for this one has ended without a match. Returns whether it
    /// did, so that text() has to be searched.
    [[nodiscard]] bool advance(const SearchResults &results);

    /// The text as it is read now.
    [[nodiscard]] QueryText text() const { return m_choice.text(); }
    [[nodiscard]] SearchReading::Kind kind() const { return m_choice.readings.at(m_choice.index).kind; }
    [[nodiscard]] const QueryText &typed() const { return m_choice.typed; }
    [[nodiscard]] const std::optional<NamedKey> &pasted() const { return m_choice.pasted; }
    /// Whether another reading may still take the place of this one.
    [[nodiscard]] bool isOpen() const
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
    std::deque<Choice> m_history; // the last readings that were not the exact text, the newest first
    bool m_isSettled = false;
    bool m_isGiven = false; // by restore(), so a change of mode tries no other reading either
};

} // namespace etcdscope
