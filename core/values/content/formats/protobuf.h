// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/wire.h"
#include "core/values/content/formats/schema.h"

#include <vector>

namespace etcdscope {

/// Reads `coding.source` as a message of `type`, which may be null. Fields that the type does not have are
/// named by their numbers. Fields that the bytes do not have are not shown. A scalar that is stored
/// several times has its last value.
[[nodiscard]] Datum decodeMessage(Coding &coding, const MessageType *type);
/// The same, but it also merges a message that is stored in several pieces, and keeps only the last member of
/// a oneof. The result must not be encoded.
[[nodiscard]] Datum decodeMergedMessage(Coding &coding, const MessageType &type);
/// See ValueDecoder::encode. Fields keep their order, also those that the type does not have.
[[nodiscard]] QByteArray encodeMessage(Coding &coding, const MessageType *type, const Datum &wanted,
                                       const Datum *former);

// What reading and writing share.

/// A field as it stands in the bytes.
struct WireRecord
{
    quint32 number = 0;
    wire::Type type = wire::Type::Varint;
    qsizetype begin = 0;
    qsizetype content = 0; ///< after tag and length
    qsizetype end = 0;
    quint64 bits = 0; ///< the number, or the length
};

/// Appends the records of source[begin, end), but no more than the limits allow. Returns where they end.
qsizetype splitRecords(const Coding &coding, qsizetype begin, qsizetype end,
                       std::vector<WireRecord> &records);
[[nodiscard]] wire::Type wireTypeOf(MessageField::Type type);
/// The number, boolean or enum value that `bits` stand for. Of several names, it gives the first.
[[nodiscard]] Datum wireNumber(const MessageField &field, quint64 bits);
/// A field of type Unknown if `type` is null or does not have it.
[[nodiscard]] const MessageField &fieldOf(const MessageType *type, quint32 number);

/// The number of the field with this name or number; 0 = there is none.
[[nodiscard]] quint32 fieldNumber(const MessageType *type, const Datum &name);

} // namespace etcdscope
