// SPDX-License-Identifier: Apache-2.0
#include "ui/text/decodingtext.h"

#include "core/text/yamlparser.h"
#include "core/values/content/errorcauses.h"
#include "ui/text/encryptiontext.h"
#include "ui/text/format.h"
#include "ui/text/formatname.h"

#include <QRegularExpression>

namespace etcdscope {

namespace {

EncryptedBy encryptionOfError(const DecodingError &error)
{
    return {error.detail.section(u':', 0, 0).toUtf8(), error.detail.section(u':', 1).toUtf8()};
}

} // namespace

QString DecodingText::invalidQuantity(const QString &text)
{
    static const QRegularExpression sizeWithUnit(
        QStringLiteral("^([0-9]{1,18}(?:\\.[0-9]{1,9})?) *([KMGTPE])i?B?\\z"),
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch size = sizeWithUnit.match(text);
    if (!size.hasMatch())
        return tr("“%1” is not a quantity; write a number such as 2, 0.5, 500m, 128Mi or 1G").arg(text);
    const QString unit = size.captured(2).toUpper();
    return tr("“%1” is not a quantity; write %2 or %3")
        .arg(text, size.captured(1) + unit + u'i', size.captured(1) + (unit == u"K" ? unit.toLower() : unit));
}

QString DecodingText::problem(const DecodingError &error)
{
    switch (error.problem) {
    case DecodingProblem::UnexpectedEnd:
        return tr("unexpected end");
    case DecodingProblem::ExpectedValue:
        return tr("value expected");
    case DecodingProblem::ExpectedName:
        return tr("quoted name expected");
    case DecodingProblem::ExpectedColon:
        return tr("colon expected");
    case DecodingProblem::ExpectedComma:
        return tr("comma or closing bracket expected");
    case DecodingProblem::TrailingContent:
        return tr("extra text after the end");
    case DecodingProblem::ControlCharacter:
        return tr("control character in a string");
    case DecodingProblem::InvalidEscape:
        return tr("invalid escape");
    case DecodingProblem::InvalidUtf8:
        return tr("not UTF-8");
    case DecodingProblem::InvalidNumber:
        return tr("invalid number");
    case DecodingProblem::TooDeep:
        return tr("nested too deeply to format");
    case DecodingProblem::TooLarge:
        if (error.mostItems == 0)
            return tr("too large to format (the limit is %1)").arg(formatSize(error.mostBytes));
        return tr("too large to format (the limits are %1 and %2 items)")
            .arg(formatSize(error.mostBytes), formatNumber(error.mostItems));
    case DecodingProblem::Repetitive:
        return tr("too many repeated references");
    case DecodingProblem::UnknownType:
        return tr("unknown type");
    case DecodingProblem::InvalidLength:
        return tr("invalid length or offset");
    case DecodingProblem::Malformed:
    case DecodingProblem::NoSchema:
        if (error.detail == QLatin1String(YamlParser::Problem::tabIndentation))
            return tr("the line is indented with a tab, but YAML needs spaces");
        if (error.detail == errorcause::nonNumber)
            return tr("JSON has no NaN or Infinity");
        if (error.detail == errorcause::noBreakSpace)
            return tr("a no-break space stands in place of a space");
        if (error.detail == errorcause::carriageReturn)
            return tr("a line ends with CR alone, not with LF or CRLF");
        return error.detail.isEmpty() ? tr("malformed") : error.detail;
    case DecodingProblem::Encrypted:
        return tr("encrypted with %1").arg(EncryptionText::name(encryptionOfError(error)));
    case DecodingProblem::CannotStore:
        return tr("%1 cannot store %2 here").arg(formatName(error.step), error.detail);
    case DecodingProblem::OnlyScalars:
        return tr("only single numbers and strings can be changed safely in this %1 value")
            .arg(formatName(error.step));
    case DecodingProblem::SharedPart:
        return tr("this list, object or string is referenced more than once in the %1 value")
            .arg(formatName(error.step));
    case DecodingProblem::NotANumber:
        return tr("“%1” is not a number").arg(error.detail);
    case DecodingProblem::NotAnInteger:
        return tr("“%1” is not an integer").arg(error.detail);
    case DecodingProblem::NotABoolean:
        return tr("“%1” is neither true nor false").arg(error.detail);
    case DecodingProblem::TooPrecise:
        return tr("%1 does not fit this float's precision; use fewer digits, or float64(%1) to change its "
                  "type")
            .arg(error.detail);
    case DecodingProblem::ReadOnly:
        return tr("%1 is read-only here").arg(formatName(error.step));
    case DecodingProblem::ExpectedEquals:
        return tr("“=” expected");
    case DecodingProblem::UnclosedQuote:
        return tr("closing quote is missing");
    case DecodingProblem::UnclosedSection:
        return tr("“]” expected");
    case DecodingProblem::UnknownAlias:
        return tr("alias without an anchor");
    case DecodingProblem::MissingKind:
        return tr("apiVersion or kind is missing");
    case DecodingProblem::InvalidQuantity:
        return invalidQuantity(error.detail);
    case DecodingProblem::InvalidTime:
        return tr("“%1” is not a time; write it like 2026-01-31T12:00:00Z").arg(error.detail);
    case DecodingProblem::WrongType:
        return tr("the field's stored type does not match its schema");
    case DecodingProblem::NumberedField:
        return tr("the field %1 is known only by its number; change it in the format “Kubernetes Fields”")
            .arg(error.detail);
    case DecodingProblem::InvalidBase64:
        return tr("this field holds bytes, which are written in Base64");
    case DecodingProblem::ExpectedText:
        return tr("string expected");
    case DecodingProblem::ExpectedList:
        return tr("list expected");
    case DecodingProblem::ExpectedMap:
        return tr("mapping expected");
    case DecodingProblem::UnknownField:
        return tr("there is no field “%1” here").arg(error.detail);
    case DecodingProblem::DuplicateField:
        return tr("“%1” occurs twice").arg(error.detail);
    case DecodingProblem::ChangedKind:
        return tr("the %1 of a stored object cannot be changed").arg(error.detail);
    case DecodingProblem::NeedsQuotes:
        return tr("the type of %1 is ambiguous; write \"%1\" if it is a string").arg(error.detail);
    }
    return {};
}

QString DecodingText::place(const DecodingError &error)
{
    if (error.line == 0 && !error.field.isEmpty())
        return error.offset > 0 ? tr("%1, byte %2").arg(error.field, formatNumber(error.offset))
                                : error.field;
    return error.line > 0 ? tr("line %1, column %2").arg(formatNumber(error.line), formatNumber(error.column))
                          : tr("byte %1").arg(formatNumber(error.offset));
}

QString DecodingText::notDecoded(const DecodingError &error)
{
    if (error.problem == DecodingProblem::TrailingContent && error.detail == u"\n")
        return tr("This Kubernetes object ends with a line feed, such as etcdctl prints after a value. An "
                  "API server "
                  "cannot read it.");
    switch (error.problem) {
    case DecodingProblem::Encrypted:
        return EncryptionText::problem(error.decryption, encryptionOfError(error));
    case DecodingProblem::NoSchema:
        return tr("The schema cannot be used: %1").arg(error.detail);
    case DecodingProblem::Repetitive:
        return tr("This %1 value is not decoded: it has too many repeated references.")
            .arg(formatName(error.step));
    case DecodingProblem::TooLarge:
    case DecodingProblem::TooDeep:
        return tr("This %1 value is %2. Decoding stopped at %3.")
            .arg(formatName(error.step), problem(error), place(error));
    default:
        if (error.step == QLatin1String("Kubernetes"))
            return tr("Not a valid Kubernetes object (%1: %2).").arg(place(error), problem(error));
        return tr("Not valid %1 (%2: %3).").arg(formatName(error.step), place(error), problem(error));
    }
}

QString DecodingText::damage(const DecodingError &error)
{
    return tr("No longer valid %1: %2 (%3)").arg(formatName(error.step), place(error), problem(error));
}

QString DecodingText::notEncoded(const DecodingError &error)
{
    return error.offset > 0 ? tr("Cannot be saved: %1 (%2)").arg(place(error), problem(error))
                            : tr("Cannot be saved: %1").arg(problem(error));
}

QString DecodingText::notInserted(const DecodingError &error)
{
    return tr("Not inserted at %1: %2 does not have the character %3.")
        .arg(place(error), error.step, error.detail);
}

} // namespace etcdscope
