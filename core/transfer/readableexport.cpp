// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/readableexport.h"

#include "core/transfer/keysource.h"
#include "core/values/content/notation.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace etcdscope {

namespace {

using namespace Qt::StringLiterals;

constexpr int maxJsonIndent = 8;

void appendCompactJson(QByteArray &json, const Datum &datum)
{
    if (datum.isScalar()) {
        json += datum.kind == Datum::Kind::Text ? jsonQuoted(datum.bytes()) : notationLine(datum);
        return;
    }
    const bool isMap = datum.kind == Datum::Kind::Map;
    json += isMap ? '{' : '[';
    for (size_t i = 0; i < datum.items.size(); ++i) {
        if (i > 0)
            json += isMap && i % 2 == 1 ? ':' : ',';
        appendCompactJson(json, datum.items[i]);
    }
    json += isMap ? '}' : ']';
}

QByteArray compactJsonOf(const Datum &datum)
{
    QByteArray json;
    appendCompactJson(json, datum);
    return json;
}

/// Indents compact JSON. Importing existing exports depends on exactly this layout, so the editor's
/// formatter, which may change, is not used.
QByteArray indentedJson(const QByteArray &compact, int indent)
{
    if (indent < 0)
        return compact;
    QByteArray json;
    qsizetype level = 0;
    const auto breakLine = [&] {
        if (indent > 0)
            json.append('\n').append(level * indent, ' ');
    };
    bool isInString = false;
    for (qsizetype i = 0; i < compact.size(); ++i) {
        const char c = compact[i];
        if (!isInString && (c == '}' || c == ']')) {
            --level;
            breakLine();
        }
        json += c;
        const char following = compact.constData()[i + 1];
        const bool isOpening = !isInString && (c == '{' || c == '[');
        if (c == '\\' || (isOpening && (following == '}' || following == ']'))) {
            json += following;
            ++i;
        } else if (c == '"') {
            isInString = !isInString;
        } else if (!isInString && (c == ':' || (c == ',' && indent == 0))) {
            json += ' ';
        } else if (isOpening || (!isInString && c == ',')) {
            level += isOpening ? 1 : 0;
            breakLine();
        }
    }
    return json;
}

YamlNote noteOfJson(const QByteArray &stored, const QByteArray &compact)
{
    YamlNote note{.format = "JSON", .end = stored.endsWith('\n') ? "\n" : ""};
    for (const int indent : {-1, 0, 2, 4}) {
        note.indent = indent;
        if (note.storedJson(compact) == stored)
            return note;
    }
    return {.format = "JSON", .text = stored};
}

/// Whether `format` names a text format, which an export writes unchanged. An empty name means plain text.
bool isTextFormatName(QByteArrayView format)
{
    return format.isEmpty() || std::ranges::any_of(valueDecoders(), [format](const ValueDecoder *decoder) {
               return decoder->isText && format.compare(decoder->name, Qt::CaseInsensitive) == 0;
           });
}

} // namespace

bool isGuardedCell(QByteArrayView cell)
{
    const auto text = std::ranges::find_if(cell, [](char c) { return c != '\''; });
    return text != cell.begin() && looksLikeFormula(QByteArray(text, cell.end() - text));
}

bool restoreExported(ImportedKey &key, QByteArrayView format)
{
    const auto isCalled = [format](const char *name) {
        return format.compare(name, Qt::CaseInsensitive) == 0;
    };
    if (isCalled("Binary")) {
        const QByteArray bytes = QByteArray::fromHex(key.value);
        if (key.value.compare("h'" + bytes.toHex() + '\'', Qt::CaseInsensitive) != 0)
            return false;
        key.value = bytes;
        return true;
    }
    key.isDirectory = isCalled(directoryFormatName) && key.key.endsWith('/') && key.value.isEmpty();
    return key.isDirectory || isTextFormatName(format);
}

bool isRestorableFormat(QByteArrayView format)
{
    return format == QByteArrayView("Binary") || format == QByteArrayView(directoryFormatName) ||
           isTextFormatName(format);
}

bool isDecodedFormat(QByteArrayView format)
{
    return format.contains(" > ") ||
           std::ranges::any_of(valueDecoders(), [format](const ValueDecoder *decoder) {
               return !decoder->isText && format == QByteArrayView(decoder->name);
           });
}

bool restoreTtl(ImportedKey &key, QByteArrayView seconds, qint64 &unknownTtls)
{
    if (seconds == QByteArrayView(unknownTtlName)) {
        key.seconds = SourcePart::ended;
        ++unknownTtls;
        return true;
    }
    bool isNumber = false;
    const qint64 number = seconds.toByteArray().toLongLong(&isNumber);
    key.seconds = number == 0 ? SourcePart::ended : number;
    return isNumber && number >= 0 && number <= ImportedKey::maxTtl;
}

YamlNote YamlNote::of(const DecodedValue &value)
{
    const QByteArray &stored = value.layers.first();
    if (value.layers.size() > 1 || !decoderOf(value.encoding.format).isText)
        return {.format = layersName(value).toUtf8()};
    const bool isJson = value.encoding.format == "json";
    return isJson ? noteOfJson(stored, compactJsonOf(value.datum)) : YamlNote();
}

std::optional<YamlNote> YamlNote::fromLine(QByteArrayView line)
{
    const QJsonObject object = line.startsWith("# {")
                                   ? QJsonDocument::fromJson(line.sliced(2).toByteArray()).object()
                                   : QJsonObject();
    if (object.isEmpty())
        return std::nullopt;
    return YamlNote{.format = object["format"_L1].toString().toUtf8(),
                    .ttl = object["ttl"_L1].toVariant().toByteArray(),
                    .indent = std::min(object["indent"_L1].toInt(-1), maxJsonIndent),
                    .end = object["end"_L1].toString().toUtf8(),
                    .text = object["text"_L1].toString().toUtf8()};
}

QByteArray YamlNote::toLine() const
{
    QByteArrayList members;
    if (!format.isEmpty())
        members += R"("format":)" + jsonQuoted(format);
    if (!ttl.isEmpty())
        members += R"("ttl":)" + (ttl == unknownTtlName ? jsonQuoted(ttl) : ttl);
    if (indent >= 0)
        members += R"("indent":)" + QByteArray::number(indent);
    if (!end.isEmpty())
        members += R"("end":)" + jsonQuoted(end);
    if (!text.isEmpty())
        members += R"("text":)" + jsonQuoted(text);
    if (members.isEmpty())
        return {};
    // Escape DEL and all non-ASCII characters. JSON allows them, but YAML forbids some and reads others as
    // line ends.
    QByteArray line = "# {";
    for (const QChar c : QString::fromUtf8(members.join(','))) {
        if (c.unicode() < 0x7f)
            line += c.toLatin1();
        else
            line += "\\u" + QByteArray::number(c.unicode(), 16).rightJustified(4, '0');
    }
    return line + "}\n";
}

QByteArray YamlNote::storedJson(const QByteArray &compact) const
{
    if (!text.isEmpty() && compactJsonOf(decodeValue(text, {"json"}).datum) == compact)
        return text;
    return indentedJson(compact, indent) + end;
}

} // namespace etcdscope
