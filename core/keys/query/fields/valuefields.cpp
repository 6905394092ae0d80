// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/valuefields.h"

#include "core/keys/query/fields/lenientfields.h"
#include "core/values/content/configfields.h"
#include "core/values/content/configline.h"
#include "core/values/content/formats/protobufdefaults.h"
#include "core/values/content/notation.h"
#include "core/values/content/syntaxdetection.h"

#include <QByteArray>

#include <utility>

namespace etcdscope {

namespace {

std::optional<DecodedValue> asConfigFile(const DecodedValue &value, bool isDetected,
                                         const DecodingLimits &limits)
{
    if (!isDetected || value.error || value.encoding.format != "text")
        return std::nullopt;
    DecodedValue config = withConfigFields(value, limits);
    return config.encoding.format == "text" ? std::nullopt : std::optional(std::move(config));
}

/// Returns `value` with `fields` as its content. Without them, an "alias" tag marks it as unreadable.
DecodedValue withFieldsOrUnread(const DecodedValue &value, std::optional<Datum> fields)
{
    return {value.encoding, value.layers, fields ? std::move(*fields) : Datum::tagged("alias", {})};
}

/// For a value that was detected as plain text. Returns std::nullopt if it is known to have no fields.
std::optional<DecodedValue> fieldsOfText(const DecodedValue &value, const DecodingLimits &limits)
{
    const QByteArray &text = value.layers.last();
    if (QByteArrayView(text).trimmed().isEmpty())
        return std::nullopt;
    const TextSyntax named = syntaxOfKey(value.encoding.key, text);
    if (named == TextSyntax::Json ? text.contains('{') : named != TextSyntax::Yaml && beginsLikeJson(text))
        return withFieldsOrUnread(value, readLenientJson(text, limits));
    const TextSyntax likely = named == TextSyntax::Plain ? syntaxOfContent(text) : named;
    if (likely != TextSyntax::Plain) {
        DecodedValue config = withFieldsOfSyntax(value, likely, named != TextSyntax::Plain, limits);
        if (config.encoding.format != "text")
            return config;
    }
    if (likely == TextSyntax::Yaml || (likely == TextSyntax::Plain && beginsLikeYaml(text))) {
        std::optional<Datum> fields = readLenientYaml(text, limits);
        if (fields && (fields->isScalar() || fields->items.empty()))
            return std::nullopt;
        return withFieldsOrUnread(value, std::move(fields));
    }
    const bool mayHaveFields =
        isConfigSyntax(likely) && (text.contains('=') || text.contains(':') || text.contains('<'));
    return mayHaveFields ? std::optional(withFieldsOrUnread(value, {})) : std::nullopt;
}

/// Reads the fields of JSON that was encoded twice. Such a value is one JSON string, and is detected as text.
std::optional<DecodedValue> asNestedJson(const DecodedValue &value, bool isDetected,
                                         const DecodingLimits &limits)
{
    const QByteArray text = value.layers.value(value.layers.size() - 1);
    const bool isQuotedJson = text.startsWith("\"{") || text.startsWith("\"[");
    if (value.error || !(isDetected || value.encoding.format == "json") || !isQuotedJson)
        return std::nullopt;
    DecodedValue inner = decodeValue(decodeValue(text, {"json"}, limits).datum.bytes(), {"json"}, limits);
    return inner.error ? std::nullopt
                       : std::optional(DecodedValue{value.encoding, value.layers, std::move(inner.datum)});
}

bool mayHaveAliases(const DecodedValue &value)
{
    const bool isValidYaml = !value.error && value.encoding.format == "yaml" && !value.layers.isEmpty();
    return isValidYaml && (value.layers.last().contains('*') || value.layers.last().contains("<<"));
}

} // namespace

std::optional<DecodedValue> expandedFields(const DecodedValue &value, bool isDetected, DecodingLimits limits)
{
    if (!value.encoding.schemaFile.isEmpty() && value.encoding.format == "protobuf" &&
        value.datum.kind == Datum::Kind::Map)
        return withFieldsOrUnread(value,
                                  readWithProtobufDefaults(value.layers.last(), value.encoding, limits));
    if (std::optional<DecodedValue> nested = asNestedJson(value, isDetected, limits))
        return nested;
    const bool isText = isDetected && !value.error && value.encoding.format == "text";
    std::optional<DecodedValue> config = isText ? fieldsOfText(value, limits) : std::nullopt;
    const DecodedValue &parsed = config ? *config : value;
    if (!mayHaveAliases(parsed))
        return config;
    limits.followsAliases = true;
    Coding coding(parsed.layers.last(), parsed.encoding, limits);
    Datum followed = decoderOf(parsed.encoding.format).decode(coding);
    if (!coding.ok())
        return config;
    return DecodedValue{parsed.encoding, parsed.layers, std::move(followed)};
}

EncodedValue withExpandedField(const DecodedValue &value, bool isDetected, const FieldPath &path,
                               const QByteArray &typed, bool addsText)
{
    const std::optional<DecodedValue> config = asConfigFile(value, isDetected && !path.isEmpty(), {});
    const DecodedValue &former = config ? *config : value;
    if (!mayHaveAliases(former))
        return withField(former, path, typed, addsText);

    EncodedValue refusal{.error = DecodingError{.problem = DecodingProblem::SharedPart,
                                                .step = encodingName(former.encoding)}};
    const std::optional<DecodedValue> before = expandedFields(former, false, {});
    if (!before)
        return refusal;
    const Datum *const own = findField(former.datum, path);
    const Datum *const shown = findField(before->datum, path);
    // Refuse a nested field that exists only through an alias or a merge, because it has no text of its own.
    if (shown && !own && path.size() > 1)
        return refusal;
    const bool isText = shown ? shown->kind == Datum::Kind::Text : addsText;
    EncodedValue edited =
        withField(former, path, own && own->hasTag("alias") && isText ? jsonQuoted(typed) : typed,
                  own ? addsText : isText);
    if (edited.error)
        return edited;
    const DecodedValue written = decodeValue(edited.bytes, former.encoding);
    const std::optional<DecodedValue> after = expandedFields(written, false, {});
    const bool spreads =
        mayHaveAliases(written) && (!after || changedParts(after->datum, before->datum).size() >
                                                  changedParts(written.datum, former.datum).size());
    return spreads ? std::move(refusal) : std::move(edited);
}

} // namespace etcdscope
