// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/kuberneteswriter.h"

#include "core/values/content/formats/formats.h"
#include "core/values/content/formats/kubernetescheck.h"
#include "core/values/content/formats/kubernetesreader.h"
#include "core/values/content/formats/kubernetesscalars.h"
#include "core/values/content/formats/kubernetestypes.h"
#include "core/values/content/formats/protobuf.h"
#include "core/values/content/notation.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QString>

#include <initializer_list>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// The JSON encoder copies the whitespace style of its source. This source makes it write minified JSON.
constexpr char minifiedJsonSample[] = R"({"a":[0,0],"b":0})";

/// A part of the object before the edit, as kubectl shows it and as it is stored. Null for a new part.
struct FormerPart
{
    const Datum *shown = nullptr;
    const Datum *stored = nullptr;

    [[nodiscard]] bool isShownAs(const Datum &wanted) const { return shown && stored && wanted == *shown; }

    /// Returns each item of `wanted` as it was before the edit. `shown` and `stored` have the same order.
    [[nodiscard]] std::vector<FormerPart> previousPartOfEachItem(const Datum &wanted) const
    {
        const bool isAlike = shown && stored && shown->items.size() == stored->items.size();
        std::vector<FormerPart> parts;
        for (const Datum *const origin : formerItemsOf(wanted, isAlike ? shown : nullptr))
            parts.push_back(
                {origin, origin ? &stored->items[size_t(origin - shown->items.data())] : nullptr});
        return parts;
    }
};

const Datum *memberOrNull(const Datum *map, std::string_view name)
{
    return map ? map->find(name) : nullptr;
}

/// Converts an object as kubectl shows it back into its protobuf fields, for encodeMessage().
class StoredFields
{
public:
    explicit StoredFields(Coding &coding)
        : m_coding(coding)
    {
    }

    Datum convertMessage(const Datum &wanted, const FormerPart &former, const MessageType &type)
    {
        if (wanted.kind != Datum::Kind::Map)
            return fail(DecodingProblem::ExpectedMap, wanted);
        for (size_t i = 0; i < wanted.items.size(); i += 2) {
            const Datum &name = wanted.items[i];
            if (apiFieldNamed(type, name.text) || isImpliedMember(type, name, wanted.items[i + 1]))
                continue;
            // A field that our table lacks is shown by its number. Its type is unknown, so refuse edits.
            const Datum *const before = memberOrNull(former.shown, name.text);
            if (!before || *before != wanted.items[i + 1])
                return fail(before ? DecodingProblem::NumberedField : DecodingProblem::UnknownField, name);
        }
        return convertFields(wanted, former, type);
    }

private:
    Datum fail(DecodingProblem problem, const Datum &wanted)
    {
        if (m_coding.ok())
            m_coding.error = DecodingError{.problem = problem,
                                           .offset = wanted.begin,
                                           .detail = QString::fromStdString(wanted.text).left(40)};
        return {};
    }

    /// If `type` is shown inline in its parent, then `wanted` and `former.shown` are the parent's maps.
    Datum convertFields(const Datum &wanted, const FormerPart &former, const MessageType &type)
    {
        Datum all{Datum::Kind::Map};
        for (const auto &[number, field] : type.fields) {
            const Datum *const stored = memberOrNull(former.stored, field.name);
            std::optional<Datum> value =
                field.isInline ? convertInline(wanted, {former.shown, stored}, field)
                               : convertField(wanted.find(field.name),
                                              {memberOrNull(former.shown, field.name), stored}, field);
            if (value)
                all.add(Datum::ofText(field.name), std::move(*value));
        }
        const bool hasStored = former.stored && former.stored->kind == Datum::Kind::Map;
        for (size_t i = 0; hasStored && i < former.stored->items.size(); i += 2) {
            if (const Datum &name = former.stored->items[i];
                name.kind == Datum::Kind::Integer && wanted.find(name.text))
                all.add(name, former.stored->items[i + 1]);
        }
        return all;
    }

    std::optional<Datum> convertInline(const Datum &wanted, const FormerPart &former,
                                       const MessageField &field)
    {
        if (former.stored && former.stored->kind != Datum::Kind::Map) // a duplicate field becomes a list
            return fail(DecodingProblem::DuplicateField, Datum::ofText(field.name));
        Datum inner = convertFields(wanted, former, *field.message);
        return former.stored || !inner.items.empty() ? std::optional(std::move(inner)) : std::nullopt;
    }

