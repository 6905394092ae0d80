// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/exactdecimal.h"

#include <algorithm>

namespace etcdscope {

namespace {

bool dropPrefix(std::string_view &text, char c)
{
    const bool isThere = text.starts_with(c);
    text.remove_prefix(isThere ? 1 : 0);
    return isThere;
}

int dropSign(std::string_view &text)
{
    return !dropPrefix(text, '+') && dropPrefix(text, '-') ? -1 : 1;
}

std::string_view dropDigits(std::string_view &text)
{
    size_t count = 0;
    while (count < text.size() && text[count] >= '0' && text[count] <= '9')
        ++count;
    const std::string_view digits = text.substr(0, count);
    text.remove_prefix(count);
    return digits;
}

/// Removes and returns the next digit, skipping a decimal point. Returns '0' when no digit is left.
char dropSignificantDigit(std::string_view &digits)
{
    dropPrefix(digits, '.');
    const char digit = digits.empty() ? '0' : digits[0];
    digits.remove_prefix(digits.empty() ? 0 : 1);
    return digit;
}

} // namespace

std::optional<ExactDecimal> ExactDecimal::read(std::string_view text)
{
    constexpr size_t maxExponentDigits = 15;
    const int sign = dropSign(text);
    std::string_view mantissa = text;
    const size_t whole = dropDigits(text).size();
    if (whole == 0 || (dropPrefix(text, '.') && dropDigits(text).empty()))
        return std::nullopt;
    mantissa.remove_suffix(text.size());

    ExactDecimal number;
    if (dropPrefix(text, 'e') || dropPrefix(text, 'E')) {
        const int direction = dropSign(text);
        const std::string_view digits = dropDigits(text);
        if (digits.empty() || digits.size() > maxExponentDigits)
            return std::nullopt;
        for (const char digit : digits)
            number.m_exponent = 10 * number.m_exponent + qint64(direction) * (digit - '0');
    }
    if (!text.empty())
        return std::nullopt;
    const auto first =
        size_t(std::ranges::find_if(mantissa, [](char c) { return c > '0'; }) - mantissa.begin());
    if (first == mantissa.size())
        return ExactDecimal();
    number.m_digits = mantissa.substr(first);
    number.m_exponent += qint64(whole) - qint64(first) + (first > whole ? 1 : 0);
    number.m_sign = sign;
    return number;
}

std::strong_ordering ExactDecimal::compare(const ExactDecimal &other) const
{
    if (m_sign != other.m_sign)
        return m_sign <=> other.m_sign;
    std::strong_ordering size = m_exponent <=> other.m_exponent;
    std::string_view mine = m_digits;
    std::string_view theirs = other.m_digits;
    while (std::is_eq(size) && !(mine.empty() && theirs.empty()))
        size = dropSignificantDigit(mine) <=> dropSignificantDigit(theirs);
    return m_sign < 0 ? 0 <=> size : size;
}

} // namespace etcdscope
