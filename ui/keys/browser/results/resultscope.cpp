// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/results/resultscope.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/query.h"
#include "ui/workspace/transferrequest.h"

#include <QStringList>

#include <memory>
#include <utility>
#include <vector>

namespace etcdscope {

QueryText watchedQuery(const ResultScope &scope)
{
    if (scope.selected.isEmpty() || scope.isAllSelected)
        return scope.query;
    QStringList names;
    for (const QByteArray &key : scope.selected)
        names.append(QStringLiteral("@key = ") + queryLiteral(printable(key)));
    return {.pattern = {.text = names.join(QStringLiteral(" or ")), .matchCase = true}};
}

Destination resultDestination(ResultAction action, const ResultScope &scope, KeySpace &keys, qint64 revision)
{
    if (action == ResultAction::Watch)
        return ToWatch{
            .item = scope.prefix, .api = keys.store().api(), .isFolder = true, .query = watchedQuery(scope)};
    // Compare and Restore also look for keys that are no results here, so Select All does not limit them.
    const bool takesResults = action == ResultAction::Export || action == ResultAction::CopyTo;
    std::vector<KeyRange> selected;
    for (const QByteArray &key : takesResults || !scope.isAllSelected ? scope.selected : QByteArrayList())
        selected.push_back(KeyRange::single(key));
    if (revision == 0 && takesResults && keys.store().features().history)
        revision = scope.revision;
    const TransferSource source{&keys, scope.prefix, KeyRanges(std::move(selected)), scope.query, revision};
    TransferRequest request = ExportRequest{source};
    if (action == ResultAction::CopyTo)
        request = CopyToRequest{source};
    else if (action == ResultAction::Compare)
        request = CompareRequest{source};
    else if (action == ResultAction::Restore)
        request = RestoreKeysRequest{source};
    return ToTransfer{std::make_shared<TransferRequest>(std::move(request)), keys.store().api()};
}

SelectedKeys searchedKeys(const ResultScope &scope, KeySpace &keys)
{
    SelectedKeys searched;
    for (const QByteArray &key : scope.selected)
        searched.parts.push_back(BulkPart::key(key, keys.index().separator()));
    if (scope.selected.isEmpty()) {
        for (const KeyRange &range : keys.feed().ranges().within(KeyRange::prefix(scope.prefix)))
            searched.parts.push_back({range, {}});
    }
    if (scope.selected.size() == 1 && scope.query.isEmpty())
        searched.only = {.kind = KeyTarget::Kind::Key, .bytes = scope.selected.first()};
    searched.filter.revision = scope.revision;
    searched.rows = scope.count.value_or(qint64(searched.parts.size()));
    return searched;
}

} // namespace etcdscope
