// SPDX-License-Identifier: Apache-2.0
#include "core/keys/search/wildcardpattern.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/keys/index/decodedkey.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr char32_t anyCharacter = 0xffff'ffff;
// A byte that is not UTF-8 maps to this plus its value, so that the byte 0xff is not the letter ÿ.
constexpr char32_t firstRawByte = 0x11'0000;

char32_t foldedAscii(char32_t character)
{
    return character - U'A' < 26 ? character + (U'a' - U'A') : character;
}

/// Decodes `key` to code points. `offsets` receives each character's byte offset, and then the key's size.
std::u32string charactersOf(QByteArrayView key, bool matchCase, std::vector<qsizetype> &offsets)
{
    QString text;
    std::vector<qsizetype> bytes;
    decodeKey(key, &text, &bytes);
    std::u32string characters;
    for (qsizetype at = 0; at < text.size(); ++at) {
        offsets.push_back(bytes[size_t(at)]);
        char32_t character = text[at].unicode();
        if (text[at].isHighSurrogate()) {
            character = QChar::surrogateToUcs4(text[at], text[at + 1]);
            ++at;
        } else if (character >= 0x80 && bytes[size_t(at) + 1] == offsets.back() + 1) {
            character += firstRawByte;
        }
        // Do not case-fold a letter such as the Kelvin sign to ASCII, as the byte-wise match would not.
        if (!matchCase && character < firstRawByte &&
            (character < 0x80 || QChar::toCaseFolded(character) >= 0x80))
            character = QChar::toCaseFolded(character);
        characters += character;
    }
    offsets.push_back(key.size());
    return characters;
}

/// Matches the pieces between a pattern's stars. The first piece must be at the start of the text, and the
/// last at its end. Each other piece matches as early as possible, which leaves the most text for the rest.
template<class CharacterAt>
bool matchPieces(const std::vector<std::u32string> &pieces, qsizetype size, CharacterAt characterAt,
                 std::vector<ByteRange> *found)
{
    const auto standsAt = [&characterAt](const std::u32string &piece, qsizetype at) {
        for (const char32_t wanted : piece) {
            if (wanted != characterAt(at++) && wanted != anyCharacter)
                return false;
        }
        return true;
    };
    const qsizetype lastBegin = size - std::ssize(pieces.back());
    if (lastBegin < 0 || !standsAt(pieces.back(), lastBegin))
        return false;
    qsizetype at = 0;
    for (size_t i = 0; i + 1 < pieces.size(); ++i) {
        const qsizetype length = std::ssize(pieces[i]);
        const qsizetype latest = std::min(i == 0 ? 0 : size, lastBegin - length);
        while (at <= latest && !standsAt(pieces[i], at))
            ++at;
        if (at > latest)
            return false;
        if (found && length > 0)
            found->push_back({at, at + length});
        at += length;
    }
    if (found && lastBegin < size)
        found->push_back({lastBegin, size});
    return pieces.size() > 1 || lastBegin == 0;
}

} // namespace

WildcardPattern::WildcardPattern(const QString &text, bool matchCase)
    : m_matchCase(matchCase)
    , m_isAscii(isAsciiText(fromPrintable(text)))
    , m_hasQuestionMark(text.contains(u'?'))
{
    for (const QString &piece : text.split(u'*')) {
        std::u32string characters;
        for (const QString &literal : piece.split(u'?')) {
            std::vector<qsizetype> offsets;
            characters += charactersOf(fromPrintable(literal), matchCase, offsets) + anyCharacter;
        }
        characters.pop_back();
        m_pieces.push_back(characters);
    }
}

bool WildcardPattern::matches(QByteArrayView key, std::vector<ByteRange> *marks) const
{
    if (m_pieces.empty())
        return false;
    if (m_isAscii && (!m_hasQuestionMark || isAsciiText(key))) {
        const auto byteAt = [this, key](qsizetype at) {
            const char32_t byte = uchar(key[at]);
            return m_matchCase ? byte : foldedAscii(byte);
        };
        return matchPieces(m_pieces, key.size(), byteAt, marks);
    }
    std::vector<qsizetype> offsets;
    const std::u32string characters = charactersOf(key, m_matchCase, offsets);
    std::vector<ByteRange> found;
    const auto characterAt = [&characters](qsizetype at) { return characters[size_t(at)]; };
    if (!matchPieces(m_pieces, std::ssize(characters), characterAt, marks ? &found : nullptr))
        return false;
    for (const ByteRange &range : found)
        marks->push_back({offsets[size_t(range.begin)], offsets[size_t(range.end)]});
    return true;
}

bool WildcardPattern::hasWildcards(const QString &text)
{
    return text.contains(u'*') || text.contains(u'?');
}

QString WildcardPattern::escaped(QByteArrayView bytes)
{
    return printable(bytes).replace(u'*', QLatin1String("\\x2a")).replace(u'?', QLatin1String("\\x3f"));
}

QByteArray WildcardPattern::literalPrefix(const QString &text)
{
    return fromPrintable(text.section(u'*', 0, 0).section(u'?', 0, 0));
}

QString WildcardPattern::lineExpression(const QString &text)
{
    QString expression;
    for (const QString &piece : text.split(u'*', Qt::SkipEmptyParts)) {
        QStringList literals = piece.split(u'?');
        for (QString &literal : literals)
            literal = QRegularExpression::escape(QString::fromUtf8(fromPrintable(literal)));
        const QString joined = literals.join(QLatin1String("[^\\n]"));
        // The atomic group (?>…) matches each piece as early as possible and never backtracks.
        expression += expression.isEmpty() ? joined : QStringLiteral("(?>[^\\n]*?%1)").arg(joined);
    }
    return expression.isEmpty() ? QStringLiteral("^") : expression;
}

} // namespace etcdscope
