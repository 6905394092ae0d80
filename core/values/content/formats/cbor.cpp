// SPDX-License-Identifier: Apache-2.0
#include "core/base/utf8.h"
#include "core/values/content/formats/floatwidth.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/notation.h"

#include <QCborError>
#include <QCborStreamReader>
#include <QFloat16>

#include <algorithm>
#include <cmath>

namespace etcdscope {

namespace {

constexpr char lowestCborInteger[] = "-18446744073709551616";

/// RFC 8949. Qt parses; this adds places and limits.
class CborReader
{
public:
    explicit CborReader(Coding &coding)
        : m_coding(coding)
        , m_stream(coding.source)
    {
    }

    Datum read()
    {
        Datum datum = item(0);
        if (datum.end < m_coding.source.size())
            m_coding.fail(DecodingProblem::TrailingContent, datum.end);
        return datum;
    }

private:
    bool isSound()
    {
        if (const QCborError error = m_stream.lastError(); error != QCborError::NoError)
            m_coding.fail(error == QCborError::EndOfFile ? DecodingProblem::UnexpectedEnd
                                                         : DecodingProblem::Malformed,
                          m_stream.currentOffset());
        return m_coding.ok();
    }

    Datum item(int depth)
    {
        const qint64 begin = m_stream.currentOffset();
        const bool isAdmitted = isSound() && m_coding.admit(depth, begin);
        Datum datum = !isAdmitted                                     ? Datum()
                      : m_stream.isContainer()                        ? container(depth)
                      : m_stream.isString() || m_stream.isByteArray() ? string()
                      : m_stream.isTag()                              ? tag(depth)
                                                                      : scalar();
        if (isAdmitted) { // without placed(), whose two moves are a tenth of the decoding
            datum.begin = quint32(begin);
            datum.end = quint32(m_stream.currentOffset());
        }
        return datum;
    }

