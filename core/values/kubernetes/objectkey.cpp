// SPDX-License-Identifier: Apache-2.0
#include "core/values/kubernetes/objectkey.h"

#include <algorithm>

namespace etcdscope {

namespace {

bool isOpaqueObject(const StoredObject &object)
{
    return object.isDamaged || !object.provider.isEmpty();
}

bool belongsAt(const StoredObject &object, const ResourcePath &path)
{
    if (path.isApiServerInternal())
        return object.name.isEmpty();
    if (path.name != QByteArrayView(object.name) || path.nameSpace != QByteArrayView(object.nameSpace))
        return false;
    if (path.builtIn) // ignore the API group, because some kinds have changed groups
        return path.kind() == QByteArrayView(object.kind);
    const QByteArray group = object.apiVersion.left(std::max<qsizetype>(object.apiVersion.indexOf('/'), 0));
    if (!path.group().isEmpty())
        return path.group() == QByteArrayView(group);
    // The folder is unknown. Accept a kind that is not built in, as from OpenShift or a newer Kubernetes.
    const BuiltInResource *const known = BuiltInResource::ofKind(object.kind);
    return group.contains('.') && !(known && known->group == QByteArrayView(group));
}

} // namespace

std::optional<StoredObject> objectNamedBy(QByteArrayView key)
{
    const std::optional<ResourcePath> path = ResourcePath::guessed(key);
    if (!path || path->isApiServerInternal())
        return std::nullopt;
    return StoredObject{.kind = path->kind().toByteArray(),
                        .nameSpace = path->nameSpace.toByteArray(),
                        .name = path->name.toByteArray()};
}

std::optional<StoredObject> identifiedObject(QByteArrayView key, const QByteArray &value)
{
    std::optional<StoredObject> object = storedObject(value);
    if (!object || !isOpaqueObject(*object))
        return object;
    if (const std::optional<StoredObject> named = objectNamedBy(key)) {
        if (!named->kind.isEmpty())
            object->kind = named->kind;
        object->nameSpace = named->nameSpace;
        object->name = named->name;
    }
    return object;
}

std::optional<ResourcePath> pathOfObject(QByteArrayView key, const QByteArray &value)
{
    const std::optional<StoredObject> object = key.startsWith('/') ? storedObject(value) : std::nullopt;
    if (!object)
        return std::nullopt;
    if (isOpaqueObject(*object))
        return ResourcePath::guessed(key);
    // The path below the prefix has two to four parts. Try each length; the longest match wins.
    std::optional<ResourcePath> best;
    qsizetype slash = key.lastIndexOf('/');
    for (int parts = 2; parts <= 4 && slash > 0; ++parts) {
        slash = key.lastIndexOf('/', slash - 1);
        const std::optional<ResourcePath> path = ResourcePath::below(key.first(slash + 1), key);
        if (path && path->isWellFormed() && belongsAt(*object, *path))
            best = path;
    }
    return best;
}

} // namespace etcdscope
