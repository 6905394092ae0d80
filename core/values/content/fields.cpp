// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/fields.h"

#include "core/values/content/formats/yaml.h"
#include "core/values/content/notation.h"
#include "core/values/content/scalartype.h"
#include "core/values/content/textconversion.h"

namespace etcdscope {

namespace {

template<class D> D &recordOf(D &value)
{
    return value.kind == Datum::Kind::Tagged && !value.items.empty() && !value.hasTag("documents") &&
                   !value.hasTag("tuple")
               ? recordOf(value.items.back())
               : value;
}

void collectFields(const Datum &value, const FieldPath &above, QList<FieldPath> &paths)
{
    const Datum &record = recordOf(value);
    for (size_t i = 0; record.kind == Datum::Kind::Map && i < record.items.size() && paths.size() < 200;
         i += 2) {
        if (!record.items[i].isScalar() || record.items[i].text.size() > 200)
            continue;
        const FieldPath path = above + FieldPath{record.items[i].bytes()};
        if (const Datum &field = record.items[i + 1];
            above.isEmpty() && field.kind == Datum::Kind::Map && !field.items.empty())
            collectFields(field, path, paths);
        else
            paths.append(path);
    }
}

QString decimalText(qint64 exponent, const Datum &mantissa)
{
    if (exponent >= 0 || exponent < -30 || mantissa.kind != Datum::Kind::Integer)
        return {};
    const bool isNegative = mantissa.text[0] == '-';
    QString digits =
        QString::fromStdString(mantissa.text.substr(isNegative)).rightJustified(1 - exponent, u'0');
    return QLatin1String(isNegative ? "-" : "") + digits.insert(digits.size() + exponent, u'.');
}

/// In YAML 1.1, these are booleans too.
bool isBooleanWord(const Datum &datum)
{
    return datum.kind == Datum::Kind::Text &&
           QByteArrayList{"yes", "no", "on", "off"}.contains(datum.bytes().toLower());
}

/// What is wrong with `typed` in place of a number or a boolean. `typed` is null if it is no notation.
std::optional<DecodingProblem> typeProblem(const Datum &field, bool isBoolean, const Datum *typed,
                                           bool isTextFormat)
{
    using enum Datum::Kind;
    if (typed && (typed->kind == Text || typed->kind == Null))
        return std::nullopt;
    if (isBoolean && (!typed || typed->kind != Boolean))
        return DecodingProblem::NotABoolean;
    if (field.isNumber() && (!typed || !(typed->isNumber() || typed->kind == Tagged)))
        return DecodingProblem::NotANumber;
    if (field.kind == Integer && typed->kind == Float && !isTextFormat)
        return DecodingProblem::NotAnInteger;
    return std::nullopt;
}

} // namespace

const Datum *findField(const Datum &value, const FieldPath &path)
{
    const Datum *field = &value;
    for (const QByteArray &name : path)
        field = field ? recordOf(*field).find({name.constData(), size_t(name.size())}) : nullptr;
    return field;
}

QList<FieldPath> fieldsOf(const Datum &value)
{
    QList<FieldPath> paths;
    collectFields(value, {}, paths);
    return paths;
}

QByteArray fieldText(const Datum &field, qsizetype most)
{
    if (field.kind != Datum::Kind::Text)
        return notationLine(field, most);
    return qsizetype(field.text.size()) <= most ? field.bytes()
                                                : utf8Prefix(field.text, most).toByteArray() + "…";
}

QString meaningOf(const Datum &field)
{
    if (field.kind != Datum::Kind::Tagged || field.items.empty())
        return {};
    const Datum &content = field.items[0];
    if (field.hasTag("0") && content.kind == Datum::Kind::Text)
        return QString::fromStdString(content.text);
    if (const auto seconds = content.toDouble(); field.hasTag("1") && seconds >= 0 && seconds < 1e11)
        return utcText(qint64(*seconds), qint64(*seconds * 1e3) % 1'000 * 1'000'000);
    if (field.hasTag("4") && content.items.size() == 2)
        return decimalText(content.items[0].toSigned().value_or(0), content.items[1]);
    return field.hasTag("37") ? scalarText(ScalarType::Uuid, content.bytes()).value_or(QString()) : QString();
}

EncodedValue withField(const DecodedValue &value, const FieldPath &path, const QByteArray &typed,
                       bool addsText)
{
    using enum Datum::Kind;
    if (value.error)
        return {.error = value.error};
    Datum wanted = value.datum;
    Datum *field = &wanted;
    for (const QByteArray &name : path) {
        if (field->kind == Null)
            field->kind = Map;
        Datum &record = recordOf(*field);
        bool isIndex = false;
        if (const size_t index = name.toUInt(&isIndex);
            isIndex && record.kind == List && index < record.items.size()) {
            field = &record.items[index];
            continue;
        }
        if (record.kind != Map)
            return {.error = DecodingError{.problem = DecodingProblem::CannotStore,
                                           .detail = QString::fromUtf8(name),
                                           .step = encodingName(value.encoding)}};
        if (!record.find(name.toStdString())) {
            const bool isNumbered = !record.items.empty() && record.items[0].kind == Integer &&
                                    Datum{Integer, name.toStdString()}.toSigned();
            record.add({isNumbered ? Integer : Text, name.toStdString()}, {});
        }
        field = const_cast<Datum *>(record.find(name.toStdString()));
    }
    Coding notation(typed);
    Datum parsed = parseNotation(notation);
    // To its reader, YAML's `yes` or `0644` without quotes is no text.
    const bool isBareWord = value.encoding.format == "yaml" &&
                            field->end - field->begin == field->text.size() && looksTyped(field->bytes()) &&
                            notation.ok();
    const bool isTextFormat = decoderOf(value.encoding.format).isText;
    const auto problem = typeProblem(*field, field->kind == Boolean || (isBareWord && isBooleanWord(*field)),
                                     notation.ok() ? &parsed : nullptr, isTextFormat);
    if ((field->kind == Text && !isBareWord) || (field->kind == Null && (addsText || !notation.ok())))
        parsed = Datum::ofText(typed);
    else if (problem)
        return {.error = DecodingError{.problem = *problem, .detail = QString::fromUtf8(typed).left(40)}};
    else if (!notation.ok())
        return {.error = notation.error};
    else if (field->kind == Float && parsed.kind == Integer && !isTextFormat)
        parsed = {Float, parsed.text + ".0"};
    *field = std::move(parsed);
    return encodeValue(value, wanted);
}

} // namespace etcdscope
