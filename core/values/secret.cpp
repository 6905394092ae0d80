// SPDX-License-Identifier: Apache-2.0
#include "core/values/secret.h"

#include "core/values/decodingerror.h"
#include "core/values/encryption.h"
#include "core/values/formats/yaml.h"
#include "core/values/secretrules.h"
#include "core/values/valuedecoder.h"
#include "core/values/valuedetector.h"
#include "core/values/valuemerge.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

/// Stands for a mask while texts are compared, followed by the mask's number. With that digit it has as many
/// bytes as a mask, so the places of lines stay true when it is replaced.
constexpr std::string_view numberedMask = "etcdscopeCoveredValueNo";
static_assert(numberedMask.size() + 1 == std::string_view(secretMask).size());

std::string_view asStringView(QByteArrayView bytes)
{
    return {bytes.data(), size_t(bytes.size())};
}

bool isSecretObject(const Datum &datum)
{
    const Datum *const kind = datum.kind == Datum::Kind::Map ? datum.find("kind") : nullptr;
    return kind != nullptr && kind->text == "Secret" &&
           (datum.find("metadata") != nullptr || datum.find("data") != nullptr ||
            datum.find("stringData") != nullptr);
}

bool holdsSecretObject(const Datum &datum)
{
    return isSecretObject(datum) || std::ranges::any_of(datum.items, holdsSecretObject);
}

bool mayBeSecretObject(const QByteArray &value, const Encoding &encoding)
{
    const auto isWrappedIn = [&value](const ValueWrapper &wrapper) {
        const ValueDecoder::Guess guess = wrapper.recognises(value);
        if (guess != ValueDecoder::Guess::Maybe)
            return guess == ValueDecoder::Guess::Surely;
        // Snappy has no magic bytes, so only an attempt tells.
        Coding coding(value, {}, {.bytes = qsizetype(32) * 1024});
        (void)wrapper.unwrap(coding);
        return !coding.error || coding.error->problem == DecodingProblem::TooLarge;
    };
    if (encryptedBy(value))
        return encoding.encryptionKeys != nullptr;
    return !encoding.wrappers.isEmpty() || markedCharset(value).value_or(Charset::Utf8) != Charset::Utf8 ||
           looksLikeSecret(value) || std::ranges::any_of(valueWrappers(), isWrappedIn);
}

bool isRevealed(const Encoding &encoding)
{
    return encoding.secrets && encoding.secrets->revealsAll();
}

/// Returns the decoded Secret; Null if it cannot be decoded.
std::optional<Datum> readSecret(const QByteArray &value, const Encoding &encoding, DecodingLimits limits)
{
    if (isRevealed(encoding) || !mayBeSecretObject(value, encoding))
        return std::nullopt;
    const Decrypted clear = clearValue(value, encoding.key, encoding.encryptionKeys.get());
    if (clear.problem)
        return std::nullopt;
    const QByteArray content = decodeValue(clear.bytes,
                                           encoding.format.isEmpty() && !encoding.isAutomatic()
                                               ? encoding
                                               : Encoding{"binary", encoding.wrappers},
                                           limits)
                                   .layers.last();
    limits.needsTree = true;
    DecodedValue decoded = decodeValue(content, {}, limits);
    const std::string_view bytes = asStringView(decoded.layers.last());
    if (!looksLikeSecret(decoded.layers.last()))
        return std::nullopt;
    Datum object = std::move(decoded.datum);
    if (holdsSecretObject(object))
        return object;
    const QByteArray &format = decoded.encoding.format;
    const bool isSound = !decoded.error && !isProtobufSecret(bytes) &&
                         (format == "json" || format == "cbor" || format == "kubernetes" ||
                          (format == "yaml" && !endsBeforeKind(bytes)));
    return isSound ? std::nullopt : std::optional(Datum());
}

/// Puts masks into one or several versions of a Secret. It numbers the different values at each place, and
/// keeps that number in Datum::begin of the mask.
class SecretMasker
{
public:
    void mask(Datum &datum, const std::string &place)
    {
        std::vector<Datum> &seen = m_seen[place];
        const auto number = size_t(std::ranges::find(seen, datum) - seen.begin());
        if (number == seen.size())
            seen.push_back(std::move(datum));
        datum = {.kind = Datum::Kind::Text, .text = secretMask, .begin = quint32(number)};
    }

    void coverAll(Datum &datum, const std::string &place)
    {
        if (isSecretObject(datum))
            return coverObject(datum, place);
        for (size_t i = 0; i < datum.items.size(); ++i)
            coverAll(datum.items[i], place + '/' + std::to_string(i));
    }

private:
    /// A wrong length makes a text swallow the fields behind it, whose tags are control characters.
    static bool isGarbled(const Datum &datum)
    {
        return datum.kind == Datum::Kind::Bytes ||
               std::ranges::any_of(datum.text, [](uchar c) { return c < ' ' && c != '\n' && c != '\t'; });
    }

