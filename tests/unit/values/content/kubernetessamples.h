// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/unit/values/content/formatsupport.h"

#include <QByteArray>
#include <QByteArrayList>

#include <algorithm>
#include <utility>

namespace etcdscope {

/// A Pod with each shape of field, as kubectl shows it.
inline constexpr char samplePodJson[] =
    R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"web","namespace":"shop","uid":"7",)"
    R"("creationTimestamp":"2026-01-31T12:00:00Z","deletionTimestamp":"2026-02-01T00:00:00Z",)"
    R"("labels":{"app":"shop"},"ownerReferences":[{"kind":"ReplicaSet","name":"web-1","uid":"6",)"
    R"("apiVersion":"apps/v1","controller":true}],"finalizers":["example.com/never"],)"
    R"("managedFields":[{"manager":"kubectl","fieldsV1":{"f:spec":{"k:{\"name\":\"app\"}":{},".":{}}}}]},)"
    R"("spec":{"volumes":[{"name":"conf","configMap":{"name":"settings","defaultMode":420}}],)"
    R"("containers":[{"name":"app","image":"nginx:1.25","ports":[{"containerPort":8080}],)"
    R"("env":[{"name":"MODE","value":"fast"}],"resources":{"limits":{"cpu":"100m","memory":"1Gi"}},)"
    R"("livenessProbe":{"tcpSocket":{"port":"http"}}},{"name":"log","image":"busybox"}],)"
    R"("hostNetwork":true,"securityContext":{"supplementalGroups":[1,2]}}})";

/// A custom resource whose first member is neither apiVersion nor kind.
inline constexpr char sampleWidgetJson[] =
    R"({"alias":"w","apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"a","uid":"8"},)"
    R"("spec":{"note":"a \u003c b","ratio":1.5,"size":3,"surge":"25%","tag":"latest"}})";

inline QByteArray asStoredProtobuf(const QByteArray &json)
{
    return encodeValue({{"kubernetes"}}, datumOf(json)).bytes;
}

inline QByteArray asStoredJson(const QByteArray &json)
{
    return json + '\n';
}

inline Datum withByteStrings(Datum datum)
{
    if (datum.kind == Datum::Kind::Text)
        datum.kind = Datum::Kind::Bytes;
    for (Datum &item : datum.items)
        item = withByteStrings(std::move(item));
    return datum;
}

inline QByteArray asStoredCbor(const QByteArray &notation)
{
    return encodeValue({{"cbor"}}, Datum::tagged("55799", withByteStrings(datumOf(notation)))).bytes;
}

/// Adds the column "stored", with a row for protobuf, JSON and CBOR.
inline void addStorageRows(const QByteArray &json)
{
    QTest::addColumn<QByteArray>("stored");
    QTest::newRow("protobuf") << asStoredProtobuf(json);
    QTest::newRow("JSON") << asStoredJson(json);
    QTest::newRow("CBOR") << asStoredCbor(json);
}

/// An object in protobuf from the notation of its fields by number.
inline QByteArray objectByNumbers(const QByteArray &apiVersion, const QByteArray &kind,
                                  const QByteArray &fields)
{
    return QByteArray("k8s\0", 4) +
           encodeValue({{"protobuf"}},
                       datumOf("{1: {1: \"" + apiVersion + "\", 2: \"" + kind + "\"}, 2: " + fields + '}'))
               .bytes;
}

/// A line for each scalar, whatever the order of the members is: `.spec.containers.0.name="app"`.
inline QByteArrayList leavesOf(const Datum &datum, const QByteArray &path = {})
{
    QByteArrayList all;
    const bool isMap = datum.kind == Datum::Kind::Map;
    for (size_t i = isMap ? 1 : 0; i < datum.items.size(); i += isMap ? 2 : 1)
        all +=
            leavesOf(datum.items[i],
                     path + '.' + (isMap ? datum.items[i - 1].bytes() : QByteArray::number(qulonglong(i))));
    if (path.isEmpty())
        std::ranges::sort(all);
    return all.isEmpty() ? QByteArrayList{path + '=' + notationLine(datum)} : all;
}

} // namespace etcdscope
