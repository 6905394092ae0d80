// SPDX-License-Identifier: Apache-2.0
#include "core/base/utf8.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/formats/schema.h"
#include "core/values/content/notation.h"

#include <QByteArrayView>
#include <QList>
#include <QtEndian>

#include <bit>
#include <map>
#include <optional>
#include <set>

#include <flatbuffers/idl.h>

namespace etcdscope {

namespace {

using reflection::BaseType;

bool hasSign(BaseType base)
{
    return base == reflection::Byte || base == reflection::Short || base == reflection::Int ||
           base == reflection::Long;
}

/// Walks a buffer with every offset checked. The library's verifier needs a schema, names no byte, and does
/// not bound a buffer that points to the same string a million times.
class FlatBufferReader
{
public:
    FlatBufferReader(Coding &coding, const Schema *schema)
        : m_coding(coding)
        , m_schema(schema ? reflection::GetSchema(schema->reflection.constData()) : nullptr)
    {
    }

    Datum read()
    {
        m_coding.limitRepetition();
        return table(follow(0),
                     m_schema
                         ? m_schema->objects()->LookupByKey(m_coding.encoding.message.toUtf8().constData())
                         : nullptr,
                     0);
    }

    /// Whether a table with a sound vtable stands at `at`. Never fails.
    bool isTable(qsizetype at)
    {
        if (at < 4 || at % 4 != 0 || !has(at, 4))
            return false;
        const qsizetype vtable = vtableOf(at);
        if (vtable < 4 || vtable % 2 != 0 || !has(vtable, 4))
            return false;
        const qsizetype size = number(vtable, 2);
        return size >= 4 && size % 2 == 0 && has(vtable, size) && number(vtable + 2, 2) >= 4 &&
               has(at, number(vtable + 2, 2));
    }

    std::map<qsizetype, BaseType> scalars; ///< by offset: the numbers that can be changed in place

private:
    [[nodiscard]] bool has(qsizetype at, qsizetype size) const { return at + size <= m_coding.source.size(); }
    qsizetype number(qsizetype at, int size) { return qsizetype(m_coding.takeLittle(at, size)); }
    qsizetype follow(qsizetype at) { return at + number(at, 4); }
    qsizetype vtableOf(qsizetype at) { return at - qint32(number(at, 4)); }

    QByteArrayView bytes(qsizetype at, qsizetype size)
    {
        return m_coding.admit(0, at, has(at, size) ? size : 0) ? m_coding.take(at, size) : QByteArrayView();
    }

    [[nodiscard]] const reflection::Object *objectAt(int index) const
    {
        return quint32(index) < m_schema->objects()->size() ? m_schema->objects()->Get(index) : nullptr;
    }

    [[nodiscard]] const reflection::EnumVal *enumerator(int index, qint64 value) const
    {
        return quint32(index) < m_schema->enums()->size()
                   ? m_schema->enums()->Get(index)->values()->LookupByKey(value)
                   : nullptr;
    }

    static std::map<int, const reflection::Field *> fieldsById(const reflection::Object *object)
    {
        std::map<int, const reflection::Field *> fields;
        for (quint32 i = 0; object && i < object->fields()->size(); ++i)
            fields[object->fields()->Get(i)->id()] = object->fields()->Get(i);
        return fields;
    }

