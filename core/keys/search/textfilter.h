// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/search/keymatcher.h"

#include <QByteArrayList>
#include <QByteArrayView>

#include <vector>

namespace etcdscope {

/// Decides which rows of a list a filter shows. A row may have several texts, such as its cells. A substring
/// or pattern must match within one text. In a search for words, each word may match a different text.
///
/// Use each object on one thread at a time.
class TextFilter final
{
public:
    TextFilter() = default;
    explicit TextFilter(const KeyPattern &pattern);

    [[nodiscard]] const KeyPattern &pattern() const { return m_pattern; }
    /// Whether the pattern is blank, so that every row matches.
    [[nodiscard]] bool isEmpty() const { return m_parts.empty(); }
    [[nodiscard]] bool matches(QByteArrayView text) const;
    [[nodiscard]] bool matchesRow(const QByteArrayList &texts) const;

private:
    KeyPattern m_pattern;
    std::vector<KeyMatcher> m_parts; // all have to match
};

} // namespace etcdscope
