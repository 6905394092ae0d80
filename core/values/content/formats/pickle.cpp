// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/formats.h"
#include "core/values/content/formats/picklereader.h"

#include <QByteArrayList>
#include <QByteArrayView>

#include <map>
#include <optional>
#include <span>
#include <string>

namespace etcdscope {

namespace {

QByteArray opcode(PickleCode code, quint64 argument = 0, int size = 0)
{
    return char(code) + littleEndian(argument, size);
}

/// Empty for a number of more than 600 digits.
QByteArray pickledInteger(const Datum &number)
{
    using enum PickleCode;
    if (const auto small = number.toSigned(4))
        return number.toUnsigned(1)   ? opcode(BinInt1, *small, 1)
               : number.toUnsigned(2) ? opcode(BinInt2, *small, 2)
                                      : opcode(BinInt, *small, 4);
    if (number.text.size() > 600)
        return {};
    const bool isNegative = number.text[0] == '-';
    QByteArray bytes(qsizetype(number.text.size()), '\0');
    for (const char digit : number.text.substr(isNegative)) {
        int carry = digit - '0';
        for (char &byte : bytes) {
            carry += 10 * uchar(byte);
            byte = char(carry);
            carry >>= 8;
        }
    }
    if (isNegative)
        negateInteger(bytes);
    while (bytes.size() > 1 && bytes.back() == (bytes[bytes.size() - 2] & 0x80 ? '\xff' : '\0'))
        bytes.chop(1);
    return opcode(Long1, bytes.size(), 1) + bytes;
}

/// A scalar in protocol 0, which is lines of text.
QByteArray pickledLine(const Datum &scalar)
{
    if (scalar.kind == Datum::Kind::Boolean)
        return scalar.text == "true" ? "I01\n" : "I00\n";
    if (scalar.isNumber())
        return scalar.kind == Datum::Kind::Float
                   ? 'F' + Datum::ofDouble(scalar.toDouble().value_or(0)).bytes() + '\n'
               : scalar.toSigned(4) ? 'I' + scalar.bytes() + '\n'
                                    : 'L' + scalar.bytes() + "L\n";
    QByteArray line = "V";
    for (const uint c : QString::fromStdString(scalar.text).toUcs4())
        line += c > 0xffff                         ? "\\U" + bigEndian(c, 4).toHex()
                : c > 0xff || c < ' ' || c == '\\' ? "\\u" + bigEndian(c, 2).toHex()
                                                   : bigEndian(c, 1);
    return line + '\n';
}

/// The one opcode that makes a scalar; empty if the protocol has none.
QByteArray pickledScalar(const Datum &scalar, int protocol)
{
    using Kind = Datum::Kind;
    using enum PickleCode;
    const size_t size = scalar.text.size();
    switch (scalar.kind) {
    case Kind::Null:
        return opcode(None);
    case Kind::Boolean:
        return protocol < 2 ? pickledLine(scalar) : opcode(scalar.text == "true" ? NewTrue : NewFalse);
    case Kind::Integer:
        return protocol < (scalar.toSigned(4) ? 1 : 2) ? pickledLine(scalar) : pickledInteger(scalar);
    case Kind::Float:
        return protocol < 1 ? pickledLine(scalar)
                            : opcode(BinFloat) + bigEndian(scalar.toFloatBits(8).value_or(0), 8);
    case Kind::Text:
        return protocol < 1 ? pickledLine(scalar)
                            : (protocol >= 4 && size < 256 ? opcode(ShortBinUnicode, size, 1)
                                                           : opcode(BinUnicode, size, 4)) +
                                  scalar.bytes();
    case Kind::Bytes:
        return protocol < 3 ? QByteArray()
                            : (size < 256 ? opcode(ShortBinBytes, size, 1) : opcode(BinBytes, size, 4)) +
                                  scalar.bytes();
    default:
        return {};
    }
}

/// Writes protocols 2 to 5 as CPython does. CPython writes a string once if it is the same object in several
/// places. That is assumed for the names of members and modules, and for single characters.
class PickleWriter
{
public:
    PickleWriter(Coding &coding, int protocol)
        : m_coding(coding)
        , m_protocol(protocol)
    {
    }

    QByteArray pickle(const Datum &datum)
    {
        write(datum);
        put(Stop);
        const bool isFramed = m_protocol >= 4 && m_out.size() >= 4;
        return opcode(Proto, m_protocol, 1) + (isFramed ? opcode(Frame, m_out.size(), 8) : QByteArray()) +
               m_out;
    }

private:
    using Kind = Datum::Kind;
    using enum PickleCode;

