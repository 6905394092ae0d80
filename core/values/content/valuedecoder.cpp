// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/valuedecoder.h"

#include "core/text/declaredcharset.h"
#include "core/values/content/charsetedit.h"
#include "core/values/content/formats/floatwidth.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/valuedetector.h"

#include <QStringList>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

using Guess = ValueDecoder::Guess;

constexpr qsizetype mostWrappers = 3;

const ValueWrapper *wrapperOf(const QByteArray &id)
{
    const auto wrappers = valueWrappers();
    const auto found =
        std::ranges::find_if(wrappers, [&id](const ValueWrapper &one) { return id == one.id; });
    return found == wrappers.end() ? nullptr : &*found;
}

std::optional<DecodingError> errorOfStep(Coding &coding, const char *name)
{
    if (coding.error)
        coding.error->step = QString::fromLatin1(name);
    return coding.error;
}

void unwrapLayer(DecodedValue &value, const ValueWrapper &wrapper, const DecodingLimits &limits)
{
    Coding coding(value.layers.last(), {}, limits);
    const QByteArray content = wrapper.unwrap(coding);
    value.error = errorOfStep(coding, wrapper.name);
    if (!value.error)
        value.layers += content;
}

void recodeLayer(DecodedValue &value, Charset charset, const DecodingLimits &limits)
{
    Coding coding(value.layers.last(), {}, limits);
    const Recoded text =
        coding.admit(0, 0, coding.source.size()) ? textInCharset(coding.source, charset) : Recoded();
    if (!text.ok())
        coding.fail(text.isCutOff ? DecodingProblem::UnexpectedEnd : DecodingProblem::Malformed,
                    text.failedAt);
    value.error = errorOfStep(coding, charsetName(charset).toLatin1().constData());
    if (!value.error)
        value.layers += text.bytes;
}

DecodedValue unwrapLayers(const QByteArray &value, const Encoding &encoding, const DecodingLimits &limits)
{
    DecodedValue decoded{encoding, {value}};
    for (const QByteArray &id : encoding.wrappers) {
        if (const ValueWrapper *const wrapper = wrapperOf(id))
            unwrapLayer(decoded, *wrapper, limits);
        else if (const std::optional<Charset> charset = charsetNamed(QString::fromLatin1(id)))
            recodeLayer(decoded, *charset, limits);
        else
            decoded.error =
                DecodingError{.problem = DecodingProblem::UnknownType, .step = QString::fromLatin1(id)};
        if (decoded.error)
            break;
    }
    return decoded;
}

bool holdsText(const DecodedValue &value)
{
    return !value.error && detectValue(value.layers.last()).format != ValueFormat::Binary;
}

/// U+0080 to U+009F, which Latin-1 makes of the bytes that begin CBOR and MessagePack.
bool hasHighControl(const QByteArray &utf8)
{
    return std::ranges::adjacent_find(
               utf8, [](uchar lead, uchar next) { return lead == 0xc2 && next < 0xa0; }) != utf8.end();
}

void decodeContent(DecodedValue &value, const ValueDecoder &decoder, DecodingLimits limits)
{
    value.encoding.format = decoder.id;
    limits.isOnlyForNotation &= decoder.syntax == TextSyntax::Notation;
    Coding coding(value.layers.last(), value.encoding, std::move(limits));
    value.datum = decoder.decode(coding);
    value.error = errorOfStep(coding, decoder.name);
    if (value.error)
        value.datum = {};
}

/// Bytes that are valid until they reach a limit are of that format.
bool settles(Guess guess, const std::optional<DecodingError> &error)
{
    return guess == Guess::Surely || !error || error->problem == DecodingProblem::TooLarge ||
           error->problem == DecodingProblem::Repetitive;
}

