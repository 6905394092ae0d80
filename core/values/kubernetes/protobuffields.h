// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/wire.h"

#include <QByteArrayView>

namespace etcdscope {

/// Reads the fields of a protobuf message by their numbers, without copying. A missing field is empty or 0. A
/// malformed message sets `isBroken`.
struct ProtobufFields
{
    QByteArrayView bytes;
    quint64 number = 0;
    bool &isBroken;

    ProtobufFields operator[](quint32 field) const
    {
        ProtobufFields found{{}, 0, isBroken};
        const bool isRead = wire::readFields(bytes, [&](const wire::Head &head, QByteArrayView contents) {
            if (head.field == field) {
                found.bytes = contents;
                found.number = head.type == wire::Type::Varint ? head.value : 0;
            }
            return true;
        });
        isBroken = isBroken || !isRead;
        return found;
    }
};

} // namespace etcdscope
