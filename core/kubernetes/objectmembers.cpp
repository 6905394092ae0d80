// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/objectmembers.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace etcdscope {

const Datum &memberAt(const Datum &map, std::initializer_list<std::string_view> path)
{
    static const Datum none;
    const Datum *found = &map;
    for (const std::string_view name : path) {
        found = found->find(name);
        if (found == nullptr)
            return none;
    }
    return *found;
}

Datum *writableMember(Datum &map, std::string_view name)
{
    return const_cast<Datum *>(map.find(name));
}

std::optional<Datum> takeMember(Datum &map, std::string_view name)
{
    std::optional<Datum> taken;
    while (Datum *const value = writableMember(map, name)) { // JSON can have a name twice
        if (!taken)
            taken = std::move(*value);
        const auto place = map.items.begin() + (value - map.items.data());
        map.items.erase(place - 1, place + 1);
    }
    return taken;
}

void setMember(Datum &map, std::string_view name, Datum value)
{
    if (map.kind == Datum::Kind::Null)
        map.kind = Datum::Kind::Map;
    if (Datum *const former = writableMember(map, name))
        *former = std::move(value);
    else if (map.kind == Datum::Kind::Map)
        map.add({Datum::Kind::Text, std::string(name)}, std::move(value));
}

QByteArray qualifiedKind(const QByteArray &kind, const QByteArray &group)
{
    return group.isEmpty() ? kind : QByteArray(kind + '.' + group);
}

QByteArray qualifiedKind(const Datum &object)
{
    return qualifiedKind(memberAt(object, {"kind"}).bytes(),
                         groupOfVersion(memberAt(object, {"apiVersion"}).bytes()));
}

QByteArray groupOfVersion(const QByteArray &apiVersion)
{
    return apiVersion.left(std::max<qsizetype>(apiVersion.indexOf('/'), 0));
}

bool isGeneratedName(std::string_view name, std::string_view start)
{
    // Kubernetes omits vowels and similar-looking digits from the suffix, so that it cannot spell words.
    return name.size() == start.size() + 5 && name.starts_with(start) &&
           name.find_first_not_of("bcdfghjklmnpqrstvwxz2456789", start.size()) == std::string_view::npos;
}

} // namespace etcdscope