DecodedValue detectFormat(DecodedValue value, const DecodingLimits &limits)
{
    const QByteArray bytes = value.layers.last();
    const bool isText = detectValue(bytes).format != ValueFormat::Binary;
    const bool mustBeText = charsetOf(value.encoding) != Charset::Utf8;
    for (const ValueDecoder *const decoder : valueDecoders()) {
        const Guess guess = decoder->recognises && (decoder->isText || !mustBeText)
                                ? decoder->recognises(bytes, isText || mustBeText)
                                : Guess::No;
        if (guess == Guess::No)
            continue;
        decodeContent(value, *decoder, limits);
        if (settles(guess, value.error))
            break;
    }
    return value;
}

/// Many words and ids are valid Base64, and what they hold fits one of these formats.
bool fitsByChance(const ValueDecoder &decoder)
{
    return &decoder == &textDecoder || &decoder == &binaryDecoder || &decoder == &protobufDecoder;
}

/// The character set that a byte order mark names, or the declaration of XML that is not UTF-8.
Charset ownCharset(const QByteArray &bytes)
{
    const bool mayBeXml = bytes.startsWith('<') || bytes.startsWith(QByteArrayView("\0<", 2));
    if (mayBeXml && needsCharset(bytes))
        return DeclaredCharset::ofXml(bytes).value_or(DeclaredCharset()).known.value_or(Charset::Utf8);
    return markedCharset(bytes).value_or(Charset::Utf8);
}

DecodedValue detectLayers(DecodedValue value, const DecodingLimits &limits)
{
    const QByteArray bytes = value.layers.last();
    if (const Charset own = ownCharset(bytes); own != Charset::Utf8) {
        DecodedValue text = value;
        text.encoding = withCharset(value.encoding, own);
        recodeLayer(text, own, limits);
        if (holdsText(text))
            return detectFormat(std::move(text), limits);
        if (text.error && settles(Guess::Maybe, text.error))
            return text;
    }
    for (const ValueWrapper &wrapper : valueWrappers()) {
        const Guess guess = value.layers.size() <= mostWrappers ? wrapper.recognises(bytes) : Guess::No;
        if (guess == Guess::No)
            continue;
        DecodedValue inner = value;
        inner.encoding.wrappers += wrapper.id;
        unwrapLayer(inner, wrapper, limits);
        if (!settles(guess, inner.error))
            continue;
        if (!inner.error)
            inner = detectLayers(std::move(inner), limits);
        if (inner.encoding.wrappers.last() != "base64" || !fitsByChance(decoderOf(inner.encoding.format)))
            return inner;
    }
    return detectFormat(std::move(value), limits);
}

/// A pattern of keys with a character set can also match values that are no text, or that name their own set.
DecodedValue detectInCharset(const QByteArray &value, const Encoding &chosen, const DecodingLimits &limits)
{
    DecodedValue text = unwrapLayers(value, {textDecoder.id, chosen.wrappers}, limits);
    if (const bool isMarked = markedCharset(value).has_value();
        isMarked || !holdsText(text) || hasHighControl(text.layers.last())) {
        DecodedValue other = detectLayers({{binaryDecoder.id}, {value}}, limits);
        const bool isKnown = other.encoding.format != binaryDecoder.id || !other.encoding.wrappers.isEmpty();
        const bool isOtherText =
            decoderOf(other.encoding.format).isText && charsetOf(other.encoding) == Charset::Utf8;
        if (isOtherText ? isMarked : isKnown || !detectValue(value).content.isEmpty())
            return other;
    }
    if (text.error)
        return text;
    return detectFormat(std::move(text), limits);
}

DecodedValue decodeAsStored(const QByteArray &value, const Encoding &encoding, const DecodingLimits &limits)
{
    if (encoding.isAutomatic())
        return detectLayers({{binaryDecoder.id}, {value}}, limits);
    if (encoding.format.isEmpty())
        return detectInCharset(value, encoding, limits);
    DecodedValue decoded = unwrapLayers(value, encoding, limits);
    if (!decoded.error)
        decodeContent(decoded, decoderOf(encoding.format), limits);
    return decoded;
}

