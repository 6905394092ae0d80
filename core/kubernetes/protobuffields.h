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
        const char *const end = bytes.data() + bytes.size();
        for (const char *at = bytes.data(); at != end;) {
            wire::Head head;
            const bool isRead = wire::readHead(at, end, head) == wire::Outcome::Ok;
            const quint64 size = head.type == wire::Type::Length ? head.value : 0;
            if (!isRead || size > quint64(end - at)) {
                isBroken = true;
                break;
            }
            if (head.field == field) {
                found.bytes = {at, qsizetype(size)};
                found.number = head.type == wire::Type::Varint ? head.value : 0;
            }
            at += size;
        }
        return found;
    }
};

} // namespace etcdscope
