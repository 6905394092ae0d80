// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <unordered_map>

namespace etcdscope {

struct JsonCharacter;

/// Which characters the writer of a JSON text has escaped, and in which case it wrote hex digits. A character
/// that the text does not have is written like most of its kind: non-ASCII, or one of `<>&`. Without an
/// example, it is not escaped.
class EscapeStyle final
{
public:
    explicit EscapeStyle(QByteArrayView json);

    /// Returns the bytes that take the place of `stored`, a part of the JSON, if it was edited to `edited`.
    /// Characters that stay keep their spelling, and new ones follow the style. An escape that was typed is
    /// kept. `beginsInString` says whether `stored` begins between quotation marks.
    [[nodiscard]] QByteArray respelled(QByteArrayView stored, QByteArrayView edited,
                                       bool beginsInString = false) const;

private:
    [[nodiscard]] QByteArray spell(const JsonCharacter &character) const;

    std::unordered_map<char32_t, qsizetype> m_votes; // by character and by kind; above 0 = mostly escaped
    qsizetype m_upperCaseVotes = 0;
    bool m_hasShortSlash = false;
};

} // namespace etcdscope
