// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/protobufsalvage.h"

#include "core/base/wire.h"

#include <optional>
#include <vector>

namespace etcdscope {

namespace {

/// Returns the truncated length-delimited field at `begin`, if its tag and length can still be read.
std::optional<WireRecord> cutRecordAt(const QByteArray &source, qsizetype begin, qsizetype end)
{
    const char *at = source.constData() + begin;
    wire::Head head;
    if (wire::readHead(at, source.constData() + end, head) != wire::Outcome::Ok ||
        head.type != wire::Type::Length)
        return std::nullopt;
    return WireRecord{head.field, head.type, begin, at - source.constData(), end};
}

QByteArray readableFields(Coding &coding, qsizetype begin, qsizetype end, const MessageType &type,
                          const OneValueTest &isOneValue, int depth)
{
    std::vector<WireRecord> records;
    const qsizetype reached = splitRecords(coding, begin, end, records);
    if (const std::optional<WireRecord> cut = cutRecordAt(coding.source, reached, end);
        cut && fieldOf(&type, cut->number).message != nullptr)
        records.push_back(*cut);

    QByteArray kept;
    for (const WireRecord &record : records) {
        if (!coding.admit(depth, record.begin))
            break;
        const MessageField &field = fieldOf(&type, record.number);
        if (field.type != MessageField::Type::Unknown && record.type != wireTypeOf(field.type))
            continue;
        if (field.message == nullptr) {
            kept += coding.source.sliced(record.begin, record.end - record.begin);
            continue;
        }
        const QByteArray inner =
            readableFields(coding, record.content, record.end, *field.message, isOneValue, depth + 1);
        // Drop a partly readable map entry or timestamp, because its remains would show a wrong value.
        const bool isWhole =
            inner == QByteArrayView(coding.source).sliced(record.content, record.end - record.content) &&
            record.begin != reached;
        if (!isWhole && (inner.isEmpty() || field.isMap || isOneValue(*field.message)))
            continue;
        wire::appendVarint(kept, quint64(record.number) << 3 | quint64(wire::Type::Length));
        wire::appendVarint(kept, quint64(inner.size()));
        kept += inner;
    }
    return kept;
}

} // namespace

QByteArray readableFieldsOf(const QByteArray &message, const MessageType &type,
                            const OneValueTest &isOneValue, const DecodingLimits &limits)
{
    Coding coding(message, {}, limits);
    return readableFields(coding, 0, message.size(), type, isOneValue, 0);
}

} // namespace etcdscope
