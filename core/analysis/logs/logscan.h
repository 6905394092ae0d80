// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

/// Small building blocks for parsing log lines. A function named take… removes what it has read from the
/// front of `text`, and leaves `text` unchanged when it fails.
namespace etcdscope::logscan {

[[nodiscard]] constexpr bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

[[nodiscard]] constexpr bool isLetter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/// Whether `c` can be part of the name of a host, a program or a flag.
[[nodiscard]] constexpr bool isNameByte(char c)
{
    return isLetter(c) || isDigit(c) || c == '.' || c == '-' || c == '_';
}

[[nodiscard]] inline bool isOneOf(std::string_view word, std::initializer_list<std::string_view> words)
{
    return std::ranges::find(words, word) != words.end();
}

[[nodiscard]] inline std::string lowerCase(std::string_view text)
{
    std::string lower(text);
    for (char &c : lower)
        c = isLetter(c) ? char(c | 0x20) : c;
    return lower;
}

[[nodiscard]] inline std::string_view withoutTrailingSpace(std::string_view text)
{
    return text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
}

[[nodiscard]] inline bool contains(std::string_view text, std::string_view part)
{
    return text.find(part) != std::string_view::npos;
}

[[nodiscard]] inline QByteArray bytesOf(std::string_view text)
{
    return text.empty() ? QByteArray() : QByteArray(text.data(), qsizetype(text.size()));
}

inline bool take(std::string_view &text, std::string_view start)
{
    if (!text.starts_with(start))
        return false;
    text.remove_prefix(start.size());
    return true;
}

template<typename Predicate> std::string_view takeWhile(std::string_view &text, Predicate matches)
{
    size_t size = 0;
    while (size < text.size() && matches(text[size]))
        ++size;
    const std::string_view taken(text.data(), size);
    text.remove_prefix(size);
    return taken;
}

inline void takeSpaces(std::string_view &text)
{
    takeWhile(text, [](char c) { return c == ' ' || c == '\t'; });
}

inline std::string_view takeWord(std::string_view &text)
{
    takeSpaces(text);
    return takeWhile(text, [](char c) { return c != ' ' && c != '\t'; });
}

/// Parses and removes a number at the front of `text`. Fails if there is none, or if it overflows `Number`.
template<typename Number>
[[nodiscard]] std::optional<Number> takeNumber(std::string_view &text, int base = 10)
{
    Number number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
    if (error != std::errc())
        return std::nullopt;
    text.remove_prefix(size_t(end - text.data()));
    return number;
}

/// Takes a string in double quotes, in which a backslash escapes the next byte. The result keeps its escapes.
[[nodiscard]] inline std::optional<std::string_view> takeQuoted(std::string_view &text)
{
    if (!text.starts_with('"'))
        return std::nullopt;
    for (size_t end = text.find('"', 1); end != std::string_view::npos; end = text.find('"', end + 1)) {
        size_t backslashes = 0;
        while (text[end - 1 - backslashes] == '\\')
            ++backslashes;
        if (backslashes % 2 == 0) {
            const std::string_view content = text.substr(1, end - 1);
            text.remove_prefix(end + 1);
            return content;
        }
    }
    return std::nullopt;
}

/// The text after the first `mark`, or an empty text if there is no `mark`.
[[nodiscard]] inline std::string_view after(std::string_view text, std::string_view mark)
{
    const size_t at = text.find(mark);
    return at == std::string_view::npos ? std::string_view() : text.substr(at + mark.size());
}

/// The text before the first `mark`, or all of `text` if there is no `mark`.
[[nodiscard]] inline std::string_view before(std::string_view text, std::string_view mark)
{
    return text.substr(0, text.find(mark));
}

/// Parses a count at the front of `text`. etcd's -1 for "unknown" gives 0. So does a number above 32 bits, so
/// that sums cannot overflow.
[[nodiscard]] inline qint64 countOf(std::string_view text)
{
    return takeNumber<quint32>(text).value_or(0);
}

/// The member id at the front of `text`, or 0.
[[nodiscard]] inline quint64 idOf(std::string_view text)
{
    return takeNumber<quint64>(text, 16).value_or(0);
}

} // namespace etcdscope::logscan
