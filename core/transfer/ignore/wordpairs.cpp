// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/wordpairs.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace etcdscope {

bool isWordByte(char byte)
{
    return uchar(byte) >= 0x80 || std::isalnum(uchar(byte)) != 0;
}

bool WordPairs::add(const QByteArray &ofSide0, const QByteArray &ofSide1)
{
    const auto isTaken = [&](const Pair &pair) {
        return std::ranges::count(pair, ofSide0) + std::ranges::count(pair, ofSide1) > 0;
    };
    if (ofSide0.isEmpty() || ofSide1.isEmpty() || ofSide0 == ofSide1 || std::ranges::any_of(m_pairs, isTaken))
        return false;
    m_pairs.push_back({ofSide0, ofSide1});
    return true;
}

void WordPairs::swapSides()
{
    for (Pair &pair : m_pairs)
        pair[0].swap(pair[1]);
}

std::vector<WordPairs::Match> WordPairs::find(const QByteArray &text) const
{
    std::vector<Match> matches;
    for (qsizetype at = 0; at < text.size() && !isEmpty(); ++at) {
        const bool followsEscape =
            at > 1 && text[at - 2] == '\\' && QByteArrayView("nrt").contains(text[at - 1]);
        if (at > 0 && isWordByte(text[at - 1]) && !followsEscape)
            continue;
        Match longest;
        for (const Pair &pair : m_pairs) {
            for (const Match match : {Match{at, &pair, 0}, Match{at, &pair, 1}}) {
                const qsizetype end = at + match.text().size();
                const bool isWholeWord = QByteArrayView(text).sliced(at).startsWith(match.text()) &&
                                         (end == text.size() || !isWordByte(text[end]));
                if (isWholeWord && (!longest.pair || longest.text().size() < match.text().size()))
                    longest = match;
            }
        }
        if (longest.pair) {
            matches.push_back(longest);
            at += longest.text().size() - 1;
        }
    }
    return matches;
}

template<class Spell> QByteArray WordPairs::withReplacedWords(const QByteArray &text, Spell spell) const
{
    QByteArray result;
    qsizetype done = 0;
    for (const Match &match : find(text)) {
        result += text.sliced(done, match.at - done) + spell(match);
        done = match.at + match.text().size();
    }
    return result + text.sliced(done);
}

QByteArray WordPairs::translated(const QByteArray &text, size_t toSide) const
{
    return withReplacedWords(text, [toSide](const Match &match) { return (*match.pair)[toSide]; });
}

QByteArray WordPairs::withNeutralWords(const QByteArray &text) const
{
    return withReplacedWords(
        text, [](const Match &match) -> QByteArray { return (*match.pair)[0] + "↔" + (*match.pair)[1]; });
}

bool WordPairs::areEqualExceptForPairedWords(const std::array<QByteArray, 2> &texts) const
{
    const auto fit = [](const Match &one, const Match &other) {
        return one.side == other.side || one.side == 0;
    };
    return withNeutralWords(texts[0]) == withNeutralWords(texts[1]) &&
           std::ranges::equal(find(texts[0]), find(texts[1]), fit);
}

bool WordPairs::hasOnlyOwnWords(size_t side, const QByteArray &text) const
{
    return std::ranges::all_of(find(text), [side](const Match &match) { return match.side == side; });
}

QByteArray WordPairs::ambiguousWord(const std::array<QByteArray, 2> &texts, size_t from) const
{
    std::set<const Pair *> misplaced;
    for (const size_t side : {0, 1}) {
        for (const Match &match : find(texts[side])) {
            if (match.side != side)
                misplaced.insert(match.pair);
        }
    }
    for (const Match &match : find(texts[from])) {
        if (match.side != 1 - from && misplaced.contains(match.pair))
            return match.text();
    }
    return {};
}

} // namespace etcdscope
