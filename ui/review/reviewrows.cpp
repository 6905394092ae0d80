// SPDX-License-Identifier: Apache-2.0
#include "ui/review/reviewrows.h"

#include "core/values/secret.h"
#include "core/values/valuemerge.h"
#include "core/values/valuetext.h"
#include "ui/widgets/diffrows.h"
#include "ui/widgets/linerow.h"

#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype mostReviewRows = 1'000;

QList<TextRow> rowsBetween(const ReviewRows::Source &source, const QByteArray &after, qsizetype context,
                           bool &hasSecret)
{
    const std::optional<Difference> covered = coveredDifference(source.before, after, source.encoding);
    hasSecret = hasSecret || covered.has_value();
    const Difference difference =
        covered && !source.showsSecret ? *covered : readableDifference(source.before, after, source.encoding);
    QList<TextRow> rows = unifiedRows(difference, context, mostReviewRows);
    if (!rows.isEmpty() && !difference.binary && difference.decodedAs.isEmpty())
        rows.removeFirst(); // the head of the key stands in place of the first heading
    return rows;
}

} // namespace

ReviewRows ReviewRows::of(const Source &source)
{
    ReviewRows rows;
    rows.left = rowsBetween(source, source.after, 2, rows.hasSecret);
    if (source.theirs) {
        if (const ValueMerge merge =
                mergeValues(source.before, source.after, *source.theirs, source.encoding);
            merge.isWhole)
            rows.merged = merge.bytes;
        QList<TextRow> theirs = rowsBetween(source, *source.theirs, 0, rows.hasSecret);
        if (!theirs.isEmpty())
            rows.left += headingRow(tr("changed in the cluster"));
        for (TextRow &row : theirs) {
            if (row.kind == RowKind::Added)
                row.text[0] = u'=';
            if (row.kind != RowKind::Heading)
                row.kind = RowKind::Changed;
        }
        rows.left += theirs;
    }
    if (source.isSideBySide)
        rows.splitSides();
    return rows;
}

void ReviewRows::splitSides()
{
    const auto level = [this] {
        const qsizetype size = std::max(left.size(), right.size());
        for (QList<TextRow> *const side : {&left, &right})
            side->resize(size, {.text = {}, .gutter = {}, .kind = RowKind::Filler});
    };
    const QList<TextRow> rows = std::exchange(left, {});
    for (const TextRow &row : rows) {
        if (row.kind != RowKind::Added && row.kind != RowKind::Removed)
            level();
        if (row.kind != RowKind::Added)
            left += row;
        if (row.kind != RowKind::Removed)
            right += row;
    }
    level();
}

} // namespace etcdscope
