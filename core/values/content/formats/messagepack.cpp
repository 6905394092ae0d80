// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/floatwidth.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/notation.h"

#include <QByteArrayView>

#include <bit>

namespace etcdscope {

namespace {

/// Follows the table "Formats" of the MessagePack specification. An extension is ext(type, bytes).
class MessagePackReader
{
public:
    explicit MessagePackReader(Coding &coding)
        : m_coding(coding)
    {
    }

    Datum read()
    {
        Datum datum = item(0);
        if (m_at < m_coding.source.size())
            m_coding.fail(DecodingProblem::TrailingContent, m_at);
        return datum;
    }

private:
    /// Reads a number of 2^power bytes.
    quint64 number(int power) { return m_coding.takeBig(m_at, 1 << power); }
    QByteArrayView bytes(quint64 size) { return m_coding.take(m_at, size); }

    Datum item(int depth)
    {
        const qsizetype begin = m_at;
        Datum datum = m_coding.admit(depth, begin) ? content(int(number(0)), depth) : Datum();
        datum.begin = quint32(begin); // without placed(), whose two moves are a tenth of the decoding
        datum.end = quint32(m_at);
        return datum;
    }

    Datum content(int type, int depth)
    {
        using enum Datum::Kind;
        if (type < 0x80 || type >= 0xe0)
            return Datum::ofSigned(type, 1);
        if (type < 0xa0)
            return items(type < 0x90 ? Map : List, type & 15, depth);
        if (type < 0xc0)
            return Datum::ofTextOrBytes(bytes(type & 31));
        if (type < 0xc2)
            return type == 0xc0 ? Datum() : m_coding.fail(DecodingProblem::UnknownType, m_at - 1);
        if (type < 0xc4)
            return Datum::ofBoolean(type == 0xc3);
        if (type < 0xc7)
            return Datum::ofBytes(bytes(number(type - 0xc4)));
        if (type < 0xca)
            return extension(number(type - 0xc7));
        if (type < 0xcc)
            return type == 0xca ? Datum::ofFloat(std::bit_cast<float>(quint32(number(2))))
                                : Datum::ofDouble(std::bit_cast<double>(number(3)));
        if (type < 0xd0)
            return Datum::ofUnsigned(number(type - 0xcc));
        if (type < 0xd4)
            return Datum::ofSigned(number(type - 0xd0), 1 << (type - 0xd0));
        if (type < 0xd9)
            return extension(1 << (type - 0xd4));
        if (type < 0xdc)
            return Datum::ofTextOrBytes(bytes(number(type - 0xd9)));
        return items(type < 0xde ? List : Map, number(1 + type % 2), depth);
    }

    Datum extension(quint64 size)
    {
        Datum datum = Datum::tagged("ext", Datum::ofSigned(number(0), 1));
        datum.items.push_back(Datum::ofBytes(bytes(size)));
        return datum;
    }

