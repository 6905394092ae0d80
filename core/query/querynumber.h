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
        Quantity, ///< of Kubernetes, from `k` and `Ki` upwards
        Fraction, ///< of Kubernetes: `m`, `u` or `n`
    };

    std::string exact = {}; ///< in the form of JSON, in bytes or seconds; equal numbers have equal texts
    Unit unit = Unit::None;
    QString english = {}; ///< as it was typed, but with a decimal point and without groups

    [[nodiscard]] bool isQuantity() const { return unit == Unit::Quantity || unit == Unit::Fraction; }
};

/// Reads all of `text`, such as "-1.5e3", "9,000", "1.5 MiB", "2Gi" or "3 min 20 s": as `language` writes
/// numbers, or else as English does.
///
/// With `expectsTime`, a time may have any unit of splitDuration(). Otherwise "10m" is a quantity, and "2
/// hours" is text.
[[nodiscard]] std::optional<TypedNumber> readTypedNumber(QStringView text, const QLocale &language,
                                                         bool expectsTime = false);

/// The number that a quantity of Kubernetes stands for, in the form of JSON: "0.5" for "500m". std::nullopt
/// unless `text` has the form `[+-]digits[.digits]suffix`.
[[nodiscard]] std::optional<std::string> numberOfQuantity(std::string_view text);

} // namespace etcdscope::querysyntax
