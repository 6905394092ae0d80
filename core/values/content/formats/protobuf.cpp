// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/protobuf.h"

#include "core/base/utf8.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/notation.h"

#include <QByteArrayView>
#include <QtEndian>

#include <algorithm>
#include <bit>
#include <map>
#include <memory>
#include <span>
#include <utility>

namespace etcdscope {

namespace {

/// Reads a number, or a length, and moves `at` behind it.
bool readBits(const char *&at, const char *end, wire::Type type, quint64 &bits)
{
    if (type == wire::Type::Varint || type == wire::Type::Length)
        return wire::readVarint(at, end, bits) == wire::Outcome::Ok;
    const int size = type == wire::Type::Fixed32 ? 4 : type == wire::Type::Fixed64 ? 8 : 0;
    if (size == 0 || end - at < size)
        return false;
    bits = size == 4 ? qFromLittleEndian<quint32>(at) : qFromLittleEndian<quint64>(at);
    at += size;
    return true;
}

class MessageReader
{
public:
    MessageReader(Coding &coding, bool merges)
        : m_coding(coding)
        , m_merges(merges)
    {
    }

    Datum message(qsizetype begin, qsizetype end, const MessageType *type, int depth)
    {
        std::vector<WireRecord> records;
        return appendRecords(begin, end, records) ? placed(members(records, type, depth), begin, end)
                                                  : Datum();
    }

private:
    bool appendRecords(qsizetype begin, qsizetype end, std::vector<WireRecord> &records)
    {
        if (const qsizetype reached = splitRecords(m_coding, begin, end, records); reached != end)
            m_coding.fail(qsizetype(records.size()) < m_coding.limits.items ? DecodingProblem::Malformed
                                                                            : DecodingProblem::TooLarge,
                          reached);
        return m_coding.ok();
    }

    /// A member of a oneof clears the other members that were stored before it.
    static void removeClearedMembers(std::vector<WireRecord> &records, const MessageType *type)
    {
        std::map<int, quint32> lastMembers; // by oneof; 0 once another member has been passed
        for (auto record = records.rbegin(); record != records.rend(); ++record) {
            const int oneOf = fieldOf(type, record->number).oneOf;
            if (oneOf < 0)
                continue;
            quint32 &last = lastMembers.try_emplace(oneOf, record->number).first->second;
            if (last != record->number)
                last = record->number = 0;
        }
        std::erase_if(records, [](const WireRecord &record) { return record.number == 0; });
    }

    /// Without a schema, a field that is stored several times counts as repeated.
    Datum member(std::span<const WireRecord> records, const MessageField &field, int depth)
    {
        const bool isScalar = field.type != MessageField::Type::Unknown && !field.message;
        if (!field.isRepeated && (records.size() == 1 || isScalar))
            return element(records.back(), field, depth + 1);
        if (field.isRepeated || !field.message || !m_merges)
            return repeated(records, field, depth + 2);
        std::vector<WireRecord> merged;
        for (const WireRecord &record : records) {
            if (record.type != wire::Type::Length || !appendRecords(record.content, record.end, merged))
                return m_coding.fail(DecodingProblem::Malformed, record.begin);
        }
        return members(merged, field.message, depth + 1);
    }

    Datum members(std::vector<WireRecord> &records, const MessageType *type, int depth)
    {
        if (m_merges)
            removeClearedMembers(records, type);
        if (!std::ranges::is_sorted(records, {}, &WireRecord::number))
            std::ranges::stable_sort(records, {}, &WireRecord::number);
        Datum map{Datum::Kind::Map};
        map.items.reserve(2 * std::min<size_t>(records.size(), 16));
        for (auto first = records.begin(); first != records.end() && m_coding.admit(depth, first->begin);) {
            const auto last =
                std::ranges::upper_bound(first, records.end(), first->number, {}, &WireRecord::number);
            const MessageField &field = fieldOf(type, first->number);
            map.add(field.name.empty() ? Datum::ofUnsigned(first->number) : Datum::ofText(field.name),
                    member({first, last}, field, depth));
            first = last;
        }
        return map;
    }

    Datum repeated(std::span<const WireRecord> records, const MessageField &field, int depth)
    {
        Datum all{field.isMap ? Datum::Kind::Map : Datum::Kind::List};
        for (size_t i = 0; i < records.size() && m_coding.ok(); ++i) {
            if (field.isMap)
                addEntry(all, element(records[i], field, depth), *field.message);
            else if (field.isRepeated && records[i].type == wire::Type::Length &&
                     wireTypeOf(field.type) != wire::Type::Length)
                unpack(all, records[i], field);
            else
                appendItem(all, element(records[i], field, depth), depth, m_coding);
        }
        return all;
    }

