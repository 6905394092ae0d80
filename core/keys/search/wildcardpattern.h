// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/byterange.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <string>
#include <vector>

namespace etcdscope {

/// A pattern for a whole key. `*` stands for any text, also across separators, and `?` for one character. A
/// byte that is not UTF-8 counts as a character. The rest is in printable form, so `\x2a` is a real star.
///
/// A match never goes back to an earlier star, so its time is linear in the length of the key.
class WildcardPattern final
{
public:
    WildcardPattern() = default;
    WildcardPattern(const QString &text, bool matchCase);

    /// `marks`, unless null, gets the bytes that the text between the stars has matched.
    [[nodiscard]] bool matches(QByteArrayView key, std::vector<ByteRange> *marks = nullptr) const;

    [[nodiscard]] static bool hasWildcards(const QString &text);
    /// Returns the pattern that matches only these bytes.
    [[nodiscard]] static QString escaped(QByteArrayView bytes);
    [[nodiscard]] static QByteArray literalPrefix(const QString &text);
    /// A regular expression that finds the pattern anywhere within one line of a text.
    [[nodiscard]] static QString lineExpression(const QString &text);

private:
    std::vector<std::u32string> m_pieces; // the parts of the pattern between its stars
    bool m_matchCase = false;
    bool m_isAscii = true;
    bool m_hasQuestionMark = false;
};

} // namespace etcdscope
