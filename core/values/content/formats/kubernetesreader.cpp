// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/kubernetesreader.h"

#include "core/values/content/formats/formats.h"
#include "core/values/content/formats/kubernetesscalars.h"
#include "core/values/content/formats/kubernetestypes.h"
#include "core/values/content/formats/kuberneteswire.h"
#include "core/values/content/formats/protobuf.h"
#include "core/values/content/formats/protobufsalvage.h"
#include "core/values/content/json/jsonscanner.h"
#include "core/values/content/notation.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArray>
#include <QStringList>

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// Converts a protobuf message that kubectl shows as one value, such as a time. For others, std::nullopt.
std::optional<Datum> apiScalar(Coding &coding, const Datum &message, const KubernetesType &type)
{
    using enum KubernetesType::Shape;
    const auto member = [&](quint32 number) {
        const Datum *const found = message.find(fieldOf(&type, number).name);
        return found ? *found : Datum();
    };
    if (type.shape == Time || type.shape == MicroTime) {
        const KubernetesTime time{member(1).toSigned().value_or(0), member(2).toSigned().value_or(0)};
        return message.items.empty() ? Datum()
                                     : Datum::ofText(kubernetesTimeText(time, type.shape == MicroTime));
    }
    if (type.shape == Quantity || type.shape == Strings)
        return member(1);
    if (type.shape == IntOrString)
        return member(member(1).text == "1" ? 3 : 2);
    if (type.shape == Json) {
        constexpr qsizetype growth = 24; // the bytes of memory that parsing needs per byte of JSON
        if (!coding.admit(0, 0, growth * qsizetype(member(1).text.size())))
            return Datum();
        Coding json(member(1).bytes());
        if (Datum datum = jsonDecoder.decode(json); json.ok())
            return datum;
    }
    return std::nullopt;
}

bool isZeroValue(const Datum &value)
{
    if (value.kind == Datum::Kind::Integer || value.kind == Datum::Kind::Boolean)
        return value.text == "0" || value.text == "false";
    return value.isScalar() && value.text.empty();
}

void addTypeToClaims(Datum &claims)
{
    const std::vector<Datum> &members = impliedClaimType().items;
    for (Datum &claim : claims.items) {
        if (claim.kind == Datum::Kind::Map)
            claim.items.insert(claim.items.begin(), members.begin(), members.end());
    }
}

Datum apiMembers(Coding &coding, Datum stored, const MessageType &type);

Datum apiForm(Coding &coding, Datum stored, const MessageField &field)
{
    if (stored.kind == Datum::Kind::Bytes && field.type != MessageField::Type::String)
        return Datum::ofText(stored.bytes().toBase64());
    const KubernetesType *const type = kubernetesTypeOf(field);
    if (stored.kind != Datum::Kind::Map || !type)
        return stored;
    if (auto scalar = apiScalar(coding, stored, *type))
        return std::move(*scalar);
    return apiMembers(coding, std::move(stored), *type);
}

Datum apiMembers(Coding &coding, Datum stored, const MessageType &type)
{
    Datum shown{Datum::Kind::Map};
    for (size_t i = 0; i < stored.items.size(); i += 2) {
        const MessageField &field = fieldOf(&type, fieldNumber(&type, stored.items[i]));
        Datum &value = stored.items[i + 1];
        if (field.name == "phase" && value.text.empty() && type.name == "v1.PersistentVolumeClaimStatus")
            value = Datum::ofText("Pending"); // the API shows a new claim's empty phase as Pending
        if (field.omitsEmpty && isZeroValue(value))
            continue;
        if (field.isRepeated) {
            for (size_t at = 0; at < value.items.size(); ++at)
                value.items[at] = apiForm(coding, std::move(value.items[at]), fieldOfItem(field, at));
        } else {
            value = apiForm(coding, std::move(value), field);
        }
        if (field.name == "volumeClaimTemplates" && type.name == "apps/v1.StatefulSetSpec")
            addTypeToClaims(value);
        if (field.name == "creationTimestamp" && value.kind == Datum::Kind::Null)
            continue; // omit the empty creation time of a template, such as a Pod template
        if (field.isInline && value.kind == Datum::Kind::Map)
            std::ranges::move(value.items, std::back_inserter(shown.items));
        else
            shown.add(std::move(stored.items[i]), std::move(value));
    }
    return shown;
}

/// Converts stored CBOR to the tree that kubectl shows. Kubernetes stores names and strings as byte strings.
/// It marks real binary data with the tag 22, which means Base64 in JSON.
Datum apiFormOfCbor(Datum stored)
{
    if (stored.hasTag("55799"))
        return apiFormOfCbor(std::move(stored.items.front()));
    if (stored.hasTag("22") && stored.items.front().kind == Datum::Kind::Bytes)
        return placed(Datum::ofText(stored.items.front().bytes().toBase64()), stored.begin, stored.end);
    if (stored.kind == Datum::Kind::Bytes)
        return placed(Datum::ofTextOrBytes(stored.bytes()), stored.begin, stored.end);
    for (Datum &item : stored.items)
        item = apiFormOfCbor(std::move(item));
    return stored;
}

/// Removes the incomplete last item that a failed parse leaves: a name without a value, or a Null.
void dropUnreadEnd(Datum &datum)
{
    const bool isMap = datum.kind == Datum::Kind::Map;
    if (isMap && datum.items.size() % 2 != 0)
        datum.items.pop_back();
    if (datum.items.empty())
        return;
    if (datum.items.back().kind == Datum::Kind::Null || datum.items.back().kind == Datum::Kind::Tagged)
        datum.items.resize(datum.items.size() - (isMap ? 2 : 1));
    else
        dropUnreadEnd(datum.items.back());
}

