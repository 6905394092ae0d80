// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/problem.h"

#include "core/values/validation/conflictmarkers.h"

#include <array>

namespace etcdscope {

namespace {

QString problemTypeName(Problem::Type type)
{
    static constexpr std::array names{"unknown", "string", "number", "boolean", "list", "object"};
    return QString::fromLatin1(names[size_t(type)]);
}

QString appFacts(const AppFinding &app)
{
    switch (app.cause) {
    case AppFinding::Cause::WrongType:
        return QLatin1String("expected ") + app.detail + QLatin1String(" for");
    case AppFinding::Cause::MissingField:
        return QStringLiteral("missing field");
    case AppFinding::Cause::UnknownField:
        return QStringLiteral("unknown field");
    case AppFinding::Cause::TooSmall:
    case AppFinding::Cause::TooLarge:
        return QStringLiteral("value out of range for");
    case AppFinding::Cause::Rule:
    case AppFinding::Cause::Warning:
        return app.detail;
    case AppFinding::Cause::MissingTarget:
        return QStringLiteral("%1 %2 does not exist").arg(app.noun, app.name);
    case AppFinding::Cause::InUse:
        return QStringLiteral("%1 %2 is in use").arg(app.noun, app.name);
    default:
        return QStringLiteral("invalid value for");
    }
}

QString problemFacts(const Problem &problem)
{
    switch (problem.kind) {
    case Problem::Kind::Syntax:
        return isConflictMarker(problem) ? problem.error.detail
                                         : QLatin1String("invalid ") + problem.error.step;
    case Problem::Kind::DuplicateKey:
        return QStringLiteral("duplicate key");
    case Problem::Kind::ChangedType:
        return QStringLiteral("%1 instead of %2")
            .arg(problemTypeName(problem.type), problemTypeName(problem.expectedType));
    case Problem::Kind::NearMissName:
        return QStringLiteral("expected %1, found").arg(problem.expectedName);
    case Problem::Kind::Whitespace:
        return QLatin1String(problem.isLeading ? "leading whitespace" : "trailing whitespace");
    case Problem::Kind::InvisibleCharacter:
        return QLatin1String("invisible character U+") +
               QString::number(problem.character, 16).toUpper().rightJustified(4, u'0');
    case Problem::Kind::SmartQuotes:
        return QStringLiteral("smart quotes");
    case Problem::Kind::AppRule:
    case Problem::Kind::AppReference:
        return appFacts(problem.app);
    case Problem::Kind::LostLease:
        return QStringLiteral("no longer expires");
    case Problem::Kind::NotChecked:
        break;
    }
    if (problem.app.cause == AppFinding::Cause::Unread)
        return QStringLiteral("keys not read");
    return QLatin1String(problem.isTemplate                                      ? "template"
                         : problem.error.problem == DecodingProblem::Encrypted   ? "encrypted"
                         : problem.error.problem == DecodingProblem::TooDeep     ? "nested too deeply"
                         : problem.error.problem == DecodingProblem::InvalidUtf8 ? "not UTF-8"
                         : problem.error.problem == DecodingProblem::Malformed   ? "unsupported syntax"
                                                                                 : "too large");
}

} // namespace

Problems withAppProblems(const Problems &general, Problems app)
{
    const Problems found = app;
    for (const Problem &problem : general) {
        const auto repeats = [&problem](const Problem &other) {
            const bool isSamePlace =
                other.line > 0 && other.begin <= problem.begin && problem.begin < other.end;
            const bool isSameFault = other.kind == Problem::Kind::Syntax || isSamePlace;
            return isSameFault && other.kind != Problem::Kind::NotChecked && (other.isNew || !problem.isNew);
        };
        const auto same = std::ranges::find_if(found, repeats);
        if (same == found.cend() && !problem.isFromSiblings) {
            app += problem;
        } else if (same != found.cend() && !same->fix) {
            app[same - found.cbegin()].fix = problem.fix;
            if (same->kind == problem.kind) // the character explains the fix
                app[same - found.cbegin()].character = problem.character;
        }
    }
    return app;
}

std::span<const Problem::Kind> allChecks()
{
    using enum Problem::Kind;
    static constexpr std::array checks{Syntax,       DuplicateKey, ChangedType,
                                       NearMissName, Whitespace,   InvisibleCharacter,
                                       SmartQuotes,  AppRule,      AppReference};
    return checks;
}

QByteArray checkId(Problem::Kind kind)
{
    static constexpr std::array ids{"syntax",        "duplicate-key",       "changed-type", "near-miss-name",
                                    "whitespace",    "invisible-character", "smart-quotes", "app-rule",
                                    "app-reference", "not-checked",         "lost-lease"};
    return ids[size_t(kind)];
}

QString problemSummary(const Problem &problem)
{
    QString summary =
        QString::fromLatin1(checkId(problem.kind)) + QLatin1String(": ") + problemFacts(problem);
    const bool isSentence =
        problem.kind == Problem::Kind::AppReference || problem.app.cause == AppFinding::Cause::Rule;
    if (!problem.field.isEmpty() && !isSentence)
        summary += u' ' + problem.field;
    if (summary.endsWith(QLatin1String(" for"))) // "invalid value for" needs no "for" without a field name
        summary.chop(4);
    return problem.line > 0 && !isSentence ? summary + QStringLiteral(" in line %1").arg(problem.line)
                                           : summary;
}

void ProblemReport::add(const QByteArray &key, const Problems &problems)
{
    for (const Problem &problem : problems) {
        if (problem.interrupts() || problem.kind == Problem::Kind::NotChecked)
            addRow({key, problem});
        uncheckedKeys += problem.kind == Problem::Kind::NotChecked ? 1 : 0;
    }
    problemKeys += std::ranges::any_of(problems, &Problem::interrupts) ? 1 : 0;
}

void ProblemReport::add(const ProblemReport &other)
{
    for (const Row &row : other.rows)
        addRow(row);
    problemKeys += other.problemKeys;
    uncheckedKeys += other.uncheckedKeys;
    omittedRows += other.omittedRows;
    changedSecrets += other.changedSecrets;
}

void ProblemReport::addRow(const Row &row)
{
    // Sort order: an app definition's warnings, then the other problems, then the unchecked values.
    const auto rank = [](const Row &one) {
        return one.problem.interrupts() ? int(one.problem.app.cause != AppFinding::Cause::Warning) : 2;
    };
    const qsizetype at = std::ranges::upper_bound(std::as_const(rows), rank(row), {}, rank) - rows.cbegin();
    if (at < maxRows)
        rows.insert(at, row);
    if (at >= maxRows || rows.size() > maxRows) {
        rows.resize(maxRows);
        ++omittedRows;
    }
}

} // namespace etcdscope