    Datum items(Datum::Kind kind, quint64 count, int depth)
    {
        Datum datum{kind};
        count *= kind == Datum::Kind::Map ? 2 : 1;
        datum.items.reserve(std::min<quint64>(count, 1'000));
        while (m_coding.ok() && datum.items.size() < count)
            appendItem(datum, item(depth + 1), depth + 1, m_coding);
        return datum;
    }

    Coding &m_coding;
    qsizetype m_at = 0;
};

/// The shortest head of a family of types. `first` is the type whose number has 2^leastPower bytes.
QByteArray packedHead(int first, quint64 number, int leastPower = 0)
{
    const int power = std::max(leastPower, (number > 0xff) + (number > 0xffff) + (number > 0xffffffff));
    return char(first + power - leastPower) + bigEndian(number, 1 << power);
}

QByteArray packedNumber(Coding &coding, const Datum &wanted, const Datum *former)
{
    const int was = former && former->isNumber() ? uchar(coding.sourceOf(*former).front()) : 0;
    if (wanted.kind == Datum::Kind::Float && wanted.toDouble()) {
        if (was != 0xca)
            return '\xcb' + bigEndian(*wanted.toFloatBits(8), 8);
        const auto bits = float32Bits(wanted);
        return bits ? '\xca' + bigEndian(*bits, 4) : refuseAsTooPrecise(coding, wanted);
    }
    // Some readers make an int32 of an int32 and an int8 of a fixint. So an integer keeps its type, or gets
    // the next wider one of its family that it fits into.
    for (int type = was; type >= 0xcc && type <= (was < 0xd0 ? 0xcf : 0xd3); ++type) {
        const int size = 1 << (type & 3);
        if (const auto bits =
                type < 0xd0 ? wanted.toUnsigned(size) : std::optional<quint64>(wanted.toSigned(size)))
            return char(type) + bigEndian(*bits, size);
    }
    if (const auto number = wanted.toSigned(1); number && *number >= -32)
        return bigEndian(*number, 1);
    if (const auto number = wanted.toUnsigned())
        return packedHead(0xcc, *number);
    for (int power = 0; power < 4; ++power) {
        if (const auto number = wanted.toSigned(1 << power))
            return char(0xd0 + power) + bigEndian(*number, 1 << power);
    }
    return coding.refuse(wanted);
}

QByteArray packedExtension(Coding &coding, const Datum &wanted)
{
    if (!wanted.hasTag("ext") || wanted.items.size() != 2 || !wanted.items[0].toSigned(1))
        return coding.refuse(wanted);
    const size_t size = wanted.items[1].text.size();
    const QByteArray head = size <= 16 && std::has_single_bit(size)
                                ? bigEndian(0xd4 + std::countr_zero(size), 1)
                                : packedHead(0xc7, size);
    return head + char(*wanted.items[0].toSigned()) + wanted.items[1].bytes();
}

QByteArray encodeMessagePack(Coding &coding, const Datum &wanted, const Datum *former)
{
    using enum Datum::Kind;
    if (former && wanted == *former)
        return coding.sourceOf(*former).toByteArray();
    const size_t size = wanted.text.size();
    switch (wanted.kind) {
    case Null:
        return "\xc0";
    case Boolean:
        return wanted.text == "true" ? "\xc3" : "\xc2";
    case Integer:
    case Float:
        return packedNumber(coding, wanted, former);
    case Text:
        return (size < 32 ? bigEndian(0xa0 + size, 1) : packedHead(0xd9, size)) + wanted.bytes();
    case Bytes:
        return packedHead(0xc4, size) + wanted.bytes();
    case Tagged:
        if (const Datum *const wide = widenedFloat(wanted))
            return '\xcb' + bigEndian(*wide->toFloatBits(8), 8);
        return packedExtension(coding, wanted);
    case List:
    case Map:
        break;
    }
    const bool isMap = wanted.kind == Map;
    const size_t count = wanted.items.size() / (isMap ? 2 : 1);
    QByteArray bytes =
        count < 16 ? bigEndian((isMap ? 0x80 : 0x90) + count, 1) : packedHead(isMap ? 0xde : 0xdc, count, 1);
    if (former && former->kind == wanted.kind && former->items.size() == wanted.items.size())
        bytes = coding.source.sliced(former->begin, former->items[0].begin - former->begin);
    const auto formers = counterparts(wanted, former);
    for (size_t i = 0; i < formers.size(); ++i)
        bytes += encodeMessagePack(coding, wanted.items[i], formers[i]);
    return bytes;
}

/// What follows the first byte of an item.
struct PackedShape
{
    int countSize = 0; ///< the bytes of a count that comes first; 0 if the type itself has it
    quint64 count = 0;
    int itemsPerCount = 0; ///< 0 if bytes are counted
    int moreBytes = 0;
};

PackedShape packedShape(int type)
{
    if (type < 0x80 || type >= 0xe0 || (type >= 0xc0 && type < 0xc4))
        return {};
    if (type < 0xa0)
        return {.count = quint64(type & 15), .itemsPerCount = type < 0x90 ? 2 : 1};
    if (type < 0xc0)
        return {.count = quint64(type & 31)};
    if (type < 0xca) // bytes, and then extensions
        return {.countSize = 1 << (type - 0xc4) % 3, .moreBytes = type < 0xc7 ? 0 : 1};
    if (type < 0xd4) // numbers
        return {.moreBytes = 1 << (type & 3)};
    if (type < 0xd9)
        return {.moreBytes = 1 + (1 << (type - 0xd4))};
    if (type < 0xdc)
        return {.countSize = 1 << (type - 0xd9)};
    return {.countSize = 2 << type % 2, .itemsPerCount = type < 0xde ? 1 : 2};
}

/// Whether the first item ends where the bytes end. Reads only the heads.
bool isOnePackedItem(const QByteArray &bytes)
{
    const auto size = quint64(bytes.size());
    quint64 at = 0;
    for (quint64 pending = 1; pending > 0; --pending) {
        if (at >= size)
            return false;
        PackedShape shape = packedShape(uchar(bytes[qsizetype(at++)]));
        for (const quint64 end = at + shape.countSize; at < end; ++at)
            shape.count = shape.count << 8 | (at < size ? uchar(bytes[qsizetype(at)]) : 0U);
        at += shape.moreBytes + (shape.itemsPerCount == 0 ? shape.count : 0);
        pending += shape.itemsPerCount * shape.count;
    }
    return at == size;
}

/// Only lists and maps.
ValueDecoder::Guess recogniseMessagePack(const QByteArray &bytes, bool isText)
{
    return maybeIf(!isText && bytes.size() > 2 && ((bytes[0] & 0xe0) == 0x80 || (bytes[0] & 0xfc) == 0xdc) &&
                   (bytes.size() > longestWalkedValue || isOnePackedItem(bytes)));
}

} // namespace

const ValueDecoder messagePackDecoder{"msgpack", "MessagePack", recogniseMessagePack,
                                      [](Coding &coding) { return MessagePackReader(coding).read(); },
                                      encodeMessagePack};

} // namespace etcdscope
