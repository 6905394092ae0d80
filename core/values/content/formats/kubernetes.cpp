// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/formats.h"
#include "core/values/content/formats/kubernetesreader.h"
#include "core/values/content/formats/kuberneteswriter.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArray>

#include <optional>

namespace etcdscope {

namespace {

/// The API server writes JSON in one line and gives each object a uid. Other manifests are plain JSON. The
/// members of a custom resource are sorted, so any may come first.
ValueDecoder::Guess recogniseKubernetes(const QByteArray &bytes, bool)
{
    if (bytes.startsWith("{\""))
        return maybeIf((beginsWithObjectType(bytes) || hasStoredJsonShape(bytes)) &&
                       bytes.contains("\"uid\":\""));
    // D, H and J begin byte strings of 4, 8 and 10 bytes. Other writers of CBOR have texts as names.
    if (bytes.startsWith(kubernetesCborMagic))
        return surelyIf(bytes.contains("Dkind") &&
                        (bytes.contains("Hmetadata") || bytes.contains("JapiVersion")));
    return surelyIf(hasObjectMagic(bytes));
}

/// Finds the stored fields of a quantity with this text.
const Datum *quantityWithText(const Datum &datum, const QString &text)
{
    if (const Datum *const member = datum.find("string");
        member && QString::fromStdString(member->text).left(40) == text)
        return member;
    for (const Datum &item : datum.items) {
        if (const Datum *const found = quantityWithText(item, text))
            return found;
    }
    return nullptr;
}

/// The last word of both formats: whatever they have written, an API server must be able to read it.
QByteArray unlessUnreadable(Coding &coding, const QByteArray &bytes, const Datum &wanted)
{
    std::optional<DecodingError> damage = coding.ok() ? damageToObject(coding.source, bytes) : std::nullopt;
    if (!damage)
        return bytes;
    const Datum *const place = damage->problem == DecodingProblem::InvalidQuantity
                                   ? quantityWithText(wanted, damage->detail)
                                   : nullptr;
    coding.error = DecodingError{
        .problem = damage->problem, .offset = place ? place->begin : 0, .detail = damage->detail};
    return {};
}

QByteArray encodeKubernetes(Coding &coding, const Datum &wanted, const Datum *former)
{
    return former ? unlessUnreadable(coding, writeKubernetesObject(coding, wanted, *former), wanted)
                  : writeNewKubernetesObject(coding, wanted);
}

QByteArray encodeKubernetesFields(Coding &coding, const Datum &wanted, const Datum *former)
{
    return unlessUnreadable(coding, writeKubernetesEnvelope(coding, wanted, former), wanted);
}

} // namespace

const ValueDecoder kubernetesDecoder{.id = "kubernetes",
                                     .name = "Kubernetes",
                                     .recognises = recogniseKubernetes,
                                     .decode = readKubernetesObject,
                                     .encode = encodeKubernetes,
                                     .syntax = TextSyntax::Yaml,
                                     .normalises = true};
const ValueDecoder kubernetesFieldsDecoder{.id = "kubernetes-fields",
                                           .name = "Kubernetes Fields",
                                           .decode = readKubernetesEnvelope,
                                           .encode = encodeKubernetesFields,
                                           .normalises = true};

} // namespace etcdscope
