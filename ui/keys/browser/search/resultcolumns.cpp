// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/search/resultcolumns.h"

#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/keys/query/fields/objectfacts.h"
#include "core/keys/query/query.h"
#include "core/models/markedtext.h"
#include "core/store/keystore.h"
#include "ui/text/format.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <chrono>

namespace etcdscope {

namespace {

struct ColumnWords
{
    Q_DECLARE_TR_FUNCTIONS(ColumnWords)
};

QList<QuerySubject> kubectlSubjects(const FieldCatalog &catalog)
{
    QList<QuerySubject> subjects;
    for (const FieldPath &column : kubectlColumns(catalog))
        subjects.append({QuerySubject::Kind::Field, column});
    return subjects;
}

} // namespace

QList<QuerySubject> usualFields(const FieldCatalog &catalog, qsizetype limit)
{
    QList<QuerySubject> fields = kubectlSubjects(catalog);
    const QList<FieldCatalog::Field> all = catalog.fieldsBelow({});
    for (const FieldCatalog::Field &field : all) {
        const QuerySubject subject{QuerySubject::Kind::Field, field.path};
        if (fields.size() < limit && !field.hasFields && !fields.contains(subject))
            fields.append(subject);
    }
    return fields.mid(0, limit);
}

QList<QuerySubject> defaultColumns(const Query &query, const FieldCatalog &found)
{
    constexpr qsizetype maxUsual = 3;
    constexpr qsizetype maxColumns = 6;
    QList<QuerySubject> columns = query.subjects();
    columns.removeIf([](const QuerySubject &subject) {
        return subject.kind == QuerySubject::Kind::Key || subject.kind == QuerySubject::Kind::Modified;
    });
    const qsizetype wanted = std::min(columns.size() + maxUsual, maxColumns);
    const QList<QuerySubject> ofKubectl = kubectlSubjects(found);
    if (const QuerySubject kind{QuerySubject::Kind::ObjectKind};
        !ofKubectl.isEmpty() && found.find({"kind"}).values.size() > 1 && !columns.contains(kind) &&
        !columns.contains(QuerySubject{QuerySubject::Kind::Field, {"kind"}}))
        columns.append(kind);
    columns += ofKubectl;
    const QList<QuerySubject> usual =
        ofKubectl.isEmpty() ? usualFields(found, 4 * maxColumns) : QList<QuerySubject>();
    for (const QuerySubject &field : usual) {
        const bool isNew = std::ranges::none_of(std::as_const(columns), [&field](const QuerySubject &column) {
            return column.text().compare(field.text(), Qt::CaseInsensitive) == 0 ||
                   fieldOfObjectFact(column.kind) == field.path;
        });
        if (columns.size() < wanted && isNew && 2 * found.find(field.path).count >= found.sampledValueCount())
            columns.append(field);
    }
    columns.append({QuerySubject::Kind::Modified});
    return columns;
}

QList<QuerySubject> factsOfStore(const StoreFeatures &features)
{
    using Kind = QuerySubject::Kind;
    QList<QuerySubject> facts{{Kind::Value}, {Kind::Size}, {Kind::Format}, {Kind::Created}, {Kind::Modified}};
    if (features.history && features.versions)
        facts.append({Kind::Version});
    if (features.leases)
        facts.append({Kind::Lease});
    facts.append({Kind::TimeToLive});
    facts.append({Kind::Problem});
    return facts;
}

QString subjectTitle(const QuerySubject &subject, const QList<QuerySubject> &others)
{
    switch (subject.kind) {
    case QuerySubject::Kind::Field:
        break;
    case QuerySubject::Kind::Key:
        return ColumnWords::tr("Key");
    case QuerySubject::Kind::Size:
        return ColumnWords::tr("Size");
    case QuerySubject::Kind::Version:
        return ColumnWords::tr("Version");
    case QuerySubject::Kind::Created:
        return ColumnWords::tr("Created");
    case QuerySubject::Kind::Modified:
        return ColumnWords::tr("Revision");
    case QuerySubject::Kind::Lease:
        return ColumnWords::tr("Lease");
    case QuerySubject::Kind::TimeToLive:
        return ColumnWords::tr("TTL");
    case QuerySubject::Kind::Format:
        return ColumnWords::tr("Format");
    case QuerySubject::Kind::Value:
        return ColumnWords::tr("Value");
    case QuerySubject::Kind::Problem:
        return ColumnWords::tr("Problem");
    case QuerySubject::Kind::ObjectKind:
        return ColumnWords::tr("Kind");
    case QuerySubject::Kind::Name:
        return ColumnWords::tr("Name");
    case QuerySubject::Kind::Namespace:
        return ColumnWords::tr("Namespace");
    case QuerySubject::Kind::Manager:
        return ColumnWords::tr("Writer");
    }
    const FieldPath &path = subject.path;
    if (!kubectlHeading(path).isEmpty())
        return subjectName(subject);
    const QByteArray last = path.last();
    const bool startsWithDigit = !last.isEmpty() && last[0] >= '0' && last[0] <= '9';
    const bool saysLittle =
        last == "name" || last.isEmpty() || startsWithDigit || path.value(path.size() - 2) == "labels";
    qsizetype names = std::min<qsizetype>(saysLittle ? 2 : 1, path.size());
    const auto endsAlike = [&](const QuerySubject &other) {
        return other != subject && other.path.size() >= names && other.path.last(names) == path.last(names);
    };
    while (names < path.size() && std::ranges::any_of(others, endsAlike))
        ++names;
    return markedValue(path.last(names).join('.')).text;
}

QString subjectName(const QuerySubject &subject)
{
    const QByteArray heading = kubectlHeading(subject.path);
    return heading.isEmpty() ? subject.text() : markedValue(heading).text;
}

bool isNumericFact(const QuerySubject &subject)
{
    using Kind = QuerySubject::Kind;
    return QList{Kind::Size, Kind::Version, Kind::Created, Kind::Modified, Kind::TimeToLive}.contains(
        subject.kind);
}

QString resultCellText(const QuerySubject &subject, const QueryCell &cell)
{
    if (!cell.text)
        return {};
    bool isWhole = false;
    const qint64 number = cell.text->toLongLong(&isWhole);
    if (!isNumericFact(subject) || !isWhole)
        return markedValue(kubectlText(subject.path, *cell.text, QDateTime::currentSecsSinceEpoch())).text;
    if (subject.kind == QuerySubject::Kind::Size)
        return formatSize(number);
    if (subject.kind == QuerySubject::Kind::TimeToLive)
        return formatDuration(std::chrono::seconds(number));
    return formatNumber(number);
}

} // namespace etcdscope
