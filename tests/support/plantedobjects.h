// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/etcdserver.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QtGlobal>

#include <map>

namespace etcdscope::testing {

/// An object in protobuf with what Check Objects looks at.
struct PlantedObject
{
    QByteArray kind = {};
    QByteArray nameSpace = {};
    QByteArray name = {};
    qint64 deletedAt = 0; ///< in seconds since 1970; 0 = it is not being deleted
    QByteArrayList finalizers = {};
    QByteArray memory = {}; ///< the limit of a Pod's container
    QByteArray apiVersion = "v1";

    [[nodiscard]] QByteArray bytes() const
    {
        QByteArray metadata = field(1, name) + field(3, nameSpace) + field(5, "6c1f3c1e");
        if (deletedAt != 0)
            metadata += field(9, '\x08' + varint(quint64(deletedAt)));
        QByteArray spec;
        for (const QByteArray &finalizer : finalizers) {
            if (kind == "Namespace")
                spec += field(1, finalizer);
            else
                metadata += field(14, finalizer);
        }
        if (!memory.isEmpty())
            spec = field(2, field(1, "app") +
                                field(8, field(1, field(1, "memory") + field(2, field(1, memory)))));
        return QByteArray("k8s\0", 4) + field(1, field(1, apiVersion) + field(2, kind)) +
               field(2, field(1, metadata) + (spec.isEmpty() ? QByteArray() : field(2, spec)));
    }

private:
    static QByteArray varint(quint64 number)
    {
        QByteArray bytes;
        for (; number >= 128; number /= 128)
            bytes += char(128 + number % 128);
        return bytes + char(number);
    }
    static QByteArray field(quint64 number, const QByteArray &bytes)
    {
        return varint(number * 8 + 2) + varint(quint64(bytes.size())) + bytes;
    }
};

using PlantedKeys = std::map<QByteArray, QByteArray>;

inline constexpr qint64 longAgo = 1'700'000'000;

/// The namespace "shop" with the Pod "web". Nothing is wrong.
inline PlantedKeys healthyShop()
{
    return {{"/registry/namespaces/shop", PlantedObject{"Namespace", "", "shop"}.bytes()},
            {"/registry/pods/shop/web", PlantedObject{"Pod", "shop", "web", 0, {}, "1Gi"}.bytes()}};
}

/// The same with each fault that needs no EncryptionConfiguration.
inline PlantedKeys brokenShop()
{
    PlantedKeys keys = healthyShop();
    const QByteArray pod = keys.at("/registry/pods/shop/web");
    keys.insert({
        {"/registry/pods/shop/cut", pod.chopped(3)},
        {"/registry/pods/shop/settings", PlantedObject{"ConfigMap", "shop", "settings"}.bytes()},
        {"/registry/pods/shop/large", PlantedObject{"Pod", "shop", "large", 0, {}, "2GB"}.bytes()},
        {"/registry/pods/shop/web-copy", pod},
        {"/registry/namespaces/legacy",
         PlantedObject{"Namespace", "", "legacy", longAgo, {"kubernetes"}}.bytes()},
        {"/registry/configmaps/legacy/held",
         PlantedObject{"ConfigMap", "legacy", "held", longAgo, {"example.com/never"}}.bytes()},
        {"/registry/configmaps/lost/left", PlantedObject{"ConfigMap", "lost", "left"}.bytes()},
    });
    return keys;
}

/// Writes the keys with few calls of etcdctl.
[[nodiscard]] inline bool plant(const EtcdServer &server, const PlantedKeys &keys)
{
    const auto quoted = [](const QByteArray &bytes) -> QByteArray {
        return bytes.isEmpty() ? QByteArray("\"\"")
                               : QByteArray("\"\\x" + bytes.toHex(' ').replace(' ', "\\x") + '"');
    };
    bool ok = true;
    for (auto next = keys.begin(); ok && next != keys.end();) {
        QByteArray steps;
        for (int count = 0; count < 128 && next != keys.end(); ++count, ++next)
            steps += "put " + quoted(next->first) + ' ' + quoted(next->second) + '\n';
        server.etcdctl({"txn"}, '\n' + steps + "\n\n", &ok);
    }
    return ok;
}

} // namespace etcdscope::testing