Datum readKubernetesDocument(Coding &coding)
{
    Datum object;
    if (coding.source.startsWith(kubernetesCborMagic)) {
        object = apiFormOfCbor(cborDecoder.decode(coding));
        if (coding.error && coding.error->problem == DecodingProblem::TrailingContent &&
            coding.source.sliced(coding.error->offset) == "\n")
            coding.error->detail = QStringLiteral("\n");
    } else {
        object = parseNotation(coding); // keeps a partial tree, but is laxer than checkJson()
        if (std::optional<DecodingError> error = checkJson(coding.source))
            coding.error = std::move(error);
    }
    if (coding.error && coding.error->problem != DecodingProblem::TrailingContent)
        dropUnreadEnd(object);
    if (textOfMember(&object, "apiVersion").isEmpty() || textOfMember(&object, "kind").isEmpty())
        coding.fail(DecodingProblem::MissingKind, 0);
    return object;
}

void collectNumberedFields(const Datum &datum, QByteArray &path, QByteArrayList &found)
{
    constexpr qsizetype maxFields = 1'000;
    const bool isMap = datum.kind == Datum::Kind::Map;
    const qsizetype known = path.size();
    for (size_t i = isMap ? 1 : 0; i < datum.items.size() && found.size() < maxFields; i += isMap ? 2 : 1) {
        const bool isNumbered = isMap && datum.items[i - 1].kind == Datum::Kind::Integer;
        if (!isNumbered && datum.items[i].isScalar())
            continue;
        path += isMap ? '.' + datum.items[i - 1].bytes() : '[' + QByteArray::number(qulonglong(i)) + ']';
        if (isNumbered)
            found += path.sliced(1);
        else
            collectNumberedFields(datum.items[i], path, found);
        path.truncate(known);
    }
}

} // namespace

Datum readKubernetesObject(Coding &coding)
{
    if (coding.source.startsWith(kubernetesCborMagic) ||
        QByteArrayView(coding.source).trimmed().startsWith('{'))
        return readKubernetesDocument(coding);
    Datum envelope = readKubernetesEnvelope(coding);
    return coding.ok() ? apiMembers(coding, std::move(envelope), envelopeTypeOfValue(coding.source))
                       : Datum();
}

Datum readablePartOfKubernetes(const QByteArray &value, const DecodingLimits &limits)
{
    if (!value.startsWith(kubernetesProtobufMagic)) {
        Coding coding(value, {}, limits);
        Datum part = readKubernetesObject(coding);
        return part.kind == Datum::Kind::Map && !part.items.empty() ? std::move(part) : Datum();
    }
    const auto isOneValue = [](const MessageType &type) {
        using enum KubernetesType::Shape;
        const KubernetesType::Shape shape = static_cast<const KubernetesType &>(type).shape;
        return shape == Time || shape == MicroTime || shape == IntOrString;
    };
    Coding coding(kubernetesProtobufMagic.toByteArray() +
                      readableFieldsOf(value.sliced(kubernetesProtobufMagic.size()),
                                       envelopeTypeOfValue(value), isOneValue, limits),
                  {}, limits);
    Datum object = readKubernetesObject(coding);
    return coding.ok() && !object.items.empty() ? std::move(object) : Datum();
}

Datum readKubernetesEnvelope(Coding &coding)
{
    if (isEncrypted(coding.source)) { // the value begins with "k8s:enc:provider:version:key:"
        const QStringList parts = QString::fromLatin1(coding.source.left(256)).split(u':');
        return coding.fail(DecodingProblem::Encrypted, 0, parts.value(2) + u':' + parts.value(4));
    }
    if (!coding.source.startsWith(kubernetesProtobufMagic))
        return coding.fail(DecodingProblem::UnknownType, 0);
    Coding message(coding.source.sliced(kubernetesProtobufMagic.size()), {}, coding.limits);
    const MessageType type = envelopeTypeOfValue(coding.source);
    Datum envelope = decodeMessage(message, &type);
    if (message.error && message.error->problem == DecodingProblem::Malformed) {
        ObjectHead head;
        readWireHead(coding.source, head);
        coding.error = wireProblemOf(coding.source, head, WireCheck::Structure); // gives a more exact error
    }
    if (message.error)
        coding.fail(message.error->problem, message.error->offset + kubernetesProtobufMagic.size());
    return envelope;
}

MessageType envelopeTypeOfValue(QByteArrayView value)
{
    ObjectHead head;
    if (value.startsWith(kubernetesProtobufMagic))
        readWireHead(value, head);
    return envelopeTypeOf(head.apiVersion, head.kind);
}

QByteArrayView textOfMember(const Datum *map, std::string_view name)
{
    const Datum *const member = map ? map->find(name) : nullptr;
    return member && member->kind == Datum::Kind::Text ? QByteArrayView(member->text) : QByteArrayView();
}

QByteArrayList unknownKubernetesFields(QByteArrayView value, const Datum &object)
{
    QByteArrayList found;
    QByteArray path;
    if (value.startsWith(kubernetesProtobufMagic))
        collectNumberedFields(object, path, found);
    return found;
}

bool isUnknownKubernetesKind(QByteArrayView value, const Datum &object)
{
    return value.startsWith(kubernetesProtobufMagic) &&
           !typeOfKind(textOfMember(&object, "apiVersion"), textOfMember(&object, "kind"));
}

} // namespace etcdscope
