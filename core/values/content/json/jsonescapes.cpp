// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/json/jsonescapes.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/values/content/json/jsonscanner.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string_view>

namespace etcdscope {

namespace {

std::optional<char16_t> escapedUnitAt(QByteArrayView text, qsizetype at)
{
    if (text.size() - at < 6 || text[at] != '\\' || text[at + 1] != 'u')
        return std::nullopt;
    const char *const digits = text.data() + at + 2;
    ushort unit = 0;
    return std::from_chars(digits, digits + 4, unit, 16).ptr == digits + 4 ? std::optional<char16_t>(unit)
                                                                           : std::nullopt;
}

/// Returns the offset of the next escape that JSON does not require, or the size of the text.
qsizetype nextOptionalEscape(QByteArrayView text, qsizetype from)
{
    for (qsizetype at = text.indexOf('\\', from); at >= 0;) {
        const JsonCharacter escape = JsonCharacter::read(text, at);
        if (escape.isOptionalEscape())
            return at;
        at = text.indexOf('\\', at + escape.spelling.size());
    }
    return text.size();
}

} // namespace

JsonCharacter JsonCharacter::read(QByteArrayView text, qsizetype at)
{
    const QByteArrayView rest = text.sliced(at);
    if (rest[0] != '\\') {
        char32_t character = 0;
        const int length = utf8Length(rest, 0, &character);
        return {length > 0 ? character : invalid, rest.first(std::max(length, 1))};
    }
    if (const std::optional<char16_t> unit = escapedUnitAt(rest, 0)) {
        const char16_t low = QChar::isHighSurrogate(*unit) ? escapedUnitAt(rest, 6).value_or(0) : u'\0';
        return QChar::isLowSurrogate(low) ? JsonCharacter{QChar::surrogateToUcs4(*unit, low), rest.first(12)}
                                          : JsonCharacter{*unit, rest.first(6)};
    }
    const size_t simple = std::string_view("\"\\/bfnrt").find(rest.size() > 1 ? rest[1] : '\0');
    return {simple == std::string_view::npos ? invalid : U"\"\\/\b\f\n\r\t"[simple],
            rest.first(std::min<qsizetype>(rest.size(), 2))};
}

bool JsonCharacter::isOptionalEscape() const
{
    const bool isValidEscape = spelling[0] == '\\' && codePoint != invalid;
    return isValidEscape && codePoint != '"' && codePoint != '\\' &&
           codePoint != QChar::ObjectReplacementCharacter && hasVisibleGlyph(codePoint);
}

bool hasOptionalEscapes(QByteArrayView text)
{
    return nextOptionalEscape(text, 0) < text.size();
}

bool isEscapedJson(QByteArrayView text)
{
    return text.contains('\\') && !checkJson(QByteArray::fromRawData(text.data(), text.size()));
}

UnescapedJson::UnescapedJson(const QByteArray &stored)
{
    qsizetype done = 0;
    for (qsizetype at = 0; (at = nextOptionalEscape(stored, done)) < stored.size();) {
        const JsonCharacter escape = JsonCharacter::read(stored, at);
        m_text.append(QByteArrayView(stored).sliced(done, at - done));
        m_text.append(QStringView(QChar::fromUcs4(escape.codePoint)).toUtf8());
        done = at + escape.spelling.size();
        m_places.push_back({done, m_text.size()});
    }
    m_text.append(done == 0 ? stored : stored.sliced(done));
}

qsizetype UnescapedJson::toStored(qsizetype offset) const
{
    const Place &before = *(std::ranges::upper_bound(m_places, offset, {}, &Place::unescaped) - 1);
    return before.stored + offset - before.unescaped;
}

qsizetype UnescapedJson::fromStored(qsizetype offset) const
{
    const auto next = std::ranges::upper_bound(m_places, offset, {}, &Place::stored);
    const Place &before = *(next - 1);
    return std::min(before.unescaped + offset - before.stored,
                    next == m_places.end() ? m_text.size() : next->unescaped);
}

QByteArray readableJson(const QByteArray &text)
{
    return hasOptionalEscapes(text) && isEscapedJson(text) ? UnescapedJson(text).text() : text;
}

} // namespace etcdscope
