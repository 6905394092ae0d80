// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/wire.h"

#include <QByteArrayView>

#include <array>
#include <optional>

namespace etcdscope {

class FileWindow;

/// The length prefix ("frame") and header of one record in a WAL segment. All offsets are file offsets.
struct LogRecord
{
    static constexpr qint64 frameBytes = 8;

    enum class Status {
        Ok,
        Zero,    ///< the file ends here, or the frame is zero
        PastEnd, ///< the file ends inside the record
        Malformed,
        Unreadable,
        // read() does not look at the data, so only SegmentScan finds these.
        WrongChecksum,
        WrongContents,
    };
    enum class Type : quint8 { None, Metadata, Entry, HardState, Checksum, Snapshot };

    /// Reads a few bytes only, however long the record claims to be.
    [[nodiscard]] static LogRecord read(FileWindow &window, qint64 fileSize, qint64 offset);

    Status status = Status::Malformed;
    Type type = Type::None; ///< a damaged record may have a value outside the enum
    quint32 checksum = 0;   ///< the running CRC of the data of all records, including this one
    qint64 dataOffset = 0;
    qint64 dataSize = 0;
    qint64 end = 0; ///< the offset after the record and its padding; 0 = the frame is incomplete
};

/// The decoded data of a WAL record. Every record type has up to three numbers, followed by optional bytes.
struct LogRecordData
{
    /// Empty if the data is malformed or has another layout.
    [[nodiscard]] static std::optional<LogRecordData> read(QByteArrayView data);

    /// The meaning depends on the record's type:
    /// - Metadata: member ID, cluster ID
    /// - Entry: type, term, index
    /// - HardState: term, vote, commit
    /// - Snapshot: index, term
    std::array<quint64, 3> numbers = {};
    QByteArrayView bytes = {}; ///< the request of an entry, or the members of a snapshot
    quint32 bytesField = 0;    ///< the protobuf field number of `bytes`; 0 = there are no bytes
};

} // namespace etcdscope
