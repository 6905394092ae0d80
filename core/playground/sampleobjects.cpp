// SPDX-License-Identifier: Apache-2.0
#include "core/playground/sampleobjects.h"

#include <QByteArray>
#include <QCborMap>
#include <QCborValue>
#include <QString>
#include <QUuid>

namespace etcdscope {

namespace {

/// A field of protobuf with bytes or a message in it.
QByteArray protobufField(int number, const QByteArray &content)
{
    QByteArray field(1, char(number << 3 | 2));
    qsizetype size = content.size();
    for (; size >= 0x80; size >>= 7)
        field += char((size & 0x7f) | 0x80);
    return field + char(size) + content;
}

QByteArray storedObject(const QByteArray &kind, const QByteArray &metadata, const QByteArray &rest)
{
    const QByteArray created = protobufField(8, "\x08\xa2\xfa\x80\xaf\x06");
    return QByteArrayLiteral("k8s\0") + protobufField(1, protobufField(1, "v1") + protobufField(2, kind)) +
           protobufField(2, protobufField(1, metadata + created) + rest) + protobufField(3, {}) +
           protobufField(4, {});
}

} // namespace

std::vector<SampleKey> sampleKubernetesObjects()
{
    const auto data = [](const QByteArray &name, const QByteArray &value) {
        return protobufField(2, protobufField(1, name) + protobufField(2, value));
    };
    return {
        {"/registry/namespaces/shop",
         storedObject("Namespace",
                      protobufField(1, "shop") + protobufField(5, "6c1f3c1e-7a0b-4f0e-9d53-0c0ffee00100"),
                      protobufField(2, protobufField(1, "kubernetes")) +
                          protobufField(3, protobufField(1, "Active")))},
        {"/registry/secrets/shop/database",
         storedObject("Secret",
                      protobufField(1, "database") + protobufField(3, "shop") +
                          protobufField(5, "6c1f3c1e-7a0b-4f0e-9d53-0c0ffee00102"),
                      data("password", "only-a-sample") + data("username", "shop") +
                          protobufField(3, "Opaque"))},
    };
}

std::vector<SampleKey> sampleTypedTable()
{
    struct Tea
    {
        const char *id;
        const char *name;
        int degrees;
        int tins;
    };
    std::vector<SampleKey> keys;
    for (const Tea &tea : {Tea{"1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed", "Assam", 95, 120},
                           Tea{"6ec0bd7f-11c0-43da-975e-2a8ad9ebae0b", "Matcha", 75, 18},
                           Tea{"c9bf9e57-1685-4c89-bafb-ff5af830be8a", "Sencha", 70, 46}}) {
        const QByteArray id = QUuid::fromString(QLatin1String(tea.id)).toRfc4122();
        const QCborMap row{{QStringLiteral("name"), QString::fromLatin1(tea.name)},
                           {QStringLiteral("degrees"), tea.degrees},
                           {QStringLiteral("tins"), tea.tins}};
        keys.push_back({QByteArrayLiteral("\0\1") + id, row.toCborValue().toCbor()});
        keys.push_back({QByteArrayLiteral("\0\2") + tea.name, id});
    }
    return keys;
}

} // namespace etcdscope
