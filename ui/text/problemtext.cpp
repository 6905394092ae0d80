// SPDX-License-Identifier: Apache-2.0
#include "ui/text/problemtext.h"

#include "core/values/content/configfields.h"
#include "core/values/validation/conflictmarkers.h"
#include "core/values/validation/document.h"
#include "ui/text/decodingtext.h"
#include "ui/text/format.h"
#include "ui/text/formatname.h"

#include <QHash>

namespace etcdscope {

QString ProblemText::typeName(Problem::Type type)
{
    switch (type) {
    case Problem::Type::Number:
        return tr("a number");
    case Problem::Type::Boolean:
        return tr("a boolean");
    case Problem::Type::List:
        return tr("a list");
    case Problem::Type::Object:
        return tr("an object");
    default:
        return tr("a string");
    }
}

QString ProblemText::changedTypeSentence(const Problem &problem)
{
    const QString expected = typeName(problem.expectedType);
    if (problem.field.isEmpty())
        return problem.isFromSiblings
                   ? tr("The value is %1 here, but %2 in similar entries.")
                         .arg(typeName(problem.type), expected)
                   : tr("The value was %1 and is now %2.").arg(expected, typeName(problem.type));
    return problem.isFromSiblings
               ? tr("“%1” is %2 here, but %3 in similar entries.")
                     .arg(problem.field, typeName(problem.type), expected)
               : tr("“%1” was %2 and is now %3.").arg(problem.field, expected, typeName(problem.type));
}

QString ProblemText::whitespaceSentence(const Problem &problem)
{
    if (!problem.field.isEmpty())
        return (problem.isLeading ? tr("“%1” begins with whitespace.") : tr("“%1” ends with whitespace."))
            .arg(problem.field.trimmed());
    if (problem.isLeading)
        return tr("The value begins with whitespace.");
    return problem.character == U'\n' ? tr("The value ends with a line break.")
                                      : tr("The value ends with whitespace.");
}

QString ProblemText::notCheckedSentence(const Problem &problem)
{
    if (problem.isTemplate)
        return tr("Not checked: the value looks like a template.");
    switch (problem.error.problem) {
    case DecodingProblem::TooDeep:
        return tr("Not checked: the value has more than %1 levels.").arg(formatNumber(DecodingLimits::depth));
    case DecodingProblem::TooLarge:
        return tr("Not checked: the value has more than %1 or %2 items.")
            .arg(formatSize(Document::maxBytes),
                 formatNumber(problem.error.mostItems > 0 ? problem.error.mostItems : Document::maxItems));
    case DecodingProblem::Malformed:
        if (problem.error.step == QLatin1String(decoderOfSyntax(TextSyntax::Env).name))
            return tr("Not checked: line %1 has syntax that only a shell can read.")
                .arg(formatNumber(problem.error.line));
        return tr("Not checked: line %1 is valid %2, but not every parser can read it.")
            .arg(formatNumber(problem.error.line), formatName(problem.error.step));
    default:
        return tr("Not checked: %1.").arg(DecodingText::problem(problem.error));
    }
}

QString ProblemText::appText(const QString &text)
{
    return text.isEmpty() ? text : QCoreApplication::translate("AppText", text.toUtf8().constData());
}

QString ProblemText::expectedTypesText(const QString &names)
{
    const QHash<QString, QString> words = {
        {QStringLiteral("integer"), tr("an integer")},
        {QStringLiteral("number"), typeName(Problem::Type::Number)},
        {QStringLiteral("boolean"), tr("true or false")},
        {QStringLiteral("list"), typeName(Problem::Type::List)},
        {QStringLiteral("object"), typeName(Problem::Type::Object)},
    };
    QString all;
    for (const QString &name : names.split(u',')) {
        const QString word = words.value(name, typeName(Problem::Type::String));
        all = all.isEmpty() ? word : tr("%1 or %2").arg(all, word);
    }
    return all;
}

QString ProblemText::appCauseSentence(const Problem &problem)
{
    using Cause = AppFinding::Cause;
    const AppFinding &app = problem.app;
    const QString field = problem.field.isEmpty() ? tr("The value") : tr("“%1”").arg(problem.field);
    const auto withHint = [&problem](const QString &sentence) {
        return problem.expectedName.isEmpty()
                   ? sentence
                   : tr("%1 Did you mean “%2”?").arg(sentence, problem.expectedName);
    };
    switch (app.cause) {
    case Cause::WrongType:
        return tr("%1 must be %2.").arg(field, expectedTypesText(app.detail));
    case Cause::MissingField:
        return tr("%1 is missing.").arg(field);
    case Cause::UnknownField:
        if (problem.kind == Problem::Kind::NotChecked)
            return tr("Not checked: %1 %2 has no field “%3”, but a later version may.")
                .arg(app.app, app.detail, problem.field.isEmpty() ? QStringLiteral("…") : problem.field);
        if (!app.detail.isEmpty() && !problem.field.isEmpty())
            return withHint(tr("%1 %2 has no field “%3”.").arg(app.app, app.detail, problem.field));
        return withHint(problem.field.isEmpty() ? tr("Unknown field.")
                                                : tr("Unknown field “%1”.").arg(problem.field));
    case Cause::NotAllowed:
        return tr("%1 must be one of: %2.").arg(field, app.detail);
    case Cause::TooSmall:
        return tr("%1 must be at least %2.").arg(field, app.detail);
    case Cause::TooLarge:
        return tr("%1 must be at most %2.").arg(field, app.detail);
    case Cause::BadForm:
        return app.detail.isEmpty() ? tr("%1 does not have the required form.").arg(field)
                                    : appText(app.detail);
    case Cause::MissingTarget:
        return withHint(tr("%1 “%2” does not exist.").arg(appText(app.noun), app.name));
    case Cause::InUse: {
        const QString users = app.users.join(QLatin1String(", "));
        const qint64 others = app.userCount - app.users.size();
        return tr("%1 “%2” is used by %3.")
            .arg(appText(app.noun), app.name,
                 others > 0 ? tr("%1 and %n more", nullptr, int(others)).arg(users) : users);
    }
    case Cause::Unread:
        if (app.app.isEmpty())
            return tr("Not checked against app rules: the change is too large.");
        return app.name.isEmpty()
                   ? tr("Not checked: some keys of %1 could not be read.").arg(app.app)
                   : tr("Not checked: %1 “%2” could not be read.").arg(appText(app.noun), app.name);
    default:
        return appText(app.detail);
    }
}

QString ProblemText::sentence(const Problem &problem)
{
    const QString effect = appText(problem.app.effect);
    return effect.isEmpty() ? causeSentence(problem) : causeSentence(problem) + u' ' + effect;
}

QString ProblemText::causeSentence(const Problem &problem)
{
    switch (problem.kind) {
    case Problem::Kind::Syntax:
        if (problem.blocksWrite)
            return tr("Cannot be saved: %1.").arg(DecodingText::problem(problem.error));
        if (isConflictMarker(problem))
            return tr("Unresolved merge conflict.");
        if (problem.character == U'\\')
            return tr("Not valid JSON: the quotes are escaped with backslashes, as for a shell.");
        if (problem.line == 0)
            return DecodingText::notDecoded(problem.error);
        return (problem.isFromSiblings ? tr("Not valid %1, unlike the other keys in this folder: %2.")
                                       : tr("Not valid %1: %2."))
            .arg(formatName(problem.error.step), DecodingText::problem(problem.error));
    case Problem::Kind::DuplicateKey:
        if (problem.field.isEmpty())
            return tr("Duplicate key.");
        return problem.firstLine == 0 || problem.firstLine == problem.line
                   ? tr("Duplicate key “%1”.").arg(problem.field)
                   : tr("Duplicate key “%1”, first set on line %2.")
                         .arg(problem.field, formatNumber(problem.firstLine));
    case Problem::Kind::ChangedType:
        return changedTypeSentence(problem);
    case Problem::Kind::NearMissName:
        return tr("“%1” may be a typo of “%2”.").arg(problem.field, problem.expectedName);
    case Problem::Kind::Whitespace:
        return whitespaceSentence(problem);
    case Problem::Kind::InvisibleCharacter:
        if (problem.character == U'\u00a0')
            return tr("A no-break space (U+00A0), which looks like a space.");
        return tr("Invisible character U+%1.")
            .arg(QString::number(problem.character, 16).toUpper().rightJustified(4, u'0'));
    case Problem::Kind::SmartQuotes:
        return tr("Smart quotes in place of straight quotes.");
    case Problem::Kind::AppRule:
    case Problem::Kind::AppReference:
        return appCauseSentence(problem);
    case Problem::Kind::LostLease:
        return tr("This key had a lease or a TTL. Without one it will never expire.");
    case Problem::Kind::NotChecked:
        return problem.app.cause == AppFinding::Cause::None ? notCheckedSentence(problem)
                                                            : appCauseSentence(problem);
    }
    return {};
}

QString ProblemText::locationText(const Problem &problem)
{
    if (problem.line > 0 && problem.kind == Problem::Kind::Syntax)
        return DecodingText::place(problem.error);
    return problem.line > 0 ? tr("line %1").arg(formatNumber(problem.line)) : QString();
}

QString ProblemText::fixLabel(const Problem &problem)
{
    if (!problem.fix)
        return {};
    switch (problem.fix->action) {
    case ProblemFix::Action::RemoveQuotes:
        return tr("Remove Quotes");
    case ProblemFix::Action::AddQuotes:
        return tr("Add Quotes");
    case ProblemFix::Action::StraightenQuotes:
        return tr("Replace Quotes");
    case ProblemFix::Action::Rename:
        return tr("Rename");
    case ProblemFix::Action::Remove:
        return problem.character == U'\\' ? tr("Remove Backslashes") : tr("Remove");
    case ProblemFix::Action::ReplaceWithSpace:
        return tr("Replace with Space");
    case ProblemFix::Action::RemoveComma:
        return tr("Remove Comma");
    case ProblemFix::Action::AddComma:
        return tr("Add Comma");
    }
    return {};
}

QString ProblemText::checkName(Problem::Kind kind)
{
    switch (kind) {
    case Problem::Kind::Syntax:
        return tr("Syntax errors");
    case Problem::Kind::DuplicateKey:
        return tr("Duplicate keys");
    case Problem::Kind::ChangedType:
        return tr("Changed types");
    case Problem::Kind::NearMissName:
        return tr("Misspelled field names");
    case Problem::Kind::Whitespace:
        return tr("Leading or trailing whitespace");
    case Problem::Kind::InvisibleCharacter:
        return tr("Invisible characters");
    case Problem::Kind::SmartQuotes:
        return tr("Smart quotes");
    case Problem::Kind::AppRule:
        return tr("App rules");
    case Problem::Kind::AppReference:
        return tr("App references");
    case Problem::Kind::NotChecked:
    case Problem::Kind::LostLease:
        break;
    }
    return {};
}

QString ProblemText::changedSecrets(const ProblemReport &report)
{
    return report.changedSecrets > 0 ? tr("This changes %Ln secret(s).", nullptr, int(report.changedSecrets))
                                     : QString();
}

QString ProblemText::summary(const ProblemReport &report)
{
    QStringList sentences;
    if (report.problemKeys > 0)
        sentences += tr("%n key(s) with new problems.", nullptr, int(report.problemKeys));
    if (report.uncheckedKeys > 0)
        sentences += tr("%n key(s) not checked.", nullptr, int(report.uncheckedKeys));
    return sentences.join(u' ');
}

} // namespace etcdscope
