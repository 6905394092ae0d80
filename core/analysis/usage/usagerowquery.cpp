// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usagecollector.h"
#include "core/base/printable.h"
#include "core/keys/index/decodedkey.h"
#include "core/keys/query/language/querysyntax.h"
#include "core/keys/query/query.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/kubernetes/resourcepath.h"

#include <QString>
#include <QStringList>
#include <QStringView>

#include <optional>

namespace etcdscope {

namespace {

/// Escapes `bytes` for a readable regular expression. QRegularExpression::escape() escapes every slash.
QString expressionOfBytes(QByteArrayView bytes)
{
    QString text;
    decodeKey(bytes, &text);
    QString escaped;
    for (const QChar c : text) {
        if (!c.isPrint() && !c.isSurrogate())
            escaped += QStringLiteral("\\x{%1}").arg(uint(c.unicode()), 0, 16);
        else if (QStringView(u"\\^$.|?*+()[]{}").contains(c))
            escaped.append(u'\\').append(c);
        else
            escaped += c;
    }
    return escaped;
}

/// Returns a resource's etcd folder: "minions" for "nodes", "example.com/widgets" for "widgets.example.com".
QByteArray folderOfGroup(const QByteArray &resource)
{
    for (const BuiltInResource &builtIn : BuiltInResource::all()) {
        if (builtIn.resource == QByteArrayView(resource))
            return builtIn.folder.toByteArray();
    }
    const qsizetype dot = resource.indexOf('.');
    return dot < 0 ? resource : resource.sliced(dot + 1).append('/').append(resource.first(dot));
}

/// Writes the query condition that matches the keys of a row; empty if there is none. The condition is
/// case-sensitive even if the rest of the query is not.
class RowCondition
{
public:
    RowCondition(const UsageReport &report, bool matchCase)
        : m_grouping(report.request.grouping)
        , m_prefixes(report.apiServerPrefixes)
        , m_separator(expressionOfBytes({&report.separator, 1}))
        , m_matchCase(matchCase)
    {
    }

    [[nodiscard]] QString of(const UsageRow &row) const
    {
        switch (row.kind) {
        case UsageRow::Kind::Folder:
            return matches(u'^' + expressionOfBytes(row.name));
        case UsageRow::Kind::Key:
            return ofKey(row.name);
        case UsageRow::Kind::Group:
            return ofGroup(row.name);
        case UsageRow::Kind::Ungrouped:
            if (m_grouping.kind == UsageGrouping::Kind::Subject && !row.obstacle)
                return QLatin1String("not has ") + m_grouping.subject.text();
            if (m_grouping.kind == UsageGrouping::Kind::Writer && !row.obstacle)
                return QStringLiteral("not has @manager");
            return {};
        default:
            return {};
        }
    }

private:
    [[nodiscard]] QString matches(const QString &expression,
                                  const QString &subject = QStringLiteral("@key")) const
    {
        const QString minded = m_matchCase ? expression : QString(QLatin1String("(?-i)") + expression);
        return subject + QLatin1String(" matches ") + querysyntax::inQuotes(minded);
    }

    [[nodiscard]] QString equals(const QString &subject, const QString &literal, QByteArrayView bytes) const
    {
        if (m_matchCase)
            return subject + QLatin1String(" = ") + querysyntax::inQuotes(literal);
        return matches(u'^' + expressionOfBytes(bytes) + QLatin1String("\\z"), subject);
    }

    [[nodiscard]] QString ofText(const QString &subject, const QByteArray &cell) const
    {
        const QString text = QString::fromUtf8(cell);
        return cell.endsWith("…") || text.toUtf8() != cell ? QString() : equals(subject, text, cell);
    }

    [[nodiscard]] QString ofKey(const QByteArray &key) const
    {
        return equals(QStringLiteral("@key"), printable(key), key);
    }

    /// Matches the key name below the API server prefixes, which is how the rows were grouped. A query for
    /// @kind or @namespace would read every value, and could match different keys.
    [[nodiscard]] QString belowPrefixes(const QString &expression) const
    {
        QStringList prefixes;
        for (const QByteArray &prefix : m_prefixes)
            prefixes += expressionOfBytes(prefix);
        return matches(QStringLiteral("^(?>%1)%2/").arg(prefixes.join(u'|'), expression));
    }

