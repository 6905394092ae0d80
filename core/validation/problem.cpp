// SPDX-License-Identifier: Apache-2.0
#include "core/validation/problem.h"

#include <array>

namespace etcdscope {

namespace {

QString problemTypeName(Problem::Type type)
{
    static constexpr std::array names{"unknown", "string", "number", "boolean", "list", "object"};
    return QString::fromLatin1(names[size_t(type)]);
}

QString problemFacts(const Problem &problem)
{
    switch (problem.kind) {
    case Problem::Kind::Syntax:
        return QLatin1String("invalid ") + problem.error.step;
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
    case Problem::Kind::NotChecked:
        break;
    }
    return QLatin1String(problem.isTemplate                                    ? "template"
                         : problem.error.problem == DecodingProblem::Encrypted ? "encrypted"
                         : problem.error.problem == DecodingProblem::TooDeep   ? "nested too deeply"
                                                                               : "too large");
}

} // namespace

std::span<const Problem::Kind> allChecks()
{
    using enum Problem::Kind;
    static constexpr std::array checks{Syntax,     DuplicateKey,       ChangedType, NearMissName,
                                       Whitespace, InvisibleCharacter, SmartQuotes};
    return checks;
}

QByteArray checkId(Problem::Kind kind)
{
    static constexpr std::array ids{"syntax",     "duplicate-key",       "changed-type", "near-miss-name",
                                    "whitespace", "invisible-character", "smart-quotes", "not-checked"};
    return ids[size_t(kind)];
}

QString problemSummary(const Problem &problem)
{
    QString summary =
        QString::fromLatin1(checkId(problem.kind)) + QLatin1String(": ") + problemFacts(problem);
    if (!problem.field.isEmpty())
        summary += u' ' + problem.field;
    return problem.line > 0 ? summary + QStringLiteral(" in line %1").arg(problem.line) : summary;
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
}

void ProblemReport::addRow(const Row &row)
{
    const auto isProblem = [](const Row &one) { return one.problem.interrupts(); };
    const qsizetype at = isProblem(row)
                             ? std::ranges::partition_point(std::as_const(rows), isProblem) - rows.cbegin()
                             : rows.size();
    if (at < maxRows)
        rows.insert(at, row);
    if (at >= maxRows || rows.size() > maxRows) {
        rows.resize(maxRows);
        ++omittedRows;
    }
}

} // namespace etcdscope
