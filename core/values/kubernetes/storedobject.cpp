// SPDX-License-Identifier: Apache-2.0
#include "core/values/kubernetes/storedobject.h"

#include "core/values/kubernetes/protobuffields.h"
#include "core/values/kubernetes/resourcepath.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QCborMap>
#include <QCborValue>
#include <QJsonDocument>
#include <QJsonObject>

namespace etcdscope {

namespace {

/// Reads kind and name from protobuf. The field numbers are those of runtime.Unknown, TypeMeta, ObjectMeta.
StoredObject protobufObject(QByteArrayView message)
{
    bool isBroken = false;
    const ProtobufFields envelope{message, 0, isBroken};
    const ProtobufFields metadata = envelope[2][1];
    StoredObject object{.kind = envelope[1][2].bytes.toByteArray(),
                        .nameSpace = metadata[3].bytes.toByteArray(),
                        .name = metadata[1].bytes.toByteArray(),
                        .apiVersion = envelope[1][1].bytes.toByteArray()};
    object.isDamaged = isBroken || object.kind.isEmpty();
    return object;
}

/// Parses the header of an encrypted value, such as "k8s:enc:aesgcm:v1:key2:".
StoredObject encryptedObject(const QByteArray &value)
{
    constexpr qsizetype longestHeader = 64;
    const QByteArrayList parts = value.left(longestHeader).split(':');
    return {.provider = parts.value(2), .isDamaged = parts.size() < 4 || parts[2].isEmpty()};
}

/// Also looks `name` up as a byte string, because Kubernetes writes CBOR names and strings that way.
QCborValue memberOf(const QCborValue &map, const char *name)
{
    const QCborValue member = map[QLatin1String(name)];
    return member.isUndefined() ? map.toMap().value(QCborValue(QByteArray(name))) : member;
}

QByteArray stringOf(const QCborValue &map, const char *name)
{
    const QCborValue member = memberOf(map, name);
    return member.isString() ? member.toString().toUtf8() : member.toByteArray();
}

/// Accepts JSON or CBOR only as an API server stores it: with a uid, which a manifest lacks, and without a
/// resourceVersion, which the output of kubectl has.
std::optional<StoredObject> documentObject(const QCborValue &document)
{
    const QCborValue metadata = memberOf(document, "metadata");
    StoredObject object{.kind = stringOf(document, "kind"),
                        .nameSpace = stringOf(metadata, "namespace"),
                        .name = stringOf(metadata, "name"),
                        .apiVersion = stringOf(document, "apiVersion")};
    if (object.kind.isEmpty() || object.apiVersion.isEmpty() || stringOf(metadata, "uid").isEmpty() ||
        !stringOf(metadata, "resourceVersion").isEmpty())
        return std::nullopt;
    return object;
}

} // namespace

QByteArray StoredObject::kindAndName() const
{
    if (kind.isEmpty() || name.isEmpty())
        return kind;
    return kind + ' ' + (nameSpace.isEmpty() ? name : QByteArray(nameSpace + '/' + name));
}

bool StoredObject::contradicts(QByteArrayView key) const
{
    const QByteArray folder = nameSpace.isEmpty() ? QByteArray() : QByteArray('/' + nameSpace);
    return !name.isEmpty() && !key.endsWith(QByteArray(folder + '/' + name));
}

std::optional<StoredObject> storedObject(const QByteArray &value)
{
    if (value.startsWith(kubernetesProtobufMagic))
        return protobufObject(QByteArrayView(value).sliced(kubernetesProtobufMagic.size()));
    if (isEncrypted(value))
        return encryptedObject(value);
    if (value.startsWith(kubernetesCborMagic))
        return documentObject(QCborValue::fromCbor(value).taggedValue());
    if (hasStoredJsonShape(value))
        return documentObject(QCborMap::fromJsonObject(QJsonDocument::fromJson(value).object()));
    return std::nullopt;
}

QByteArray usualResourceFolder(const QByteArray &key)
{
    for (const QByteArray &prefix : usualApiServerPrefixes()) {
        if (key.startsWith(prefix))
            return key.left(key.indexOf('/', prefix.size()) + 1);
    }
    return {};
}

bool isBuiltInResourceFolder(const QByteArray &folder)
{
    const QByteArray name = folder.split('/').value(2);
    return BuiltInResource::inFolder(name) || name == "services" || name.endsWith(".k8s.io") ||
           ResourcePath{.folder = name}.isApiServerInternal();
}

} // namespace etcdscope
