// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/kubernetestypes.h"

#include "core/values/content/formats/protobuf.h"
#include "core/values/content/kubernetesobject.h"

#include <QByteArray>
#include <QByteArrayList>

#include <map>
#include <string>
#include <unordered_map>

namespace etcdscope {

namespace {

/// The table of built-in Kubernetes types, one per line. tools/kubernetes-fields describes the format.
constexpr const char *kubernetesFields[] = {
#include "core/values/content/formats/kubernetesfields.inc"
};

using KubernetesTypes = std::unordered_map<std::string, KubernetesType>;

KubernetesType::Shape shapeOfType(const std::string &name)
{
    using enum KubernetesType::Shape;
    static const std::map<std::string, KubernetesType::Shape> shapes{
        {"meta/v1.Time", Time},          {"meta/v1.MicroTime", MicroTime},
        {"resource.Quantity", Quantity}, {"intstr.IntOrString", IntOrString},
        {"meta/v1.FieldsV1", Json},      {"runtime.RawExtension", Json}};
    if (shapes.contains(name))
        return shapes.at(name);
    if (name.starts_with("map of "))
        return MapEntry;
    return name.ends_with(".ExtraValue") ? Strings : Fields;
}

void setFieldType(MessageField &field, const QByteArray &name, KubernetesTypes &types)
{
    using enum MessageField::Type;
    static const std::map<QByteArray, MessageField::Type> scalars{{"string", String}, {"bytes", Bytes},
                                                                  {"bool", Bool},     {"int32", Int32},
                                                                  {"int64", Int64},   {"double", Double}};
    field.type = scalars.contains(name) ? scalars.at(name) : Message;
    if (field.type == Message)
        field.message = &types[name.toStdString()];
}

void addKubernetesType(KubernetesTypes &types, const QByteArrayList &words)
{
    KubernetesType &type = types[words[0].toStdString()];
    type.name = words[0].toStdString();
    type.shape = shapeOfType(type.name);
    for (const QByteArray &word : words.mid(1)) {
        const QByteArrayList parts = word.split(':');
        const QByteArray mark = parts.value(3);
        const quint32 number = parts[0].toUInt();
        MessageField &field = type.fields[number];
        field = {.name = parts[1].toStdString(),
                 .isRepeated = mark == "list" || mark == "map",
                 .isMap = mark == "map",
                 .isInline = mark == "inline",
                 .omitsEmpty = mark == "omit"};
        if (field.isMap)
            addKubernetesType(types, {"map of " + parts[2], "1:key:string", "2:value:" + parts[2]});
        setFieldType(field, field.isMap ? "map of " + parts[2] : parts[2], types);
        if (number >= type.byNumber.size())
            type.byNumber.resize(number + 1);
        type.byNumber[number] = &field;
    }
}

const KubernetesTypes &kubernetesTypes()
{
    static const KubernetesTypes types = [] {
        KubernetesTypes all;
        for (const char *const line : kubernetesFields)
            addKubernetesType(all, QByteArray(line).split(' '));
        addKubernetesType(all, {"other", "1:metadata:meta/v1.ObjectMeta"});
        return all;
    }();
    return types;
}

} // namespace

const char *newestKubernetes()
{
    return "1.36";
}

const KubernetesType *typeOfKind(QByteArrayView apiVersion, QByteArrayView kind)
{
    std::string name(apiVersion.begin(), apiVersion.end());
    name.append(1, '.').append(kind.begin(), kind.end());
    const auto found = kubernetesTypes().find(name);
    return found != kubernetesTypes().end() && fieldOf(&found->second, 1).name == "metadata" ? &found->second
                                                                                             : nullptr;
}

const KubernetesType &typeOfOtherKinds()
{
    static const KubernetesType &type = kubernetesTypes().at("other");
    return type;
}

const KubernetesType &plainEnvelopeType()
{
    static const KubernetesType &type = kubernetesTypes().at("runtime.Unknown");
    return type;
}

MessageType envelopeTypeOf(QByteArrayView apiVersion, QByteArrayView kind)
{
    MessageType type{plainEnvelopeType().name, plainEnvelopeType().fields};
    const KubernetesType *const object = typeOfKind(apiVersion, kind);
    type.fields[2] = {.name = "object",
                      .type = MessageField::Type::Message,
                      .message = object ? object : &typeOfOtherKinds(),
                      .isInline = true};
    type.fields[3].omitsEmpty = true; // contentEncoding
    type.fields[4].omitsEmpty = true; // contentType
    return type;
}

const MessageField *apiFieldNamed(const MessageType &type, std::string_view name)
{
    for (const auto &[number, field] : type.fields) {
        if (field.isInline && field.message) {
            if (const MessageField *const inner = apiFieldNamed(*field.message, name))
                return inner;
        } else if (field.name == name) {
            return &field;
        }
    }
    return nullptr;
}

const MessageField &valueFieldOf(const MessageField &field)
{
    return field.isMap ? fieldOf(field.message, 2) : field;
}

const MessageField &fieldOfItem(const MessageField &field, size_t index)
{
    return field.isMap ? fieldOf(field.message, quint32(1 + index % 2)) : field;
}

const Datum &impliedClaimType()
{
    static const Datum members{.kind = Datum::Kind::Map,
                               .items = {Datum::ofText("apiVersion"), Datum::ofText("v1"),
                                         Datum::ofText("kind"), Datum::ofText("PersistentVolumeClaim")}};
    return members;
}

bool isImpliedMember(const MessageType &type, const Datum &name, const Datum &value)
{
    const Datum *const implied =
        type.name == "v1.PersistentVolumeClaim" ? impliedClaimType().find(name.text) : nullptr;
    return implied && *implied == value;
}

} // namespace etcdscope
