// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayList>

#include <array>
#include <vector>

namespace etcdscope {

/// Pairs of words that count as equal on the sides 0 and 1 of a comparison, such as `stg` and `prod`. Each
/// word belongs to one side. Case matters. A word matches only without a letter or digit next to it: `prod`
/// matches in `db_prod`, but not in `product`.
class WordPairs final
{
public:
    using Pair = std::array<QByteArray, 2>; ///< the word of side 0, and the word of side 1

    /// An occurrence of a word in a text. It is valid until the pairs change.
    struct Match
    {
        qsizetype at = 0;
        const Pair *pair = nullptr;
        size_t side = 0; ///< the side that the word belongs to

        [[nodiscard]] const QByteArray &text() const { return (*pair)[side]; }
    };

    /// Returns false if a word is empty or is known already.
    [[nodiscard]] bool add(const QByteArray &ofSide0, const QByteArray &ofSide1);
    void swapSides();
    [[nodiscard]] bool isEmpty() const { return m_pairs.empty(); }
    [[nodiscard]] const std::vector<Pair> &all() const { return m_pairs; }

    [[nodiscard]] std::vector<Match> find(const QByteArray &text) const;
    [[nodiscard]] QByteArray translated(const QByteArray &text, size_t toSide) const;
    /// Replaces both words of each pair with one token: "stg" and "prod" each become "stg↔prod".
    [[nodiscard]] QByteArray withNeutralWords(const QByteArray &text) const;
    /// Whether the texts are equal, except where texts[0] has a pair's first word and texts[1] its second.
    [[nodiscard]] bool areEqualExceptForPairedWords(const std::array<QByteArray, 2> &texts) const;
    [[nodiscard]] bool hasOnlyOwnWords(size_t side, const QByteArray &text) const;
    /// Returns a word of `texts[from]` whose translation is doubtful, because that text has both words of the
    /// pair (`stg` and `prod`), or the other side's text has the same word. Empty if there is none.
    [[nodiscard]] QByteArray ambiguousWord(const std::array<QByteArray, 2> &texts, size_t from) const;

private:
    template<class Spell>
    [[nodiscard]] QByteArray withReplacedWords(const QByteArray &text, Spell spell) const;

    std::vector<Pair> m_pairs;
};

/// Whether the byte belongs to a letter or a digit.
[[nodiscard]] bool isWordByte(char byte);

} // namespace etcdscope
