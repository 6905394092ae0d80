// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/valueline.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/values/content/decodingerror.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/textconversion.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valuedetector.h"
#include "core/values/content/viewers/richcontent.h"
#include "core/values/content/visibletext.h"
#include "core/values/kubernetes/objectkey.h"

#include <QByteArrayList>
#include <QByteArrayView>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <string>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype maxQuickLineBytes = qsizetype(8) * 1024;

/// Returns a line such as "replicas: 3, paused: true". It omits apiVersion, kind and metadata.
QByteArray objectMembersLine(const Datum &map, bool quotesStrings)
{
    QByteArray line;
    for (size_t i = 0; i + 1 < map.items.size() && line.size() <= ValueLine::maxBytes; i += 2) {
        const Datum &name = map.items[i];
        const Datum &value = map.items[i + 1];
        if (name.kind != Datum::Kind::Text || name.text == "apiVersion" || name.text == "kind" ||
            name.text == "metadata")
            continue;
        if (!line.isEmpty())
            line += ", ";
        line += name.bytes() + ": ";
        const bool isBare = value.kind == Datum::Kind::Text &&
                            !(quotesStrings && looksLikeOtherType(QString::fromStdString(value.text)));
        line += isBare ? utf8Prefix(value.text, ValueLine::maxBytes).toByteArray()
                       : notationLine(value, ValueLine::maxBytes);
    }
    return line;
}

QByteArray kubernetesObjectLine(const Datum &object, const Datum &kind, bool quotesStrings)
{
    QByteArrayList parts{kind.bytes()};
    const Datum *const status = object.find("status");
    if (const Datum *const phase = status != nullptr ? status->find("phase") : nullptr)
        parts += phase->bytes();
    const Datum *body = &object;
    for (const char *const name : {"stringData", "data", "spec"}) {
        if (const Datum *const member = object.find(name);
            member != nullptr && member->kind == Datum::Kind::Map)
            body = member;
    }
    parts += objectMembersLine(*body, quotesStrings);
    parts.removeAll(QByteArray());
    return parts.join(" · ");
}

QString lineOfDatum(const Datum &datum, bool showsDifferences)
{
    if (datum.kind == Datum::Kind::Text)
        return showsDifferences ? stringLine(datum.bytes()) : textLine(datum.bytes());
    const Datum *const kind = datum.kind == Datum::Kind::Map ? datum.find("kind") : nullptr;
    if (kind != nullptr && kind->kind == Datum::Kind::Text && datum.find("apiVersion") != nullptr)
        return textLine(kubernetesObjectLine(datum, *kind, showsDifferences));
    return textLine(notationLine(datum, 2 * ValueLine::maxBytes));
}

/// Cuts `text` to one line, which begins shortly before the first difference from `other`.
QString cutLine(const QByteArray &text, const QByteArray &other, bool marksWhitespace)
{
    constexpr qsizetype lead = 8;
    const qsizetype same = std::ranges::mismatch(text, other).in1 - text.begin();
    const qsizetype from = same < lead + 4 || text == other ? 0 : utf8Prefix(text, same - lead).size();
    QByteArray part = utf8Prefix(QByteArrayView(text).sliced(from), ValueLine::maxBytes).toByteArray();
    const bool isCut = from + part.size() < text.size();
    // Drop the final line break of a multi-line text if `other` has one too, so that no "↵" is shown.
    if (!isCut && part.endsWith('\n') && other.endsWith('\n') && text.trimmed().contains('\n'))
        part.chop(part.endsWith("\r\n") ? 2 : 1);
    const bool isMarked = marksWhitespace && firstInvalidUtf8(part) < 0;
    QString line = isMarked ? wholeText(part) : printable(part.simplified());
    if (from > 0)
        line.prepend(u'…');
    if (isCut)
        line.append(u'…');
    return isMarked ? markedText(line) : line;
}

/// Whether the first bytes of a value prove that it is plain text, and not part of a Kubernetes Secret.
bool beginsAsPlainText(const QByteArray &begin)
{
    const bool mayBeEncoded = std::ranges::all_of(begin.left(32), [](uchar c) {
        return std::isalnum(c) != 0 || QByteArrayView("+/=-_.").contains(char(c));
    });
    const bool mayBeObject =
        std::ranges::any_of(QByteArrayList{"apiVersion", "kind", "data", "Data", "k8s"},
                            [&begin](const QByteArray &word) { return begin.contains(word); });
    const Detection detection = detectValue(begin);
    const bool isText = detection.format != ValueFormat::Binary && detection.content.isEmpty();
    return !mayBeEncoded && !mayBeObject && isText && richSummary(begin).isEmpty();
}

QString lineOfText(const QByteArray &text, const Encoding &chosen)
{
    // Fills a line even after JSON unescaping (6:1).
    constexpr qsizetype enoughBytes = 8 * ValueLine::maxBytes;
    const QByteArray masked = maskedText(text, chosen);
    const QByteArray start = masked.left(enoughBytes);
    const bool isUnescaped = chosen.format != "text" && hasOptionalEscapes(start) && isEscapedJson(text);
    return markedLine(isUnescaped ? UnescapedJson(start).text() : masked);
}

