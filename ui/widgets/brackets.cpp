// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/brackets.h"

#include "core/values/jsonline.h"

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

} // namespace etcdscope