    [[nodiscard]] QString ofGroup(const QByteArray &name) const
    {
        switch (m_grouping.kind) {
        case UsageGrouping::Kind::Level:
            return matches(
                QStringLiteral("^%1?+([^%1]*%1){%2}%3(%1|\\z)")
                    .arg(m_separator, QString::number(m_grouping.level - 1), expressionOfBytes(name)));
        case UsageGrouping::Kind::ObjectKind:
            return belowPrefixes(expressionOfBytes(folderOfGroup(name)));
        case UsageGrouping::Kind::Namespace:
            return belowPrefixes(QLatin1String("((services|oauth|[^/.]*\\.[^/]*)/)?+[^/]+/") +
                                 expressionOfBytes(name));
        case UsageGrouping::Kind::Writer:
            return ofText(QStringLiteral("@manager"), name);
        case UsageGrouping::Kind::Subject:
            return ofCell(name);
        default:
            return {};
        }
    }

    [[nodiscard]] QString ofCell(const QByteArray &cell) const
    {
        const QString subject = m_grouping.subject.text();
        const QString text = QString::fromUtf8(cell);
        switch (m_grouping.subject.kind) {
        case QuerySubject::Kind::Key:
            return ofKey(fromPrintable(text));
        case QuerySubject::Kind::Field:
        case QuerySubject::Kind::Value:
            // No query is possible if the cell is not the stored value: a joined list, truncated or masked.
            if (cell.contains(", ") || cell.endsWith("…") || cell.contains(secretMask) ||
                text.toUtf8() != cell)
                return {};
            // For a map or an empty list, use `=`: `matches` would search inside a map, and never match [].
            if (cell.startsWith('{') || cell == "[]")
                return subject + QLatin1String(" = ") + querysyntax::inQuotes(text);
            return equals(subject, text, cell);
        case QuerySubject::Kind::ObjectKind:
        case QuerySubject::Kind::Name:
        case QuerySubject::Kind::Namespace:
        case QuerySubject::Kind::Manager:
            return ofText(subject, cell);
        case QuerySubject::Kind::Lease:
            return subject + QLatin1String(" = 0x") + text;
        case QuerySubject::Kind::Format:  // no query: `=` would also match JSON inside gzip, say
        case QuerySubject::Kind::Problem: // no query: a cell may list several problems
        case QuerySubject::Kind::TimeToLive:
            return {};
        default:
            return subject + QLatin1String(" = ") + text;
        }
    }

    const UsageGrouping &m_grouping;
    const QByteArrayList &m_prefixes;
    QString m_separator;
    bool m_matchCase;
};

/// Rewrites `filter` as a condition that can follow "and" in a query; empty if that is not possible.
QString filterAsCondition(const Query &filter)
{
    const QueryText &text = filter.text();
    if (filter.kind() == Query::Kind::Condition)
        return u'(' + filter.inEnglish().pattern.text + u')';
    if (filter.kind() != Query::Kind::Plain)
        return {};
    const QString quoted = querysyntax::inQuotes(text.pattern.text);
    if (text.pattern.kind == KeyPattern::Kind::Substring)
        return text.inValues ? quoted : QString(QLatin1String("@key ~ ") + quoted);
    if (text.pattern.kind == KeyPattern::Kind::RegularExpression && !text.inValues)
        return QLatin1String("@key matches ") + quoted;
    return {};
}

} // namespace

std::optional<QueryText> queryOfRow(const UsageReport &report, const UsageRow &row)
{
    if (row.kind == UsageRow::Kind::Root)
        return report.request.filter;
    const Query filter(report.request.filter);
    // The row of a single key needs no filter, because that key has already passed it.
    const bool isFiltered = filter.kind() != Query::Kind::Empty && row.kind != UsageRow::Kind::Key;
    const bool matchCase = !isFiltered || filter.text().pattern.matchCase;
    QString text = RowCondition(report, matchCase).of(row);
    const QString narrowing = isFiltered ? filterAsCondition(filter) : QString();
    if (text.isEmpty() || (isFiltered && narrowing.isEmpty()))
        return std::nullopt;
    if (isFiltered)
        text += QLatin1String(" and ") + narrowing;
    const Query query(QueryText{.pattern = {.text = text, .matchCase = matchCase}});
    if (query.kind() != Query::Kind::Condition || query.mistake())
        return std::nullopt;
    return query.text();
}

} // namespace etcdscope
