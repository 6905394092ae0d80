// SPDX-License-Identifier: Apache-2.0
#include "core/keys/search/textfilter.h"

#include <algorithm>

namespace etcdscope {

TextFilter::TextFilter(const KeyPattern &pattern)
    : m_pattern(pattern)
{
    if (pattern.kind == KeyPattern::Kind::Words) {
        for (const QString &word : pattern.words())
            m_parts.emplace_back(KeyPattern{.text = word, .matchCase = pattern.matchCase});
    } else if (!pattern.text.trimmed().isEmpty()) {
        m_parts.emplace_back(pattern);
    }
}

bool TextFilter::matches(QByteArrayView text) const
{
    return std::ranges::all_of(
        m_parts, [text](const KeyMatcher &part) { return part.match(text) == KeyMatcher::Answer::Yes; });
}

bool TextFilter::matchesRow(const QByteArrayList &texts) const
{
    return std::ranges::all_of(m_parts, [&texts](const KeyMatcher &part) {
        return std::ranges::any_of(
            texts, [&part](const QByteArray &text) { return part.match(text) == KeyMatcher::Answer::Yes; });
    });
}

} // namespace etcdscope
