// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/kubernetesobject.h"

#include "core/values/content/formats/formats.h"
#include "core/values/content/formats/kubernetescheck.h"
#include "core/values/content/formats/kubernetesreader.h"
#include "core/values/content/formats/kubernetesscalars.h"
#include "core/values/content/formats/kubernetestypes.h"
#include "core/values/content/formats/kuberneteswire.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QString>

#include <span>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

enum class Examination { Metadata, AllFields };

std::optional<ObjectDefect> defectOfError(std::optional<DecodingError> error)
{
    if (!error)
        return std::nullopt;
    error->step = QString::fromLatin1(kubernetesDecoder.name);
    const bool isQuantity = error->problem == DecodingProblem::InvalidQuantity;
    return ObjectDefect{isQuantity ? ObjectDefect::Kind::InvalidQuantity : ObjectDefect::Kind::Undecodable,
                        *error, error->field.toUtf8(), isQuantity ? error->detail.toUtf8() : QByteArray()};
}

ObjectHead examineProtobuf(const QByteArray &value, Examination examination)
{
    ObjectHead head;
    if (readWireHead(value, head) && examination == Examination::Metadata)
        return head;
    std::optional<DecodingError> error = wireProblemOf(
        value, head, examination == Examination::Metadata ? WireCheck::Structure : WireCheck::Values);
    if (!error && (head.kind.isEmpty() || head.apiVersion.isEmpty()))
        error = DecodingError{.problem = DecodingProblem::MissingKind};
    head.defect = defectOfError(std::move(error));
    return head;
}

std::span<const Datum> itemsOfMember(const Datum *map, std::string_view name)
{
    const Datum *const list = map ? map->find(name) : nullptr;
    return list && list->kind == Datum::Kind::List ? std::span<const Datum>(list->items)
                                                   : std::span<const Datum>();
}

ObjectHead headOfDocument(const Datum &object)
{
    const auto text = [](const Datum *map, const char *name) {
        return textOfMember(map, name).toByteArray();
    };
    const Datum *const metadata = object.find("metadata");
    ObjectHead head{text(&object, "apiVersion"), text(&object, "kind"), text(metadata, "namespace"),
                    text(metadata, "name"), text(metadata, "uid")};
    if (const QByteArray deleted = text(metadata, "deletionTimestamp"); !deleted.isEmpty()) {
        if (const std::optional<KubernetesTime> time = parseKubernetesTime(deleted.toStdString()))
            head.deletedAt = time->seconds;
    }
    const bool isNamespace = head.kind == "Namespace" && head.apiVersion == "v1";
    for (const Datum *const holder : {metadata, isNamespace ? object.find("spec") : nullptr}) {
        for (const Datum &finalizer : itemsOfMember(holder, "finalizers"))
            head.finalizers += finalizer.bytes();
    }
    for (const Datum &owner : itemsOfMember(metadata, "ownerReferences")) {
        const Datum *const controller = owner.find("controller");
        head.owners.push_back({text(&owner, "apiVersion"), text(&owner, "kind"), text(&owner, "name"),
                               text(&owner, "uid"), controller && *controller == Datum::ofBoolean(true)});
    }
    return head;
}

/// Parses a built-in kind that is stored as YAML. An API server never writes YAML, but it can read it.
std::optional<Datum> builtInObjectOfYaml(const QByteArray &value, const DecodingLimits &limits)
{
    if (!value.contains("apiVersion"))
        return std::nullopt;
    Coding coding(value, {}, limits);
    Datum object = yamlDecoder.decode(coding);
    if (!coding.ok() || !typeOfKind(textOfMember(&object, "apiVersion"), textOfMember(&object, "kind")))
        return std::nullopt;
    return object;
}

ObjectHead examineDocument(const QByteArray &value, const DecodingLimits &limits, Examination examination)
{
    Coding coding(value, {}, limits);
    Datum object = readKubernetesObject(coding);
    if (coding.error && coding.error->problem == DecodingProblem::InvalidUtf8 && value.startsWith('{')) {
        // An API server replaces invalid UTF-8 in JSON with U+FFFD, so examine the repaired text.
        if (const QByteArray mended = QString::fromUtf8(value).toUtf8(); mended != value)
            return examineDocument(mended, limits, examination);
    }
    if (coding.error && coding.error->problem == DecodingProblem::UnknownType) {
        if (std::optional<Datum> written = builtInObjectOfYaml(value, limits)) {
            object = std::move(*written);
            coding.error.reset();
        }
    }
    ObjectHead head = headOfDocument(object);
    if (coding.ok() && examination == Examination::AllFields)
        coding.error = storedDocumentProblem(std::move(object));
    head.defect = defectOfError(coding.error);
    return head;
}

} // namespace

ObjectHead examineObject(const QByteArray &value, const DecodingLimits &limits)
{
    return value.startsWith(kubernetesProtobufMagic) ? examineProtobuf(value, Examination::AllFields)
                                                     : examineDocument(value, limits, Examination::AllFields);
}

ObjectHead headOfObject(const QByteArray &value)
{
    return value.startsWith(kubernetesProtobufMagic) ? examineProtobuf(value, Examination::Metadata)
                                                     : examineDocument(value, {}, Examination::Metadata);
}

std::optional<DecodingError> damageToObject(const QByteArray &before, const QByteArray &after)
{
    const ObjectHead former = examineObject(before);
    if (former.defect)
        return std::nullopt;
    const ObjectHead edited = examineObject(after);
    if (edited.defect)
        return edited.defect->error;
    // Refuse a new kind. Refuse a new apiVersion only if it turns a built-in type into an unknown one.
    const bool losesType =
        typeOfKind(former.apiVersion, former.kind) && !typeOfKind(edited.apiVersion, edited.kind);
    if (edited.kind == former.kind && !losesType)
        return std::nullopt;
    const QString member = QString::fromLatin1(edited.kind == former.kind ? "apiVersion" : "kind");
    return DecodingError{.problem = DecodingProblem::ChangedKind,
                         .detail = member,
                         .step = QString::fromLatin1(kubernetesDecoder.name),
                         .field = member};
}

ApiObject apiObject(const QByteArray &value, const DecodingLimits &limits)
{
    Coding coding(value, {}, limits);
    Datum datum = readKubernetesObject(coding);
    if (coding.error) {
        coding.error->step = QString::fromLatin1(kubernetesDecoder.name);
        return {.error = coding.error};
    }
    ApiObject object{.unknownFields = unknownKubernetesFields(value, datum),
                     .isKindUnknown = isUnknownKubernetesKind(value, datum)};
    object.datum = std::move(datum);
    return object;
}

} // namespace etcdscope
