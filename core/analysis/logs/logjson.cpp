// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logjson.h"

#include "core/analysis/logs/logscan.h"
#include "core/base/utf8.h"

#include <QChar>

namespace etcdscope::logscan {
namespace {

/// Removes a JSON number, literal, array or object from the front of `text`, and returns it.
std::optional<std::string_view> takeUnquotedValue(std::string_view &text)
{
    std::string_view rest = text;
    for (size_t depth = 0; !rest.empty();) {
        const char c = rest.front();
        if (c == '"') {
            if (!takeQuoted(rest))
                break;
            continue;
        }
        const bool isDelimiter = c == ',' || c == '}' || c == ']' || c == ' ';
        if (depth == 0 && isDelimiter) {
            const std::string_view value = text.substr(0, text.size() - rest.size());
            text = rest;
            return value;
        }
        if (c == '[' || c == '{')
            ++depth;
        else if (c == ']' || c == '}')
            --depth;
        rest.remove_prefix(1);
    }
    return std::nullopt;
}

char32_t takeEscapeDigits(std::string_view &text, size_t maxDigits, int base)
{
    std::string_view digits = text.substr(0, maxDigits);
    const size_t size = digits.size();
    const char32_t code = takeNumber<quint32>(digits, base).value_or(QChar::ReplacementCharacter);
    text.remove_prefix(size - digits.size());
    return code;
}

/// Decodes one escape sequence into `bytes`. `text` starts right after the backslash, and is not empty.
void takeEscape(std::string_view &text, std::string &bytes)
{
    const char c = text.front();
    if (c >= '0' && c <= '7') {
        bytes += char(takeEscapeDigits(text, 3, 8));
        return;
    }
    text.remove_prefix(1);
    if (!isLetter(c)) {
        bytes += c;
    } else if (c == 'x') {
        bytes += char(takeEscapeDigits(text, 2, 16));
    } else if (c == 'u' || c == 'U') {
        char32_t code = takeEscapeDigits(text, c == 'u' ? 4 : 8, 16);
        if (QChar::isHighSurrogate(code) && take(text, "\\u"))
            code = QChar::surrogateToUcs4(char16_t(code), char16_t(takeEscapeDigits(text, 4, 16)));
        const bool isValid = code <= QChar::LastValidCodePoint && !QChar::isSurrogate(code);
        appendUtf8(bytes, isValid ? code : char32_t(QChar::ReplacementCharacter));
    } else {
        const size_t control = std::string_view("abtnvfr").find(c);
        bytes += control == std::string_view::npos ? c : char('\a' + control);
    }
}

} // namespace

JsonMembers::JsonMembers(std::string_view object)
    : m_rest(object)
{
    if (!take(m_rest, "{"))
        m_rest = {};
}

bool JsonMembers::next()
{
    takeSpaces(m_rest);
    const std::optional<std::string_view> name = takeQuoted(m_rest);
    takeSpaces(m_rest);
    if (!name || !take(m_rest, ":"))
        return false;
    takeSpaces(m_rest);
    m_isString = m_rest.starts_with('"');
    const std::optional<std::string_view> value = m_isString ? takeQuoted(m_rest) : takeUnquotedValue(m_rest);
    if (!value)
        return false;
    m_name = *name;
    m_value = *value;
    takeSpaces(m_rest);
    if (!take(m_rest, ","))
        m_rest = {};
    return true;
}

std::string_view objectAt(std::string_view text)
{
    std::string_view rest = text;
    for (qint64 depth = 0; text.starts_with('{') && !rest.empty();) {
        if (rest.front() == '"') {
            if (!takeQuoted(rest))
                break;
            continue;
        }
        depth += rest.front() == '{' ? 1 : rest.front() == '}' ? -1 : 0;
        rest.remove_prefix(1);
        if (depth == 0)
            return text.substr(0, text.size() - rest.size());
    }
    return {};
}

bool isCutRecord(std::string_view text)
{
    return text.starts_with(R"({"level")") && objectAt(text).empty();
}

std::string_view unescaped(std::string_view text, std::string &buffer)
{
    size_t at = text.find('\\');
    if (at == std::string_view::npos)
        return text;
    buffer.clear();
    for (; at != std::string_view::npos && at + 1 < text.size(); at = text.find('\\')) {
        buffer.append(text.data(), at);
        text.remove_prefix(at + 1);
        takeEscape(text, buffer);
    }
    return buffer.append(text);
}

} // namespace etcdscope::logscan
