// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLocale>
#include <QString>
#include <QStringView>

#include <optional>
#include <string>
#include <string_view>

namespace etcdscope::querysyntax {

struct TypedNumber
{
    enum class Unit {
        None,
        Size,
        Time,
        Quantity, ///< a Kubernetes quantity with a suffix from `k` or `Ki` upwards
        Fraction, ///< a Kubernetes quantity with the suffix `m`, `u` or `n`
    };

    std::string exact = {}; ///< a canonical JSON number; a size is in bytes, and a time in seconds
    Unit unit = Unit::None;
    QString english = {}; ///< as typed, but with a decimal point and without thousands separators

    [[nodiscard]] bool isQuantity() const { return unit == Unit::Quantity || unit == Unit::Fraction; }
};

/// Reads all of `text`, such as "-1.5e3", "9,000", "1.5 MiB", "2Gi" or "3 min 20 s": as `language` writes
/// numbers, or else as English does.
///
/// With `expectsTime`, a time may have any unit of splitDuration(). Otherwise "10m" is a quantity, and "2
/// hours" is text.
[[nodiscard]] std::optional<TypedNumber> readTypedNumber(QStringView text, const QLocale &language,
                                                         bool expectsTime = false);

/// Converts a Kubernetes quantity to a JSON number, such as "500m" to "0.5". Returns std::nullopt unless
/// `text` has the form `[+-]digits[.digits]suffix`.
[[nodiscard]] std::optional<std::string> numberOfQuantity(std::string_view text);

} // namespace etcdscope::querysyntax
