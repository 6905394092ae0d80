// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/shape.h"

#include "core/values/validation/document.h"
#include "core/values/validation/opposites.h"

#include <bit>

namespace etcdscope {

namespace {

constexpr size_t maxNameSize = 48;
constexpr size_t maxComparedNames = 500; // a map with more members is not checked for typos in their names

char lowerAscii(char c)
{
    return c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c;
}

/// Removes digits and words of one or two letters, so that "zone_a" and "zone_b" compare equal.
std::string withoutCounters(std::string_view name)
{
    std::string kept;
    for (size_t at = 0; at < name.size();) {
        size_t end = at;
        while (end < name.size() && (std::isalpha(uchar(name[end])) != 0 || uchar(name[end]) >= 0x80))
            ++end;
        if (end - at > 2)
            kept += name.substr(at, end - at);
        else if (end == at && std::isdigit(uchar(name[at])) == 0)
            kept += name[at];
        at = std::max(end, at + 1);
    }
    return kept;
}

} // namespace

bool isNearMiss(std::string_view typed, std::string_view known)
{
    const size_t longer = std::max(typed.size(), known.size());
    const int allowed = known.size() >= 12 ? 2 : 1;
    if (typed == known || known.size() < 3 || longer > maxNameSize ||
        longer - std::min(typed.size(), known.size()) > size_t(allowed))
        return false;
    const qsizetype distance = typosBetween(typed, known, allowed);
    if (distance == 0 || distance > allowed)
        return distance == 0;
    // In a short name, a different first letter is a different word, not a typo: "host" and "cost".
    const bool isOtherWord =
        typed.size() == known.size() && known.size() < 6 && typed.substr(1) == known.substr(1);
    // Two adjacent different letters are no typo either: "memBodyBytes" and "maxBodyBytes".
    const auto isSame = [](char a, char b) { return lowerAscii(a) == lowerAscii(b); };
    const auto head = std::ranges::mismatch(typed, known, isSame).in1 - typed.begin();
    const auto tail =
        std::mismatch(typed.rbegin(), typed.rend(), known.rbegin(), known.rend(), isSame).first -
        typed.rbegin();
    const bool hasOtherPart = distance == 2 && size_t(head + tail) + 2 >= longer;
    return !isOtherWord && !hasOtherPart && withoutCounters(typed) != withoutCounters(known) &&
           !areOpposites(QByteArrayView(typed).toByteArray(), QByteArrayView(known).toByteArray());
}

bool isRepetition(const Document &document, const Datum &part)
{
    return part.hasTag("documents") || (part.kind == Datum::Kind::List && document.syntax == TextSyntax::Xml);
}

void Shape::add(const Document &document, const Datum &part)
{
    if (isRepetition(document, part)) {
        for (const Datum &item : part.items)
            add(document, item);
        return;
    }
    if (part.kind != Datum::Kind::Null)
        types |= 1U << unsigned(document.typeOf(part));
    for (size_t i = 0; part.kind == Datum::Kind::Map && i + 1 < part.items.size(); i += 2) {
        if (part.items[i].isScalar())
            members[part.items[i].text].add(document, part.items[i + 1]);
    }
    for (size_t i = 0; part.kind == Datum::Kind::List && i < part.items.size(); ++i) {
        element.resize(1);
        element.front().add(document, part.items[i]);
    }
}

Problem::Type Shape::type() const
{
    return std::has_single_bit(types) ? Problem::Type(std::countr_zero(types)) : Problem::Type::Unknown;
}

const Shape *Shape::member(const std::string &name) const
{
    const auto found = members.find(name);
    return found == members.end() ? nullptr : &found->second;
}

const std::string *Shape::findNearMiss(const std::string &name, const Datum &map) const
{
    if (members.size() > maxComparedNames || map.items.size() > 2 * maxComparedNames)
        return nullptr;
    for (const auto &[known, shape] : members) {
        if (isNearMiss(name, known) && !map.find(known))
            return &known;
    }
    return nullptr;
}

} // namespace etcdscope