    /// All is covered but the members that are known to be harmless.
    void coverObject(Datum &object, const std::string &above)
    {
        for (size_t i = 0; i + 1 < object.items.size(); i += 2) {
            const std::string name = object.items[i].text;
            const std::string place = std::string(above).append("/").append(name);
            Datum &member = object.items[i + 1];
            if (name == "apiVersion" || name == "kind" || name == "metadata" || name == "type" ||
                name == "immutable")
                coverCopies(member, place);
            else if ((name == "data" || name == "stringData") && member.kind == Datum::Kind::Map)
                coverMembers(member, place);
            else
                mask(member, place);
            if (isGarbled(object.items[i]))
                mask(object.items[i], place + '?');
        }
    }

    void coverMembers(Datum &map, const std::string &above)
    {
        for (size_t i = 0; i + 1 < map.items.size(); i += 2) {
            const std::string place = above + '/' + map.items[i].text;
            mask(map.items[i + 1], place);
            if (isGarbled(map.items[i]) || !map.items[i].isScalar())
                mask(map.items[i], place + '?');
        }
    }

    /// kubectl, kapp, Rancher and OpenShift keep a copy of the data in an annotation.
    void coverCopies(Datum &datum, const std::string &place)
    {
        if (isGarbled(datum) || datum.text.starts_with('{'))
            return mask(datum, place);
        const bool isMap = datum.kind == Datum::Kind::Map;
        for (size_t i = 0; i < datum.items.size(); ++i) {
            const Datum *const name = isMap && i % 2 == 1 ? &datum.items[i - 1] : nullptr;
            const std::string inner = place + '/' + (name != nullptr ? name->text : std::to_string(i));
            if (name != nullptr &&
                (name->kind != Datum::Kind::Text || inner.ends_with("/last-applied-configuration") ||
                 inner.ends_with("cattle.io/applied") || inner.ends_with("/token-secret.value")))
                mask(datum.items[i], inner);
            else
                coverCopies(datum.items[i], inner);
        }
    }

    std::map<std::string, std::vector<Datum>> m_seen;
};

void numberMasks(Datum &datum)
{
    if (isMask(datum)) {
        datum.text = numberedMask;
        datum.text += char('0' + (datum.begin % 10));
    }
    for (Datum &item : datum.items)
        numberMasks(item);
}

QByteArray textWithNumberedMasks(Datum datum)
{
    if (datum.kind == Datum::Kind::Null)
        return {};
    numberMasks(datum);
    return datum.isScalar() ? QByteArray(datum.bytes() + '\n') : yamlOf(datum);
}

void restoreMasks(QByteArray &text)
{
    const QByteArrayView numbered(numberedMask.data(), qsizetype(numberedMask.size()));
    for (qsizetype at = text.indexOf(numbered); at >= 0 && at + numbered.size() < text.size();
         at = text.indexOf(numbered, at + 1))
        text.replace(at, numbered.size() + 1, QByteArrayView(secretMask));
}

/// A line that stands for a whole value; nothing for an empty one.
QByteArray wholeMask(const QByteArray &value, quint32 number)
{
    return textWithNumberedMasks(
        value.isEmpty() ? Datum() : Datum{.kind = Datum::Kind::Text, .text = secretMask, .begin = number});
}

bool isPlainlyReadable(const QByteArray &value, const Encoding &encoding)
{
    return (encoding.format.isEmpty() || decoderOf(encoding.format).isText) &&
           !mayBeSecretObject(value, encoding) && detectValue(value).format != ValueFormat::Binary;
}

bool mayHaveSecretParts(const QByteArray &value, const Encoding &encoding)
{
    return maskingRules(encoding) != nullptr && !value.isEmpty() &&
           (!isPlainlyReadable(value, encoding) || encoding.secrets->holdsSecret(encoding.key, value));
}

std::vector<SecretSpan> secretsInText(const QByteArray &text, const Encoding &encoding)
{
    return encoding.secrets->secretsIn(encoding.key, {}, text);
}

/// Whether a value without a format has a secret, which a hex dump would show.
bool hasSecretBytes(const DecodedValue &value, const Encoding &encoding)
{
    return (value.error || value.encoding.format == "binary") &&
           !secretsInText(value.layers.last(), encoding).empty();
}