ValueLine lineOfContent(const DecodedValue &value, const Encoding &chosen, const DecodingLimits &limits)
{
    using enum ValueLine::Kind;
    const qint64 size = value.layers.first().size();
    const QByteArray content = value.layers.last();
    if (size == 0)
        return {};
    if (const std::optional<EncryptedBy> by = encryptedBy(content); by && !by->keyName.isEmpty())
        return {Encrypted, textLine(by->keyName + " (" + by->provider + ')'), size};
    if (const std::optional<Datum> secret = maskedSecret(content, {.secrets = chosen.secrets}, limits))
        return {Text, datumLine(*secret), size};
    if (const QString summary = chosen.isAutomatic() ? richSummary(content) : QString(); !summary.isEmpty())
        return {Text, textLine(summary.toUtf8()), size};
    const Detection detection = detectValue(content);
    const bool isUnwrapped = value.layers.size() > value.encoding.wrappers.size();
    if (decoderOf(value.encoding.format).isText && isUnwrapped && detection.format != ValueFormat::Binary)
        return {Text, lineOfText(content, chosen), size};
    if (value.error && value.error->problem == DecodingProblem::Encrypted)
        return {Binary, kubernetesEncryptedName, size};
    if (value.error) {
        const DecodingProblem problem = value.error->problem;
        const bool isMisfit = !chosen.isAutomatic() && problem != DecodingProblem::TooLarge &&
                              problem != DecodingProblem::NoSchema;
        return {isMisfit ? Misfit : Binary, value.error->step, size};
    }
    if (value.encoding.format == "binary" || decoderOf(value.encoding.format).isText)
        return {Binary, detectValue(value.layers.first()).content, size};
    if (maskingRules(chosen) == nullptr)
        return {Text, lineOfDatum(value.datum, true), size};
    Datum masked = value.datum;
    maskFields(masked, chosen);
    return {Text, lineOfDatum(masked, true), size};
}

ValueLine lineOfDecoded(const DecodedValue &value, const Encoding &chosen, const DecodingLimits &limits)
{
    ValueLine line = lineOfContent(value, chosen, limits);
    if (const auto object = identifiedObject(chosen.key, value.layers.value(value.isDecrypted() ? 1 : 0))) {
        line.objectKind = textLine(object->kind);
        line.object = textLine(object->kindAndName());
    }
    return line;
}

std::optional<DecodedValue> quickDecoding(const QByteArray &value, const Encoding &encoding)
{
    if (value.size() > maxQuickLineBytes || !encoding.schemaFile.isEmpty())
        return std::nullopt;
    DecodedValue decoded = decodeValue(value, encoding, quickLineLimits());
    if (decoded.error && decoded.error->problem == DecodingProblem::TooLarge)
        return std::nullopt;
    return decoded;
}

} // namespace

DecodingLimits lineLimits()
{
    return {.bytes = qsizetype(16) * 1024 * 1024, .items = 500'000, .needsTree = false};
}

DecodingLimits quickLineLimits()
{
    return {.bytes = 4 * maxQuickLineBytes, .items = 10'000, .needsTree = false};
}

QString textLine(const QByteArray &text)
{
    return cutLine(text, {}, false);
}

QString markedLine(const QByteArray &text, const QByteArray &other)
{
    return cutLine(text, other, true);
}

QString stringLine(const QByteArray &text, const QByteArray &other)
{
    const QString start = wholeText(text.left(ValueLine::maxBytes));
    const bool isShort = text.size() <= ValueLine::maxBytes;
    return isShort && (text.isEmpty() || looksLikeOtherType(start)) ? visibleString(start)
                                                                    : markedLine(text, other);
}

QString datumLine(const Datum &datum)
{
    return lineOfDatum(datum, false);
}

ValueLine valueLine(const QByteArray &value, const Encoding &encoding, const DecodingLimits &limits)
{
    return lineOfDecoded(decodeValue(value, encoding, limits), encoding, limits);
}

bool isQuickToDecode(const QByteArray &value, const Encoding &encoding)
{
    return quickDecoding(value, encoding).has_value();
}

std::optional<ValueLine> quickValueLine(const QByteArray &begin, qint64 size, const Encoding &encoding)
{
    if (std::optional<DecodedValue> decoded =
            begin.size() == size ? quickDecoding(begin, encoding) : std::nullopt)
        return lineOfDecoded(*decoded, encoding, quickLineLimits());
    const bool mayBePlainText = encoding.isAutomatic() || encoding.isBare("text") || encoding.isBare("json");
    if (size <= ValueLine::maxBytes || begin.isEmpty() || !mayBePlainText)
        return std::nullopt;
    // `begin` may end inside a UTF-8 character, so its last character is never used.
    const QByteArray start = utf8Prefix(begin, std::min(begin.size() - 1, ValueLine::maxBytes)).toByteArray();
    const SecretRules *const rules = maskingRules(encoding);
    if (!beginsAsPlainText(start) || hasOptionalEscapes(begin.left(start.size() + 12)) ||
        (rules != nullptr && (rules->holdsSecret(encoding.key, start) || hasKeptMasks(encoding))))
        return std::nullopt;
    return ValueLine{.text = markedText(QString(wholeText(start) + u'…')), .size = size};
}

QByteArray maskedSearchText(const QByteArray &value, const Encoding &encoding)
{
    const std::optional<Datum> secret = maskedSecret(value, encoding, lineLimits());
    if (!secret)
        return {};
    return isMask(*secret) ? secret->bytes()
                           : QByteArray(datumLine(*secret).toUtf8() + " · " + notationLine(*secret));
}

} // namespace etcdscope