    /// A writer may leave out a name or a value that is zero. That shows as null.
    static void addEntry(Datum &map, Datum entry, const MessageType &type)
    {
        map.add({}, {});
        for (size_t i = 0; i < entry.items.size(); i += 2) {
            if (entry.items[i].kind == Datum::Kind::Text)
                map.items[map.items.size() - (entry.items[i].text == fieldOf(&type, 1).name ? 2 : 1)] =
                    std::move(entry.items[i + 1]);
        }
    }

    void unpack(Datum &list, const WireRecord &record, const MessageField &field)
    {
        const char *const source = m_coding.source.constData();
        for (const char *at = source + record.content;
             at < source + record.end && m_coding.admit(0, at - source);) {
            const qsizetype begin = at - source;
            quint64 bits = 0;
            if (!readBits(at, source + record.end, wireTypeOf(field.type), bits))
                m_coding.fail(DecodingProblem::Malformed, begin);
            list.items.push_back(placed(wireNumber(field, bits), begin, at - source));
        }
    }

    Datum element(const WireRecord &record, const MessageField &field, int depth)
    {
        Datum datum = m_coding.admit(depth, record.begin) ? content(record, field, depth) : Datum();
        datum.begin = quint32(record.content);
        datum.end = quint32(record.end);
        return datum;
    }

    Datum content(const WireRecord &record, const MessageField &field, int depth)
    {
        const bool isKnown = field.type != MessageField::Type::Unknown;
        if (isKnown && record.type != wireTypeOf(field.type))
            return m_coding.fail(DecodingProblem::Malformed, record.begin,
                                 QStringLiteral("the field %1 has another type in the schema")
                                     .arg(QString::fromStdString(field.name)));
        if (record.type != wire::Type::Length)
            return isKnown || record.type == wire::Type::Varint
                       ? wireNumber(field, record.bits)
                       : Datum::tagged(record.type == wire::Type::Fixed32 ? "fixed32" : "fixed64",
                                       Datum::ofUnsigned(record.bits));
        if (field.message)
            return message(record.content, record.end, field.message, depth);
        const QByteArrayView bytes =
            QByteArrayView(m_coding.source).sliced(record.content, record.end - record.content);
        if (isKnown)
            return field.type == MessageField::Type::String ? Datum::ofTextOrBytes(bytes)
                                                            : Datum::ofBytes(bytes);

        // The bytes do not say whether they are a text or a message. Most messages begin with '\n', the tag
        // of field 1.
        const bool isText =
            std::ranges::none_of(bytes,
                                 [](uchar c) { return c < ' ' && c != '\n' && c != '\r' && c != '\t'; }) &&
            firstInvalidUtf8(bytes) < 0;
        std::vector<WireRecord> records;
        if ((!isText || bytes.startsWith('\n')) &&
            splitRecords(m_coding, record.content, record.end, records) == record.end)
            return members(records, nullptr, depth);
        return isText ? Datum::ofText(bytes) : Datum::ofBytes(bytes);
    }