/// Keeps the lines and their indentation: a secret of several lines gets a mask in each.
QByteArray withMaskedLines(const QByteArray &text, const std::vector<SecretSpan> &spans)
{
    QByteArray masked;
    qsizetype done = 0;
    for (const SecretSpan span : spans) {
        for (qsizetype at = span.begin; at < span.end; ++at) {
            if (std::string_view(" \t\r\n").find(text[at]) != std::string_view::npos)
                continue;
            masked.append(QByteArrayView(text).sliced(done, at - done)).append(secretMask);
            while (at < span.end && text[at] != '\n' && text[at] != '\r')
                ++at;
            done = at;
        }
    }
    return masked.append(QByteArrayView(text).sliced(done));
}

/// Masks the text that a comparison has made of `value`. Returns whether it has a secret.
bool maskSide(QByteArray &text, QList<LineSpan> &lines, const QByteArray &value, const Encoding &encoding)
{
    if (!mayHaveSecretParts(value, encoding))
        return false;
    std::vector<SecretSpan> spans = secretsInText(text, encoding);
    if (spans.empty() && hasSecretParts(value, encoding)) // it was not decoded, and is shown as Base64, say
        spans.push_back({0, text.size()});
    if (spans.empty())
        return false;
    text = withMaskedLines(text, spans);
    lines = splitLines(text);
    return true;
}

std::optional<ValueText> textWithMaskedParts(const QByteArray &value, const Encoding &encoding)
{
    if (!mayHaveSecretParts(value, encoding))
        return std::nullopt;
    ValueText shown = textOfValue(value, encoding);
    const std::vector<SecretSpan> spans = secretsInText(shown.text, encoding);
    if (spans.empty() && !hasSecretBytes(shown.value, encoding))
        return std::nullopt;
    shown.text = spans.empty() ? QByteArray(secretMask) : withMaskedLines(shown.text, spans);
    shown.isEditable = false;
    return shown;
}

std::optional<Merge> mergeWithMaskedParts(const QByteArrayList &values, const Encoding &encoding)
{
    if (maskingRules(encoding) == nullptr || std::ranges::none_of(values, [&](const QByteArray &value) {
            return hasSecretParts(value, encoding);
        }))
        return std::nullopt;
    Merge merge = mergeValues(values[0], values[1], values[2], encoding).shown;
    const bool isBinary = merge.binary;
    if (isBinary) {
        const auto maskOf = [&values](const QByteArray &value) {
            return wholeMask(value, quint32(values.indexOf(value)));
        };
        merge = mergeOf(maskOf(values[0]), maskOf(values[1]), maskOf(values[2]));
    }
    qsizetype index = 0;
    for (MergeText *const side : {&merge.base, &merge.mine, &merge.theirs}) {
        if (isBinary)
            restoreMasks(side->bytes);
        else
            maskSide(side->bytes, side->lines, values[index++], encoding);
    }
    return merge;
}

} // namespace

const SecretRules *maskingRules(const Encoding &encoding)
{
    return isRevealed(encoding) ? nullptr : encoding.secrets.get();
}

Encoding withoutSecretRules(Encoding encoding)
{
    encoding.secrets.reset();
    return encoding;
}

bool mayBeSecret(const QByteArray &value, const Encoding &encoding)
{
    constexpr qsizetype maxScanned = qsizetype(256) * 1024;
    if (isRevealed(encoding))
        return false;
    return mayBeSecretObject(value, encoding) ||
           (encoding.secrets && (value.size() > maxScanned || mayHaveSecretParts(value, encoding)));
}

bool hasSecretParts(const QByteArray &value, const Encoding &encoding)
{
    if (!encoding.secrets || value.isEmpty())
        return false;
    if (isPlainlyReadable(value, encoding))
        return !secretsInText(value, encoding).empty();
    const ValueText shown = textOfValue(value, encoding);
    return !secretsInText(shown.text, encoding).empty() || hasSecretBytes(shown.value, encoding);
}

QByteArray maskedText(const QByteArray &text, const Encoding &encoding)
{
    return encoding.secrets ? encoding.secrets->maskedField(encoding.key, {}, text) : text;
}

void maskFields(Datum &datum, const Encoding &encoding, const std::string &path)
{
    const SecretRules *const rules = maskingRules(encoding);
    if (rules == nullptr)
        return;
    if (datum.isScalar()) {
        const QByteArray text = datum.bytes();
        const QByteArray masked = rules->maskedField(encoding.key, QByteArray::fromStdString(path), text);
        if (masked != text)
            datum = Datum::ofText(datum.kind == Datum::Kind::Text ? masked : QByteArray(secretMask));
        return;
    }
    const bool isMap = datum.kind == Datum::Kind::Map;
    for (size_t i = isMap ? 1 : 0; i < datum.items.size(); i += isMap ? 2 : 1) {
        maskFields(datum.items[i], encoding,
                   isMap ? secretPathOf(datum, datum.items[i - 1].text, path) : path);
    }
}

