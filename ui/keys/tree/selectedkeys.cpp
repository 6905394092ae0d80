// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/selectedkeys.h"

#include "core/models/keytreemodel.h"
#include "ui/keys/tree/keyselection.h"
#include "ui/keys/tree/keytreeview.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {

/// Rows of the root can have different parents: `/a/` has one, `a/` has none.
constexpr int mostRowsOfRoot = 10'000;

BulkPart partOf(const KeyTarget &target, char separator)
{
    return target.isDirectory() ? BulkPart::directory(target.bytes, separator)
                                : BulkPart::key(target.bytes, separator);
}

/// Returns the last row of the span that is stored. It is before the first row if only the stage has them.
int lastStoredRow(const KeyTreeModel &model, const ExpandedRows::Span &span)
{
    const QModelIndex folder = model.indexOfRow({span.directory, span.first}).parent();
    return std::min(span.last, model.storedRowCount(folder) - 1);
}

struct RowCounts
{
    qint64 stored = 0;
    qint64 all = 0;
};

/// Folders that share a line count once.
RowCounts countHighlightedRows(const KeyTreeView &tree)
{
    const KeyTreeModel &model = tree.keys();
    RowCounts rows;
    for (const ExpandedRows::Span &span : tree.selectedKeys().spans()) {
        const QModelIndex folder = model.indexOfRow({span.directory, span.first}).parent();
        if (tree.sharesLineWithChild(folder) && tree.selectedKeys().holds(model.rowAt(folder)))
            continue;
        rows.stored += std::max(lastStoredRow(model, span) - span.first + 1, 0);
        rows.all += span.last - span.first + 1;
    }
    return rows;
}

std::vector<BulkPart> partsOfSpan(const KeyTreeView &tree, const ExpandedRows::Span &span, char separator)
{
    const KeyTreeModel &model = tree.keys();
    const QModelIndex first = model.indexOfRow({span.directory, span.first});
    const int last = lastStoredRow(model, span);
    const int rows = last - span.first + 1;
    const bool isInRoot = span.directory == rootDirectory;
    std::vector<BulkPart> parts;
    if (rows <= (isInRoot ? mostRowsOfRoot : 1)) {
        for (int row = span.first; row <= last; ++row)
            parts.push_back(partOf(tree.targetAt(first.siblingAtRow(row)), separator));
    } else {
        const KeyTarget from = tree.targetAt(first);
        const KeyTarget to = tree.targetAt(first.siblingAtRow(last));
        QByteArray parent = tree.targetAt(first.parent()).bytes;
        if (isInRoot && from.bytes.startsWith(separator) && to.bytes.startsWith(separator))
            parent = QByteArray(1, separator);
        parts.push_back(BulkPart::rows(parent, from.bytes, to.bytes, to.isDirectory()));
    }
    // The rows move with the outermost selected folder that they are in.
    QModelIndex outermost;
    for (QModelIndex folder = first.parent(); folder.isValid(); folder = folder.parent()) {
        if (tree.selectedKeys().holds(model.rowAt(folder)))
            outermost = folder;
    }
    if (outermost.isValid()) {
        const QByteArray parent =
            parentOf(outermost.data(KeyTreeModel::KeyBytesRole).toByteArray(), separator);
        for (BulkPart &part : parts)
            part.parent = parent;
    }
    return parts;
}

RowFilter filterOfSpans(const KeyTreeModel &model, const std::vector<ExpandedRows::Span> &spans,
                        qint64 revision)
{
    qint64 count = 0;
    for (const ExpandedRows::Span &span : spans)
        count += span.last - span.first + 1;
    if (count > RowFilter::maxRows)
        return {.revision = revision};
    std::vector<KeyRange> rows;
    for (const ExpandedRows::Span &span : spans) {
        const int last = lastStoredRow(model, span);
        for (int row = span.first; row <= last; ++row) {
            const QModelIndex index = model.indexOfRow({span.directory, row});
            const QByteArray name = index.data(KeyTreeModel::KeyBytesRole).toByteArray();
            rows.push_back(index.data(KeyTreeModel::IsDirectoryRole).toBool() ? KeyRange::prefix(name)
                                                                              : KeyRange::single(name));
        }
    }
    return {.rows = KeyRanges(std::move(rows))};
}

} // namespace

KeyRanges SelectedKeys::ranges() const
{
    if (!filter.rows.isEmpty())
        return filter.rows;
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
    if (!selection.limit.isEmpty())
        selection.filter.rows = selection.filter.rows.within(ranges);
    return selection;
}

QList<KeyTarget> rowsOf(const KeyTreeView &tree, int most)
{
    QList<KeyTarget> rows;
    for (const ExpandedRows::Span &span : tree.selectedKeys().spans()) {
        for (int row = span.first; row <= span.last && rows.size() < most; ++row) {
            const QModelIndex index = tree.keys().indexOfRow({span.directory, row});
            if (!tree.sharesLineWithChild(index))
                rows += tree.targetAt(index);
        }
    }
    std::ranges::sort(rows, {}, &KeyTarget::bytes);
    return rows;
}

SelectedKeys selectionOf(const KeyTreeView &tree, char separator, qint64 revision)
{
    SelectedKeys result;
    const std::vector<ExpandedRows::Span> spans = tree.selectedKeys().wholeSpans();
    for (const ExpandedRows::Span &span : spans) {
        for (BulkPart &part : partsOfSpan(tree, span, separator))
            result.parts.push_back(std::move(part));
    }
    result.filter = filterOfSpans(tree.keys(), spans, revision);
    result.rows = result.parts.empty() ? 0 : countHighlightedRows(tree).stored;
    if (result.isOne()) {
        QList<KeyTarget> rows = rowsOf(tree, std::numeric_limits<int>::max());
        rows.removeIf([](const KeyTarget &row) { return row.isStaged; });
        result = selectionOf(rows.value(0), separator);
    }
    return result;
}

qint64 highlightedRowCount(const KeyTreeView &tree)
{
    return countHighlightedRows(tree).all;
}

} // namespace etcdscope
