// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/diff/reviewrows.h"

#include "core/values/content/compare/valuemerge.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/valuetext.h"
#include "ui/widgets/editor/linerow.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

Difference shownDifference(const ReviewRows::Source &source, const QByteArray &after,
                           const std::optional<Difference> &masked)
{
    return masked && !source.showsSecret ? *masked
                                         : readableDifference(source.before, after, source.encoding);
}

} // namespace

ReviewRows ReviewRows::of(const Source &source, const StopToken &stop)
{
    const std::optional<Difference> masked =
        maskedValueDifference(source.before, source.after, source.encoding);
    if (stop.isStopped())
        return {};
    const Difference difference = shownDifference(source, source.after, masked);
    if (stop.isStopped())
        return {};
    Encoding encoding = source.encoding;
    if (source.showsSecret)
        encoding.secrets = std::make_shared<const SecretRules>(SecretPatterns(), true);
    ReviewRows rows;
    rows.hasSecret = masked.has_value();
    rows.changedSecrets = masked ? masked->changedSecrets : 0;
    rows.summary = ChangeSummary::of(source.before, source.after, encoding, difference);
    if (stop.isStopped())
        return {};
    if (masked)
        rows.summary.addRemarksOnChangedSecrets(*masked);
    if (savingUncoversSecret(source.after, source.encoding))
        rows.summary.remarks.prepend(
            ChangeSummary::tr("After saving, this is no longer recognized as a secret."));
    ShownLines lines = source.lines;
    if (!lines.notes.isEmpty() && difference.right.count('\n') != source.after.count('\n')) {
        // The diff shows reformatted text, so notes would land on wrong lines. Put them in the summary.
        QStringList notes = std::exchange(lines.notes, {}).values();
        notes.sort();
        notes.removeDuplicates();
        rows.summary.remarks += notes.join(QStringLiteral(" · "));
    }
    rows.left = unifiedRows(difference, source.context, source.maxRows, &lines);
    if (source.theirs)
        rows.addConcurrentChangeDiff(source, *source.theirs);
    if (source.isSideBySide)
        rows.splitSides();
    return rows;
}

void ReviewRows::addConcurrentChangeDiff(const Source &source, const QByteArray &theirs)
{
    if (const ValueMerge merge = mergeValues(source.before, source.after, theirs, source.encoding);
        merge.isWhole)
        merged = merge.bytes;
    const std::optional<Difference> masked = maskedValueDifference(source.before, theirs, source.encoding);
    hasSecret = hasSecret || masked.has_value();
    const ShownLines none;
    QList<TextRow> rows = unifiedRows(shownDifference(source, theirs, masked), 0, source.maxRows, &none);
    rows.removeIf([](const TextRow &row) { return row.foldedLine >= 0; });
    if (!rows.isEmpty())
        left += headingRow(tr("Changed in the cluster meanwhile:"));
    left += rows;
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
        if (row.kind != RowKind::Added) {
            left += row;
            left.last().note.clear();
            if (!row.oldGutter.isEmpty())
                left.last().gutter = row.oldGutter;
        }
        if (row.kind != RowKind::Removed)
            right += row;
    }
    level();
}

} // namespace etcdscope
