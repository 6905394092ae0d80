// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/datum.h"

#include "core/base/utf8.h"

#include <algorithm>
#include <bit>
#include <charconv>
#include <cmath>
#include <map>

namespace etcdscope {

namespace {

template<class Number> std::optional<Number> wholeNumber(const std::string &text)
{
    Number number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

#ifndef __cpp_lib_to_chars // Apple's library has no from_chars() for floating point
template<> std::optional<double> wholeNumber<double>(const std::string &text)
{
    if (text == "Infinity" || text == "-Infinity") // Qt knows them as "inf" only
        return text[0] == '-' ? -HUGE_VAL : HUGE_VAL;
    bool isNumber = false;
    const double number = QByteArray::fromStdString(text).toDouble(&isNumber);
    return isNumber ? std::optional(number) : std::nullopt;
}

template<> std::optional<float> wholeNumber<float>(const std::string &text)
{
    const std::optional<double> wide = wholeNumber<double>(text);
    return wide && std::isfinite(*wide) == std::isfinite(float(*wide)) ? std::optional(float(*wide))
                                                                       : std::nullopt;
}
#endif

template<class Number> Datum shortestFloat(Number number)
{
    if (!std::isfinite(number))
        return {Datum::Kind::Float, std::isnan(number) ? "NaN" : number < 0 ? "-Infinity" : "Infinity"};
    char digits[40];
    const bool isPlain = number == 0 || (std::abs(number) >= 1e-4 && std::abs(number) < 1e16);
    std::string text(digits, std::to_chars(digits, std::end(digits), number,
                                           isPlain ? std::chars_format::fixed : std::chars_format::scientific)
                                 .ptr);
    if (text.find_first_of(".e") == std::string::npos)
        text += ".0";
    return {Datum::Kind::Float, std::move(text)};
}

void collectChanges(const Datum &wanted, const Datum &former, std::vector<ChangedPart> &parts)
{
    if (!wanted.isScalar() && wanted.kind == former.kind && wanted.text == former.text &&
        wanted.items.size() == former.items.size()) {
        for (size_t i = 0; i < wanted.items.size(); ++i)
            collectChanges(wanted.items[i], former.items[i], parts);
    } else if (wanted != former) {
        parts.push_back({&wanted, &former});
    }
}

} // namespace

Datum Datum::ofTextOrBytes(QByteArrayView bytes)
{
    return firstInvalidUtf8(bytes) < 0 ? ofText(bytes) : ofBytes(bytes);
}

Datum Datum::ofSigned(quint64 bits, int size)
{
    const int unused = 64 - 8 * size;
    return {Kind::Integer, std::to_string(qint64(bits << unused) >> unused)};
}

Datum Datum::ofDouble(double number)
{
    return shortestFloat(number);
}

Datum Datum::ofFloat(float number)
{
    return shortestFloat(number);
}

Datum Datum::tagged(std::string tag, Datum content)
{
    Datum datum{Kind::Tagged, std::move(tag)};
    datum.items.push_back(std::move(content));
    return datum;
}

std::optional<qint64> Datum::toSigned(int size) const
{
    const auto number = kind == Kind::Integer ? wholeNumber<qint64>(text) : std::nullopt;
    return number && (*number < 0 ? ~*number : *number) >> (8 * size - 1) == 0 ? number : std::nullopt;
}

std::optional<quint64> Datum::toUnsigned(int size) const
{
    const auto number = kind == Kind::Integer ? wholeNumber<quint64>(text) : std::nullopt;
    return number && (size == 8 || *number >> (8 * size) == 0) ? number : std::nullopt;
}

std::optional<double> Datum::toDouble() const
{
    return isNumber() ? wholeNumber<double>(text) : std::nullopt;
}

std::optional<quint64> Datum::toFloatBits(int size) const
{
    if (const auto wide = toDouble(); !wide || size == 8)
        return wide ? std::optional(std::bit_cast<quint64>(*wide)) : std::nullopt;
    const auto narrow = wholeNumber<float>(text);
    return narrow ? std::optional<quint64>(std::bit_cast<quint32>(*narrow)) : std::nullopt;
}

const Datum *Datum::find(std::string_view name) const
{
    for (size_t i = kind == Kind::Map ? items.size() : 0; i >= 2; i -= 2) {
        if (items[i - 2].text == name)
            return &items[i - 1];
    }
    return nullptr;
}

void Datum::add(Datum name, Datum value)
{
    items.push_back(std::move(name));
    items.push_back(std::move(value));
}

bool Datum::operator==(const Datum &other) const
{
    if (kind != other.kind)
        return false;
    if (kind == Kind::Float && text != other.text)
        return toDouble() && toFloatBits(8) == other.toFloatBits(8);
    return text == other.text && items == other.items;
}

std::vector<const Datum *> counterparts(const Datum &wanted, const Datum *former)
{
    std::vector<const Datum *> found(wanted.items.size());
    if (!former || former->kind != wanted.kind)
        return found;
    const std::vector<Datum> &now = wanted.items;
    const std::vector<Datum> &before = former->items;
    if (wanted.kind == Datum::Kind::Map) {
        std::map<std::string_view, size_t> places;
        for (size_t i = 0; i < before.size(); i += 2)
            places.emplace(before[i].text, i);
        for (size_t i = 0; i < now.size(); i += 2) {
            const auto named = places.find(now[i].text);
            const bool stays = named == places.end() ? now.size() == before.size()
                                                     : i < before.size() && now[i] == before[i];
            if (stays || named != places.end()) {
                found[i] = &before[stays ? i : named->second];
                found[i + 1] = found[i] + 1;
            }
        }
        return found;
    }
    size_t left = now.size();
    size_t right = before.size();
    while (left != right && left > 0 && right > 0 && now[left - 1] == before[right - 1])
        found[--left] = &before[--right];
    // `next` follows the former items through insertions and removals.
    for (size_t i = 0, next = 0; i < left; ++i, ++next) {
        const bool stays = next < right && now[i] == before[next];
        for (size_t near = next - std::min<size_t>(next, 8);
             !stays && near < std::min(next + 8, right) && !found[i]; ++near) {
            if (now[i] == before[near] &&
                !(i + 1 < left && next + 1 < right && now[i + 1] == before[next + 1]))
                found[i] = &before[next = near];
        }
        if (next < right)
            found[i] = &before[next];
    }
    return found;
}

std::vector<ChangedPart> changedParts(const Datum &wanted, const Datum &former)
{
    std::vector<ChangedPart> parts;
    collectChanges(wanted, former, parts);
    std::ranges::sort(parts, std::greater(), [](const ChangedPart &part) { return part.former->begin; });
    return parts;
}

} // namespace etcdscope
