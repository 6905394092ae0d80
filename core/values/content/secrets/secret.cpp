// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/secrets/secret.h"

#include "core/values/content/decodingerror.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/formats/yaml.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/secrets/keptmasks.h"
#include "core/values/content/secrets/maskedlines.h"
#include "core/values/content/secrets/secretfinder.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/secrets/valuesecrets.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valuedetector.h"
#include "core/values/content/valueline.h"
#include "core/values/kubernetes/valuemarks.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

/// While two texts are diffed, each mask is this word plus a digit that identifies the hidden value. Together
/// they are as long as secretMask, so line offsets stay valid when the masks are put back.
constexpr std::string_view numberedMask = "etcdscopeCoveredValueNo";
static_assert(numberedMask.size() + 1 == std::string_view(secretMask).size());

std::string_view asStringView(QByteArrayView bytes)
{
    return {bytes.data(), size_t(bytes.size())};
}

bool isSecretObject(const Datum &datum)
{
    const Datum *const kind = datum.kind == Datum::Kind::Map ? datum.find("kind") : nullptr;
    const bool hasSecretKind = kind != nullptr && kind->text == "Secret";
    return hasSecretKind && (datum.find("metadata") || datum.find("data") || datum.find("stringData"));
}

bool mayBeSecretObject(const QByteArray &value, const Encoding &encoding)
{
    const auto isWrappedIn = [&value](const ValueWrapper &wrapper) {
        const ValueDecoder::Guess guess = wrapper.recognises(value);
        if (guess != ValueDecoder::Guess::Maybe)
            return guess == ValueDecoder::Guess::Surely;
        // Snappy has no magic bytes, so it can only be recognized by trying to decompress it.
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

/// Drops the etcd key of a Kubernetes Secret, or the rule for keys with /secrets/ would mask its metadata
/// too.
Encoding withoutKey(Encoding encoding)
{
    if (hasKeptMasks(encoding)) {
        const auto masks = std::make_shared<KeptMasks>();
        masks->add({}, encoding.secrets->keptMasks()->of(encoding.key));
        encoding.secrets =
            std::make_shared<const SecretRules>(encoding.secrets->patterns(), isRevealed(encoding), masks);
    }
    encoding.key.clear();
    return encoding;
}

struct DecodedSecret
{
    Datum datum = {};      ///< the Secret; Null if it cannot be decoded
    bool isInText = false; ///< the Secret is only a part of a larger text, such as a bundle of manifests
};

std::optional<DecodedSecret> readSecret(const QByteArray &value, const Encoding &encoding,
                                        DecodingLimits limits)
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
    const QByteArray &format = decoded.encoding.format;
    if (holdsSecretObject(object)) {
        const bool isInText = !decoded.error && decoderOf(format).isText && !isSecretObject(object);
        return DecodedSecret{std::move(object), isInText};
    }
    const bool detectsTruncation = format == "json" || format == "cbor" || format == "kubernetes";
    const bool isDecoded = !decoded.error && !isProtobufSecret(bytes);
    const bool isSound = isDecoded && (detectsTruncation || (format == "yaml" && !endsBeforeKind(bytes)));
    return isSound ? std::nullopt : std::optional(DecodedSecret());
}

/// Masks one or more versions of a Secret. Each distinct value of a field gets a number, which is stored in
/// the mask's Datum::begin. So masks can be compared without showing the values.
class SecretMasker
{
public:
    void mask(Datum &datum, const std::string &place)
    {
        m_spans.push_back({datum.begin, datum.end});
        std::vector<Datum> &seen = m_seen[place];
        const auto number = size_t(std::ranges::find(seen, datum) - seen.begin());
        if (number == seen.size())
            seen.push_back(std::move(datum));
        datum = {.kind = Datum::Kind::Text, .text = secretMask, .begin = quint32(number)};
    }

    void maskAllSecrets(Datum &datum, const std::string &place)
    {
        if (isSecretObject(datum))
            return maskSecretObject(datum, place);
        for (size_t i = 0; i < datum.items.size(); ++i)
            maskAllSecrets(datum.items[i], place + '/' + std::to_string(i));
    }

    /// The byte ranges that the masked parts have in the source text.
    [[nodiscard]] const std::vector<SecretSpan> &spans() const { return m_spans; }

private:
    /// Whether a damaged protobuf length may have put later fields, and so secret data, into this string.
    static bool isGarbled(const Datum &datum)
    {
        return datum.kind == Datum::Kind::Bytes ||
               std::ranges::any_of(datum.text, [](uchar c) { return c < ' ' && c != '\n' && c != '\t'; });
    }

    /// Masks all members of a Secret, except those that are known to hold no secrets.
    void maskSecretObject(Datum &object, const std::string &above)
    {
        for (size_t i = 0; i + 1 < object.items.size(); i += 2) {
            const std::string name = object.items[i].text;
            const std::string place = std::string(above).append("/").append(name);
            Datum &member = object.items[i + 1];
            if (name == "apiVersion" || name == "kind" || name == "metadata" || name == "type" ||
                name == "immutable")
                maskCopiesOfData(member, place);
            else if ((name == "data" || name == "stringData") && member.kind == Datum::Kind::Map)
                maskDataMembers(member, place);
            else
                mask(member, place);
            if (isGarbled(object.items[i]))
                mask(object.items[i], place + '?');
        }
    }

    void maskDataMembers(Datum &map, const std::string &above)
    {
        for (size_t i = 0; i + 1 < map.items.size(); i += 2) {
            const std::string place = above + '/' + map.items[i].text;
            mask(map.items[i + 1], place);
            if (isGarbled(map.items[i]) || !map.items[i].isScalar())
                mask(map.items[i], place + '?');
        }
    }

    /// Masks the copies of a Secret's data that kubectl, kapp, Rancher and OpenShift keep in annotations.
    void maskCopiesOfData(Datum &datum, const std::string &place)
    {
        if (isGarbled(datum) || datum.text.starts_with('{'))
            return mask(datum, place);
        const bool isMap = datum.kind == Datum::Kind::Map;
        for (size_t i = 0; i < datum.items.size(); ++i) {
            const Datum *const name = isMap && i % 2 == 1 ? &datum.items[i - 1] : nullptr;
            const std::string inner = place + '/' + (name != nullptr ? name->text : std::to_string(i));
            const bool isCopy = inner.ends_with("/last-applied-configuration") ||
                                inner.ends_with("cattle.io/applied") ||
                                inner.ends_with("/token-secret.value");
            if (name != nullptr && (name->kind != Datum::Kind::Text || isCopy))
                mask(datum.items[i], inner);
            else
                maskCopiesOfData(datum.items[i], inner);
        }
    }

    std::map<std::string, std::vector<Datum>> m_seen;
    std::vector<SecretSpan> m_spans;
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

/// Returns a line with one mask that stands for all of `value`. `number` tells masks apart in a diff.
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

/// The raw bytes of a binary or undecodable value count too, because a hex dump would show them.
bool showsSecret(const ValueText &shown, const Encoding &encoding)
{
    const bool isRaw = shown.value.error || shown.value.encoding.format == "binary";
    return !secretsInText(shown.text, encoding).empty() ||
           (isRaw && !secretsInText(shown.value.layers.last(), encoding).empty());
}

bool isDecodedToItsEnd(const ValueText &shown)
{
    using enum DecodingProblem;
    const DecodedValue &value = shown.value;
    const DecodingProblem problem = value.error ? value.error->problem : Malformed;
    const bool isStillWrapped =
        value.encoding.format == "binary" &&
        std::ranges::any_of(valueWrappers(), [&value](const ValueWrapper &wrapper) {
            return wrapper.recognises(value.layers.last()) == ValueDecoder::Guess::Surely;
        });
    return problem != TooLarge && problem != TooDeep && problem != Repetitive && value.isUnwrapped() &&
           !isStillWrapped && shown.text.size() < longestText;
}

/// Returns the parts of `text` that get masks. `text` is how `value` is shown.
std::vector<SecretSpan> spansToMask(const QByteArray &text, const QByteArray &value, const Encoding &encoding)
{
    std::vector<SecretSpan> spans;
    if (mayHaveSecretParts(value, encoding)) {
        spans = secretsInText(text, encoding);
        // The value has secrets that cannot be located in its text, as in Base64. Mask the whole text.
        if (spans.empty() && hasSecretParts(value, encoding))
            return {{0, text.size()}};
    }
    std::optional<DecodedSecret> secret =
        isRevealed(encoding) || !looksLikeSecret(text) ? std::nullopt : readSecret(text, {}, {});
    if (!secret)
        return spans;
    if (secret->datum.kind == Datum::Kind::Null)
        return {{0, text.size()}};
    SecretMasker masker;
    masker.maskAllSecrets(secret->datum, {});
    for (const SecretSpan span : masker.spans())
        spans.push_back({std::min(span.begin, text.size()), std::min(span.end, text.size())});
    return spans;
}

std::vector<Datum> maskedVersions(std::vector<std::optional<DecodedSecret>> decoded,
                                  const QByteArrayList &versions, const Encoding &encoding)
{
    std::vector<Datum> objects;
    SecretMasker masker;
    for (size_t i = 0; i < decoded.size(); ++i) {
        Datum &object = objects.emplace_back(std::move(decoded[i]).value_or(DecodedSecret()).datum);
        if (object.kind != Datum::Kind::Null) {
            masker.maskAllSecrets(object, {});
            if (encoding.secrets && !encoding.secrets->isExempt(encoding.key))
                maskFields(object, isSecretObject(object) ? withoutKey(encoding) : encoding);
        } else if (const QByteArray &bytes = versions[qsizetype(i)]; !bytes.isEmpty()) {
            object = Datum::ofBytes(bytes);
            masker.mask(object, {});
        }
    }
    return objects;
}

/// Appends to `hidden` the clear text of the field behind each mask.
void collectHidden(const Datum &masked, const Datum &clear, QByteArrayList &hidden)
{
    for (qsizetype masks = masked.bytes().count(secretMask); masks > 0; --masks)
        hidden += clear.isScalar() ? clear.bytes() : QByteArray();
    for (size_t i = 0; i < std::min(masked.items.size(), clear.items.size()); ++i)
        collectHidden(masked.items[i], clear.items[i], hidden);
}

/// Diffs two texts whose masks end in a digit (see numberedMask). On the right, 1 marks a changed secret.
Difference differenceOfNumbered(const QByteArray &left, const QByteArray &right)
{
    Difference difference = differenceOf(left, right);
    const QByteArray changed = QByteArray(numberedMask.data(), qsizetype(numberedMask.size())) + '1';
    difference.changedSecrets = right.count(changed);
    difference.right.replace(changed, changed + changedSecretMark);
    restoreMasks(difference.left);
    restoreMasks(difference.right);
    if (!difference.binary)
        difference.rightLines = splitLines(difference.right);
    return difference;
}

Difference differenceOfWholeMasks(const ValuePair &pair)
{
    const bool isChanged = !pair.values[0].isEmpty() && pair.values[0] != pair.values[1];
    return differenceOfNumbered(wholeMask(pair.values[0], 0), wholeMask(pair.values[1], isChanged ? 1 : 0));
}

/// Returns the masked YAML diff if a side is a Kubernetes Secret that is not just a part of a larger text.
std::optional<Difference> differenceOfSecretObjects(const ValuePair &pair)
{
    if (std::ranges::all_of(pair.encodings, isRevealed))
        return std::nullopt;
    std::vector<std::optional<DecodedSecret>> decoded;
    for (const size_t side : {0, 1})
        decoded.push_back(readSecret(pair.values[side], withoutSecretRules(pair.encodings[side]), {}));
    const auto isInText = [](const std::optional<DecodedSecret> &one) { return one && one->isInText; };
    const auto isObject = [](const std::optional<DecodedSecret> &one) {
        return one && !one->isInText && one->datum.kind != Datum::Kind::Null;
    };
    if ((!decoded[0] && !decoded[1]) ||
        (std::ranges::any_of(decoded, isInText) && std::ranges::none_of(decoded, isObject)))
        return std::nullopt;
    const std::vector<Datum> objects =
        maskedVersions(std::move(decoded), {pair.values[0], pair.values[1]}, pair.encodings[1]);
    const Difference difference =
        differenceOfNumbered(textWithNumberedMasks(objects[0]), textWithNumberedMasks(objects[1]));
    // If the bytes differ but the decoded objects do not, show the whole value as one changed mask.
    return difference.isEmpty() && pair.values[0] != pair.values[1] ? differenceOfWholeMasks(pair)
                                                                    : difference;
}

std::optional<Difference> differenceWithMaskedParts(Difference difference, const ValuePair &pair)
{
    if (difference.binary) {
        const auto hasSecret = [&pair](size_t side) {
            const Encoding &encoding = pair.encodings[side];
            return (maskingRules(encoding) && hasSecretParts(pair.values[side], encoding)) ||
                   readSecret(pair.values[side], encoding, {});
        };
        return hasSecret(0) || hasSecret(1) ? std::optional(differenceOfWholeMasks(pair)) : std::nullopt;
    }
    const std::vector<SecretSpan> left = spansToMask(difference.left, pair.values[0], pair.encodings[0]);
    const std::vector<SecretSpan> right = spansToMask(difference.right, pair.values[1], pair.encodings[1]);
    if (left.empty() && right.empty())
        return std::nullopt;
    return withMaskedLines(std::move(difference), left, right);
}

/// Returns the secret spans of `text`, which contains the Secret `object`; std::nullopt if they are unknown.
std::optional<std::vector<SecretSpan>> secretsOfObjectText(const QByteArray &text, Datum object,
                                                           Encoding encoding)
{
    if (isSecretObject(object) && encoding.secrets && !encoding.secrets->isExempt(encoding.key))
        encoding = withoutKey(encoding);
    std::vector<SecretSpan> spans =
        encoding.secrets ? secretsInText(text, encoding) : std::vector<SecretSpan>();
    SecretMasker masker;
    masker.maskAllSecrets(object, {});
    for (const SecretSpan span : masker.spans()) {
        if (span.begin == 0 || span.end > text.size())
            return std::nullopt;
        spans.push_back(span);
    }
    return unitedSpans(std::move(spans));
}

bool mayFindAnything(const QByteArray &value, const Encoding &encoding)
{
    return !isRevealed(encoding) && (encoding.secrets || mayBeSecretObject(value, encoding));
}

} // namespace

std::vector<SecretSpan> SecretFinder::find(const QByteArray &text) const
{
    const QByteArray &stored = value ? *value : text;
    const std::vector<SecretSpan> all{{0, text.size()}};
    if (text.isEmpty() || masksEverything || !mayFindAnything(stored, encoding))
        return masksEverything && !text.isEmpty() ? all : std::vector<SecretSpan>();
    const std::optional<DecodedSecret> ofValue = readSecret(stored, encoding, {});
    const bool isText = detectValue(text).format != ValueFormat::Binary;
    std::optional<DecodedSecret> ofText =
        isText && looksLikeSecret(text) ? readSecret(text, {}, {}) : std::nullopt;
    const auto isDamaged = [](const auto &secret) {
        return secret && secret->datum.kind == Datum::Kind::Null;
    };
    if ((ofValue && !ofText) || isDamaged(ofValue) || isDamaged(ofText))
        return {{0, text.size()}};
    if (ofText)
        return secretsOfObjectText(text, std::move(ofText->datum), encoding).value_or(all);
    std::vector<SecretSpan> spans;
    if (isText && encoding.secrets)
        spans = secretsInText(text, encoding);
    // hasSecretParts() searches the bytes of a value that reads as text, and otherwise its notation.
    const bool isScanned =
        isPlainlyReadable(stored, encoding) ? !value : isText && text.isSharedWith(notation);
    return spans.empty() && !isScanned && hasSecretParts(stored, encoding) ? all : spans;
}

std::vector<SecretSpan> SecretFinder::unrecognizedMasks(const UnmaskedText &text) const
{
    if (text.secrets.empty())
        return {};
    SecretFinder alone = *this;
    if (encoding.secrets)
        alone.encoding.secrets = std::make_shared<const SecretRules>(encoding.secrets->patterns());
    const std::vector<SecretSpan> found = alone.find(text.text);
    std::vector<SecretSpan> masks = text.secrets;
    std::erase_if(masks, [&found](SecretSpan mask) { return isCovered(mask, found); });
    return masks;
}

void SecretFinder::keepMasks(const UnmaskedText &text, TextSyntax syntax) const
{
    if (encoding.secrets && encoding.secrets->keptMasks() && !text.secrets.empty())
        encoding.secrets->keptMasks()->keep(encoding.key, text.text, syntax, text.secrets,
                                            unrecognizedMasks(text));
}

bool hasKeptMasks(const Encoding &encoding)
{
    return encoding.secrets && encoding.secrets->keptMasks() &&
           !encoding.secrets->keptMasks()->of(encoding.key).isEmpty();
}

bool isKeptSecret(const QByteArray &text, const Encoding &encoding)
{
    return hasKeptMasks(encoding) && !encoding.secrets->keptMasks()->spansIn(encoding.key, text).empty();
}

bool savingUncoversSecret(const QByteArray &value, const Encoding &encoding)
{
    if (!hasKeptMasks(encoding))
        return false;
    const bool isText = isPlainlyReadable(value, encoding);
    const QByteArray text = isText ? value : textOfValue(value, encoding).text;
    const SecretFinder finder{encoding, isText ? std::nullopt : std::optional(value)};
    return !finder.unrecognizedMasks({text, finder.find(text)}).empty();
}

bool SecretFinder::canScanOnGuiThread(const QByteArray &text) const
{
    constexpr qsizetype maxScanned = qsizetype(64) * 1024;
    const QByteArray &stored = value ? *value : text;
    if (text.isEmpty() || masksEverything || !mayFindAnything(stored, encoding))
        return true;
    if (std::max(text.size(), stored.size()) > maxScanned || !encoding.schemaFile.isEmpty())
        return false;
    if (!mayBeSecretObject(stored, encoding)) // false also rules out compression, so decoding is cheap
        return true;
    const auto error = decodeValue(stored, encoding, {.bytes = maxScanned, .needsTree = false}).error;
    return !error || error->problem != DecodingProblem::TooLarge;
}

const SecretRules *maskingRules(const Encoding &encoding)
{
    return isRevealed(encoding) ? nullptr : encoding.secrets.get();
}

Encoding withoutSecretRules(Encoding encoding)
{
    encoding.secrets.reset();
    return encoding;
}

bool holdsSecretObject(const Datum &datum)
{
    return isSecretObject(datum) || std::ranges::any_of(datum.items, holdsSecretObject);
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
    return showsSecret(textOfValue(value, encoding), encoding);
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
        if (isMap && hasKeptMasks(encoding) && isKeptSecret(datum.items[i - 1].bytes(), encoding))
            datum.items[i - 1] = Datum::ofText(secretMask);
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
    if (std::optional<Difference> ofObjects = differenceOfSecretObjects(pair))
        return ofObjects;
    return differenceWithMaskedParts(std::move(difference), pair);
}

std::optional<std::vector<Datum>> maskedSecretVersions(const QByteArrayList &versions,
                                                       const Encoding &encoding, const DecodingLimits &limits)
{
    std::vector<std::optional<DecodedSecret>> decoded;
    for (const QByteArray &version : versions)
        decoded.push_back(readSecret(version, encoding, limits));
    if (std::ranges::none_of(decoded, [](const auto &one) { return one.has_value(); }))
        return std::nullopt;
    return maskedVersions(std::move(decoded), versions, encoding);
}

std::optional<Datum> maskedSecret(const QByteArray &value, const Encoding &encoding,
                                  const DecodingLimits &limits)
{
    std::optional<std::vector<Datum>> objects = maskedSecretVersions({value}, encoding, limits);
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

std::optional<ValueText> maskedValueText(const QByteArray &value, const Encoding &encoding)
{
    const std::optional<DecodedSecret> secret = readSecret(value, encoding, {});
    if (secret && !secret->isInText) {
        const Datum object = maskedVersions({secret}, {value}, encoding).front();
        ValueText shown{.value = {.encoding = {"kubernetes"}, .layers = {value}},
                        .text = textWithNumberedMasks(object),
                        .syntax = TextSyntax::Yaml};
        restoreMasks(shown.text);
        collectHidden(object, secret->datum, shown.hidden);
        return shown;
    }
    if (!secret && !mayHaveSecretParts(value, encoding))
        return std::nullopt;
    ValueText shown = textOfValue(value, encoding);
    shown.isEditable = false;
    const std::vector<SecretSpan> spans = spansToMask(shown.text, value, encoding);
    const bool isOpaque = shown.text.isEmpty() || shown.value.encoding.format == "binary";
    if (spans.empty() && !secret)
        return std::nullopt;
    shown.text = spans.empty() || isOpaque ? QByteArray(secretMask)
                                           : withMaskedLines(shown.text, shown.syntax, spans, shown.hidden);
    if (shown.syntax == TextSyntax::Json && !shown.value.error) {
        const UnescapedJson unescaped(shown.text);
        // Keep the JSON escapes if unescaping would turn "\u2022…" into dots that look like a mask.
        if (unescaped.text().count(secretMask) == shown.text.count(secretMask))
            shown.text = unescaped.text();
    }
    return shown;
}

std::optional<Difference> maskedValueDifference(const QByteArray &left, const QByteArray &right,
                                                const Encoding &encoding)
{
    const ValuePair pair{{left, right}, {encoding, encoding}};
    if (!mayBeSecret(left, encoding) && !mayBeSecret(right, encoding))
        return std::nullopt;
    if (std::optional<Difference> ofObjects = differenceOfSecretObjects(pair))
        return ofObjects;
    return differenceWithMaskedParts(readableDifference(left, right, encoding), pair);
}

qsizetype countChangedSecrets(const QByteArray &before, const QByteArray &after, const Encoding &encoding)
{
    if (before == after || !mayBeSecret(before, encoding) || !mayBeSecret(after, encoding))
        return 0;
    const std::optional<Difference> difference = maskedValueDifference(before, after, encoding);
    return difference ? difference->changedSecrets : 0;
}

bool mayHaveSecret(const QByteArray &key, const QByteArray &value, const SecretRules *rules)
{
    return mayHaveSecret(value, {.key = key, .secrets = {std::shared_ptr<void>(), rules}}); // not owning
}

bool mayHaveSecret(const QByteArray &value, Encoding encoding)
{
    static const auto builtIn = std::make_shared<const SecretRules>();
    if (value.isEmpty() || (isEncrypted(value) && !encoding.encryptionKeys))
        return false;
    if (!encoding.secrets)
        encoding.secrets = builtIn;
    if (isClearSecret(encoding.key, value) || encoding.secrets->holdsSecret(encoding.key, value))
        return true;
    if (isPlainlyReadable(value, encoding))
        return false;
    const ValueText shown = textOfValue(value, encoding, lineLimits());
    return !isDecodedToItsEnd(shown) || showsSecret(shown, encoding) ||
           (shown.value.layers.size() > 1 &&
            encoding.secrets->holdsSecret(encoding.key, shown.value.layers.last())) ||
           readSecret(value, withoutSecretRules(encoding), {});
}

} // namespace etcdscope
