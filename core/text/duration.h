// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>
#include <QStringView>

#include <chrono>
#include <optional>
#include <vector>

namespace etcdscope {

/// One number of a duration with its unit, such as "30s" in "1m30s". Its views point into the parsed text.
struct DurationPart
{
    QStringView number = {}; ///< not validated, because input fields, queries and Go differ in syntax
    QStringView unit = {};
    std::chrono::nanoseconds unitLength = {};
};

/// Splits "1m30s" or "2 hours 5 min" into its parts. Units range from "ns" to "weeks", in any case. A number
/// without a unit must stand alone, and counts seconds. Returns no parts for any other text.
///
/// `translatedUnits` has more words for a second, a minute, an hour, a day and a week, in this order. Spaces
/// separate the words for one unit.
[[nodiscard]] std::vector<DurationPart> splitDuration(QStringView text,
                                                      const QStringList &translatedUnits = {});

/// Reads a duration as Go writes it, such as "1m2.5s" or "310µs", or a plain number of seconds. It has no
/// sign. The result is finite, and counts in `resultUnit`.
[[nodiscard]] std::optional<double> readGoDuration(QStringView text, std::chrono::nanoseconds resultUnit);

} // namespace etcdscope
