// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/valuetext.h"

#include "core/values/content/charsetedit.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/formats/kubernetescheck.h"
#include "core/values/content/formats/kubernetesreader.h"
#include "core/values/content/formats/yaml.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/json/jsonrewriter.h"
#include "core/values/content/json/jsonstyle.h"
#include "core/values/content/json/nestedjson.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/content/notation.h"
#include "core/values/content/valuedetector.h"
#include "core/values/kubernetes/storedobject.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArrayView>
#include <QThreadPool>

#include <memory>
#include <utility>

namespace etcdscope {

namespace {

QString kubernetesSubject(const Datum &object)
{
    const auto member = [](const Datum *map, const char *name) {
        return map && map->find(name) ? QString::fromStdString(map->find(name)->text).left(253) : QString();
    };
    const QString space = member(object.find("metadata"), "namespace");
    return member(&object, "kind") + u' ' + (space.isEmpty() ? space : space + u'/') +
           member(object.find("metadata"), "name");
}

void layOutJson(ValueText &shown, const DecodingLimits &limits)
{
    const RewrittenJson indented = rewriteJson(shown.text, JsonLayout::Indented, limits.stop);
    shown.value.error = indented.error;
    if (shown.value.error)
        shown.value.error->step = encodingName({"json"});
    else
        shown.text = indented.bytes;
}

void showReadablePart(ValueText &shown, const DecodingLimits &limits)
{
    using enum DecodingProblem;
    const DecodingProblem problem = shown.value.error->problem;
    if (problem == TooLarge || problem == TooDeep)
        return;
    if (const Datum part = readablePartOfKubernetes(shown.value.layers.last(), limits); !part.items.empty()) {
        shown.text = yamlOf(part);
        shown.subject = kubernetesSubject(part);
    }
}

bool isOneLine(const QByteArray &text)
{
    return !QByteArrayView(text).trimmed().contains('\n');
}

} // namespace

ValueText textOfValue(const QByteArray &value, const Encoding &encoding, DecodingLimits limits)
{
    limits.needsTree = false;
    limits.isOnlyForNotation = true;
    ValueText shown{decodeValue(value, encoding, limits)};
    Datum datum = std::exchange(shown.value.datum, {});
    const ValueDecoder &decoder = decoderOf(shown.value.encoding.format);
    const QByteArray &content = shown.value.layers.last();
    shown.syntax = decoder.syntax;
    if (shown.value.error) {
        limits.isOnlyForNotation = false;
        if (decoder.isText && detectValue(content).format != ValueFormat::Binary)
            shown.text = content;
        else if (&decoder == &kubernetesDecoder)
            showReadablePart(shown, limits);
    } else if (decoder.isText) {
        shown.text = content;
        if (decoder.syntax == TextSyntax::Json)
            layOutJson(shown, limits);
    } else if (decoder.syntax == TextSyntax::Yaml) {
        shown.text = yamlOf(datum);
        shown.subject = kubernetesSubject(datum);
        shown.unknownFields = unknownKubernetesFields(content, datum);
        shown.isKindUnknown = isUnknownKubernetesKind(content, datum);
    } else {
        shown.text = notationOf(datum, longestText);
    }
    if (constexpr qsizetype large = 1024 * 1024; content.size() > large) // the text need not wait for this
        QThreadPool::globalInstance()->start([last = std::make_shared<Datum>(std::move(datum))] {});
    const bool lacksSchema = shown.value.encoding.format == "flatbuffers" && encoding.schemaFile.isEmpty();
    // No other viewer could mend a text inside a wrapper.
    const qsizetype layers = shown.value.layers.size() - (shown.value.isDecrypted() ? 1 : 0);
    const bool needsMending =
        decoder.isText && !shown.text.isEmpty() && layers > std::max<qsizetype>(1, encoding.wrappers.size());
    shown.isEditable = decoder.encode && (!shown.value.error || needsMending) && !lacksSchema &&
                       shown.text.size() < longestText;
    return shown;
}

ValueText formattedText(const QByteArray &value, const Encoding &encoding, const DecodingLimits &limits,
                        NestedJson nested)
{
    ValueText shown = textOfValue(value, encoding, limits);
    if (shown.syntax != TextSyntax::Json || shown.value.error)
        return shown;
    shown.text = UnescapedJson(shown.text).text();
    shown.isUnescaped = true;
    if (nested == NestedJson::Expanded) {
        const QByteArray plain = std::exchange(shown.text, withNestedJsonExpanded(shown.text));
        shown.isExpanded = shown.text != plain;
        shown.isEditable = shown.isEditable && !shown.isExpanded;
    }
    return shown;
}

EncodedValue valueOfText(const ValueText &former, const QByteArray &edited)
{
    const DecodedValue &value = former.value;
    if (edited == former.text)
        return {value.layers.first()};
    const bool isObject = value.encoding.format == kubernetesDecoder.id;
    if (former.syntax != TextSyntax::Notation && !isObject) {
        const bool isLaidOut = former.syntax == TextSyntax::Json && !value.error;
        const QByteArray text = former.isUnescaped ? jsonWithEscapesOf(value.layers.last(), edited) : edited;
        EncodedValue encoded =
            valueOfContent(value, isLaidOut ? jsonInStyleOf(value.layers.last(), text) : text);
        if (encoded.error && isLaidOut) // it has other lines there
            encoded.error = firstUnstorable(edited, charsetOf(value.encoding)).value_or(*encoded.error);
        return encoded;
    }
    const DecodedValue stored = decodeValue(value.layers.first(), value.encoding);
    Coding text(edited);
    Datum wanted = isObject ? yamlDecoder.decode(text) : parseNotation(text);
    if (isObject && text.ok() && !stored.error)
        text.error = conformEditedObject(wanted, asJson(stored.datum), edited);
    EncodedValue encoded = text.ok() ? encodeValue(stored, wanted) : EncodedValue{.error = text.error};
    if (auto &error = encoded.error) {
        const QString detail = error->detail;
        error = errorInText(error->problem, std::min(error->offset, edited.size()), edited);
        error->detail = detail;
        error->step = encodingName({value.encoding.format});
    }
    return encoded;
}

std::optional<QByteArray> comparedText(const QByteArray &value, const Encoding &encoding)
{
    if (value.isEmpty())
        return value;
    const ValueText shown = textOfValue(value, encoding);
    if (!decoderOf(encoding.format).isText)
        return shown.value.error || shown.text.size() >= longestText
                   ? std::nullopt
                   : std::optional(shown.text.endsWith('\n') ? shown.text : shown.text + '\n');
    if (!shown.value.isUnwrapped())
        return std::nullopt;
    const QByteArray &content = shown.value.layers.last();
    const bool isMinified = shown.syntax == TextSyntax::Json && (shown.value.error || isOneLine(content)) &&
                            content.count('\n') < 3;
    return isMinified && content.size() < longestText / 8 ? jsonByMember(content) : content;
}

Difference readableDifference(const QByteArray &left, const QByteArray &right, const Encoding &encoding)
{
    constexpr qsizetype readableLine = 60;
    const QByteArray &example = left.isEmpty() ? right : left;
    const Encoding used =
        encoding.format.isEmpty() ? decodeValue(example, encoding, {.needsTree = false}).encoding : encoding;
    const bool isReadable = used.isBare("json") ? !isOneLine(example) || right.count('\n') >= 3 ||
                                                      std::max(left.size(), right.size()) <= readableLine
                                                : used.isBare("text") || used.isBare("yaml");
    const bool isDecrypted = used.encryptionKeys && (isEncrypted(left) || isEncrypted(right));
    if ((isReadable && !isDecrypted) || used.format == "binary")
        return differenceOf(left, right);
    const auto before = comparedText(left, used);
    const auto after = comparedText(right, used);
    if (!before || !after || (before == after && left != right))
        return differenceOf(left, right);
    Difference difference = differenceOf(*before, *after);
    difference.decodedAs = encodingName(used);
    return difference;
}

std::optional<DecodingError> objectDamageOf(const QByteArray &saved, const QByteArray &edited,
                                            const Encoding &encoding)
{
    const Decrypted before = clearValue(saved, encoding.key, encoding.encryptionKeys.get());
    if (before.problem || !storedObject(before.bytes))
        return std::nullopt;
    const Decrypted after = clearValue(edited, encoding.key, encoding.encryptionKeys.get());
    if (!after.problem)
        return damageToObject(before.bytes, after.bytes);
    const bool isBeyondOurKeys =
        after.problem == DecryptionProblem::NoKeys || after.problem == DecryptionProblem::Kms;
    if (isBeyondOurKeys || examineObject(before.bytes).defect)
        return std::nullopt;
    return decodeValue(edited, Encoding{kubernetesDecoder.id}.withKeysOf(encoding)).error;
}

std::optional<DecodingError> damageOf(const QByteArray &saved, const QByteArray &edited,
                                      const Encoding &encoding)
{
    if (std::optional<DecodingError> damage = objectDamageOf(saved, edited, encoding))
        return damage;
    const DecodedValue before = decodeValue(saved, encoding, {.needsTree = false});
    if (before.error || before.encoding.isBare("text"))
        return std::nullopt;
    return decodeValue(edited, before.encoding, {.needsTree = false}).error;
}

} // namespace etcdscope