    Datum table(qsizetype at, const reflection::Object *object, int depth)
    {
        if (!m_coding.admit(depth, at) || !isTable(at))
            return m_coding.fail(DecodingProblem::InvalidLength, at);
        const qsizetype vtable = vtableOf(at);
        const qsizetype size = number(vtable + 2, 2);
        QList<qsizetype> offsets;
        for (qsizetype entry = 4; entry < number(vtable, 2) && m_coding.admit(depth, at); entry += 2) {
            offsets += number(vtable + entry, 2);
            if (offsets.last() >= size)
                return m_coding.fail(DecodingProblem::InvalidLength, vtable + entry);
        }
        std::set<qsizetype> borders(offsets.begin(), offsets.end());
        borders.insert(size);
        const auto fields = fieldsById(object);
        Datum map{Datum::Kind::Map};
        for (int id = 0; id < offsets.size() && m_coding.ok(); ++id) {
            if (offsets[id] == 0)
                continue;
            if (!fields.contains(id)) {
                map.add(Datum::ofUnsigned(id),
                        guess(at + offsets[id], *borders.upper_bound(offsets[id]) - offsets[id], depth + 1));
                continue;
            }
            const reflection::Type *type = fields.at(id)->type();
            if (type->base_type() == reflection::Union &&
                offsets.value(id - 1) != 0) { // the field before says what it holds
                const reflection::EnumVal *const choice =
                    enumerator(type->index(), number(at + offsets[id - 1], 1));
                type = choice && choice->union_type() ? choice->union_type() : type;
            }
            map.add(Datum::ofTextOrBytes(fields.at(id)->name()->c_str()),
                    value(at + offsets[id], type->base_type(), *type, depth + 1));
        }
        return map;
    }

    /// Without a schema, only strings and tables can be told from other bytes. `size` may include padding.
    Datum guess(qsizetype at, qsizetype size, int depth)
    {
        if (size >= 4 && at % 4 == 0 && number(at, 4) >= 4 && number(at, 4) % 4 == 0 && has(follow(at), 4)) {
            const qsizetype target = follow(at);
            const qsizetype length = number(target, 4);
            if (has(target + 4, length + 1) && number(target + 4 + length, 1) == 0) {
                if (const QByteArrayView text = bytes(target + 4, length);
                    !text.contains('\0') && firstInvalidUtf8(text) < 0)
                    return Datum::ofText(text);
            }
            if (isTable(target))
                return table(target, nullptr, depth);
        }
        return size <= 8 ? Datum::ofUnsigned(number(at, int(size))) : Datum::ofBytes(bytes(at, size));
    }

    Datum value(qsizetype at, BaseType base, const reflection::Type &type, int depth)
    {
        if (!m_coding.admit(depth, at))
            return {};
        if (flatbuffers::IsScalar(base) && base > reflection::None)
            return scalar(at, base, type.index());
        if (base == reflection::String)
            return Datum::ofTextOrBytes(bytes(follow(at) + 4, number(follow(at), 4)));
        if (base == reflection::Vector)
            return list(follow(at) + 4, number(follow(at), 4), type, depth);
        if (base == reflection::Array)
            return list(at, type.fixed_length(), type, depth);
        const reflection::Object *const object = base == reflection::Obj ? objectAt(type.index()) : nullptr;
        if (!object || !object->is_struct())
            return table(follow(at), object, depth);
        Datum map{Datum::Kind::Map};
        for (const auto &[id, field] : fieldsById(object))
            map.add(Datum::ofTextOrBytes(field->name()->c_str()),
                    value(at + field->offset(), field->type()->base_type(), *field->type(), depth + 1));
        return map;
    }

    Datum list(qsizetype at, qsizetype count, const reflection::Type &type, int depth)
    {
        const BaseType base = type.element();
        const reflection::Object *const object = base == reflection::Obj ? objectAt(type.index()) : nullptr;
        const qsizetype size = object && object->is_struct() ? object->bytesize()
                               : base > reflection::None && flatbuffers::IsScalar(base)
                                   ? qsizetype(flatbuffers::GetTypeSize(base))
                                   : 4;
        Datum all{Datum::Kind::List};
        for (qsizetype i = 0; i < count && m_coding.ok(); ++i)
            all.items.push_back(value(at + i * size, base, type, depth + 1));
        return all;
    }

