// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <unordered_map>

namespace etcdscope {

struct JsonCharacter;

/// Learns from a JSON text which characters its writer escapes, and whether hex digits are upper case. A
/// character that is not in the text follows the majority of its group: non-ASCII, or `<>&`. Without any
/// example, it is not escaped.
class EscapeStyle final
{
public:
    explicit EscapeStyle(QByteArrayView json);

    /// Returns `edited`, the new form of the JSON fragment `stored`, with escapes in this style. Unchanged
    /// characters keep their stored spelling, and escapes that the user typed stay. `beginsInString` says
    /// whether the fragment begins inside a string.
    [[nodiscard]] QByteArray withStoredEscapeStyle(QByteArrayView stored, QByteArrayView edited,
                                                   bool beginsInString = false) const;

private:
    [[nodiscard]] QByteArray spellInStyle(const JsonCharacter &character) const;

    std::unordered_map<char32_t, qsizetype> m_votes; // escaped minus unescaped uses, per character or group
    qsizetype m_upperCaseVotes = 0;
    bool m_hasShortSlash = false;
};

} // namespace etcdscope
