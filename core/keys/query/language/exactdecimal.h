// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <compare>
#include <optional>
#include <string_view>

namespace etcdscope {

/// A decimal number of any length. It borrows its text.
class ExactDecimal final
{
public:
    /// Takes `[+-]digits[.digits][e[+-]digits]`, with an exponent of up to 15 digits.
    [[nodiscard]] static std::optional<ExactDecimal> read(std::string_view text);

    [[nodiscard]] std::strong_ordering compare(const ExactDecimal &other) const;

private:
    std::string_view m_digits; // starts at the first non-zero digit; may contain the decimal point
    qint64 m_exponent = 0;     // the number is 0.DIGITS times ten to this power
    int m_sign = 0;
};

} // namespace etcdscope
