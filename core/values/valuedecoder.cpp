// SPDX-License-Identifier: Apache-2.0
#include "core/values/valuedecoder.h"

#include "core/values/formats/floatwidth.h"
#include "core/values/formats/formats.h"
#include "core/values/valuedetector.h"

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

void decodeContent(DecodedValue &value, const ValueDecoder &decoder, const DecodingLimits &limits)
{
    value.encoding.format = decoder.id;
    Coding coding(value.layers.last(), value.encoding, limits);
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

DecodedValue detectLayers(DecodedValue value, const DecodingLimits &limits)
{
    const QByteArray bytes = value.layers.last();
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
        // Many words and ids are valid Base64 by chance.
        const bool isChance = inner.encoding.wrappers.last() == "base64" &&
                              QByteArrayList{"text", "binary", "protobuf"}.contains(inner.encoding.format);
        if (!isChance)
            return inner;
    }
    const bool isText = detectValue(bytes).format != ValueFormat::Binary;
    for (const ValueDecoder *const decoder : valueDecoders()) {
        const Guess guess = decoder->recognises ? decoder->recognises(bytes, isText) : Guess::No;
        if (guess == Guess::No)
            continue;
        decodeContent(value, *decoder, limits);
        if (settles(guess, value.error))
            break;
    }
    return value;
}

} // namespace

std::span<const ValueDecoder *const> valueDecoders()
{
    static constexpr std::array decoders{
        &kubernetesDecoder,       &jsonDecoder,     &pickleDecoder, &cborDecoder,      &messagePackDecoder,
        &flatBuffersDecoder,      &protobufDecoder, &yamlDecoder,   &textDecoder,      &binaryDecoder,
        &kubernetesFieldsDecoder, &oidDecoder,      &uuidDecoder,   &timestampDecoder, &oidSetDecoder,
        &uuidSetDecoder,          &stringSetDecoder};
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
    names += QString::fromLatin1(decoderOf(encoding.format).name);
    if (!encoding.message.isEmpty())
        names += encoding.message.section(u'.', -1);
    return names.join(QLatin1String(" > "));
}

DecodedValue decodeValue(const QByteArray &value, const Encoding &encoding, const DecodingLimits &limits)
{
    if (encoding.isAutomatic())
        return detectLayers({{binaryDecoder.id}, {value}}, limits);
    DecodedValue decoded{encoding, {value}};
    for (const QByteArray &id : encoding.wrappers) {
        if (const ValueWrapper *const wrapper = wrapperOf(id))
            unwrapLayer(decoded, *wrapper, limits);
        else
            decoded.error =
                DecodingError{.problem = DecodingProblem::UnknownType, .step = QString::fromLatin1(id)};
        if (decoded.error)
            return decoded;
    }
    decodeContent(decoded, decoderOf(encoding.format), limits);
    return decoded;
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
    return {wrapValue(former, content)};
}

QByteArray wrapValue(const DecodedValue &former, QByteArray content)
{
    if (!former.layers.isEmpty() && content == former.layers.last())
        return former.layers.first();
    for (qsizetype i = former.encoding.wrappers.size() - 1; i >= 0; --i) {
        if (const ValueWrapper *const wrapper = wrapperOf(former.encoding.wrappers[i]))
            content = wrapper->wrap(content, former.layers.value(i));
    }
    return content;
}

} // namespace etcdscope
