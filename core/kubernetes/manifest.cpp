// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/manifest.h"

#include "core/base/utf8.h"
#include "core/kubernetes/assignedfields.h"
#include "core/kubernetes/objectmembers.h"
#include "core/kubernetes/servedversion.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secret.h"

#include <QByteArrayView>

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

bool isInvalidText(const Datum &datum)
{
    return firstInvalidUtf8(QByteArrayView(datum.text.data(), qsizetype(datum.text.size()))) >= 0;
}

/// Moves a ConfigMap's non-UTF-8 values to `binaryData`. Protobuf allows them in `data`, but YAML does not.
void moveBytesToBinaryData(Datum &configMap)
{
    Datum *const data = writableMember(configMap, "data");
    Datum binary = memberAt(configMap, {"binaryData"});
    for (size_t i = data ? data->items.size() : 0; i >= 2; i -= 2) {
        if (!isInvalidText(data->items[i - 1]))
            continue;
        setMember(binary, data->items[i - 2].text, Datum::ofText(data->items[i - 1].bytes().toBase64()));
        data->items.erase(data->items.begin() + qsizetype(i) - 2, data->items.begin() + qsizetype(i));
    }
    if (!binary.items.empty())
        setMember(configMap, "binaryData", std::move(binary));
}

/// Converts `datum` to what JSON can express, and adds the paths of fields that lose data to `lost`.
void reduceToJson(Datum &datum, std::string &place, QByteArrayList &lost)
{
    const auto note = [&place, &lost] {
        const QByteArray name = QByteArray::fromStdString(place).mid(1);
        if (!lost.contains(name))
            lost += name;
    };
    if (datum.kind == Datum::Kind::Text || datum.kind == Datum::Kind::Bytes) {
        datum.kind = Datum::Kind::Text;
        if (isInvalidText(datum)) {
            note();
            datum.text = wholeText(datum.bytes()).toStdString();
        }
    } else if (datum.kind == Datum::Kind::List) {
        for (Datum &item : datum.items)
            reduceToJson(item, place, lost);
    } else if (datum.kind == Datum::Kind::Map) {
        const size_t length = place.size();
        for (size_t i = 0; i + 1 < datum.items.size(); place.resize(length)) {
            place.append(".").append(datum.items[i].text);
            if (datum.items[i].kind == Datum::Kind::Integer) {
                note();
                datum.items.erase(datum.items.begin() + qsizetype(i), datum.items.begin() + qsizetype(i) + 2);
            } else {
                reduceToJson(datum.items[i++], place, lost);
                reduceToJson(datum.items[i++], place, lost);
            }
        }
    } else {
        datum = asJson(std::move(datum));
    }
}

void putMembersFirst(Datum &map, std::initializer_list<std::string_view> names)
{
    auto front = map.items.begin();
    for (const std::string_view name : names) {
        if (const Datum *const value = map.find(name)) {
            const auto member = map.items.begin() + (value - map.items.data()) - 1;
            std::rotate(front, member, member + 2);
            front += 2;
        }
    }
}

/// An upper bound for the size in bytes of `datum` as kubectl's JSON.
qsizetype kubectlJsonSize(const Datum &datum)
{
    qsizetype size = datum.isScalar() && datum.kind != Datum::Kind::Null ? 3 : 5;
    for (const uchar c : datum.text) {
        const bool isShort = c == '"' || c == '\\' || c == '\n' || c == '\t';
        const bool isLong = c < ' ' || c == '<' || c == '>' || c == '&';
        size += isShort ? 2 : isLong ? 6 : 1;
    }
    for (const Datum &item : datum.items)
        size += kubectlJsonSize(item);
    return size;
}

} // namespace

Manifest manifestOf(Datum object, BoundVolume volume, const Datum *definition)
{
    constexpr qsizetype maxAnnotationBytes = 255 * 1024; // the API server's limit is 256 KiB
    Manifest manifest;
    if (definition != nullptr)
        convertToServedVersion(object, *definition);
    manifest.dropped = dropAssignedFields(object, volume, definition);
    convertToServedVersion(object);
    if (qualifiedKind(object) == "ConfigMap")
        moveBytesToBinaryData(object);
    std::string place;
    reduceToJson(object, place, manifest.lost);
    putMembersFirst(object, {"apiVersion", "kind", "metadata", "type"});
    if (Datum *const metadata = writableMember(object, "metadata"))
        putMembersFirst(*metadata, {"name", "namespace"});
    manifest.isSecret = holdsSecretObject(object);
    manifest.isFromHelm =
        !memberAt(object, {"metadata", "annotations", "meta.helm.sh/release-name"}).text.empty();
    manifest.needsServerSide =
        kubectlJsonSize(object) + kubectlJsonSize(memberAt(object, {"metadata", "annotations"})) >
        maxAnnotationBytes;
    manifest.datum = std::move(object);
    return manifest;
}

QByteArray coveredManifestText(const Manifest &manifest)
{
    if (!manifest.isSecret)
        return manifestText(manifest);
    Datum covered = maskedSecret(notationLine(manifest.datum)).value_or(Datum());
    return manifestText({covered.kind == Datum::Kind::Map ? std::move(covered) : Datum::ofText(secretMask)});
}

} // namespace etcdscope
