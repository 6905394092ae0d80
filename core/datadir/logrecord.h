// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/wire.h"

#include <QByteArrayView>

#include <array>
#include <optional>

namespace etcdscope {

class FileWindow;

/// Calls `take(head, contents)` for each field of a protobuf message, until it returns false. Only fields
/// with a length have contents. Returns whether the message is well-formed and all fields were taken.
template<class Take> [[nodiscard]] bool readLoggedFields(QByteArrayView message, Take take)
{
    const char *at = message.data();
    const char *const end = at + message.size();
    for (wire::Head head; at != end;) {
        if (wire::readHead(at, end, head) != wire::Outcome::Ok)
            return false;
        const quint64 size = head.type == wire::Type::Length ? head.value : 0;
        if (size > quint64(end - at) || !take(head, QByteArrayView(at, qsizetype(size))))
            return false;
        at += size;
    }
    return true;
}

/// The frame and the head of one record in a segment of the write-ahead log. Offsets are in the file.
struct LogRecord
{
    static constexpr qint64 frameBytes = 8;

    enum class Status {
        Ok,
        Zero,    ///< the file ends here, or the frame is zero
        PastEnd, ///< the file ends inside the record
        Malformed,
        Unreadable,
    };
    enum class Type : quint8 { None, Metadata, Entry, HardState, Checksum, Snapshot };

    /// Reads a few bytes only, however long the record claims to be.
    [[nodiscard]] static LogRecord read(FileWindow &window, qint64 fileSize, qint64 offset);

    Status status = Status::Malformed;
    Type type = Type::None; ///< may be none of the known ones
    quint32 checksum = 0;   ///< of the data of all records up to this one
    qint64 dataOffset = 0;
    qint64 dataSize = 0;
    qint64 end = 0; ///< as the frame says, with the padding; 0 = the frame is incomplete
};

/// The data of a record. Every type has up to three numbers, and then bytes.
struct LogRecordData
{
    /// Empty unless the data has that form.
    [[nodiscard]] static std::optional<LogRecordData> read(QByteArrayView data);

    /// - Metadata: member, cluster
    /// - Entry: type, term, index
    /// - HardState: term, vote, commit
    /// - Snapshot: index, term
    std::array<quint64, 3> numbers = {};
    QByteArrayView bytes = {}; ///< the request of an entry, or the members of a snapshot
    quint32 bytesField = 0;    ///< 0 = there are none
};

} // namespace etcdscope