DecodingError errorOfEncrypted(const EncryptedBy &by, DecryptionProblem problem)
{
    return {.problem = DecodingProblem::Encrypted,
            .detail = QString::fromUtf8(by.provider + ':' + by.keyName),
            .step = QString::fromLatin1(kubernetesDecoder.name),
            .decryption = problem};
}

/// Cipher text that stays unread may still be shown in a chosen format, such as "binary".
DecodedValue decodeEncrypted(const QByteArray &value, const EncryptedBy &by, const Encoding &encoding,
                             const DecodingLimits &limits)
{
    const Decrypted clear = clearValue(value, encoding.key, encoding.encryptionKeys.get());
    DecodedValue decoded = decodeAsStored(clear.problem ? value : clear.bytes, encoding, limits);
    decoded.encryptedBy = by;
    decoded.decryptionProblem = clear.problem;
    if (!clear.problem)
        decoded.layers.prepend(value);
    else if (decoded.error)
        decoded.error = errorOfEncrypted(by, *clear.problem);
    return decoded;
}

/// The bytes that the wrapper with this index was undone on; empty for a new value.
QByteArray wrappedLayer(const DecodedValue &value, qsizetype wrapper)
{
    return value.layers.value(wrapper + (value.isDecrypted() ? 1 : 0));
}

} // namespace

std::span<const ValueDecoder *const> valueDecoders()
{
    static constexpr std::array decoders{
        &kubernetesDecoder,       &jsonDecoder,      &pickleDecoder, &cborDecoder,      &messagePackDecoder,
        &flatBuffersDecoder,      &protobufDecoder,  &yamlDecoder,   &textDecoder,      &binaryDecoder,
        &kubernetesFieldsDecoder, &oidDecoder,       &uuidDecoder,   &timestampDecoder, &oidSetDecoder,
        &uuidSetDecoder,          &stringSetDecoder, &tomlDecoder,   &xmlDecoder,       &iniDecoder,
        &propertiesDecoder,       &envDecoder};
    return decoders;
}

const ValueDecoder &decoderOf(const QByteArray &id)
{
    for (const ValueDecoder *const decoder : valueDecoders()) {
        if (id == decoder->id)
            return *decoder;
    }
    return binaryDecoder;
}

QString encodingName(const Encoding &encoding)
{
    QStringList names;
    for (const QByteArray &id : encoding.wrappers)
        names += wrapperOf(id) ? QString::fromLatin1(wrapperOf(id)->name) : QString::fromLatin1(id);
    if (!encoding.format.isEmpty() || names.isEmpty())
        names += QString::fromLatin1(decoderOf(encoding.format).name);
    if (!encoding.message.isEmpty())
        names += encoding.message.section(u'.', -1);
    return names.join(QLatin1String(" > "));
}

QString layersName(const DecodedValue &value)
{
    const QString name = encodingName(value.encoding);
    return value.isDecrypted() ? QString::fromLatin1(value.encryptedBy->provider + " > ") + name : name;
}

Charset charsetOf(const Encoding &encoding)
{
    return encoding.wrappers.isEmpty()
               ? Charset::Utf8
               : charsetNamed(QString::fromLatin1(encoding.wrappers.last())).value_or(Charset::Utf8);
}

bool needsCharset(const DecodedValue &value, const Encoding &chosen)
{
    const bool mayBeText =
        value.encoding.format == binaryDecoder.id
            ? chosen.format.isEmpty()
            : (!chosen.format.isEmpty() || value.error) && decoderOf(value.encoding.format).isText;
    return mayBeText && value.isUnwrapped() && !value.decryptionProblem && needsCharset(value.layers.last());
}

Encoding withCharset(Encoding encoding, Charset charset)
{
    if (charsetOf(encoding) != Charset::Utf8)
        encoding.wrappers.removeLast();
    if (charset != Charset::Utf8)
        encoding.wrappers += charsetName(charset).toLatin1();
    return encoding;
}

