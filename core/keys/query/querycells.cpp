// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/querycells.h"

#include "core/base/printable.h"
#include "core/keys/query/fields/fieldfinder.h"
#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/query/fields/kubectlcolumns.h"
#include "core/keys/query/fields/objectfacts.h"
#include "core/keys/query/fields/valuefields.h"
#include "core/keys/query/language/exactdecimal.h"
#include "core/keys/query/queriedvalue.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/textconversion.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/visibletext.h"

#include <QByteArray>

#include <algorithm>
#include <optional>
#include <utility>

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

QueryCell cellOfText(const QByteArray &text, qsizetype maxBytes)
{
    if (text.size() > maxBytes)
        return {QByteArray(utf8Prefix(text, maxBytes - 3).toByteArray() + "…")};
    return {text, ExactDecimal::read(asStdView(text)).has_value()};
}

QueryCell cellOfProblems(QueriedValue &value, qsizetype maxBytes)
{
    if (const std::optional<QueryVerdict> obstacle = value.whyNotValidated()) {
        const bool isUnchecked = obstacle == QueryVerdict::NotChecked || obstacle == QueryVerdict::Template;
        return {.obstacle = isUnchecked ? QueryVerdict::LacksFact : *obstacle};
    }
    QByteArrayList summaries;
    for (const Problem &problem : value.problems())
        summaries += problemSummary(problem).toUtf8();
    if (summaries.isEmpty() && value.hasUnreadAppDefinitionKeys())
        return {.obstacle = QueryVerdict::LacksFact};
    return summaries.isEmpty() ? QueryCell() : cellOfText(summaries.join("; "), maxBytes);
}

QueryCell cellOfFact(QueriedValue &value, QuerySubject::Kind fact, qsizetype maxBytes)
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
    case Problem:
        return cellOfProblems(value, maxBytes);
    case ObjectKind:
    case Name:
    case Namespace:
    case Manager: {
        QueryCell cell = objectFact(value, fact);
        return cell.text ? cellOfText(*cell.text, maxBytes) : cell;
    }
    default:
        return {printable(key.key).toUtf8()};
    }
}

/// Builds the cell of `field`, which `finder` looks up. Without `hasTypes`, a string is shown without quotes.
QueryCell cellOfField(const FieldTree &tree, FieldFinder &finder, const QueriedValue &value,
                      const FieldPath &field, bool hasTypes, qsizetype maxBytes)
{
    const std::vector<quint32> &found = finder.find(tree, true);
    if (found.empty() && finder.metUnresolvedYamlAlias())
        return {.obstacle = QueryVerdict::Undecodable};
    if (found.empty())
        return finder.find(tree, false).empty() ? QueryCell() : QueryCell{QByteArray("[]")};
    const SecretRules *const secrets = value.secrets();
    // Read extra bytes, to mask before cutting: a password in a URL is recognised only by the `@` after it.
    const qsizetype readBytes = std::max<qsizetype>(secrets ? 8 * 1024 : 0, maxBytes + 4);
    QByteArray text("");
    QByteArray shown;
    for (size_t i = 0; i < found.size() && text.size() <= maxBytes; ++i) {
        const FieldTree::Node &node = tree[found[i]];
        QByteArray part = node.hasItems() ? tree.notation(found[i], readBytes)
                                          : utf8Prefix(node.text, readBytes).toByteArray();
        if (secrets)
            part = secrets->maskedField(value.key().key.toByteArray(), field.join('.'), part);
        part.truncate(utf8Prefix(part, maxBytes + 4).size());
        const char *const comma = i > 0 ? ", " : "";
        text.append(comma).append(part);
        if (node.isString) {
            const QString string = QString::fromUtf8(part);
            part = (hasTypes ? visibleString(string) : markedText(string)).toUtf8();
        }
        shown.append(comma).append(part);
    }
    QueryCell cell = cellOfText(text, maxBytes);
    if (shown != text)
        cell.shown = cellOfText(shown, maxBytes).text.value_or(QByteArray());
    return cell;
}

bool isInNestedJson(const FieldTree &tree, FieldFinder &finder)
{
    return std::ranges::any_of(finder.find(tree, false), [&tree](quint32 at) { return at >= tree.size(); });
}

/// Masks the whole value before it looks up the field, for secrets that are recognised by their context: by
/// the sibling in `{name: PASSWORD, value: x}`, or by the name of a string that contains JSON.
QueryCell cellOfNamedValue(QueriedValue &value, const FieldPath &field, qsizetype maxBytes)
{
    std::optional<DecodedValue> expanded =
        expandedFields(value.decoded(), value.chosenFormat().format.isEmpty(), {});
    DecodedValue masked = std::move(expanded).value_or(value.decoded());
    maskFields(masked.datum, value.chosenEncoding());
    FieldTree tree;
    tree.read(masked.datum, masked.encoding.format == "xml");
    FieldFinder finder(field);
    const QueryCell cell = cellOfField(tree, finder, value, field, true, maxBytes);
    return cell.text || !isInNestedJson(value.fields(), finder) ? cell : QueryCell{QByteArray(secretMask)};
}

} // namespace

std::vector<QueryCell> cellsOfKey(QueriedValue &value, const QList<QuerySubject> &columns, qsizetype maxBytes)
{
    const auto isField = [](const QuerySubject &column) {
        return column.kind == QuerySubject::Kind::Field || column.kind == QuerySubject::Kind::Value;
    };
    const bool hasFields = std::ranges::any_of(columns, isField) && !value.whyUnreadable();
    const std::optional<Datum> secret = hasFields ? value.secretForDisplay() : std::nullopt;
    std::optional<FieldTree> masked;
    if (secret)
        masked.emplace().read(*secret);
    std::vector<QueryCell> cells;
    cells.reserve(size_t(columns.size()));
    for (const QuerySubject &column : columns) {
        QueryCell &cell = cells.emplace_back();
        if (!isField(column)) {
            cell = cellOfFact(value, column.kind, maxBytes);
        } else if (const auto obstacle = column.kind == QuerySubject::Kind::Field
                                             ? value.whyFieldsUnreadable()
                                             : value.whyUnreadable()) {
            cell.obstacle = obstacle;
        } else if (!kubectlHeading(column.path).isEmpty()) {
            const std::optional<QByteArray> text = kubectlCell(secret ? *secret : value.datum(), column.path);
            cell = text ? cellOfText(*text, maxBytes) : QueryCell();
        } else if (!masked && value.secrets() &&
                   column.path.value(column.path.size() - 1).toLower() == "value") {
            cell = cellOfNamedValue(value, column.path, maxBytes);
        } else {
            FieldFinder finder(column.path);
            const FieldTree &tree = masked ? *masked : column.path.isEmpty() ? value.tree() : value.fields();
            const bool hasTypes = !column.path.isEmpty() || !tree[0].isString ||
                                  (value.encoding().format != "text" && value.encoding().format != "binary");
            cell = cellOfField(tree, finder, value, column.path, hasTypes, maxBytes);
            if (!masked && value.secrets() && isInNestedJson(tree, finder))
                cell = cellOfNamedValue(value, column.path, maxBytes);
            // A Secret decoded by a format rule may have fields that its masked copy lacks. Mask them whole.
            if (masked && !cell.text && !finder.find(value.tree(), false).empty())
                cell.text = QByteArray(secretMask);
        }
    }
    return cells;
}

} // namespace etcdscope