    Datum scalar(qsizetype at, BaseType base, int enumeration)
    {
        const int size = int(flatbuffers::GetTypeSize(base));
        const auto bits = quint64(number(at, size));
        Datum datum = base == reflection::Bool     ? Datum::ofBoolean(bits != 0)
                      : base == reflection::Float  ? Datum::ofFloat(std::bit_cast<float>(quint32(bits)))
                      : base == reflection::Double ? Datum::ofDouble(std::bit_cast<double>(bits))
                      : hasSign(base)              ? Datum::ofSigned(bits, size)
                                                   : Datum::ofUnsigned(bits);
        if (const reflection::EnumVal *const named =
                enumerator(enumeration, datum.toSigned().value_or(qint64(bits))))
            return Datum::ofTextOrBytes(named->name()->c_str());
        if (!scalars.emplace(at, base).second)
            scalars[at] = reflection::None; // two fields share it
        return placed(std::move(datum), at, at + size);
    }

    Coding &m_coding;
    const reflection::Schema *m_schema;
};

std::optional<quint64> flatBits(BaseType base, const Datum &wanted)
{
    const int size = int(flatbuffers::GetTypeSize(base));
    if (base <= reflection::Bool)
        return base == reflection::Bool && wanted.kind == Datum::Kind::Boolean
                   ? std::optional<quint64>(wanted.text == "true")
                   : std::nullopt;
    return flatbuffers::IsFloat(base) ? wanted.toFloatBits(size)
           : hasSign(base)            ? std::optional<quint64>(wanted.toSigned(size))
                                      : wanted.toUnsigned(size);
}

/// Overwrites changed numbers; std::nullopt if more has changed.
std::optional<QByteArray> patchedFlatBuffer(Coding &coding, const Schema &schema, const Datum &wanted)
{
    FlatBufferReader reader(coding, &schema);
    const Datum former = reader.read();
    QByteArray bytes = coding.source;
    for (const ChangedPart &part : changedParts(wanted, former)) {
        const int size = int(part.former->end - part.former->begin);
        const auto bits =
            size > 0 ? flatBits(reader.scalars[part.former->begin], *part.wanted) : std::nullopt;
        if (!bits)
            return std::nullopt;
        bytes.replace(part.former->begin, size, littleEndian(*bits, size));
    }
    return bytes;
}

QByteArray encodeFlatBuffer(Coding &coding, const Datum &wanted, const Datum *former)
{
    if (coding.encoding.schemaFile.isEmpty())
        coding.fail(DecodingProblem::ReadOnly, 0);
    const auto schema = coding.ok() ? schemaFor(coding) : nullptr;
    if (!schema || wanted.kind != Datum::Kind::Map)
        return coding.refuse(wanted);
    if (const auto patched = former ? patchedFlatBuffer(coding, *schema, wanted) : std::nullopt)
        return *patched;
    // The parser refuses fields that the schema does not have, so none of them gets lost.
    flatbuffers::Parser parser;
    if (!parser.Deserialize(reinterpret_cast<const uchar *>(schema->reflection.constData()),
                            schema->reflection.size()) ||
        !parser.SetRootType(coding.encoding.message.toUtf8().constData()) ||
        !parser.Parse(notationOf(wanted).constData())) {
        coding.fail(DecodingProblem::Malformed, 0,
                    QString::fromStdString(parser.error_).section(QLatin1String("error: "), -1));
        return {};
    }
    return QByteArrayView(parser.builder_.GetBufferPointer(), parser.builder_.GetSize()).toByteArray();
}

Datum decodeFlatBuffer(Coding &coding)
{
    const auto schema = coding.encoding.schemaFile.isEmpty() ? nullptr : schemaFor(coding);
    return FlatBufferReader(coding, schema.get()).read();
}

/// A buffer begins with the offset of its root table.
ValueDecoder::Guess recogniseFlatBuffer(const QByteArray &bytes, bool isText)
{
    return maybeIf(!isText && bytes.size() >= 16 &&
                   qFromLittleEndian<quint32>(bytes.constData()) < bytes.size());
}

} // namespace

const ValueDecoder flatBuffersDecoder{.id = "flatbuffers",
                                      .name = "FlatBuffers",
                                      .recognises = recogniseFlatBuffer,
                                      .decode = decodeFlatBuffer,
                                      .encode = encodeFlatBuffer,
                                      .normalises = true};

} // namespace etcdscope
