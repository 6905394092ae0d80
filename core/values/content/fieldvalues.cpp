// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/fieldvalues.h"

#include "core/values/content/configfields.h"
#include "core/values/content/fields.h"
#include "core/values/content/notation.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

// Words that every format keeps as they are. They are put around a part of a field before the text is parsed,
// so that the format's own parser undoes the escapes. The place's number stands between the first two.
constexpr QByteArrayView numberMarker = "EtcdscopePartNumber";
constexpr QByteArrayView beginMarker = "EtcdscopePartBegin";
constexpr QByteArrayView endMarker = "EtcdscopePartEnd";

std::optional<Datum> fieldsOf(const QByteArray &text, TextSyntax syntax)
{
    if (syntax == TextSyntax::Notation) {
        Coding coding(text);
        Datum fields = parseNotation(coding);
        return coding.ok() ? std::optional(std::move(fields)) : std::nullopt;
    }
    DecodedValue decoded =
        decodeFields(text, syntax == TextSyntax::Plain ? Encoding() : Encoding{decoderOfSyntax(syntax).id});
    return decoded.error || decoded.layers.size() > 1 || decoded.encoding.isBare("text")
               ? std::nullopt
               : std::optional(std::move(decoded.datum));
}

/// The innermost field whose name or value is at `offset`. A list or a map is found only by its name.
const Datum *fieldAt(const Datum &datum, qsizetype offset)
{
    if (datum.isScalar())
        return datum.end > 0 && datum.begin <= offset && offset <= datum.end ? &datum : nullptr;
    const bool isMap = datum.kind == Datum::Kind::Map;
    for (size_t i = 0; i < datum.items.size(); ++i) {
        const Datum *const found = fieldAt(datum.items[i], offset);
        const bool isName = isMap && i % 2 == 0 && i + 1 < datum.items.size();
        if (found || (isName && datum.items[i].end > 0 && datum.items[i].end < offset &&
                      offset < datum.items[i + 1].begin))
            return isName ? &datum.items[i + 1] : found;
    }
    return nullptr;
}

void collectScalars(const Datum &datum, std::vector<const Datum *> &scalars)
{
    if (datum.isScalar() && datum.end > datum.begin)
        scalars.push_back(&datum);
    for (const Datum &item : datum.items)
        collectScalars(item, scalars);
}

void collectMarkedParts(const Datum &datum, QByteArrayList &values)
{
    const QByteArray text = datum.bytes();
    for (qsizetype at = text.indexOf(numberMarker); at >= 0; at = text.indexOf(numberMarker, at + 1)) {
        const qsizetype begin = text.indexOf(beginMarker, at);
        const qsizetype end = text.indexOf(endMarker, at);
        const qsizetype number = text.first(std::max(begin, at)).mid(at + numberMarker.size()).toLongLong();
        if (begin < 0 || end < begin || number >= values.size() ||
            text.first(end).lastIndexOf(numberMarker) != at)
            continue;
        // The last line break of a YAML block belongs to its value.
        const QByteArray rest = text.sliced(end + endMarker.size());
        values[number] =
            text.first(end).sliced(begin + beginMarker.size()) + (at == 0 && rest == "\n" ? rest : "");
    }
    for (const Datum &item : datum.items)
        collectMarkedParts(item, values);
}

/// The mask of a private key leaves its BEGIN and END lines readable, but a copy is of no use without them.
SecretSpan withPemBoundaries(const QByteArray &text, SecretSpan place, qsizetype earliest)
{
    constexpr QByteArrayView dashes = "-----";
    if (place.begin == place.end || !QByteArrayView(text).first(place.begin).trimmed().endsWith(dashes) ||
        !QByteArrayView(text).sliced(place.end).trimmed().startsWith("-----END"))
        return place;
    const qsizetype begin = text.lastIndexOf("-----BEGIN", place.begin);
    const qsizetype end = text.indexOf(dashes, text.indexOf(dashes, place.end) + dashes.size());
    return begin < earliest || end < 0 ? place : SecretSpan{begin, end + dashes.size()};
}

QByteArray unparsedValue(const QByteArray &text, SecretSpan place)
{
    const bool isInQuotes = place.begin > 0 && text[place.begin - 1] == '"' && text.mid(place.end, 1) == "\"";
    QByteArray written = text.sliced(place.begin, place.end - place.begin);
    if (!mayHaveEscapes(written))
        return written;
    const QJsonValue string =
        QJsonDocument::fromJson(isInQuotes ? "[\"" + written + "\"]" : '[' + written + ']').array().at(0);
    return string.isString() ? string.toString().toUtf8() : written;
}

/// JSON without escapes reads as it is written. Other formats also fold lines or drop indentation.
bool needsParsing(const QByteArray &text, TextSyntax syntax, SecretSpan place)
{
    return syntax != TextSyntax::Json || place.begin == place.end ||
           mayHaveEscapes(QByteArrayView(text).sliced(place.begin, place.end - place.begin));
}

} // namespace

QByteArrayList fieldValuesAt(const QByteArray &text, TextSyntax syntax, const std::vector<SecretSpan> &places)
{
    const bool isParsed =
        std::ranges::any_of(places, [&](SecretSpan place) { return needsParsing(text, syntax, place); });
    const std::optional<Datum> fields = isParsed ? fieldsOf(text, syntax) : std::nullopt;
    std::vector<const Datum *> scalars;
    if (fields)
        collectScalars(*fields, scalars);
    std::ranges::sort(scalars, {}, &Datum::begin);
    QByteArrayList values;
    QByteArray marked;
    qsizetype done = 0;
    for (const SecretSpan asked : places) {
        const SecretSpan place = withPemBoundaries(text, asked, done);
        const auto whole = std::ranges::lower_bound(scalars, place.begin, {}, &Datum::begin);
        if (place.begin == place.end) {
            const Datum *const field = fields ? fieldAt(*fields, place.begin) : nullptr;
            values += field ? QByteArray("").append(fieldText(*field)) : QByteArray();
        } else if (whole != scalars.end() && (*whole)->begin == place.begin && (*whole)->end == place.end) {
            values += fieldText(**whole);
        } else if (place.begin < done) { // inside the END line of the place before
            values += unparsedValue(text, place);
        } else {
            marked.append(QByteArrayView(text).sliced(done, place.begin - done));
            marked.append(numberMarker).append(QByteArray::number(values.size())).append(beginMarker);
            marked.append(QByteArrayView(text).sliced(place.begin, place.end - place.begin))
                .append(endMarker);
            done = place.end;
            values += fields ? text.sliced(place.begin, place.end - place.begin) : unparsedValue(text, place);
        }
    }
    if (fields && done > 0) {
        if (const auto markedFields = fieldsOf(marked.append(QByteArrayView(text).sliced(done)), syntax))
            collectMarkedParts(*markedFields, values);
    }
    return values;
}

bool mayHaveEscapes(QByteArrayView written)
{
    return std::ranges::any_of(written, [](char byte) { return QByteArrayView("\\&'\"").contains(byte); });
}

} // namespace etcdscope
