// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/varint.h"

#include <QByteArrayView>

#include <cstddef>

/// The parts of protobuf's wire format that the decoders of this program need (protobuf.dev, "Encoding").
namespace etcdscope::wire {

enum class Type : quint8 {
    Varint = 0,
    Fixed64 = 1,
    Length = 2,
    Fixed32 = 5,
};

/// The tag of a field with what follows it: the value of a number, or the length of the contents.
struct Head
{
    quint32 field = 0;
    Type type = Type::Varint;
    quint64 value = 0; ///< Varint: the number; Length: how many bytes follow; otherwise 0
};

/// In bytes: two varints of the longest kind.
inline constexpr qsizetype maximumHead = 20;

/// Reads the head of the field at `at`. Moves `at` to the field's contents (Length) or behind the field
/// (other types). On failure `at` does not move.
inline Outcome readHead(const char *&at, const char *end, Head &head)
{
    const char *p = at;
    quint64 tag = 0;
    if (const Outcome outcome = readVarint(p, end, tag); outcome != Outcome::Ok)
        return outcome;
    if (tag < 8 || tag > 0xffffffffULL)
        return Outcome::BadTag;
    head.field = quint32(tag >> 3);
    head.type = Type(tag & 7);
    head.value = 0;
    switch (head.type) {
    case Type::Varint:
    case Type::Length:
        if (const Outcome outcome = readVarint(p, end, head.value); outcome != Outcome::Ok)
            return outcome;
        break;
    case Type::Fixed64:
    case Type::Fixed32: {
        const std::ptrdiff_t size = head.type == Type::Fixed64 ? 8 : 4;
        if (end - p < size)
            return Outcome::Short;
        p += size;
        break;
    }
    default:
        return Outcome::BadType;
    }
    at = p;
    return Outcome::Ok;
}

/// Calls `take(head, contents)` for each field of a protobuf message, until it returns false. Only fields
/// with a length have contents. Returns whether the message is well-formed and all fields were taken.
template<class Take> [[nodiscard]] bool readFields(QByteArrayView message, Take take)
{
    const char *at = message.data();
    const char *const end = at + message.size();
    for (Head head; at != end;) {
        if (readHead(at, end, head) != Outcome::Ok)
            return false;
        const quint64 size = head.type == Type::Length ? head.value : 0;
        if (size > quint64(end - at) || !take(head, QByteArrayView(at, qsizetype(size))))
            return false;
        at += size;
    }
    return true;
}

} // namespace etcdscope::wire