std::string secretPathOf(const Datum &map, const std::string &name, const std::string &above)
{
    constexpr size_t maxLength = 200;
    const Datum *const label = name == "value" ? map.find("name") : nullptr;
    std::string path = above.substr(above.size() - std::min(above.size(), maxLength));
    return path.append(label != nullptr ? secretLabelMark : ".")
        .append(label != nullptr ? label->text : name, 0, maxLength);
}

std::optional<Difference> maskedDifference(Difference difference, const ValuePair &pair)
{
    const auto hasSecret = [&pair](size_t side) {
        return maskingRules(pair.encodings[side]) && hasSecretParts(pair.values[side], pair.encodings[side]);
    };
    if (difference.binary) {
        if (!hasSecret(0) && !hasSecret(1))
            return std::nullopt;
        difference = differenceOf(wholeMask(pair.values[0], 0),
                                  wholeMask(pair.values[1], pair.values[0] == pair.values[1] ? 0 : 1));
        restoreMasks(difference.left);
        restoreMasks(difference.right);
        return difference;
    }
    const bool isLeftMasked =
        maskSide(difference.left, difference.leftLines, pair.values[0], pair.encodings[0]);
    const bool isRightMasked =
        maskSide(difference.right, difference.rightLines, pair.values[1], pair.encodings[1]);
    return isLeftMasked || isRightMasked ? std::optional(std::move(difference)) : std::nullopt;
}

std::optional<std::vector<Datum>> coveredVersions(const QByteArrayList &versions, const Encoding &encoding,
                                                  const DecodingLimits &limits)
{
    std::vector<Datum> objects;
    bool hasSecret = false;
    for (const QByteArray &version : versions) {
        std::optional<Datum> object = readSecret(version, encoding, limits);
        hasSecret = hasSecret || object.has_value();
        objects.push_back(std::move(object).value_or(Datum()));
    }
    if (!hasSecret)
        return std::nullopt;
    SecretMasker masker;
    for (size_t i = 0; i < objects.size(); ++i) {
        if (objects[i].kind != Datum::Kind::Null) {
            masker.coverAll(objects[i], {});
        } else if (const QByteArray &bytes = versions[qsizetype(i)]; !bytes.isEmpty()) {
            objects[i] = Datum::ofBytes(bytes);
            masker.mask(objects[i], {});
        }
    }
    return objects;
}

std::optional<Datum> coveredSecret(const QByteArray &value, const Encoding &encoding,
                                   const DecodingLimits &limits)
{
    std::optional<std::vector<Datum>> objects = coveredVersions({value}, encoding, limits);
    return objects ? std::optional(std::move(objects->front())) : std::nullopt;
}

bool isMask(const Datum &datum)
{
    return datum.kind == Datum::Kind::Text && datum.text == secretMask;
}

bool masksDiffer(const Datum &one, const Datum &other)
{
    return isMask(one) && isMask(other) && one.begin != other.begin;
}

std::optional<ValueText> coveredText(const QByteArray &value, const Encoding &encoding)
{
    std::optional<Datum> object = coveredSecret(value, encoding);
    if (!object)
        return textWithMaskedParts(value, encoding);
    ValueText shown{.value = {.encoding = {"kubernetes"}, .layers = {value}},
                    .text = textWithNumberedMasks(std::move(*object)),
                    .syntax = TextSyntax::Yaml};
    restoreMasks(shown.text);
    return shown;
}

std::optional<Difference> coveredDifference(const QByteArray &left, const QByteArray &right,
                                            const Encoding &encoding)
{
    const auto objects = coveredVersions({left, right}, encoding);
    if (!objects) {
        if (!mayHaveSecretParts(left, encoding) && !mayHaveSecretParts(right, encoding))
            return std::nullopt;
        return maskedDifference(readableDifference(left, right, encoding),
                                {{left, right}, {encoding, encoding}});
    }
    Difference difference =
        differenceOf(textWithNumberedMasks(objects->at(0)), textWithNumberedMasks(objects->at(1)));
    if (difference.isEmpty() && left != right) // the bytes differ in a way that decoding does not show
        difference = differenceOf(wholeMask(left, 0), wholeMask(right, 1));
    restoreMasks(difference.left);
    restoreMasks(difference.right);
    return difference;
}

std::optional<Merge> coveredMerge(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                                  const Encoding &encoding)
{
    const auto objects = coveredVersions({base, mine, theirs}, encoding);
    if (!objects)
        return mergeWithMaskedParts({base, mine, theirs}, encoding);
    Merge merge = mergeOf(textWithNumberedMasks(objects->at(0)), textWithNumberedMasks(objects->at(1)),
                          textWithNumberedMasks(objects->at(2)));
    for (MergeText *const side : {&merge.base, &merge.mine, &merge.theirs})
        restoreMasks(side->bytes);
    return merge;
}

} // namespace etcdscope
