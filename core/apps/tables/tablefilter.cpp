// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/tablefilter.h"

#include "core/apps/tables/keytype.h"
#include "core/apps/tables/tablelayout.h"
#include "core/base/printable.h"
#include "core/keys/query/language/querytree.h"
#include "core/values/content/fields.h"

#include <QList>
#include <QRegularExpression>
#include <QString>

namespace etcdscope {

namespace {

Query withQuotedColumn(QueryText typed, const TableLayout &layout)
{
    static const QRegularExpression comparison(QStringLiteral("^\\s*(!?[=~]|[<>])"));
    typed.inValues = true;
    Query query(typed); // untrimmed, so that an error's position matches the text in the field
    const QString text = typed.pattern.text.trimmed();
    if (query.kind() == Query::Kind::Plain) {
        typed.pattern.text = text;
        query = Query(typed);
    }
    const QList<FieldPath> columns = typed.isLiteral ? QList<FieldPath>() : layout.offered + layout.fields;
    for (const FieldPath &path : columns) {
        const QString name = QString::fromUtf8(path.join('.'));
        if (name.isEmpty() || !text.startsWith(name) || !text.mid(name.size()).contains(comparison))
            continue;
        if (query.kind() == Query::Kind::Condition &&
            query.subjects().value(0).path.join('.') == path.join('.'))
            break;
        typed.pattern.text = QuerySubject{QuerySubject::Kind::Field, path}.text() + text.mid(name.size());
        if (Query quoted(typed); quoted.kind() == Query::Kind::Condition)
            return quoted;
    }
    return query;
}

/// Prepends `prefix` to the names that @key is compared with. It edits backwards, so offsets stay valid.
void prefixKeyNames(const Query &query, const QueryNode &node, const QString &prefix, QString &text)
{
    for (auto child = node.children.rbegin(); child != node.children.rend(); ++child)
        prefixKeyNames(query, *child, prefix, text);
    if (node.subject.kind != QuerySubject::Kind::Key ||
        (node.kind != QueryNode::Kind::Equal && node.kind != QueryNode::Kind::NotEqual) ||
        QString::fromUtf8(fromPrintable(node.literal))
            .startsWith(QString::fromUtf8(fromPrintable(prefix)), Qt::CaseInsensitive))
        return;
    for (const QueryToken &token : query.tokens()) {
        if (token.kind == QueryToken::Kind::Literal && token.span.begin >= node.span.begin &&
            token.span.end <= node.span.end) {
            text.replace(token.span.begin, token.span.end - token.span.begin,
                         queryLiteral(prefix + node.literal));
            return;
        }
    }
}

} // namespace

Query queryOfTable(const QueryText &typed, const TableLayout &layout)
{
    Query query = withQuotedColumn(typed, layout);
    if (query.kind() != Query::Kind::Condition || !query.uses(QuerySubject::Kind::Key) ||
        layout.keyType != KeyType())
        return query;
    QueryText whole = query.text();
    prefixKeyNames(query, query.root(), printable(layout.scope.prefix), whole.pattern.text);
    return Query(whole);
}

} // namespace etcdscope
