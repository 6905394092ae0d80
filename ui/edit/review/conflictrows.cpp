// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/conflictrows.h"

#include "ui/widgets/editor/diffrows.h"
#include "ui/widgets/editor/linerow.h"

#include <QCoreApplication>

#include <algorithm>

namespace etcdscope {

QList<TextRow> conflictRows(const Merge &merge, const MergeChunk &chunk, bool isMine)
{
    constexpr qsizetype context = 50;
    constexpr qsizetype maxRows = 2'000;
    const MergeText &text = isMine ? merge.mine : merge.theirs;
    const LineRange own = isMine ? chunk.mine : chunk.theirs;
    if (merge.binary)
        return unifiedRows(differenceOf(merge.base.bytes, text.bytes, {.bytes = 256 * 1024}), 3, maxRows);

    QList<TextRow> rows;
    const auto add = [&rows](TextRow row, qsizetype line) {
        row.gutter = QString::number(line + 1);
        rows += row;
    };
    const auto addContext = [&](qsizetype from, qsizetype to) {
        for (qsizetype i = std::max<qsizetype>(from, 0); i < std::min(to, text.lines.size()); ++i)
            add(lineRow(text.line(i), u' ', RowKind::Plain), i);
    };
    addContext(own.first - context, own.first);
    for (qsizetype i = 0; own.count == 0 && i < std::min(chunk.base.count, maxRows); ++i)
        rows += lineRow(merge.base.line(chunk.base.first + i), u'-', RowKind::Removed);
    if (own.count == 0 && chunk.base.count == 0)
        rows += TextRow{{}, {}, RowKind::Filler};
    for (qsizetype i = 0; i < std::min(own.count, maxRows); ++i) {
        const QByteArrayView line = text.line(own.first + i);
        const CommonEnds common =
            commonWordsOf(line, own.count == chunk.base.count ? merge.base.line(chunk.base.first + i) : line);
        const qsizetype changed = line.size() - common.start - common.tail;
        add(lineRow(line, u'+', RowKind::Added, changed > 0 ? common.start : 0, changed), own.first + i);
    }
    if ((own.count > 0 ? own.count : chunk.base.count) > maxRows)
        rows += headingRow(QCoreApplication::translate("ConflictRows", "More lines are not shown."));
    addContext(own.end(), own.end() + context);
    return rows;
}

} // namespace etcdscope