    void put(PickleCode code) { m_out += char(code); }

    quint64 memoize()
    {
        m_out += m_protocol >= 4    ? opcode(Memoize)
                 : m_memoized < 256 ? opcode(BinPut, m_memoized, 1)
                                    : opcode(LongBinPut, m_memoized, 4);
        return m_memoized++;
    }

    void finish(PickleCode code)
    {
        put(code);
        memoize();
    }

    bool recall(const std::map<std::string, quint64> &memo, const std::string &text)
    {
        const auto found = memo.find(text);
        if (found != memo.end())
            m_out +=
                found->second < 256 ? opcode(BinGet, found->second, 1) : opcode(LongBinGet, found->second, 4);
        return found != memo.end();
    }

    void write(const Datum &datum, bool isName = false)
    {
        if (datum.kind == Kind::Tagged) {
            writeTagged(datum);
        } else if (!datum.isScalar()) {
            finish(datum.kind == Kind::Map ? EmptyDict : EmptyList);
            writeItems(datum);
        } else if (datum.kind == Kind::Bytes && m_protocol < 3) {
            writeOldBytes(datum.bytes());
        } else if (datum.kind == Kind::Text && (isName || datum.text.size() <= 1)) {
            if (!recall(m_names, datum.text)) {
                m_out += pickledScalar(datum, m_protocol);
                m_names[datum.text] = memoize();
            }
        } else {
            m_out += pickledScalar(datum, m_protocol);
            if (datum.kind == Kind::Text || datum.kind == Kind::Bytes)
                memoize();
        }
    }

    void writeOldBytes(const QByteArray &bytes)
    {
        writeGlobal(bytes.isEmpty() ? "__builtin__:bytes" : "_codecs:encode");
        if (bytes.isEmpty()) {
            put(EmptyTuple);
        } else {
            write(Datum::ofText(QString::fromLatin1(QByteArrayView(bytes)).toUtf8()));
            write(Datum::ofText("latin1"), true);
            finish(Tuple2);
        }
        finish(Reduce);
    }

