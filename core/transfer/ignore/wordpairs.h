// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayList>

#include <array>
#include <vector>

namespace etcdscope {

/// Words that stand for each other on the sides 0 and 1 of a comparison, such as `stg` and `prod`. Case
/// matters. A word has no letter or digit next to it, so `db_prod` has the word `prod`, and `product` has
/// not.
class WordPairs final
{
public:
    /// The words may come in either order. Returns false if one is empty or is known already.
    [[nodiscard]] bool add(const QByteArray &one, const QByteArray &other);
    [[nodiscard]] bool isEmpty() const { return m_pairs.empty(); }
    /// Takes note of a name or a value of this side. A pair is in use once each side has more of another one
    /// of its words. Until then, its words are ambiguous.
    void learn(size_t side, const QByteArray &text);
    /// The pairs of which learn() has seen neither word, each as `stg=prod`.
    [[nodiscard]] QByteArrayList unseenPairs() const;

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
    static constexpr size_t noSide = 2;

    struct Pair
    {
        std::array<QByteArray, 2> words;
        std::array<qint64, 2> lead = {}; ///< by side: how much more often it has the first word
        bool isSeen = false;
    };
    struct Match
    {
        qsizetype at = 0;
        const Pair *pair = nullptr;
        size_t word = 0;

        [[nodiscard]] const QByteArray &text() const { return pair->words[word]; }
        [[nodiscard]] size_t side() const;
    };

    [[nodiscard]] std::vector<Match> find(const QByteArray &text) const;
    template<class Spell> [[nodiscard]] QByteArray respelled(const QByteArray &text, Spell spell) const;

    std::vector<Pair> m_pairs;
};

/// Whether the byte belongs to a letter or a digit.
[[nodiscard]] bool isWordByte(char byte);

} // namespace etcdscope