    /// Returns the field's value as protobuf stores it, or std::nullopt to omit the field.
    std::optional<Datum> convertField(const Datum *wanted, const FormerPart &former,
                                      const MessageField &field)
    {
        if (wanted && former.isShownAs(*wanted))
            return *former.stored;
        if (!wanted || wanted->kind == Datum::Kind::Null) // keep a stored zero that kubectl does not show
            return former.stored && !former.shown ? std::optional(*former.stored) : std::nullopt;
        if (!field.isRepeated)
            return convertElement(*wanted, former, field);
        Datum all = placed({wanted->kind}, wanted->begin, wanted->end);
        const std::vector<FormerPart> parts = former.previousPartOfEachItem(*wanted);
        for (size_t i = 0; i < parts.size(); ++i)
            all.items.push_back(convertElement(wanted->items[i], parts[i], fieldOfItem(field, i)));
        return all;
    }

    Datum convertElement(const Datum &wanted, const FormerPart &former, const MessageField &field)
    {
        if (former.isShownAs(wanted))
            return *former.stored;
        if (field.message)
            return convertByShape(wanted, former, *kubernetesTypeOf(field));
        if (field.type != MessageField::Type::Bytes)
            return wanted;
        const std::optional<QByteArray> bytes = parseKubernetesBytes(wanted.bytes());
        return bytes ? Datum::ofBytes(*bytes) : fail(DecodingProblem::InvalidBase64, wanted);
    }

    /// Converts a message. If the API shows it as one value, such as a time, all its fields are rebuilt.
    Datum convertByShape(const Datum &wanted, const FormerPart &former, const KubernetesType &type)
    {
        using enum KubernetesType::Shape;
        const auto withFields = [&type](std::initializer_list<Datum> values) {
            Datum all{Datum::Kind::Map};
            for (const Datum &value : values)
                all.add(Datum::ofText(fieldOf(&type, quint32(all.items.size() / 2 + 1)).name), value);
            return all;
        };
        const auto number = [](qint64 value) { return Datum::ofSigned(quint64(value)); };
        switch (type.shape) {
        case Time:
        case MicroTime:
            if (const std::optional<KubernetesTime> time = parseKubernetesTime(wanted.text))
                return withFields({number(time->seconds), number(time->nanoseconds)});
            return fail(DecodingProblem::InvalidTime, wanted);
        case Quantity:
        case Strings:
            return withFields({wanted});
        case IntOrString:
            return wanted.kind == Datum::Kind::Text ? withFields({number(1), number(0), wanted})
                                                    : withFields({number(0), wanted, Datum::ofText("")});
        case Json:
            return withFields({encodeJson(wanted, memberOrNull(former.stored, fieldOf(&type, 1).name))});
        default:
            return convertMessage(wanted, former, type);
        }
    }

    Datum encodeJson(const Datum &wanted, const Datum *raw)
    {
        Coding before(raw ? raw->bytes() : QByteArray());
        const Datum former = jsonDecoder.decode(before);
        Coding json(before.ok() ? before.source : QByteArray(minifiedJsonSample));
        const QByteArray bytes = jsonDecoder.encode(json, wanted, before.ok() ? &former : nullptr);
        if (m_coding.ok())
            m_coding.error = json.error;
        return Datum::ofBytes(bytes);
    }

    Coding &m_coding;
};

