// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/logrecord.h"

#include "core/client/snapshot/rawfile.h"

#include <QtEndian>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qint64 maxRecordHead = 24;
// A longer record counts as malformed. etcd advises against requests above 10 MiB.
constexpr qint64 maxRecordBytes = 256 << 20;

} // namespace

LogRecord LogRecord::read(FileWindow &window, qint64 fileSize, qint64 offset)
{
    const qint64 rest = fileSize - offset;
    if (rest < frameBytes)
        return {.status = rest == 0 ? Status::Zero : Status::PastEnd};
    const std::optional<QByteArrayView> bytes =
        window.bytes(offset, std::min(rest, frameBytes + maxRecordHead));
    if (!bytes)
        return {.status = Status::Unreadable};
    const auto frame = qFromLittleEndian<quint64>(bytes->data());
    if (frame == 0)
        return {.status = Status::Zero};
    const auto size = qint64(frame << 8 >> 8);
    const qint64 padding = frame >> 63 != 0 ? qint64(frame >> 56 & 7) : 0;
    LogRecord record{.end = offset + frameBytes + size + padding};
    if (record.end > fileSize) {
        record.status = Status::PastEnd;
        return record;
    }
    if (size == 0 || size > maxRecordBytes || (size + padding) % frameBytes != 0)
        return record;

    const char *const begin = bytes->data() + frameBytes;
    const char *const end = begin + std::min(size, maxRecordHead);
    const char *at = begin;
    for (wire::Head head; at != end;) {
        if (wire::readHead(at, end, head) != wire::Outcome::Ok)
            return record;
        if (head.field == 3 && head.type == wire::Type::Length && head.value <= quint64(size)) {
            record.dataSize = qint64(head.value);
            break;
        }
        if (head.type != wire::Type::Varint || head.field > 2 || head.value > 0xffffffff)
            return record;
        if (head.field == 1)
            record.type = Type(std::min<quint64>(head.value, 0xff));
        else
            record.checksum = quint32(head.value);
    }
    record.dataOffset = offset + frameBytes + (at - begin);
    if (at - begin + record.dataSize == size)
        record.status = Status::Ok;
    return record;
}

std::optional<LogRecordData> LogRecordData::read(QByteArrayView data)
{
    LogRecordData result;
    const bool isRead = wire::readFields(data, [&result](const wire::Head &head, QByteArrayView contents) {
        if (head.field > 4) // ignore fields that a newer etcd may add
            return true;
        if (head.type == wire::Type::Varint && head.field <= 3) {
            result.numbers[head.field - 1] = head.value;
            return true;
        }
        result.bytes = contents;
        result.bytesField = head.field;
        return head.type == wire::Type::Length && head.field >= 3;
    });
    return isRead ? std::optional(result) : std::nullopt;
}

} // namespace etcdscope