    Coding &m_coding;
    bool m_merges;
};

/// Null without a schema. The pointer keeps the schema alive.
std::shared_ptr<const MessageType> chosenMessage(Coding &coding)
{
    const auto schema = coding.encoding.schemaFile.isEmpty() ? nullptr : schemaFor(coding);
    return {schema, schema ? &schema->messages.at(coding.encoding.message.toStdString()) : nullptr};
}

/// Eight bytes are more often a number, such as a time in nanoseconds. A message has a text, or several
/// fields that ascend closely from 1. It does not end with a zero, as a small little-endian number does.
bool isMoreThanNumber(const QByteArray &bytes, const std::vector<WireRecord> &records)
{
    const auto isText = [&bytes](const WireRecord &record) {
        return record.type == wire::Type::Length && record.bits >= 3 &&
               std::all_of(bytes.begin() + record.content, bytes.begin() + record.end,
                           [](char c) { return c >= ' ' && c < 0x7f; });
    };
    return std::ranges::any_of(records, isText) ||
           (records.size() > 1 && records.front().number == 1 &&
            records.back().number <= 2 * records.size() &&
            std::ranges::is_sorted(records, {}, &WireRecord::number) && bytes.back() != 0);
}

/// Many random bytes are a valid message. Real ones have low field numbers.
ValueDecoder::Guess recogniseProtobuf(const QByteArray &bytes, bool isText)
{
    if (bytes.size() < 4 || uchar(bytes[0]) >= 0x30 ||
        (isText && std::ranges::none_of(bytes.left(256), [](uchar c) {
             return c < ' ' && c != '\n' && c != '\r' && c != '\t';
         })))
        return ValueDecoder::Guess::No;
    std::vector<WireRecord> records;
    splitRecords(Coding(bytes, {}, {.items = 16}), 0, bytes.size(), records);
    if (bytes.size() == 8 && !isMoreThanNumber(bytes, records))
        return ValueDecoder::Guess::No;
    return maybeIf(
        std::ranges::all_of(records, [](const WireRecord &record) { return record.number <= 2'000; }));
}

} // namespace

qsizetype splitRecords(const Coding &coding, qsizetype begin, qsizetype end, std::vector<WireRecord> &records)
{
    const char *const source = coding.source.constData();
    records.reserve(8);
    for (const char *at = source + begin; begin < end && qsizetype(records.size()) < coding.limits.items;) {
        quint64 tag = 0;
        if (wire::readVarint(at, source + end, tag) != wire::Outcome::Ok || tag < 8 || tag > 0xffffffff)
            break;
        WireRecord record{quint32(tag >> 3), wire::Type(tag & 7), begin, at - source};
        if (!readBits(at, source + end, record.type, record.bits))
            break;
        if (record.type == wire::Type::Length) {
            record.content = at - source;
            if (record.bits > quint64(end - record.content))
                break;
            at += record.bits;
        }
        begin = record.end = at - source;
        records.push_back(record);
    }
    return begin;
}

wire::Type wireTypeOf(MessageField::Type type)
{
    using enum MessageField::Type;
    if (type == Double || type == Fixed64 || type == Sfixed64)
        return wire::Type::Fixed64;
    if (type == Float || type == Fixed32 || type == Sfixed32)
        return wire::Type::Fixed32;
    return type >= String && type <= Bytes ? wire::Type::Length : wire::Type::Varint;
}

Datum wireNumber(const MessageField &field, quint64 bits)
{
    using enum MessageField::Type;
    for (const auto &[name, number] : field.enumerators) {
        if (number == qint32(bits))
            return {Datum::Kind::Text, name};
    }
    switch (field.type) {
    case Double:
        return Datum::ofDouble(std::bit_cast<double>(bits));
    case Float:
        return Datum::ofFloat(std::bit_cast<float>(quint32(bits)));
    case Bool:
        return Datum::ofBoolean(bits != 0);
    case Int32:
    case Sfixed32:
    case Enum:
        return Datum::ofSigned(bits, 4);
    case Unknown:
    case Int64:
    case Sfixed64:
        return Datum::ofSigned(bits);
    case Sint32:
    case Sint64:
        return Datum::ofSigned(bits >> 1 ^ (0 - (bits & 1)));
    default:
        return Datum::ofUnsigned(bits);
    }
}

const MessageField &fieldOf(const MessageType *type, quint32 number)
{
    static const MessageField unknown;
    return type && type->fields.contains(number) ? type->fields.at(number) : unknown;
}

quint32 fieldNumber(const MessageType *type, const Datum &name)
{
    if (const auto number = name.toUnsigned(); number || !type)
        return number < 1U << 29 ? quint32(number.value_or(0)) : 0;
    const auto found = std::ranges::find_if(
        type->fields, [&name](const auto &field) { return field.second.name == name.text; });
    return found == type->fields.end() ? 0 : found->first;
}

Datum decodeMessage(Coding &coding, const MessageType *type)
{
    return MessageReader(coding, false).message(0, coding.source.size(), type, 0);
}

Datum decodeMergedMessage(Coding &coding, const MessageType &type)
{
    return MessageReader(coding, true).message(0, coding.source.size(), &type, 0);
}

const ValueDecoder protobufDecoder{
    .id = "protobuf",
    .name = "Protobuf",
    .recognises = recogniseProtobuf,
    .decode = [](Coding &coding) { return decodeMessage(coding, chosenMessage(coding).get()); },
    .encode =
        [](Coding &coding, const Datum &wanted, const Datum *former) {
            return encodeMessage(coding, chosenMessage(coding).get(), wanted, former);
        },
    .normalises = true};

} // namespace etcdscope
