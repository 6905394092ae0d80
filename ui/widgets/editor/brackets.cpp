// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/brackets.h"

#include "core/values/content/json/jsonline.h"

#include <QStringView>
#include <QTextBlock>

#include <algorithm>
#include <vector>

namespace etcdscope {

namespace {

struct Bracket
{
    int position;
    int step; ///< 1 opens, -1 closes
};

std::vector<Bracket> bracketsOf(const QTextBlock &block)
{
    std::vector<Bracket> brackets;
    const QString text = block.text();
    for (const JsonToken &token : jsonTokensOfLine(text)) {
        if (const qsizetype which = QStringView(u"{[(}])").indexOf(text[token.offset]); which >= 0)
            brackets.push_back({block.position() + int(token.offset), which < 3 ? 1 : -1});
    }
    return brackets;
}

} // namespace

QList<int> matchingBrackets(const QTextCursor &cursor)
{
    const std::vector<Bracket> near = bracketsOf(cursor.block());
    auto start = std::ranges::find(near, cursor.position(), &Bracket::position);
    if (start == near.end())
        start = std::ranges::find(near, cursor.position() - 1, &Bracket::position);
    if (start == near.end())
        return {};
    int depth = 0;
    for (QTextBlock block = cursor.block();
         block.isValid() && std::abs(block.position() - start->position) < 50'000;
         block = start->step > 0 ? block.next() : block.previous()) {
        std::vector<Bracket> brackets = bracketsOf(block);
        if (start->step < 0)
            std::ranges::reverse(brackets);
        for (const Bracket &bracket : brackets) {
            if ((bracket.position - start->position) * start->step >= 0 && (depth += bracket.step) == 0)
                return {start->position, bracket.position};
        }
    }
    return {};
}

std::optional<BracketPair> bracketsAround(QStringView raw, const std::vector<int> &softStarts, int position)
{
    const bool isAtBracket = position < raw.size() && (openingBrackets.contains(raw[position]) ||
                                                       closingBrackets.contains(raw[position]));
    const int firstClose = isAtBracket ? position : position - 1;
    std::vector<int> open;
    bool isInString = false;
    bool isEscaped = false;
    for (int at = 0; at < raw.size(); ++at) {
        const char16_t c = raw[at].unicode();
        if (c == QChar::ParagraphSeparator) {
            if (!std::ranges::binary_search(softStarts, at + 1))
                isInString = isEscaped = false;
        } else if (isInString) {
            isInString = isEscaped || c != u'"';
            isEscaped = !isEscaped && c == u'\\';
        } else if (c == u'"') {
            isInString = true;
        } else if (c == u'{' || c == u'[' || c == u'(') {
            open.push_back(at);
        } else if ((c == u'}' || c == u']' || c == u')') && !open.empty() &&
                   raw[open.back()] == openingBrackets[closingBrackets.indexOf(c)]) {
            if (open.back() <= position && at >= firstClose)
                return BracketPair{open.back(), at};
            open.pop_back();
        }
    }
    const auto after = std::ranges::upper_bound(open, position);
    return after == open.begin() ? std::nullopt : std::optional(BracketPair{.open = *(after - 1)});
}

} // namespace etcdscope
