// SPDX-License-Identifier: Apache-2.0
#include "ui/keytree/selectedkeys.h"

#include "core/models/keytreemodel.h"

#include <QItemSelection>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Rows of the root can have different parents: `/a/` has one, `a/` has none.
constexpr int mostRowsOfRoot = 10'000;

KeyTarget targetOf(const QModelIndex &index)
{
    return {.kind = index.data(KeyTreeModel::IsDirectoryRole).toBool() ? KeyTarget::Kind::Directory
                                                                       : KeyTarget::Kind::Key,
            .bytes = index.data(KeyTreeModel::KeyBytesRole).toByteArray(),
            .count = index.data(KeyTreeModel::CountRole).toLongLong(),
            .isGoing = index.data(KeyTreeModel::GoingRole).toBool(),
            .isExplicit = index.data(KeyTreeModel::IsExplicitRole).toBool(),
            .isStaged = index.data(KeyTreeModel::StagedRole).toInt() == KeyTreeModel::StagedCreation};
}

BulkPart partOf(const KeyTarget &target, char separator)
{
    return target.isDirectory() ? BulkPart::directory(target.bytes, separator)
                                : BulkPart::key(target.bytes, separator);
}

} // namespace

KeyRanges SelectedKeys::ranges() const
{
    std::vector<KeyRange> all;
    for (const BulkPart &part : parts)
        all.push_back(part.range);
    return KeyRanges(std::move(all));
}

QByteArray SelectedKeys::commonParent(char separator) const
{
    QByteArray parent = parts.front().parent;
    for (const BulkPart &part : parts) {
        while (!part.parent.startsWith(parent))
            parent = parentOf(parent, separator);
    }
    return parent;
}

SelectedKeys selectionOf(const KeyTarget &target, char separator)
{
    if (target.kind == KeyTarget::Kind::None || target.isStaged)
        return {};
    return {.parts = {partOf(target, separator)}, .rows = 1, .only = target};
}

QByteArray duplicateName(const KeyTarget &original, char separator)
{
    if (isSlotPrefix(original.bytes, separator))
        return original.bytes;
    return original.isDirectory() ? original.bytes.chopped(1) + "-copy" + separator
                                  : original.bytes + "-copy";
}

SelectedKeys within(SelectedKeys selection, const KeyRanges &ranges)
{
    std::vector<BulkPart> parts;
    for (const BulkPart &part : selection.parts) {
        if (part.range.extent == KeyRange::Extent::Single || ranges.covers(part.range)) {
            parts.push_back(part);
            continue;
        }
        selection.limit = ranges;
        for (const KeyRange &inside : ranges.within(part.range))
            parts.push_back({inside, part.parent});
    }
    selection.parts = std::move(parts);
    return selection;
}

QList<KeyTarget> rowsOf(const QItemSelection &selection, int most)
{
    QList<KeyTarget> rows;
    for (const QItemSelectionRange &range : selection) {
        if (!range.isValid() || range.left() > KeyTreeModel::NameColumn)
            continue; // rows are selected whole
        for (int row = range.top(); row <= range.bottom() && rows.size() < most; ++row)
            rows += targetOf(range.model()->index(row, KeyTreeModel::NameColumn, range.parent()));
    }
    std::ranges::sort(rows, {}, &KeyTarget::bytes);
    return rows;
}

SelectedKeys selectionOf(const QItemSelection &selection, char separator)
{
    SelectedKeys result;
    for (const QItemSelectionRange &range : selection) {
        if (!range.isValid() || range.left() > KeyTreeModel::NameColumn)
            continue; // rows are selected whole
        const QModelIndex first = range.model()->index(range.top(), KeyTreeModel::NameColumn, range.parent());
        const auto &model = static_cast<const KeyTreeModel &>(*range.model());
        const int bottom = std::min(range.bottom(), model.storedRowCount(range.parent()) - 1);
        const QModelIndex last = first.siblingAtRow(bottom);
        const int rows = bottom - range.top() + 1;
        if (rows < 1)
            continue;
        result.rows += rows;
        if (rows == 1) {
            result.only = targetOf(first);
            result.parts.push_back(partOf(result.only, separator));
        } else if (!range.parent().isValid() && rows <= mostRowsOfRoot) {
            for (int row = range.top(); row <= bottom; ++row)
                result.parts.push_back(partOf(targetOf(first.siblingAtRow(row)), separator));
        } else {
            const KeyTarget from = targetOf(first);
            const KeyTarget to = targetOf(last);
            QByteArray parent = range.parent().data(KeyTreeModel::KeyBytesRole).toByteArray();
            if (!range.parent().isValid() && from.bytes.startsWith(separator) &&
                to.bytes.startsWith(separator))
                parent = QByteArray(1, separator);
            result.parts.push_back(BulkPart::rows(parent, from.bytes, to.bytes, to.isDirectory()));
        }
    }
    if (result.rows != 1)
        result.only = {};
    return result;
}

} // namespace etcdscope
