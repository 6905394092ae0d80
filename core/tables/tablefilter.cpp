// SPDX-License-Identifier: Apache-2.0
#include "core/tables/tablefilter.h"

#include "core/query/querytree.h"
#include "core/tables/tablelayout.h"
#include "core/values/fields.h"

#include <QList>
#include <QRegularExpression>
#include <QString>

namespace etcdscope {

Query queryOfTable(QueryText typed, const TableLayout &layout)
{
    static const QRegularExpression comparison(QStringLiteral("^\\s*(!?[=~]|[<>])"));
    typed.inValues = true;
    Query query(typed); // with its blanks, so that a mistake has its place in the field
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

} // namespace etcdscope
