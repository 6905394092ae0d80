#include "core/values/notation.h"
// SPDX-License-Identifier: Apache-2.0
#include "core/values/formats/floatwidth.h"
#include "core/values/formats/formats.h"
#include "core/values/notation.h"

#include "core/values/notation.h"
#include <QByteArrayView>

#include "core/values/notation.h"
#include <bit>

#include "core/values/notation.h"
namespace etcdscope {
#include "core/values/notation.h"

#include "core/values/notation.h"
namespace {
#include "core/values/notation.h"

#include "core/values/notation.h"
/// Follows the table "Formats" of the MessagePack specification. An extension is ext(type, bytes).
#include "core/values/notation.h"
class MessagePackReader
#include "core/values/notation.h"
{
#include "core/values/notation.h"
public:
#include "core/values/notation.h"
    explicit MessagePackReader(Coding &coding)
#include "core/values/notation.h"
        : m_coding(coding)
#include "core/values/notation.h"
    {
#include "core/values/notation.h"
    }
#include "core/values/notation.h"

#include "core/values/notation.h"
    Datum read()
#include "core/values/notation.h"
    {
#include "core/values/notation.h"
        Datum datum = item(0);
#include "core/values/notation.h"
        if (m_at < m_coding.source.size())
#include "core/values/notation.h"
            m_coding.fail(DecodingProblem::TrailingContent, m_at);
#include "core/values/notation.h"
        return datum;
#include "core/values/notation.h"
    }
#include "core/values/notation.h"

#include "core/values/notation.h"
private:
#include "core/values/notation.h"
    /// Reads a number of 2^power bytes.
#include "core/values/notation.h"
    quint64 number(int power)
    {
        return m_coding.takeBig(m_at, 1 << power);
    }
#include "core/values/notation.h"
    QByteArrayView bytes(quint64 size)
    {
        return m_coding.take(m_at, size);
    }
#include "core/values/notation.h"

#include "core/values/notation.h"
    Datum item(int depth)
#include "core/values/notation.h"
    {
#include "core/values/notation.h"
        const qsizetype begin = m_at;
#include "core/values/notation.h"
        Datum datum = m_coding.admit(depth, begin) ? content(int(number(0)), depth) : Datum();
#include "core/values/notation.h"
        return placed(std::move(datum), begin, m_at);
#include "core/values/notation.h"
    }
#include "core/values/notation.h"

#include "core/values/notation.h"
    Datum content(int type, int depth)
#include "core/values/notation.h"
    {
#include "core/values/notation.h"
        using enum Datum::Kind;
#include "core/values/notation.h"
        if (type < 0x80 || type >= 0xe0)
#include "core/values/notation.h"
            return Datum::ofSigned(type, 1);
#include "core/values/notation.h"
        if (type < 0xa0)
#include "core/values/notation.h"
            return items(type < 0x90 ? Map : List, type & 15, depth);
#include "core/values/notation.h"
        if (type < 0xc0)
#include "core/values/notation.h"
            return Datum::ofTextOrBytes(bytes(type & 31));
#include "core/values/notation.h"
        if (type < 0xc2)
#include "core/values/notation.h"
            return type == 0xc0 ? Datum() : m_coding.fail(DecodingProblem::UnknownType, m_at - 1);
#include "core/values/notation.h"
        if (type < 0xc4)
#include "core/values/notation.h"
            return Datum::ofBoolean(type == 0xc3);
#include "core/values/notation.h"
        if (type < 0xc7)
#include "core/values/notation.h"
            return Datum::ofBytes(bytes(number(type - 0xc4)));
#include "core/values/notation.h"
        if (type < 0xca)
#include "core/values/notation.h"
            return extension(number(type - 0xc7));
#include "core/values/notation.h"
        if (type < 0xcc)
#include "core/values/notation.h"
            return type == 0xca ? Datum::ofFloat(std::bit_cast<float>(quint32(number(2))))
#include "core/values/notation.h"
                                : Datum::ofDouble(std::bit_cast<double>(number(3)));
#include "core/values/notation.h"
        if (type < 0xd0)
#include "core/values/notation.h"
            return Datum::ofUnsigned(number(type - 0xcc));
#include "core/values/notation.h"
        if (type < 0xd4)
#include "core/values/notation.h"
            return Datum::ofSigned(number(type - 0xd0), 1 << (type - 0xd0));
#include "core/values/notation.h"
        if (type < 0xd9)
#include "core/values/notation.h"
            return extension(1 << (type - 0xd4));
#include "core/values/notation.h"
        if (type < 0xdc)
#include "core/values/notation.h"
            return Datum::ofTextOrBytes(bytes(number(type - 0xd9)));
#include "core/values/notation.h"
        return items(type < 0xde ? List : Map, number(1 + type % 2), depth);
#include "core/values/notation.h"
    }
#include "core/values/notation.h"

#include "core/values/notation.h"
    Datum extension(quint64 size)
#include "core/values/notation.h"
    {
#include "core/values/notation.h"
        Datum datum = Datum::tagged("ext", Datum::ofSigned(number(0), 1));
#include "core/values/notation.h"
        datum.items.push_back(Datum::ofBytes(bytes(size)));
#include "core/values/notation.h"
        return datum;
#include "core/values/notation.h"
    }
#include "core/values/notation.h"

#include "core/values/notation.h"
    Datum items(Datum::Kind kind, quint64 count, int depth)
#include "core/values/notation.h"
    {
#include "core/values/notation.h"
        Datum datum{kind};
#include "core/values/notation.h"
        count *= kind == Datum::Kind::Map ? 2 : 1;
#include "core/values/notation.h"
        datum.items.reserve(std::min<quint64>(count, 1'000));
#include "core/values/notation.h"
        while (m_coding.ok() && datum.items.size() < count)
#include "core/values/notation.h"
            appendItem(datum, item(depth + 1), depth + 1, m_coding);
#include "core/values/notation.h"
        return datum;
#include "core/values/notation.h"
    }
#include "core/values/notation.h"

#include "core/values/notation.h"
    Coding &m_coding;
#include "core/values/notation.h"
    qsizetype m_at = 0;
#include "core/values/notation.h"
};
#include "core/values/notation.h"

#include "core/values/notation.h"
/// The shortest head of a family of types. `first` is the type whose number has 2^leastPower bytes.
#include "core/values/notation.h"
QByteArray packedHead(int first, quint64 number, int leastPower = 0)
#include "core/values/notation.h"
{
#include "core/values/notation.h"
    const int power = std::max(leastPower, (number > 0xff) + (number > 0xffff) + (number > 0xffffffff));
#include "core/values/notation.h"
    return char(first + power - leastPower) + bigEndian(number, 1 << power);
#include "core/values/notation.h"
}
#include "core/values/notation.h"

#include "core/values/notation.h"
QByteArray packedNumber(Coding &coding, const Datum &wanted, const Datum *former)
#include "core/values/notation.h"
{
#include "core/values/notation.h"
    const int was = former && former->isNumber() ? uchar(coding.sourceOf(*former).front()) : 0;
#include "core/values/notation.h"
    if (wanted.kind == Datum::Kind::Float && wanted.toDouble()) {
#include "core/values/notation.h"
        if (was != 0xca)
#include "core/values/notation.h"
            return '\xcb' + bigEndian(*wanted.toFloatBits(8), 8);
#include "core/values/notation.h"
        const auto bits = float32Bits(wanted);
#include "core/values/notation.h"
        return bits ? '\xca' + bigEndian(*bits, 4) : refuseAsTooPrecise(coding, wanted);
#include "core/values/notation.h"
    }
#include "core/values/notation.h"
    // Some readers make an int32 of an int32 and an int8 of a fixint. So an integer keeps its type, or gets
#include "core/values/notation.h"
    // the next wider one of its family that it fits into.
#include "core/values/notation.h"
    for (int type = was; type >= 0xcc && type <= (was < 0xd0 ? 0xcf : 0xd3); ++type) {
#include "core/values/notation.h"
        const int size = 1 << (type & 3);
#include "core/values/notation.h"
        if (const auto bits =
#include "core/values/notation.h"
                type < 0xd0 ? wanted.toUnsigned(size) : std::optional<quint64>(wanted.toSigned(size)))
#include "core/values/notation.h"
            return char(type) + bigEndian(*bits, size);
#include "core/values/notation.h"
    }
#include "core/values/notation.h"
    if (const auto number = wanted.toSigned(1); number && *number >= -32)
#include "core/values/notation.h"
        return bigEndian(*number, 1);
#include "core/values/notation.h"
    if (const auto number = wanted.toUnsigned())
#include "core/values/notation.h"
        return packedHead(0xcc, *number);
#include "core/values/notation.h"
    for (int power = 0; power < 4; ++power) {
#include "core/values/notation.h"
        if (const auto number = wanted.toSigned(1 << power))
#include "core/values/notation.h"
            return char(0xd0 + power) + bigEndian(*number, 1 << power);
#include "core/values/notation.h"
    }
#include "core/values/notation.h"
    return coding.refuse(wanted);
#include "core/values/notation.h"
}
#include "core/values/notation.h"

#include "core/values/notation.h"
QByteArray packedExtension(Coding &coding, const Datum &wanted)
#include "core/values/notation.h"
{
#include "core/values/notation.h"
    if (!wanted.hasTag("ext") || wanted.items.size() != 2 || !wanted.items[0].toSigned(1))
#include "core/values/notation.h"
        return coding.refuse(wanted);
#include "core/values/notation.h"
    const size_t size = wanted.items[1].text.size();
#include "core/values/notation.h"
    const QByteArray head = size <= 16 && std::has_single_bit(size)
#include "core/values/notation.h"
                                ? bigEndian(0xd4 + std::countr_zero(size), 1)
#include "core/values/notation.h"
                                : packedHead(0xc7, size);
#include "core/values/notation.h"
    return head + char(*wanted.items[0].toSigned()) + wanted.items[1].bytes();
#include "core/values/notation.h"
}
#include "core/values/notation.h"

#include "core/values/notation.h"
QByteArray encodeMessagePack(Coding &coding, const Datum &wanted, const Datum *former)
#include "core/values/notation.h"
{
#include "core/values/notation.h"
    using enum Datum::Kind;
#include "core/values/notation.h"
    if (former && wanted == *former)
#include "core/values/notation.h"
        return coding.sourceOf(*former).toByteArray();
#include "core/values/notation.h"
    const size_t size = wanted.text.size();
#include "core/values/notation.h"
    switch (wanted.kind) {
#include "core/values/notation.h"
    case Null:
#include "core/values/notation.h"
        return "\xc0";
#include "core/values/notation.h"
    case Boolean:
#include "core/values/notation.h"
        return wanted.text == "true" ? "\xc3" : "\xc2";
#include "core/values/notation.h"
    case Integer:
#include "core/values/notation.h"
    case Float:
#include "core/values/notation.h"
        return packedNumber(coding, wanted, former);
#include "core/values/notation.h"
    case Text:
#include "core/values/notation.h"
        return (size < 32 ? bigEndian(0xa0 + size, 1) : packedHead(0xd9, size)) + wanted.bytes();
#include "core/values/notation.h"
    case Bytes:
#include "core/values/notation.h"
        return packedHead(0xc4, size) + wanted.bytes();
#include "core/values/notation.h"
    case Tagged:
#include "core/values/notation.h"
        if (const Datum *const wide = widenedFloat(wanted))
#include "core/values/notation.h"
            return '\xcb' + bigEndian(*wide->toFloatBits(8), 8);
#include "core/values/notation.h"
        return packedExtension(coding, wanted);
#include "core/values/notation.h"
    case List:
#include "core/values/notation.h"
    case Map:
#include "core/values/notation.h"
        break;
#include "core/values/notation.h"
    }
#include "core/values/notation.h"
    const bool isMap = wanted.kind == Map;
#include "core/values/notation.h"
    const size_t count = wanted.items.size() / (isMap ? 2 : 1);
#include "core/values/notation.h"
    QByteArray bytes =
#include "core/values/notation.h"
        count < 16 ? bigEndian((isMap ? 0x80 : 0x90) + count, 1) : packedHead(isMap ? 0xde : 0xdc, count, 1);
#include "core/values/notation.h"
    if (former && former->kind == wanted.kind && former->items.size() == wanted.items.size())
#include "core/values/notation.h"
        bytes = coding.source.sliced(former->begin, former->items[0].begin - former->begin);
#include "core/values/notation.h"
    const auto formers = counterparts(wanted, former);
#include "core/values/notation.h"
    for (size_t i = 0; i < formers.size(); ++i)
#include "core/values/notation.h"
        bytes += encodeMessagePack(coding, wanted.items[i], formers[i]);
#include "core/values/notation.h"
    return bytes;
#include "core/values/notation.h"
}
#include "core/values/notation.h"

#include "core/values/notation.h"
/// Only lists and maps.
#include "core/values/notation.h"
ValueDecoder::Guess recogniseMessagePack(const QByteArray &bytes, bool isText)
#include "core/values/notation.h"
{
#include "core/values/notation.h"
    return maybeIf(!isText && bytes.size() > 2 && ((bytes[0] & 0xe0) == 0x80 || (bytes[0] & 0xfc) == 0xdc));
#include "core/values/notation.h"
}
#include "core/values/notation.h"

#include "core/values/notation.h"
} // namespace
#include "core/values/notation.h"

#include "core/values/notation.h"
const ValueDecoder messagePackDecoder{"msgpack", "MessagePack", recogniseMessagePack,
#include "core/values/notation.h"
                                      [](Coding &coding) { return MessagePackReader(coding).read(); },
#include "core/values/notation.h"
                                      encodeMessagePack};
#include "core/values/notation.h"

#include "core/values/notation.h"
} // namespace etcdscope
