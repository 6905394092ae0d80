// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope::testing {

/// The smallest object that an API server could have stored as protobuf. The names are short.
inline QByteArray protobufObject(const QByteArray &kind, const QByteArray &nameSpace, const QByteArray &name)
{
    const auto field = [](int number, const QByteArray &bytes) -> QByteArray {
        return char(number << 3 | 2) + QByteArray(1, char(bytes.size())) + bytes;
    };
    return QByteArray("k8s\0", 4) + field(1, field(1, "v1") + field(2, kind)) +
           field(2, field(1, field(1, name) + field(3, nameSpace)));
}

/// The custom resource shop/`name`, as an API server stores it.
inline QByteArray storedWidget(const QByteArray &name)
{
    return "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"" + name +
           "\",\"namespace\":\"shop\",\"uid\":\"6c1f3c1e\"},\"spec\":{\"size\":3}}" + '\n';
}

} // namespace etcdscope::testing