DecodedValue decodeValue(const QByteArray &value, const Encoding &encoding, const DecodingLimits &limits)
{
    const std::optional<EncryptedBy> by = encryptedBy(value);
    DecodedValue decoded =
        by ? decodeEncrypted(value, *by, encoding, limits) : decodeAsStored(value, encoding, limits);
    // Also for a value in the clear: its encoding is used for other versions, which may be encrypted.
    decoded.encoding = decoded.encoding.withKeysOf(encoding);
    return decoded;
}

bool isBase64ByChance(const QByteArray &line)
{
    static const ValueWrapper &base64 = *wrapperOf("base64");
    Coding coding(line);
    const QByteArray content = base64.unwrap(coding);
    if (!coding.ok())
        return true;
    const bool isText = detectValue(content).format != ValueFormat::Binary;
    const auto mayWrap = [&content](const ValueWrapper &wrapper) {
        return wrapper.recognises(content) != Guess::No;
    };
    const auto mayDecode = [&content, isText](const ValueDecoder *decoder) {
        return decoder->recognises && !fitsByChance(*decoder) &&
               decoder->recognises(content, isText) != Guess::No;
    };
    return !markedCharset(content) && std::ranges::none_of(valueWrappers(), mayWrap) &&
           std::ranges::none_of(valueDecoders(), mayDecode);
}

EncodedValue encodeValue(const DecodedValue &former, const Datum &wanted)
{
    if (former.error)
        return {.error = former.error};
    const bool isNew = former.layers.isEmpty();
    if (!isNew && wanted == former.datum)
        return {former.layers.first()};
    const ValueDecoder &decoder = decoderOf(former.encoding.format);
    Coding writing(isNew ? QByteArray() : former.layers.last(), former.encoding);
    if (!decoder.encode)
        writing.fail(DecodingProblem::ReadOnly, 0);
    const QByteArray content =
        writing.ok() ? decoder.encode(writing, wanted, isNew ? nullptr : &former.datum) : QByteArray();
    if (writing.ok()) {
        Coding reading(content, former.encoding);
        const Datum read = decoder.decode(reading);
        if (!reading.ok()) {
            writing.refuse(wanted);
        } else if (!decoder.normalises && read != wanted) {
            std::vector<ChangedPart> lost = changedParts(wanted, read);
            std::erase_if(lost,
                          [](const ChangedPart &part) { return isSameFloat(*part.wanted, *part.former); });
            if (!lost.empty())
                writing.refuse(*lost.back().wanted);
        }
    }
    if (!writing.ok())
        return {.error = errorOfStep(writing, decoder.name)};
    return valueOfContent(former, content);
}

EncodedValue valueOfContent(const DecodedValue &former, const QByteArray &content)
{
    if (!former.layers.isEmpty() && content == former.layers.last())
        return {former.layers.first()};
    QByteArray stored = content;
    if (const Charset charset = charsetOf(former.encoding); charset != Charset::Utf8) {
        const Recoded recoded =
            recodeEdit(wrappedLayer(former, former.encoding.wrappers.size() - 1), content, charset);
        if (!recoded.ok())
            return {.error = unstorableAt(content, recoded.failedAt, charset)};
        stored = recoded.bytes;
    }
    stored = wrapValue(former, stored);
    if (former.isDecrypted() && stored.isEmpty())
        return {.error = errorOfEncrypted(*former.encryptedBy, DecryptionProblem::MissingKey)};
    return {stored};
}

QByteArray wrapValue(const DecodedValue &former, QByteArray content)
{
    for (qsizetype i = former.encoding.wrappers.size() - 1; i >= 0; --i) {
        if (const ValueWrapper *const wrapper = wrapperOf(former.encoding.wrappers[i]))
            content = wrapper->wrap(content, wrappedLayer(former, i));
    }
    if (!former.isDecrypted())
        return content;
    if (content == former.layers.value(1))
        return former.layers.value(0);
    const EncryptionKeys *const keys = former.encoding.encryptionKeys.get();
    return keys != nullptr ? keys->encryptLike(former.layers.value(0), content, former.encoding.key)
                                 .value_or(QByteArray())
                           : QByteArray();
}

} // namespace etcdscope