    /// Fills a list, a dictionary or a set, a thousand entries at a time.
    void writeItems(const Datum &datum)
    {
        const bool isMap = datum.kind == Kind::Map;
        const bool isSet = datum.kind == Kind::Tagged;
        const size_t entry = isMap ? 2 : 1;
        const bool isSingle = datum.items.size() == entry && !isSet;
        for (size_t i = 0; i < datum.items.size();) {
            if (!isSingle)
                put(Mark);
            for (const size_t end = std::min(i + 1'000 * entry, datum.items.size()); i < end; ++i)
                write(datum.items[i], isMap && i % 2 == 0);
            put(isSet ? AddItems : isSingle ? (isMap ? SetItem : Append) : (isMap ? SetItems : Appends));
        }
    }

    void writeGlobal(const std::string &path)
    {
        if (recall(m_globals, path))
            return;
        const QByteArrayList names = QByteArray::fromStdString(path).split(':');
        if (m_protocol >= 4) {
            write(Datum::ofText(names.first()), true);
            write(Datum::ofText(names.last()));
            put(StackGlobal);
        } else {
            m_out += opcode(Global) + names.first() + '\n' + names.last() + '\n';
        }
        m_globals[path] = memoize();
    }

    void writeCall(const Datum &call)
    {
        call.items[0].kind == Kind::Text ? writeGlobal(call.items[0].text) : write(call.items[0]);
        write(call.items[1]);
        finish(call.hasTag("call") ? Reduce : NewObj);
        for (const Datum &part : std::span(call.items).subspan(2)) {
            if (part.hasTag("items") && part.items.size() == 1) {
                writeItems(part.items[0]);
            } else {
                write(part);
                put(Build);
            }
        }
    }

    void writeTagged(const Datum &datum)
    {
        const size_t count = datum.items.size();
        const bool isTuple = datum.hasTag("tuple");
        if (isTuple && count == 0) {
            put(EmptyTuple);
        } else if (isTuple || (datum.hasTag("frozenset") && m_protocol >= 4)) {
            if (!isTuple || count > 3)
                put(Mark);
            for (const Datum &item : datum.items)
                write(item);
            finish(!isTuple ? FrozenSet : count > 3 ? Tuple : PickleCode(size_t(Tuple1) + count - 1));
        } else if (datum.hasTag("set") && m_protocol >= 4) {
            finish(EmptySet);
            writeItems(datum);
        } else if (datum.hasTag("global") && count == 1) {
            writeGlobal(datum.items[0].text);
        } else if ((datum.hasTag("call") || datum.hasTag("object")) && count >= 2 &&
                   datum.items[1].hasTag("tuple")) {
            writeCall(datum);
        } else {
            m_coding.refuse(datum);
        }
    }

    Coding &m_coding;
    const int m_protocol;
    QByteArray m_out;
    quint64 m_memoized = 0;
    std::map<std::string, quint64> m_names;
    std::map<std::string, quint64> m_globals;
};

/// Replaces the opcodes of changed scalars; std::nullopt if more has changed. With `keepsKinds`, so has a
/// scalar that is of another kind now: Python memoizes strings but not numbers.
std::optional<QByteArray> splicedPickle(QByteArray bytes, Pickle &former, const Datum &wanted,
                                        bool keepsKinds)
{
    const int protocol =
        former.protocol > 0 ? former.protocol : bytes.contains(opcode(PickleCode::BinPut, 0, 1));
    for (const ChangedPart &part : changedParts(wanted, former.datum)) {

        const qsizetype begin = part.former->begin;
        // Python 2's str must not become a unicode.
        const bool isOldString =
            QByteArrayView("STU").contains(bytes[begin]) &&
            (part.wanted->kind == Datum::Kind::Text || part.wanted->kind == Datum::Kind::Bytes);
        const QByteArray scalar =
            isOldString ? opcode(PickleCode::BinString, part.wanted->text.size(), 4) + part.wanted->bytes()
                        : pickledScalar(*part.wanted, protocol);
        const qsizetype size = part.former->end - begin;
        if (scalar.isEmpty() || size == 0 || (keepsKinds && part.wanted->kind != part.former->kind))
            return std::nullopt;
        bytes.replace(begin, size, scalar);
        for (Pickle::Frame &frame : former.frames) {
            if (begin >= frame.begin && begin < frame.begin + frame.size) {
                frame.size += scalar.size() - size;
                bytes.replace(frame.begin - 8, 8, littleEndian(frame.size, 8));
            }
        }
    }
    return bytes;
}

/// Fails at the first changed part that cannot be spliced. The place is one in the text that the person has
/// typed.
QByteArray refuseRewriting(Coding &coding, const Datum &wanted, const Datum &former)
{
    DecodingError error{DecodingProblem::OnlyScalars};
    for (const ChangedPart &part : changedParts(wanted, former)) {
        const bool hasPlace = part.former->end > part.former->begin;
        if (hasPlace && part.wanted->isScalar())
            continue;
        const bool isShared = !hasPlace && part.former->begin == Pickle::sharedPlace;
        if (error.offset == 0 || part.wanted->begin < error.offset)
            error = {isShared ? DecodingProblem::SharedPart : DecodingProblem::OnlyScalars,
                     part.wanted->begin};
    }
    coding.error = error;
    return {};
}

QByteArray encodePickle(Coding &coding, const Datum &wanted, const Datum *former)
{
    if (!former)
        return PickleWriter(coding, 2).pickle(wanted); // as zlmdb
    Pickle pickle = readPickle(coding);
    const bool canRewrite = pickle.isWhole && pickle.protocol >= 2;
    if (const auto spliced = splicedPickle(coding.source, pickle, wanted, canRewrite))
        return *spliced;
    if (!canRewrite)
        return refuseRewriting(coding, wanted, pickle.datum);
    return PickleWriter(coding, pickle.protocol).pickle(wanted);
}

ValueDecoder::Guess recognisePickle(const QByteArray &bytes, bool)
{
    if (bytes.size() < 4 || !bytes.endsWith('.'))
        return ValueDecoder::Guess::No;
    return bytes[0] == char(PickleCode::Proto) ? surelyIf(bytes[1] >= 2 && bytes[1] <= 5)
                                               : maybeIf(QByteArrayView("(]}c").contains(bytes[0]) &&
                                                         (bytes.contains("p0\n") || bytes.contains("p1\n") ||
                                                          bytes.contains('\0') || bytes.contains('\1')));
}

} // namespace

const ValueDecoder pickleDecoder{"pickle", "Pickle", recognisePickle,
                                 [](Coding &coding) { return readPickle(coding).datum; }, encodePickle};

} // namespace etcdscope
