// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLocale>
#include <QString>
#include <QStringView>

#include <optional>
#include <string>

namespace etcdscope::querysyntax {

struct TypedNumber
{
    enum class Unit { None, Size, Time };

    std::string exact = {}; ///< in the form of JSON, in bytes or seconds; equal numbers have equal texts
    Unit unit = Unit::None;
    QString english = {}; ///< as it was typed, but with a decimal point and without groups
};

/// Reads all of `text`, such as "-1.5e3", "9,000", "1.5 MiB" or "3 min 20 s": as `language` writes numbers,
/// or else as English does.
[[nodiscard]] std::optional<TypedNumber> readTypedNumber(QStringView text, const QLocale &language);

} // namespace etcdscope::querysyntax
