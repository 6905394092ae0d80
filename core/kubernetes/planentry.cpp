// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/planentry.h"

#include "core/kubernetes/objectmembers.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/kubernetes/resourcepath.h"

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

void markImpossible(PlannedObject &object, PlannedObject::Remark remark, const QByteArray &detail = {})
{
    object.advice = PlannedObject::Advice::Impossible;
    object.remark = remark;
    object.detail = detail;
}

std::optional<QByteArray> clearValueOf(PlannedObject &object, const EncryptionKeys *keys)
{
    Decrypted clear = clearValue(object.value, object.key, keys);
    object.encryptedBy = encryptedBy(object.value);
    object.problem = clear.problem;
    if (!clear.problem)
        return std::move(clear.bytes);
    markImpossible(object, PlannedObject::Remark::Encrypted);
    return std::nullopt;
}

Datum decodeClearValue(PlannedObject &object, const QByteArray &clear)
{
    ApiObject decoded = apiObject(clear);
    const auto lacks = [&decoded](std::initializer_list<std::string_view> path) {
        return memberAt(decoded.datum, path).text.empty();
    };
    if (decoded.error || lacks({"apiVersion"}) || lacks({"kind"}) || lacks({"metadata", "name"}))
        markImpossible(object, PlannedObject::Remark::Undecodable);
    else if (decoded.isKindUnknown)
        markImpossible(object, PlannedObject::Remark::UnknownKind);
    else
        return std::move(decoded.datum);
    return {};
}

bool headMatchesPath(const ObjectHead &head, const ResourcePath &path)
{
    return head.name == path.name && head.nameSpace == path.nameSpace &&
           (!path.builtIn || head.kind == path.kind());
}

} // namespace

QByteArray PlanEntry::kind() const
{
    return qualifiedKind(object.kind, object.group);
}

PlanEntry readPlanEntry(Entry entry, const ObjectSource &source)
{
    PlanEntry read{
        .object = {.key = entry.key, .value = std::move(entry.value), .modified = {entry.modRevision}}};
    PlannedObject &object = read.object;
    const ResourcePath path = ResourcePath::belowAny(source.prefixes, entry.key).value_or(ResourcePath());
    object.group = path.group().toByteArray();
    object.kind = (path.builtIn ? path.kind() : path.resource()).toByteArray();
    object.name = path.name.toByteArray();
    object.isNamespaced = !path.nameSpace.isEmpty();
    if (!path.builtIn && !object.group.isEmpty())
        read.definition = path.qualifiedResource();

    const std::optional<QByteArray> clear = clearValueOf(object, source.encryptionKeys.get());
    if (!clear)
        return read;
    const ObjectHead head = examineObject(*clear);
    if (!path.builtIn && !head.kind.isEmpty()) {
        object.kind = head.kind;
        object.group = groupOfVersion(head.apiVersion);
    }
    read.uid = head.uid;
    if (const auto owner = std::ranges::find(head.owners, true, &OwnerReference::isController);
        owner != head.owners.end())
        read.controller = *owner;

    if (head.name.isEmpty() || (head.defect && head.defect->kind == ObjectDefect::Kind::Undecodable)) {
        markImpossible(object, PlannedObject::Remark::Undecodable);
    } else if (!headMatchesPath(head, path)) {
        markImpossible(object, PlannedObject::Remark::Misplaced,
                       head.kind + ' ' +
                           (head.nameSpace.isEmpty() ? head.name : head.nameSpace + '/' + head.name));
    } else {
        read.invalidQuantity = head.defect ? head.defect->field : QByteArray();
        const QByteArray kind = read.kind();
        if (kind != "Event" && !(read.controller && (kind == "Pod" || kind == "ReplicaSet.apps")))
            read.datum = decodeClearValue(object, *clear);
    }
    return read;
}

Datum decodePlannedObject(PlannedObject &object, const EncryptionKeys *keys)
{
    const std::optional<QByteArray> clear = clearValueOf(object, keys);
    return clear ? decodeClearValue(object, *clear) : Datum();
}

} // namespace etcdscope