    Datum container(int depth)
    {
        Datum datum{m_stream.isMap() ? Datum::Kind::Map : Datum::Kind::List};
        if (m_stream.isLengthKnown())
            datum.items.reserve(std::min<quint64>(m_stream.length(), 1'000) * (m_stream.isMap() ? 2 : 1));
        m_stream.enterContainer();
        while (isSound() && m_stream.hasNext())
            appendItem(datum, item(depth + 1), depth + 1, m_coding);
        if (datum.kind == Datum::Kind::Map && datum.items.size() % 2 != 0)
            m_coding.fail(DecodingProblem::ExpectedValue, m_stream.currentOffset());
        if (m_coding.ok())
            m_stream.leaveContainer();
        return datum;
    }

    Datum tag(int depth)
    {
        const auto number = quint64(m_stream.toTag());
        m_stream.next();
        return Datum::tagged(std::to_string(number), item(depth + 1));
    }

    Datum string()
    {
        Datum datum{m_stream.isString() ? Datum::Kind::Text : Datum::Kind::Bytes};
        const qint64 begin = m_stream.currentOffset();
        if (!readChunks(datum.text))
            datum = m_coding.fail(DecodingProblem::InvalidLength, begin);
        else if (datum.kind == Datum::Kind::Text && firstInvalidUtf8(datum.text) >= 0)
            m_coding.fail(DecodingProblem::InvalidUtf8, begin);
        return datum;
    }

    bool readChunks(std::string &text)
    {
        auto state = QCborStreamReader::Ok;
        while (state == QCborStreamReader::Ok) {
            const qsizetype size = m_stream.currentStringChunkSize();
            if (size < 0 || (size > 0 && size > m_coding.source.size() - m_stream.currentOffset()))
                return false;
            const size_t known = text.size();
            if (size > 0)
                text.resize(known + size_t(size));
            state = m_stream.readStringChunk(text.data() + known, size).status;
        }
        return state != QCborStreamReader::Error;
    }

    Datum scalar()
    {
        Datum datum;
        if (m_stream.isUnsignedInteger()) {
            datum = Datum::ofUnsigned(m_stream.toUnsignedInteger());
        } else if (m_stream.isNegativeInteger()) {
            const auto size = quint64(m_stream.toNegativeInteger());
            datum = {Datum::Kind::Integer, size == 0 ? lowestCborInteger : '-' + std::to_string(size)};
        } else if (m_stream.isDouble()) {
            datum = Datum::ofDouble(m_stream.toDouble());
        } else if (m_stream.isFloat()) {
            datum = Datum::ofFloat(m_stream.toFloat());
        } else if (m_stream.isFloat16()) {
            datum = Datum::ofDouble(float(m_stream.toFloat16()));
        } else if (m_stream.isBool()) {
            datum = Datum::ofBoolean(m_stream.toBool());
        } else if (!m_stream.isSimpleType()) {
            return m_coding.fail(DecodingProblem::UnknownType, m_stream.currentOffset());
        } else if (!m_stream.isNull()) {
            datum = Datum::tagged("simple", Datum::ofUnsigned(quint8(m_stream.toSimpleType())));
        }
        m_stream.next();
        return datum;
    }

    Coding &m_coding;
    QCborStreamReader m_stream;
};

/// The shortest head of an item.
QByteArray cborHead(QCborStreamReader::Type type, quint64 number)
{
    if (number < 24)
        return bigEndian(type | number, 1);
    const int power = (number > 0xff) + (number > 0xffff) + (number > 0xffffffff);
    return char(type | (24 + power)) + bigEndian(number, 1 << power);
}

QByteArray cborFloat(Coding &coding, const Datum &wanted, const Datum *former)
{
    const double number = *wanted.toDouble();
    const char was = former && former->kind == Datum::Kind::Float ? coding.sourceOf(*former).front() : '\0';
    if (was == '\xfa') {
        const auto bits = float32Bits(wanted);
        return bits ? was + bigEndian(*bits, 4) : refuseAsTooPrecise(coding, wanted);
    }
    if (!std::isfinite(number) && was != '\xfb')
        return '\xf9' + bigEndian(std::isnan(number) ? 0x7e00 : number > 0 ? 0x7c00 : 0xfc00, 2);
    // Writers of 64-bit floats also store NaN and the infinities in 16 bits, so these tell no width.
    if (was != '\xf9' || !std::isfinite(*former->toDouble()))
        return '\xfb' + bigEndian(*wanted.toFloatBits(8), 8);
    constexpr double largestHalf = 65'504;
    const qfloat16 half(float(std::clamp(number, -largestHalf, largestHalf)));
    return float(half) == number ? was + bigEndian(std::bit_cast<quint16>(half), 2)
                                 : refuseAsTooPrecise(coding, wanted);
}

QByteArray cborNumber(Coding &coding, const Datum &wanted, const Datum *former)
{
    if (wanted.kind == Datum::Kind::Float && wanted.toDouble())
        return cborFloat(coding, wanted, former);
    if (const auto number = wanted.toUnsigned())
        return cborHead(QCborStreamReader::UnsignedInteger, *number);
    const auto size = Datum{wanted.kind, wanted.text.substr(1)}.toUnsigned();
    if (wanted.text[0] == '-' && (size || wanted.text == lowestCborInteger))
        return cborHead(QCborStreamReader::NegativeInteger, size.value_or(0) - 1);
    return coding.refuse(wanted);
}

QByteArray encodeCbor(Coding &coding, const Datum &wanted, const Datum *former)
{
    using enum Datum::Kind;
    if (former && wanted == *former && former->end > 0)
        return coding.sourceOf(*former).toByteArray();
    if (const Datum *const wide = widenedFloat(wanted))
        return '\xfb' + bigEndian(*wide->toFloatBits(8), 8);
    if (wanted.isNumber())
        return cborNumber(coding, wanted, former);
    if (wanted.kind == Text || wanted.kind == Bytes)
        return cborHead(wanted.kind == Text ? QCborStreamReader::String : QCborStreamReader::ByteArray,
                        wanted.text.size()) +
               wanted.bytes();
    if (wanted.isScalar())
        return wanted.kind == Null ? "\xf6" : wanted.text == "true" ? "\xf5" : "\xf4";
    const size_t count = wanted.items.size();
    if (wanted.hasTag("simple") && count == 1 && wanted.items[0].toUnsigned(1))
        return cborHead(QCborStreamReader::SimpleType, *wanted.items[0].toUnsigned());

    QByteArray items;
    const auto formers = counterparts(wanted, former);
    for (size_t i = 0; i < count; ++i)
        items += encodeCbor(coding, wanted.items[i], formers[i]);
    if (former && former->kind == wanted.kind && former->text == wanted.text) {
        const QByteArray bytes = coding.sourceOf(*former).toByteArray();
        if ((bytes[0] & 31) == 31) // of indefinite length
            return bytes[0] + items + '\xff';
        if (former->items.size() == count)
            return bytes.left(former->items[0].begin - former->begin) + items;
    }
    if (wanted.kind != Tagged)
        return (wanted.kind == Map ? cborHead(QCborStreamReader::Map, count / 2)
                                   : cborHead(QCborStreamReader::Array, count)) +
               items;
    const auto tag = Datum{Integer, wanted.text}.toUnsigned();
    return tag && count == 1 ? cborHead(QCborStreamReader::Tag, *tag) + items : coding.refuse(wanted);
}

/// Whether the first item can end where the bytes end. Reads only the heads.
bool mayBeOneCborItem(const QByteArray &bytes)
{
    const auto size = quint64(bytes.size());
    quint64 at = 0;
    for (quint64 pending = 1; pending > 0; --pending) {
        if (at >= size)
            return false;
        const int head = uchar(bytes[qsizetype(at++)]);
        const int type = head & 0xe0;
        quint64 number = head & 31;
        if (number > 27)
            return number == 31; // of indefinite length, which is left to the decoder
        if (number >= 24) {
            const quint64 end = at + (1U << (number - 24));
            for (number = 0; at < end; ++at)
                number = number << 8 | (at < size ? uchar(bytes[qsizetype(at)]) : 0U);
        }
        number = std::min(number, size);
        if (type == QCborStreamReader::ByteArray || type == QCborStreamReader::String)
            at += number;
        else if (type == QCborStreamReader::Array || type == QCborStreamReader::Map)
            pending += type == QCborStreamReader::Map ? 2 * number : number;
        else if (type == QCborStreamReader::Tag)
            ++pending;
    }
    return at == size;
}

/// Only lists, maps and tags: too many short values are a valid number or string.
ValueDecoder::Guess recogniseCbor(const QByteArray &bytes, bool isText)
{
    return bytes.startsWith("\xd9\xd9\xf7")
               ? surelyIf(true)
               : maybeIf(!isText && bytes.size() > 2 && uchar(bytes[0]) >= 0x80 && uchar(bytes[0]) < 0xdc &&
                         (bytes.size() > longestWalkedValue || mayBeOneCborItem(bytes)));
}

} // namespace

const ValueDecoder cborDecoder{"cbor", "CBOR", recogniseCbor,
                               [](Coding &coding) { return CborReader(coding).read(); }, encodeCbor};

} // namespace etcdscope
