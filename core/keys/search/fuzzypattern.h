// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/byterange.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <vector>

namespace etcdscope {

/// A pattern that matches keys with the given characters in the given order, with anything between them.
/// Blanks in the pattern are ignored. The cost is linear in the size of the key.
///
/// The score of a key depends on where the characters are. It is higher when they are side by side, at the
/// beginning of a segment or a word, or in the last segment. It is lower when other characters lie between
/// them. There may be many ways to find the characters in a key. Only two are tried: the one that ends first
/// and the one that begins last, each made as compact as possible. The better one counts.
class FuzzyPattern final
{
public:
    FuzzyPattern() = default;
    FuzzyPattern(QByteArrayView characters, bool matchCase);

    [[nodiscard]] bool isEmpty() const { return m_characters.empty(); }
    /// Higher is better; std::nullopt when the key does not match.
    [[nodiscard]] std::optional<int> score(QByteArrayView key) const;
    /// Returns where the characters are in the better way. Adjacent ones form a single range.
    [[nodiscard]] std::vector<ByteRange> marks(QByteArrayView key) const;

private:
    struct Character
    {
        char bytes[4] = {};
        char otherCase[4] = {};
        int size = 0;
        int otherSize = 0;

        /// The size in bytes of this character at offset `at` of the key; 0 when it is not there.
        [[nodiscard]] int sizeAt(QByteArrayView key, qsizetype at) const;
    };
    using Way = std::vector<ByteRange>;

    [[nodiscard]] bool findFirst(QByteArrayView key, size_t character, qsizetype from,
                                 ByteRange *found) const;
    [[nodiscard]] bool findLast(QByteArrayView key, size_t character, qsizetype until,
                                ByteRange *found) const;
    [[nodiscard]] std::optional<int> bestWay(QByteArrayView key) const;
    [[nodiscard]] int scoreOf(QByteArrayView key, const Way &way) const;

    std::vector<Character> m_characters;
    mutable Way m_way; // the better way for the last key
    mutable Way m_other;
};

} // namespace etcdscope
