// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayList>

#include <array>
#include <vector>

namespace etcdscope {

/// Words that stand for each other on the sides 0 and 1 of a comparison, such as `stg` and `prod`. Each word
/// belongs to one side. Case matters. A word has no letter or digit next to it, so `db_prod` has the word
/// `prod`, and `product` has not.
class WordPairs final
{
public:
    using Pair = std::array<QByteArray, 2>; ///< by side

    /// A word in a text. It is valid until the pairs change.
    struct Match
    {
        qsizetype at = 0;
        const Pair *pair = nullptr;
        size_t side = 0; ///< to which the word belongs

        [[nodiscard]] const QByteArray &text() const { return (*pair)[side]; }
    };

    /// Returns false if a word is empty or is known already.
    [[nodiscard]] bool add(const QByteArray &ofSide0, const QByteArray &ofSide1);
    void swapSides();
    [[nodiscard]] bool isEmpty() const { return m_pairs.empty(); }
    [[nodiscard]] const std::vector<Pair> &all() const { return m_pairs; }

    [[nodiscard]] std::vector<Match> find(const QByteArray &text) const;
    [[nodiscard]] QByteArray translated(const QByteArray &text, size_t toSide) const;
    /// Has "stg↔prod" in place of both words.
    [[nodiscard]] QByteArray neutral(const QByteArray &text) const;
    /// Whether the texts are equal, except where each has its own side's word.
    [[nodiscard]] bool areAlike(const std::array<QByteArray, 2> &texts) const;
    [[nodiscard]] bool hasOnlyOwnWords(size_t side, const QByteArray &text) const;
    /// Returns a word of the text of `from` that may be meant as it stands, because that text has both words
    /// or the other text has the same one. Empty if there is none.
    [[nodiscard]] QByteArray ambiguousWord(const std::array<QByteArray, 2> &texts, size_t from) const;

private:
    template<class Spell> [[nodiscard]] QByteArray respelled(const QByteArray &text, Spell spell) const;

    std::vector<Pair> m_pairs;
};

/// Whether the byte belongs to a letter or a digit.
[[nodiscard]] bool isWordByte(char byte);

} // namespace etcdscope
