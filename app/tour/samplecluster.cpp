// SPDX-License-Identifier: Apache-2.0
#include "app/tour/samplecluster.h"

#include "core/playground/samplefiles.h"
#include "core/values/content/datum.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/kubernetes/resourcepath.h"

#include <QHash>
#include <QUuid>

#include <initializer_list>
#include <memory>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

constexpr char sampleCreationTime[] = "2024-02-29T09:00:00Z";

Datum sampleMap(std::initializer_list<std::pair<const char *, Datum>> members)
{
    Datum map{Datum::Kind::Map};
    for (const auto &[name, value] : members)
        map.add(Datum::ofText(name), value);
    return map;
}

QByteArray sampleText(const Datum &map, std::string_view name)
{
    return map.find(name) ? map.find(name)->bytes() : QByteArray();
}

QByteArray takeSampleText(Datum &map, std::string_view name)
{
    QByteArray text = sampleText(map, name);
    if (const Datum *const value = map.find(name)) {
        const auto place = map.items.begin() + (value - map.items.data());
        map.items.erase(place - 1, place + 1);
    }
    return text;
}

/// Builds `managedFields.fieldsV1` with all fields except those in `assigned`. A list counts as one field.
Datum sampleFieldSet(const Datum &value)
{
    static const QByteArrayList assigned{"apiVersion", "kind",      "name",       "namespace",
                                         "generation", "clusterIP", "clusterIPs", "status"};
    Datum fields{Datum::Kind::Map};
    for (size_t i = 0; value.kind == Datum::Kind::Map && i < value.items.size(); i += 2) {
        if (const QByteArray name = value.items[i].bytes(); !assigned.contains(name))
            fields.add(Datum::ofText(QByteArray("f:" + name)), sampleFieldSet(value.items[i + 1]));
    }
    return fields;
}

QByteArray sampleObjectKey(const Datum &object)
{
    const Datum &metadata = *object.find("metadata");
    const QByteArray kind = sampleText(object, "kind");
    const QByteArray nameSpace = sampleText(metadata, "namespace");
    const BuiltInResource *const builtIn = BuiltInResource::ofKind(kind);
    const QByteArray folder =
        builtIn
            ? builtIn->folder.toByteArray()
            : QByteArray(sampleText(object, "apiVersion").split('/').first() + '/' + kind.toLower() + 's');
    return "/registry/" + folder + '/' + (nameSpace.isEmpty() ? nameSpace : QByteArray(nameSpace + '/')) +
           sampleText(metadata, "name");
}

/// Adds the metadata that an API server would add. `references` collects an owner reference for each object
/// so far, by "NAMESPACE/KIND/NAME".
void completeSampleObject(Datum &object, Datum &metadata, QHash<QByteArray, Datum> &references)
{
    const QByteArray scope = sampleText(metadata, "namespace") + '/';
    const QByteArray id = scope + sampleText(object, "kind") + '/' + sampleText(metadata, "name");
    const Datum uid = Datum::ofText(QUuid::createUuidV5(QUuid(), id).toByteArray(QUuid::WithoutBraces));
    references[id] = sampleMap({{"apiVersion", *object.find("apiVersion")},
                                {"kind", *object.find("kind")},
                                {"name", *metadata.find("name")},
                                {"uid", uid},
                                {"controller", Datum::ofBoolean(true)}});
    const QByteArray manager = takeSampleText(metadata, "manager");
    if (const QByteArray owner = takeSampleText(metadata, "owner"); !owner.isEmpty())
        metadata.add(Datum::ofText("ownerReferences"), {Datum::Kind::List, {}, {references[scope + owner]}});
    const Datum written =
        sampleMap({{"manager", Datum::ofText(manager.isEmpty() ? QByteArray("kubectl-create") : manager)},
                   {"operation", Datum::ofText("Update")},
                   {"apiVersion", *object.find("apiVersion")},
                   {"time", Datum::ofText(sampleCreationTime)},
                   {"fieldsType", Datum::ofText("FieldsV1")},
                   {"fieldsV1", sampleFieldSet(object)}});
    metadata.add(Datum::ofText("uid"), uid);
    metadata.add(Datum::ofText("creationTimestamp"), Datum::ofText(sampleCreationTime));
    metadata.add(Datum::ofText("managedFields"), {Datum::Kind::List, {}, {written}});
}

} // namespace

QByteArray sampleEncryptionConfiguration()
{
    return sampleClusterFile("encryption-config.yaml");
}

SampleCluster sampleCluster()
{
    const std::shared_ptr<const EncryptionKeys> encryption =
        EncryptionKeys::parse(sampleEncryptionConfiguration()).keys;
    Datum objects = decodeValue(sampleClusterFile("objects.yaml"), {.format = "yaml"}).datum;
    QHash<QByteArray, Datum> references;
    SampleCluster cluster;
    for (Datum &object : objects.items) {
        const QByteArray key = sampleObjectKey(object);
        Datum &metadata = object.items[size_t(object.find("metadata") - object.items.data())];
        const QByteArrayList encrypted = takeSampleText(metadata, "encrypted").split('/');
        completeSampleObject(object, metadata, references);
        QByteArray value = encodeValue({.encoding = {.format = "kubernetes"}}, object).bytes;
        if (key.endsWith("/sales-report")) // the encoder refuses "2GB", so patch that error in
            value.replace("2Gi", "2GB");
        if (encryption && encrypted.size() == 2)
            value = encryption->encrypt(value, key, {encrypted[0], encrypted[1]}).value_or(QByteArray());
        cluster.keys.push_back({key, value});
        if (key.split('/').contains("staging") && !cluster.deletedKeys.contains(key))
            cluster.deletedKeys += key;
    }
    return cluster;
}

} // namespace etcdscope