/// The inverse of apiFormOfCbor(). `type` describes `wanted` if that is a message. `field` describes a
/// scalar, or each item of a list or a map. Both are null if unknown.
Datum storedCbor(const Datum &wanted, const FormerPart &former, const MessageType *type,
                 const MessageField *field)
{
    using enum Datum::Kind;
    if (former.isShownAs(wanted))
        return *former.stored;
    if (former.stored && former.stored->hasTag("55799"))
        return Datum::tagged("55799",
                             storedCbor(wanted, {former.shown, &former.stored->items.front()}, type, field));
    // The tag lets the float change its width. An API server also writes the narrowest width that fits.
    if (wanted.kind == Float)
        return Datum::tagged("float64", wanted);
    if (wanted.kind == Text) {
        const bool holdsBytes =
            field ? field->type == MessageField::Type::Bytes : former.stored && former.stored->hasTag("22");
        if (const auto bytes = holdsBytes ? parseKubernetesBytes(wanted.bytes()) : std::nullopt)
            return Datum::tagged("22", Datum::ofBytes(*bytes));
        return {former.stored && former.stored->kind == Text ? Text : Bytes, wanted.text};
    }
    Datum all{wanted.kind, wanted.text};
    const std::vector<FormerPart> parts = former.previousPartOfEachItem(wanted);
    for (size_t i = 0; i < parts.size(); ++i) {
        const MessageField *inner = field;
        if (wanted.kind == Map && i % 2 == 0)
            inner = nullptr;
        else if (wanted.kind == Map && type)
            inner = apiFieldNamed(*type, wanted.items[i - 1].text);
        const Datum &item = wanted.items[i];
        const bool isMapField = inner && inner->isMap;
        const KubernetesType *const message = inner && item.kind == Map ? kubernetesTypeOf(*inner) : nullptr;
        all.items.push_back(storedCbor(item, parts[i], isMapField ? nullptr : message,
                                       isMapField ? &valueFieldOf(*inner) : inner));
    }
    return all;
}

} // namespace

QByteArray writeKubernetesObject(Coding &coding, const Datum &wanted, const Datum &former)
{
    // The user has edited YAML that shows only what JSON can express, so compare both sides in that form.
    const Datum shown = asJson(former);
    Datum object = asJson(wanted);
    coding.error = conformEditedObject(object, shown);
    if (!coding.ok() || object == shown)
        return coding.source;
    if (coding.source.startsWith(kubernetesProtobufMagic)) {
        const Datum stored = readKubernetesEnvelope(coding);
        const Datum fields = StoredFields(coding).convertMessage(object, {&shown, &stored},
                                                                 envelopeTypeOfValue(coding.source));
        return coding.ok() ? writeKubernetesEnvelope(coding, fields, &stored) : QByteArray();
    }
    if (!coding.source.startsWith(kubernetesCborMagic))
        return jsonDecoder.encode(coding, object, &former);
    const Datum stored = cborDecoder.decode(coding);
    const KubernetesType *const type =
        typeOfKind(textOfMember(&shown, "apiVersion"), textOfMember(&shown, "kind"));
    return cborDecoder.encode(coding, storedCbor(object, {&shown, &stored}, type, nullptr), &stored);
}

QByteArray writeNewKubernetesObject(Coding &coding, const Datum &wanted)
{
    const QByteArrayView apiVersion = textOfMember(&wanted, "apiVersion");
    const QByteArrayView kind = textOfMember(&wanted, "kind");
    if (apiVersion.isEmpty() || kind.isEmpty()) {
        coding.fail(DecodingProblem::MissingKind, 0);
        return {};
    }
    Datum blank{Datum::Kind::Map};
    blank.add(Datum::ofText("apiVersion"), Datum::ofText(apiVersion));
    blank.add(Datum::ofText("kind"), Datum::ofText(kind));
    Datum object = asJson(wanted);
    coding.error = conformEditedObject(object, blank);
    if (!coding.ok())
        return {};
    if (!typeOfKind(apiVersion, kind)) {
        Coding json{QByteArray(minifiedJsonSample) + '\n'};
        QByteArray bytes = jsonDecoder.encode(json, object, nullptr);
        coding.error = json.error;
        return bytes;
    }
    const MessageType type = envelopeTypeOf(apiVersion, kind);
    Datum fields = StoredFields(coding).convertMessage(object, {}, type);
    for (const char *const name : {"contentEncoding", "contentType"})
        fields.add(Datum::ofText(name), Datum::ofText(""));
    return kubernetesProtobufMagic.toByteArray() + encodeMessage(coding, &type, fields, nullptr);
}

QByteArray writeKubernetesEnvelope(Coding &coding, const Datum &wanted, const Datum *former)
{
    Coding message(coding.source.mid(kubernetesProtobufMagic.size()));
    const MessageType type = envelopeTypeOfValue(coding.source);
    const QByteArray bytes = encodeMessage(message, &type, wanted, former);
    coding.error = message.error;
    return kubernetesProtobufMagic.toByteArray() + bytes;
}

} // namespace etcdscope
