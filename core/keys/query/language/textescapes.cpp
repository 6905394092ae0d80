// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/textescapes.h"

#include "core/values/content/json/jsonescapes.h"

#include <QChar>
#include <QString>

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <utility>

namespace etcdscope {

namespace {

struct TextEscape
{
    size_t size = 0; ///< the escape's length in the text; 0 = not a valid escape
    std::string meaning = {};
};

/// Returns 0 unless all of `digits` are a number.
char32_t codePointOfDigits(std::string_view digits, int base)
{
    quint32 number = 0;
    const char *const end = digits.data() + digits.size();
    return std::from_chars(digits.data(), end, number, base).ptr == end ? number : 0;
}

TextEscape escapeOfCodePoint(size_t size, char32_t codePoint)
{
    if (codePoint == 0 || codePoint > QChar::LastValidCodePoint || QChar::isSurrogate(codePoint))
        return {};
    return {size, QString::fromUcs4(&codePoint, 1).toStdString()};
}

TextEscape readBackslashEscape(std::string_view text)
{
    if (text.starts_with("\\\n") || text.starts_with("\\\r\n"))
        return {std::min(text.find_first_not_of(" \t", text.find('\n') + 1), text.size())};
    if (text.starts_with("\\U") && text.size() >= 10)
        return escapeOfCodePoint(10, codePointOfDigits(text.substr(2, 8), 16));
    if (text.starts_with("\\u")) {
        const JsonCharacter escape = JsonCharacter::read(text, 0);
        return escapeOfCodePoint(size_t(escape.spelling.size()), escape.codePoint);
    }
    constexpr std::string_view signs = "\\:=#!\"'/ ";
    const bool isSign = text.size() > 1 && signs.find(text[1]) != std::string_view::npos;
    return isSign ? TextEscape{2, {text[1]}} : TextEscape();
}

TextEscape readXmlEscape(std::string_view text)
{
    constexpr std::array<std::pair<std::string_view, char>, 5> entities{
        {{"&amp;", '&'}, {"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&apos;", '\''}}};
    for (const auto &[entity, meaning] : entities) {
        if (text.starts_with(entity))
            return {entity.size(), {meaning}};
    }
    const size_t end = text.starts_with("&#") ? text.substr(0, 12).find(';') : std::string_view::npos;
    if (end == std::string_view::npos)
        return {};
    const std::string_view number = text.substr(2, end - 2);
    return escapeOfCodePoint(end + 1, number.starts_with('x') ? codePointOfDigits(number.substr(1), 16)
                                                              : codePointOfDigits(number, 10));
}

} // namespace

std::optional<QByteArray> resolveEscapes(std::string_view text)
{
    QByteArray resolved;
    size_t done = 0;
    size_t backslash = text.find('\\');
    size_t ampersand = text.find('&');
    for (size_t at = std::min(backslash, ampersand); at < text.size(); at = std::min(backslash, ampersand)) {
        const TextEscape escape =
            at == backslash ? readBackslashEscape(text.substr(at)) : readXmlEscape(text.substr(at));
        if (escape.size > 0) {
            resolved.append(text.data() + done, qsizetype(at - done));
            resolved.append(escape.meaning.data(), qsizetype(escape.meaning.size()));
            done = at + escape.size;
        }
        // Search again only for the character just handled. The other one cannot be inside this escape.
        (at == backslash ? backslash : ampersand) = text.find(text[at], std::max(done, at + 1));
    }
    if (done == 0)
        return std::nullopt;
    return resolved.append(text.data() + done, qsizetype(text.size() - done));
}

} // namespace etcdscope
