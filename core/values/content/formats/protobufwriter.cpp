// SPDX-License-Identifier: Apache-2.0
#include "core/base/varint.h"
#include "core/values/content/formats/protobuf.h"

#include <QByteArrayList>
#include <QByteArrayView>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

namespace {

QByteArray varint(quint64 number)
{
    QByteArray bytes;
    wire::appendVarint(bytes, number);
    return bytes;
}

QByteArray wireRecord(quint32 number, wire::Type type, const QByteArray &content)
{
    return varint(number << 3 | quint32(type)) +
           (type == wire::Type::Length ? varint(content.size()) : QByteArray()) + content;
}

/// Without a schema, the notation says how a field is written.
MessageField::Type writtenType(const MessageField &field, const Datum &wanted)
{
    using enum MessageField::Type;
    if (field.type != Unknown)
        return field.type;
    switch (wanted.kind) {
    case Datum::Kind::Integer:
        return wanted.toSigned() ? Int64 : Uint64;
    case Datum::Kind::Map:
        return Message;
    case Datum::Kind::Tagged:
        return wanted.items.size() != 1   ? Bytes
               : wanted.text == "fixed32" ? Fixed32
               : wanted.text == "fixed64" ? Fixed64
                                          : Bytes;
    default:
        return Bytes;
    }
}

std::optional<quint64> wireBits(MessageField::Type type, const Datum &number)
{
    using enum MessageField::Type;
    switch (type) {
    case Double:
    case Float:
        return number.toFloatBits(type == Double ? 8 : 4);
    case Bool:
        return number.kind == Datum::Kind::Boolean ? std::optional<quint64>(number.text == "true")
                                                   : std::nullopt;
    case Int32:
    case Sfixed32:
    case Enum:
        return number.toSigned(4);
    case Int64:
    case Sfixed64:
        return number.toSigned();
    case Sint32:
    case Sint64: {
        const auto value = number.toSigned(type == Sint32 ? 4 : 8);
        return value ? std::optional(quint64(*value) << 1 ^ quint64(*value >> 63)) : std::nullopt;
    }
    default:
        return number.toUnsigned(type == Uint32 || type == Fixed32 ? 4 : 8);
    }
}

/// The bytes of one element without tag and length.
QByteArray wireContent(Coding &coding, const MessageField &field, const Datum &wanted, const Datum *former)
{
    if (former && wanted == *former)
        return coding.sourceOf(*former).toByteArray();
    const MessageField::Type type = writtenType(field, wanted);
    const wire::Type stored = wireTypeOf(type);
    if (type == MessageField::Type::Message)
        return encodeMessage(coding, field.message, wanted, former);
    if (stored == wire::Type::Length)
        return wanted.kind == Datum::Kind::Text ||
                       (wanted.kind == Datum::Kind::Bytes && type == MessageField::Type::Bytes)
                   ? wanted.bytes()
                   : coding.refuse(wanted);
    if (const auto named = std::ranges::find(field.enumerators, wanted.text, &Enumerator::name);
        wanted.kind == Datum::Kind::Text && named != field.enumerators.end())
        return varint(quint64(named->number));
    const auto bits =
        wireBits(type, type != field.type && stored != wire::Type::Varint ? wanted.items[0] : wanted);
    if (!bits)
        return coding.refuse(wanted);
    return stored == wire::Type::Varint ? varint(*bits)
                                        : littleEndian(*bits, stored == wire::Type::Fixed32 ? 4 : 8);
}

QByteArray wireElement(Coding &coding, const MessageType *type, quint32 number, const Datum &wanted,
                       const Datum *former)
{
    const MessageField &field = fieldOf(type, number);
    return wanted.kind == Datum::Kind::Null ? QByteArray()
                                            : wireRecord(number, wireTypeOf(writtenType(field, wanted)),
                                                         wireContent(coding, field, wanted, former));
}

/// The records of a field that has changed. `was` is one of its former records, or null.
QByteArrayList wireRecords(Coding &coding, const MessageType *type, quint32 number, const ChangedPart &change,
                           const WireRecord *was)
{
    const MessageField &field = fieldOf(type, number);
    const Datum &wanted = *change.wanted;
    const bool wasList = change.former && change.former->kind == Datum::Kind::List;
    if (!field.isRepeated && (wanted.kind != Datum::Kind::List || (!field.name.empty() && !wasList)))
        return {wireElement(coding, type, number, wanted, change.former)};
    if (wanted.kind != (field.isMap ? Datum::Kind::Map : Datum::Kind::List))
        return {coding.refuse(wanted)};
    const bool packs = field.isRepeated && wireTypeOf(field.type) != wire::Type::Length &&
                       (was ? was->type == wire::Type::Length : field.isPacked);
    const auto formers = counterparts(wanted, change.former);
    QByteArrayList records;
    for (size_t i = 0; i < formers.size(); i += field.isMap ? 2 : 1) {
        if (field.isMap)
            records +=
                wireRecord(number, wire::Type::Length,
                           wireElement(coding, field.message, 1, wanted.items[i], formers[i]) +
                               wireElement(coding, field.message, 2, wanted.items[i + 1], formers[i + 1]));
        else
            records += packs ? wireContent(coding, field, wanted.items[i], formers[i])
                             : wireElement(coding, type, number, wanted.items[i], formers[i]);
    }
    return packs && !records.isEmpty()
               ? QByteArrayList{wireRecord(number, wire::Type::Length, records.join())}
               : records;
}

} // namespace

QByteArray encodeMessage(Coding &coding, const MessageType *type, const Datum &wanted, const Datum *former)
{
    if (wanted.kind != Datum::Kind::Map)
        return coding.refuse(wanted);
    std::vector<WireRecord> records;
    if (former && former->kind == Datum::Kind::Map)
        splitRecords(coding, former->begin, former->end, records);
    std::map<quint32, const WireRecord *> lastRecords;
    for (const WireRecord &record : records)
        lastRecords[record.number] = &record;

    std::set<quint32> numbers;
    std::set<int> oneOfs;
    std::map<quint32, QByteArrayList> changed;
    std::map<quint32, QByteArrayList> added;
    const auto formers = counterparts(wanted, former);
    for (size_t i = 0; i < formers.size(); i += 2) {
        const quint32 number = fieldNumber(type, wanted.items[i]);
        const int oneOf = fieldOf(type, number).oneOf;
        if (number == 0 || !numbers.insert(number).second || (oneOf >= 0 && !oneOfs.insert(oneOf).second))
            return coding.refuse(wanted.items[i]);
        const ChangedPart value{&wanted.items[i + 1],
                                formers[i] && *formers[i] == wanted.items[i] ? formers[i + 1] : nullptr};
        if (!value.former || *value.former != *value.wanted)
            (lastRecords[number] ? changed : added)[number] =
                wireRecords(coding, type, number, value, lastRecords[number]);
    }

    QByteArray bytes;
    const auto addBelow = [&](quint32 number) {
        for (; !added.empty() && added.begin()->first < number; added.erase(added.begin()))
            bytes += added.begin()->second.join();
    };
    for (const WireRecord &record : records) {
        addBelow(record.number);
        if (const auto change = changed.find(record.number); change != changed.end()) {
            QByteArrayList &left = change->second;
            bytes += &record == lastRecords[record.number] || left.isEmpty() ? left.join() : left.takeFirst();
        } else if (numbers.contains(record.number)) {
            bytes += coding.source.sliced(record.begin, record.end - record.begin);
        }
    }
    addBelow(std::numeric_limits<quint32>::max());
    return bytes;
}

} // namespace etcdscope
