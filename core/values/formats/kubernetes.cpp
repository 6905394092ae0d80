// SPDX-License-Identifier: Apache-2.0
#include "core/values/formats/formats.h"
#include "core/values/formats/protobuf.h"
#include "core/values/formats/protobufsalvage.h"
#include "core/values/scalartype.h"

#include <QByteArrayList>
#include <QByteArrayView>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdscope {

namespace {

constexpr QByteArrayView kubernetesMagic("k8s\0", 4);

/// See tools/kubernetes-fields for the form of the lines.
constexpr const char *kubernetesFields[] = {
#include "core/values/formats/kubernetesfields.inc"
};

void setFieldType(MessageField &field, const QByteArray &name, Schema &schema)
{
    using enum MessageField::Type;
    static const std::map<QByteArray, MessageField::Type> scalars{{"string", String}, {"bytes", Bytes},
                                                                  {"bool", Bool},     {"int32", Int32},
                                                                  {"int64", Int64},   {"double", Double}};
    field.type = scalars.contains(name) ? scalars.at(name) : Message;
    if (field.type == Message)
        field.message = &schema.messages[name.toStdString()];
}

void addKubernetesType(Schema &schema, const QByteArrayList &words)
{
    MessageType &type = schema.messages[words[0].toStdString()];
    type.name = words[0].toStdString();
    for (const QByteArray &word : words.mid(1)) {
        const QByteArrayList parts = word.split(':');
        const QByteArray mark = parts.value(3);
        MessageField &field = type.fields[parts[0].toUInt()];
        field = {.name = parts[1].toStdString(),
                 .isRepeated = mark == "list" || mark == "map",
                 .isMap = mark == "map",
                 .isInline = mark == "inline",
                 .omitsEmpty = mark == "omit"};
        if (field.isMap)
            addKubernetesType(schema, {"map of " + parts[2], "1:key:string", "2:value:" + parts[2]});
        setFieldType(field, field.isMap ? "map of " + parts[2] : parts[2], schema);
    }
}

/// Null for a kind that is not built in.
const MessageType *kubernetesType(const std::string &name)
{
    static const Schema schema = [] {
        Schema all;
        for (const char *const line : kubernetesFields)
            addKubernetesType(all, QByteArray(line).split(' '));
        addKubernetesType(all, {"other", "1:metadata:meta/v1.ObjectMeta"});
        return all;
    }();
    return schema.messages.contains(name) ? &schema.messages.at(name) : nullptr;
}

std::string memberText(const Datum *map, const char *name)
{
    return map && map->find(name) ? map->find(name)->text : std::string();
}

/// The envelope (runtime.Unknown) with the type of the object that it names.
MessageType envelopeType(const QByteArray &message, const DecodingLimits &limits)
{
    MessageType type = *kubernetesType("runtime.Unknown");
    Coding coding(message, {}, limits);
    const Datum envelope = decodeMessage(coding, &type);
    const Datum *const names = envelope.find("typeMeta");
    const MessageType *const object =
        kubernetesType(memberText(names, "apiVersion") + '.' + memberText(names, "kind"));
    type.fields[2] = {"object", MessageField::Type::Message, object ? object : kubernetesType("other")};
    return type;
}

/// Names the two usual causes of a malformed envelope: a line end that a terminal or an editor has added, and
/// a value that was cut.
DecodingError causeOfDamage(const Coding &message)
{
    DecodingError error = message.error.value_or(DecodingError());
    const qsizetype size = message.source.size();
    std::vector<WireRecord> records;
    const qsizetype reached = splitRecords(message, 0, size, records);
    if (error.problem != DecodingProblem::Malformed || reached == size)
        return error;
    const QByteArray rest = message.source.sliced(reached);
    const bool hasObject = std::ranges::find(records, 2U, &WireRecord::number) != records.end();
    if (hasObject && (rest == "\n" || rest == "\r\n"))
        return {
            .problem = DecodingProblem::TrailingContent, .offset = reached, .detail = QStringLiteral("\n")};
    if (uchar(rest.front()) ==
        ((records.size() + 1) << 3 | size_t(WireType::Counted))) // the field that is due
        return {.problem = DecodingProblem::UnexpectedEnd, .offset = size};
    return error;
}

Datum decodeEnvelope(Coding &coding, MessageType &type)
{
    if (coding.source.startsWith("k8s:enc:")) { // then provider:version:key:
        const QStringList parts = QString::fromLatin1(coding.source.left(256)).split(u':');
        return coding.fail(DecodingProblem::Encrypted, 0, parts.value(2) + u':' + parts.value(4));
    }
    if (!coding.source.startsWith(kubernetesMagic))
        return coding.fail(DecodingProblem::UnknownType, 0);
    Coding message(coding.source.sliced(kubernetesMagic.size()), {}, coding.limits);
    type = envelopeType(message.source, coding.limits);
    Datum envelope = decodeMessage(message, &type);
    if (message.error) {
        const DecodingError cause = causeOfDamage(message);
        coding.fail(cause.problem, cause.offset + kubernetesMagic.size(), cause.detail);
    }
    return envelope;
}

/// One such quantity makes every list of its kind fail in the API server.
void findInvalidQuantities(const Datum &message, const MessageType *type, std::vector<const Datum *> &found)
{
    static const QRegularExpression valid(
        QStringLiteral(R"(^[+-]?([0-9]+\.?[0-9]*|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]{1,9})?\z)"));
    for (size_t i = 1; type && message.kind == Datum::Kind::Map && i < message.items.size(); i += 2) {
        const quint32 number = fieldNumber(type, message.items[i - 1]);
        const MessageField &field = fieldOf(type, number);
        const Datum &value = message.items[i];
        if (type->name == "resource.Quantity") {
            if (number == 1 && !valid.match(QString::fromStdString(value.text)).hasMatch())
                found.push_back(&value);
        } else if (field.isRepeated) {
            for (const Datum &item : value.items)
                findInvalidQuantities(item, field.isMap ? fieldOf(field.message, 2).message : field.message,
                                      found);
        } else {
            findInvalidQuantities(value, field.message, found);
        }
    }
}

QByteArray encodeEnvelope(Coding &coding, const Datum &wanted, const Datum *former)
{
    Coding message(coding.source.mid(kubernetesMagic.size()));
    const MessageType type = envelopeType(message.source, coding.limits);
    std::vector<const Datum *> before;
    std::vector<const Datum *> after;
    if (former)
        findInvalidQuantities(*former, &type, before);
    findInvalidQuantities(wanted, &type, after);
    if (before.empty() && !after.empty()) // a broken object may be mended step by step
        return coding.refuse(*after.front());
    const QByteArray bytes = encodeMessage(message, &type, wanted, former);
    coding.error = message.error;
    return kubernetesMagic.toByteArray() + bytes;
}

/// Some messages are a single value in the API, such as a time or a quantity.
std::optional<Datum> apiScalar(Coding &coding, const Datum &message, const MessageType &type)
{
    const auto member = [&](quint32 number) {
        const Datum *const found = message.find(fieldOf(&type, number).name);
        return found ? *found : Datum();
    };
    if (const bool isFine = type.name == "meta/v1.MicroTime"; isFine || type.name == "meta/v1.Time") {
        const qint64 nanoseconds =
            isFine ? member(2).toSigned().value_or(0) : 0; // as the API server reads it
        QString text = utcText(member(1).toSigned().value_or(0), 0);
        if (isFine && !text.isEmpty()) // always with six digits
            text.insert(text.size() - 1, QString::asprintf(".%06lld", nanoseconds / 1'000));
        return message.items.empty() ? Datum() : Datum::ofText(text.toLatin1());
    }
    if (type.name == "resource.Quantity" || type.name.ends_with(".ExtraValue"))
        return member(1);
    if (type.name == "intstr.IntOrString")
        return member(member(1).text == "1" ? 3 : 2);
    if (type.name == "meta/v1.FieldsV1" || type.name == "runtime.RawExtension") {
        constexpr qsizetype growth = 24; // bytes of tree for a byte of JSON
        if (!coding.admit(0, 0, growth * qsizetype(member(1).text.size())))
            return Datum();
        Coding json(member(1).bytes());
        if (Datum datum = jsonDecoder.decode(json); json.ok())
            return datum;
    }
    return std::nullopt;
}

/// Turns stored fields into what kubectl shows.
Datum apiForm(Coding &coding, Datum stored, const MessageType *type)
{
    if (stored.kind == Datum::Kind::Bytes)
        return Datum::ofText(stored.bytes().toBase64());
    if (stored.kind != Datum::Kind::Map || !type)
        return stored;
    if (auto scalar = apiScalar(coding, stored, *type))
        return std::move(*scalar);
    Datum shown{Datum::Kind::Map};
    for (size_t i = 0; i < stored.items.size(); i += 2) {
        const MessageField &field = fieldOf(type, fieldNumber(type, stored.items[i]));
        Datum &value = stored.items[i + 1];
        if (field.omitsEmpty && (value.text.empty() || (value.kind != Datum::Kind::Text &&
                                                        (value.text == "0" || value.text == "false"))))
            continue;
        if (field.isRepeated) {
            for (Datum &item : value.items)
                item = apiForm(coding, std::move(item),
                               field.isMap ? fieldOf(field.message, 2).message : field.message);
        } else {
            value = apiForm(coding, std::move(value), field.message);
        }
        if (field.name == "creationTimestamp" && value.kind == Datum::Kind::Null)
            continue; // of a template
        if ((field.isInline || type->name == "runtime.Unknown") && value.kind == Datum::Kind::Map)
            std::ranges::move(value.items, std::back_inserter(shown.items));
        else if (type->name != "runtime.Unknown" || !value.text.empty())
            shown.add(std::move(stored.items[i]), std::move(value));
    }
    return shown;
}

Datum decodeKubernetes(Coding &coding)
{
    if (!coding.source.startsWith('{')) {
        MessageType type;
        Datum envelope = decodeEnvelope(coding, type);
        return apiForm(coding, std::move(envelope), &type);
    }
    DecodingLimits limits = coding.limits;
    limits.needsTree = true;
    Coding json(coding.source, {}, limits);
    Datum object = jsonDecoder.decode(json);
    coding.error = json.error;
    if (!object.find("apiVersion") || !object.find("kind"))
        coding.fail(DecodingProblem::UnknownType, 0);
    return object;
}

/// The API server writes JSON in one line and gives each object a uid. Other manifests are plain JSON.
ValueDecoder::Guess recogniseKubernetes(const QByteArray &bytes, bool)
{
    if (bytes.startsWith("{\"apiVersion\":\"") || bytes.startsWith("{\"kind\":\""))
        return maybeIf(bytes.contains("\"uid\":\""));
    return surelyIf(bytes.startsWith(kubernetesMagic) || bytes.startsWith("k8s:enc:"));
}

} // namespace

Datum readablePartOfKubernetes(const QByteArray &value, const DecodingLimits &limits)
{
    if (!value.startsWith(kubernetesMagic))
        return {};
    const auto isOneValue = [](const MessageType &type) {
        return type.name == "meta/v1.Time" || type.name == "meta/v1.MicroTime" ||
               type.name == "intstr.IntOrString";
    };
    const QByteArray message = value.sliced(kubernetesMagic.size());
    const MessageType type = envelopeType(
        readableFieldsOf(message, *kubernetesType("runtime.Unknown"), isOneValue, limits), limits);
    Coding coding(kubernetesMagic.toByteArray() + readableFieldsOf(message, type, isOneValue, limits), {},
                  limits);
    Datum object = decodeKubernetes(coding);
    return coding.ok() && !object.items.empty() ? std::move(object) : Datum();
}

const ValueDecoder kubernetesDecoder{"kubernetes",     "Kubernetes", recogniseKubernetes,
                                     decodeKubernetes, nullptr,      TextSyntax::Yaml};
const ValueDecoder kubernetesFieldsDecoder{.id = "kubernetes-fields",
                                           .name = "Kubernetes Fields",
                                           .decode =
                                               [](Coding &coding) {
                                                   MessageType type;
                                                   return decodeEnvelope(coding, type);
                                               },
                                           .encode = encodeEnvelope,
                                           .normalises = true};

} // namespace etcdscope
