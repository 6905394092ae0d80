// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <optional>

namespace etcdscope {

/// The types of which txaioetcd and zlmdb make their keys and simple values. The numbers are saved.
enum class ScalarType {
    String,
    Binary,
    Oid, ///< uint64, big-endian, up to 2^53
    Uuid,
    Timestamp,       ///< int64, big-endian, nanoseconds since 1970
    LittleTimestamp, ///< the same, little-endian; only after an OID
    Slot,            ///< uint16, big-endian
    Bytes20,
    Bytes32,
};

/// In bytes; 0 = any.
[[nodiscard]] int scalarSize(ScalarType type);
/// In English.
[[nodiscard]] QString scalarName(ScalarType type);
/// Returns the text that a person reads and types; std::nullopt if the bytes are not of this type.
[[nodiscard]] std::optional<QString> scalarText(ScalarType type, const QByteArray &bytes);
/// The inverse of scalarText(). A time without a zone is UTC.
[[nodiscard]] std::optional<QByteArray> scalarBytes(ScalarType type, const QString &text);

/// RFC 3339 in UTC, with 0, 3, 6 or 9 digits of a second. Empty outside of the years 1 to 9999.
[[nodiscard]] QString utcText(qint64 seconds, qint64 nanoseconds = 0);

} // namespace etcdscope
