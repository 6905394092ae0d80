// SPDX-License-Identifier: Apache-2.0
#include "core/text/duration.h"

#include <QStringTokenizer>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

struct DurationUnit
{
    QStringView words;
    std::chrono::nanoseconds length;
};

/// "ms" is tried first, because logs use it most. Seconds to weeks follow in the order of `translatedUnits`.
constexpr std::array<DurationUnit, 8> durationUnits{{
    {u"ms msec millisecond milliseconds", std::chrono::milliseconds(1)},
    {u"s sec secs second seconds", std::chrono::seconds(1)},
    {u"m min mins minute minutes", std::chrono::minutes(1)},
    {u"h hr hrs hour hours", std::chrono::hours(1)},
    {u"d day days", std::chrono::days(1)},
    {u"w wk wks week weeks", std::chrono::weeks(1)},
    {u"us \u00b5s \u03bcs", std::chrono::microseconds(1)},
    {u"ns", std::chrono::nanoseconds(1)},
}};

bool hasUnitWord(QStringView words, QStringView unit, Qt::CaseSensitivity sensitivity = Qt::CaseInsensitive)
{
    for (const QStringView word : words.tokenize(u' ', Qt::SkipEmptyParts)) {
        if (word.size() == unit.size() && word.compare(unit, sensitivity) == 0)
            return true;
    }
    return false;
}

std::optional<std::chrono::nanoseconds> lengthOfUnit(QStringView unit, const QStringList &translatedUnits)
{
    for (qsizetype i = 0; i < std::ssize(durationUnits); ++i) {
        const DurationUnit &known = durationUnits[size_t(i)];
        if (hasUnitWord(known.words, unit) || hasUnitWord(translatedUnits.value(i - 1), unit))
            return known.length;
    }
    return std::nullopt;
}

/// Whether `text` starts with a unit's letter. The "e" of "1e3 s" is an exponent, not a unit.
bool beginsWithUnit(QStringView text)
{
    return text.front().isLetter() &&
           (text.front().toLower() != u'e' || (text.size() > 1 && text[1].isLetter()));
}

} // namespace

std::vector<DurationPart> splitDuration(QStringView text, const QStringList &translatedUnits)
{
    std::vector<DurationPart> parts;
    for (text = text.trimmed(); !text.isEmpty();) {
        qsizetype begin = 0;
        while (begin < text.size() && !beginsWithUnit(text.sliced(begin)))
            ++begin;
        qsizetype end = begin;
        while (end < text.size() && text[end].isLetter())
            ++end;
        const QStringView unit = text.sliced(begin, end - begin);
        // Only a number that stands alone means seconds. "1 h 30" is refused rather than read as 1 h 30 s.
        const auto length = lengthOfUnit(unit.isEmpty() && parts.empty() ? u"s" : unit, translatedUnits);
        if (begin == 0 || !length)
            return {};
        parts.push_back({text.first(begin).trimmed(), unit, *length});
        text = text.sliced(end).trimmed();
    }
    return parts;
}

std::optional<double> readGoDuration(QStringView text, std::chrono::nanoseconds resultUnit)
{
    const auto isDecimal = [](QChar c) { return (c >= u'0' && c <= u'9') || c == u'.'; };
    const std::vector<DurationPart> parts = splitDuration(text);
    if (parts.empty() || std::ranges::any_of(text, [](QChar c) { return c.isSpace(); }))
        return std::nullopt;
    double sum = 0;
    for (const DurationPart &part : parts) {
        bool isNumber = false;
        const double number = part.number.toDouble(&isNumber);
        const bool isGoUnit = part.unit.isEmpty() ||
                              hasUnitWord(u"ms s m h us \u00b5s \u03bcs ns", part.unit, Qt::CaseSensitive);
        if (!isNumber || !isGoUnit || !std::ranges::all_of(part.number, isDecimal))
            return std::nullopt;
        sum += number * (double(part.unitLength.count()) / double(resultUnit.count()));
    }
    // Like Go, refuse a duration that overflows 64-bit nanoseconds, which is 292 years.
    return sum <= double(std::chrono::nanoseconds::max().count()) / double(resultUnit.count())
               ? std::optional(sum)
               : std::nullopt;
}

} // namespace etcdscope
