// SPDX-License-Identifier: Apache-2.0
#include "app/cli/findfields.h"

#include "core/base/printable.h"
#include "core/keys/query/language/querysyntax.h"
#include "core/keys/query/queriedvalue.h"
#include "core/keys/query/querycells.h"
#include "core/values/content/secrets/secret.h"
#include "ui/text/query/querysentences.h"

namespace etcdscope {

Result<QList<QuerySubject>> FindFields::parseFieldNames(const QString &names)
{
    using namespace querysyntax;
    QList<QuerySubject> columns;
    for (qsizetype begin = 0, end = 0; begin <= names.size(); begin = ++end) {
        while (end < names.size() && names[end] != u',')
            end = isQuoteAt(names, end) ? stringAt(names, end).end : end + 1;
        const QString name = names.sliced(begin, end - begin).trimmed();
        if (const std::optional<QuerySubject> column = QuerySubject::read(name))
            columns += *column;
        else if (subjectAt(name, 0).state == ScannedSubject::State::UnknownFact)
            return Error::local(tr("--fields: %1 is not a metadata field. The metadata fields are %2.")
                                    .arg(shownQueryText(name), factNames().join(QLatin1String(", "))));
        else
            return Error::local(tr("--fields: “%1” is not a field name. Write names as in a query, with "
                                   "commas between them: %2")
                                    .arg(shownQueryText(name), QStringLiteral("a.b,\"c d\",@size")));
    }
    return columns;
}

FindFields::FindFields(const QList<QuerySubject> &columns, FormatRules rules, Leases *leases)
    : m_columns(columns)
    , m_rules(std::move(rules))
    , m_counts(std::make_shared<Counts>(Counts{columns}))
    , m_deadlines(leases)
    , m_pool({}, {}, columns.contains(QuerySubject{QuerySubject::Kind::TimeToLive}) ? &m_deadlines : nullptr)
{
    m_counts->absent.removeIf([](const QuerySubject &column) { return column.path.isEmpty(); });
}

Call<QByteArray> FindFields::linesOf(const SharedPart &part)
{
    const auto work = [columns = m_columns, rules = m_rules.withAppProblems(part->appProblems),
                       counts = m_counts](const MatcherPool::Turn &turn) {
        constexpr qsizetype uncut = 1 << 30;
        QueriedValue value(rules, StopToken());
        QByteArray lines;
        for (qsizetype i = 0; i < turn.batch.entries->size() && !turn.stop.isStopped(); ++i) {
            const QueriedKey key = turn.batch.at(i);
            value.reset(key);
            const std::vector<QueryCell> cells = cellsOfKey(value, columns, uncut);
            lines += printable(key.key).toUtf8();
            for (qsizetype place = 0; place < columns.size(); ++place) {
                const QueryCell &cell = cells[size_t(place)];
                const QByteArray text = columns[place].kind == QuerySubject::Kind::Key
                                            ? key.key.toByteArray() // cell.text is escaped already
                                            : cell.text.value_or(QByteArray());
                lines += '\t';
                lines += cell.obstacle ? QByteArray("?")
                         : text == "?" ? QByteArray("\\x3f")
                                       : printable(text).toUtf8();
                counts->unknown += int(cell.obstacle.has_value());
                counts->masked += int(text.contains(secretMask));
                counts->hasKnownField |= !cell.obstacle && !columns[place].path.isEmpty();
                if (cell.text)
                    counts->absent.removeAll(columns[place]);
            }
            lines += '\n';
        }
        return lines;
    };
    return m_pool.run<QByteArray>({.entries = {part, &part->keys}}, work);
}

QStringList FindFields::remarks() const
{
    QStringList sentences;
    for (const QuerySubject &field : m_counts->hasKnownField ? m_counts->absent : QList<QuerySubject>())
        sentences += tr("No value that was found has the field %1.").arg(shownQueryText(field.text()));
    if (m_counts->unknown > 0)
        sentences += tr("%Ln cell(s) are unknown and printed as “?”. A value may be encrypted or damaged, "
                        "or the source lacks that metadata.",
                        nullptr, m_counts->unknown);
    if (m_counts->masked > 0)
        sentences += tr("Secrets are masked. For the exact values, use --json instead of --fields.");
    return sentences;
}

} // namespace etcdscope
