// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/escapestyle.h"

#include "core/values/content/compare/linematch.h"
#include "core/values/content/json/jsonescapes.h"

#include <QChar>

#include <array>
#include <vector>

namespace etcdscope {

namespace {

/// Returns where `m_votes` counts the escapes for `c`: under `c` itself, then under ever wider groups.
std::array<char32_t, 3> voteKeysOf(char32_t c)
{
    enum : char32_t { Markup = JsonCharacter::invalid + 1, BasicPlane, OtherPlanes, NonAscii };
    if (c == '<' || c == '>' || c == '&')
        return {c, Markup, Markup};
    // Go escapes U+2028, U+2029 and U+FFFD but no other non-ASCII, so these say nothing about the others.
    if (c < 0x7f || c == 0x2028 || c == 0x2029 || c == 0xfffd)
        return {c, c, c < 0x7f ? c : char32_t(NonAscii)};
    return {c, c > 0xffff ? OtherPlanes : BasicPlane, NonAscii};
}

/// Calls `visit` for each character. Quotes and all characters outside strings get the code point `invalid`.
template<class Visit> void forEachJsonCharacter(QByteArrayView json, bool isInString, const Visit &visit)
{
    for (qsizetype at = 0; at < json.size();) {
        JsonCharacter character = JsonCharacter::read(json, at);
        if (json[at] == '"' || !isInString)
            character.codePoint = JsonCharacter::invalid;
        isInString = isInString != (json[at] == '"');
        at += character.spelling.size();
        visit(character);
    }
}

/// Prepares a JSON text for a character diff with matchLines(), which gets each character as one line.
struct ComparedCharacters
{
    ComparedCharacters(QByteArrayView json, bool beginsInString)
    {
        forEachJsonCharacter(json, beginsInString, [this](const JsonCharacter &character) {
            characters.push_back(character);
            spans.append({codePoints.size(), sizeof(char32_t)});
            codePoints.append(reinterpret_cast<const char *>(&character.codePoint), sizeof(char32_t));
        });
    }

    std::vector<JsonCharacter> characters;
    QByteArray codePoints;
    QList<LineSpan> spans;
};

} // namespace

EscapeStyle::EscapeStyle(QByteArrayView json)
{
    if (!json.contains('\\'))
        return;
    forEachJsonCharacter(json, false, [this](const JsonCharacter &character) {
        const QByteArrayView spelling = character.spelling;
        const bool isHex = spelling.startsWith("\\u");
        const bool isShortSlash = spelling.startsWith("\\/");
        m_hasShortSlash = m_hasShortSlash || isShortSlash;
        for (const char digit : isHex ? spelling : QByteArrayView())
            m_upperCaseVotes += int(digit >= 'A' && digit <= 'F') - int(digit >= 'a' && digit <= 'f');
        if (character.codePoint == JsonCharacter::invalid || QChar::isSurrogate(character.codePoint))
            return;
        const std::array<char32_t, 3> keys = voteKeysOf(character.codePoint);
        for (size_t i = 0; i < (keys[0] == keys[1] ? 1 : keys.size()); ++i)
            m_votes[keys[i]] += isHex || isShortSlash ? 1 : -1;
    });
}

QByteArray EscapeStyle::spellInStyle(const JsonCharacter &character) const
{
    qsizetype votes = 0;
    for (const char32_t key : voteKeysOf(character.codePoint)) {
        if (const auto found = m_votes.find(key); votes == 0 && found != m_votes.end())
            votes = found->second;
    }
    if (votes <= 0 || character.codePoint == JsonCharacter::invalid)
        return character.spelling.toByteArray();
    if (character.codePoint == '/' && m_hasShortSlash)
        return "\\/";
    QByteArray escapes;
    for (const char16_t unit : QChar::fromUcs4(character.codePoint)) {
        const QByteArray digits = QByteArray::number(uint(unit), 16).rightJustified(4, '0');
        escapes += "\\u" + (m_upperCaseVotes > 0 ? digits.toUpper() : digits);
    }
    return escapes;
}

QByteArray EscapeStyle::withStoredEscapeStyle(QByteArrayView stored, QByteArrayView edited,
                                              bool beginsInString) const
{
    if (m_votes.empty() || edited.isEmpty())
        return edited.toByteArray();
    const ComparedCharacters before(stored, beginsInString);
    const ComparedCharacters after(edited, beginsInString);
    std::vector<QByteArrayView> kept(after.characters.size());
    const LineMatch match = matchLines(before.codePoints, before.spans, after.codePoints, after.spans);
    for (const LineRun &run : match.runs) {
        for (qsizetype i = 0; i < run.count; ++i)
            kept[run.right + i] = before.characters[run.left + i].spelling;
    }
    QByteArray result;
    for (size_t i = 0; i < kept.size(); ++i) {
        const JsonCharacter &character = after.characters[i];
        const bool isTypedEscape = character.isOptionalEscape() ||
                                   (character.spelling.startsWith("\\u") && !kept[i].startsWith("\\u"));
        if (character.codePoint == JsonCharacter::invalid || isTypedEscape)
            result.append(character.spelling);
        else
            result.append(kept[i].isEmpty() ? spellInStyle(character) : kept[i].toByteArray());
    }
    return result;
}

} // namespace etcdscope
