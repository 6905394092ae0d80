// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/configfields.h"

#include "core/values/content/configline.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/syntaxdetection.h"

namespace etcdscope {

const ValueDecoder &decoderOfSyntax(TextSyntax syntax)
{
    for (const ValueDecoder *const decoder : valueDecoders()) {
        if (decoder->isText && decoder->syntax == syntax)
            return *decoder;
    }
    return textDecoder;
}

DecodedValue withConfigFields(DecodedValue value, const DecodingLimits &limits)
{
    // Properties ("a: b") may be detected as YAML.
    const bool isYaml = value.encoding.format == yamlDecoder.id;
    if (value.error || (!isYaml && value.encoding.format != textDecoder.id))
        return value;
    const QByteArray text = value.layers.last();
    const TextSyntax named = syntaxOfKey(value.encoding.key, text);
    if (isYaml && !isConfigSyntax(named))
        return value;
    const TextSyntax likely = named == TextSyntax::Plain ? syntaxOfContent(text) : named;
    return withFieldsOfSyntax(std::move(value), likely, named != TextSyntax::Plain, limits);
}

DecodedValue withFieldsOfSyntax(DecodedValue value, TextSyntax likely, bool isNamed,
                                const DecodingLimits &limits)
{
    // A text that only looks like TOML may be INI, so try that if TOML fails.
    const bool mayBeIni = !isNamed && likely == TextSyntax::Toml;
    for (const TextSyntax syntax : {likely, mayBeIni ? TextSyntax::Ini : TextSyntax::Plain}) {
        if (syntax == TextSyntax::Plain || syntax == TextSyntax::Json)
            break;
        Coding coding(value.layers.last(), value.encoding, limits);
        Datum datum = decoderOfSyntax(syntax).decode(coding);
        if (coding.ok() && !datum.isScalar()) {
            value.encoding.format = decoderOfSyntax(syntax).id;
            value.datum = std::move(datum);
            break;
        }
    }
    return value;
}

DecodedValue decodeFields(const QByteArray &value, const Encoding &encoding, const DecodingLimits &limits)
{
    DecodedValue decoded = decodeValue(value, encoding, limits);
    return encoding.format.isEmpty() ? withConfigFields(std::move(decoded), limits) : decoded;
}

} // namespace etcdscope
