// SPDX-License-Identifier: Apache-2.0
#include "core/query/querycells.h"

#include "core/base/printable.h"
#include "core/query/exactdecimal.h"
#include "core/query/fieldfinder.h"
#include "core/query/fieldtree.h"
#include "core/query/kubectlcolumns.h"
#include "core/query/objectfacts.h"
#include "core/query/queriedvalue.h"
#include "core/values/secret.h"
#include "core/values/textconversion.h"
#include "core/values/valuedecoder.h"

#include <QByteArray>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

QueryCell unknownCell()
{
    return {.obstacle = QueryVerdict::LacksFact};
}

QueryCell cellOfNumber(std::optional<qint64> number)
{
    return number ? QueryCell{QByteArray::number(*number), true} : unknownCell();
}

QueryCell cellOfText(const QByteArray &text)
{
    if (text.size() > QueryCell::mostBytes)
        return {QByteArray(utf8Prefix(text, QueryCell::mostBytes - 3).toByteArray() + "…")};
    return {text, ExactDecimal::read(asStdView(text)).has_value()};
}

QueryCell cellOfFact(QueriedValue &value, QuerySubject::Kind fact)
{
    using enum QuerySubject::Kind;
    const QueriedKey &key = value.key();
    switch (fact) {
    case Size:
        return value.isKnown() ? cellOfNumber(value.bytes().size()) : unknownCell();
    case Version:
        return cellOfNumber(key.version);
    case Created:
        return cellOfNumber(key.created);
    case Modified:
        return cellOfNumber(key.modified);
    case Lease:
        if (!key.lease.isKnown())
            return unknownCell();
        return key.lease.idIfKnown() == 0 ? QueryCell()
                                          : QueryCell{QByteArray::number(quint64(key.lease.idIfKnown()), 16)};
    case TimeToLive:
        return key.secondsLeft == QueriedKey::never ? QueryCell() : cellOfNumber(key.secondsLeft);
    case Format:
        return value.isKnown() ? QueryCell{encodingName(value.encoding()).toUtf8()} : unknownCell();
    case ObjectKind:
    case Name:
    case Namespace:
    case Manager: {
        QueryCell cell = objectFact(value, fact);
        return cell.text ? cellOfText(*cell.text) : cell;
    }
    default:
        return {printable(key.key).toUtf8()};
    }
}

QueryCell cellOfField(const FieldTree &tree, FieldFinder &finder)
{
    const std::vector<quint32> &found = finder.find(tree, true);
    if (found.empty() && finder.metAlias())
        return {.obstacle = QueryVerdict::Undecodable};
    if (found.empty())
        return finder.find(tree, false).empty() ? QueryCell() : QueryCell{QByteArray("[]")};
    QByteArray text("");
    for (size_t i = 0; i < found.size() && text.size() <= QueryCell::mostBytes; ++i) {
        if (i > 0)
            text += ", ";
        if (tree[found[i]].hasItems())
            text += tree.notation(found[i], QueryCell::mostBytes + 4);
        else
            text += utf8Prefix(tree[found[i]].text, QueryCell::mostBytes + 4);
    }
    return cellOfText(text);
}

} // namespace

std::vector<QueryCell> cellsOfKey(QueriedValue &value, const QList<QuerySubject> &columns)
{
    const auto isField = [](const QuerySubject &column) {
        return column.kind == QuerySubject::Kind::Field || column.kind == QuerySubject::Kind::Value;
    };
    const bool hasFields = std::ranges::any_of(columns, isField) && !value.obstacle();
    const std::optional<Datum> secret = hasFields ? value.covered() : std::nullopt;
    std::optional<FieldTree> masked;
    if (secret)
        masked.emplace().read(*secret);
    std::vector<QueryCell> cells;
    cells.reserve(size_t(columns.size()));
    for (const QuerySubject &column : columns) {
        QueryCell &cell = cells.emplace_back();
        if (!isField(column)) {
            cell = cellOfFact(value, column.kind);
        } else if (const auto obstacle = column.kind == QuerySubject::Kind::Field ? value.obstacleToFields()
                                                                                  : value.obstacle()) {
            cell.obstacle = obstacle;
        } else if (!kubectlHeading(column.path).isEmpty()) {
            const std::optional<QByteArray> text = kubectlCell(secret ? *secret : value.datum(), column.path);
            cell = text ? cellOfText(*text) : QueryCell();
        } else {
            FieldFinder finder(column.path);
            cell = cellOfField(masked ? *masked : value.tree(), finder);
            // A rule may read a Secret in another format, with other fields.
            if (masked && !cell.text && !finder.find(value.tree(), false).empty())
                cell.text = QByteArray(secretMask);
        }
    }
    return cells;
}

} // namespace etcdscope
