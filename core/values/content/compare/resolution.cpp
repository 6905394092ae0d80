// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/resolution.h"

#include "core/values/content/compare/difference.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// Maps `offset`, a line start in `edit.left`, to `edit.right`. Inside a changed block, it returns the
/// block's end if `isLate`, else its start. `skipsInserted` moves past lines inserted exactly at `offset`.
qsizetype offsetAfterEdit(const Difference &edit, qsizetype offset, bool isLate, bool skipsInserted)
{
    const qsizetype line =
        std::ranges::lower_bound(edit.leftLines, offset, {}, &LineSpan::offset) - edit.leftLines.begin();
    const auto block = std::ranges::partition_point(edit.blocks, [&](const DifferenceBlock &one) {
        return one.left.end() <= line && (skipsInserted || one.left.first < line);
    });
    if (block == edit.blocks.end())
        return edit.right.size();
    qsizetype moved = isLate ? block->right.end() : block->right.first;
    if (block->left.first == line || block->left.count == block->right.count)
        moved = block->right.first + line - block->left.first;
    return moved < edit.rightLines.size() ? edit.rightLines[moved].offset : edit.right.size();
}

} // namespace

Resolution::Resolution(const Merge &merge)
    : m_merge(merge)
{
    for (const MergeChunk &chunk : merge.chunks) {
        if (chunk.kind == MergeKind::Conflict) {
            const qsizetype from = m_text.size();
            m_text += merge.base.range(chunk.base);
            m_conflicts += Conflict{chunk, from, m_text.size()};
        } else {
            m_text += chunk.kind == MergeKind::Theirs ? merge.theirs.range(chunk.theirs)
                                                      : merge.mine.range(chunk.mine);
        }
    }
}

int Resolution::openCount() const
{
    return int(std::ranges::count(m_conflicts, true, &Conflict::isOpen));
}

QByteArray Resolution::linesOf(const Conflict &conflict) const
{
    return m_text.sliced(conflict.from, conflict.to - conflict.from);
}

QByteArray Resolution::draftText() const
{
    QByteArray text;
    qsizetype copied = 0;
    for (const Conflict &conflict : m_conflicts) {
        if (!conflict.isOpen)
            continue;
        text += m_text.sliced(copied, conflict.from - copied);
        text += m_merge.mine.range(conflict.chunk.mine);
        copied = conflict.to;
    }
    return text + m_text.sliced(copied);
}

void Resolution::accept(qsizetype index, Choice choice)
{
    Conflict &conflict = m_conflicts[index];
    conflict.isOpen = false;
    if (choice == Choice::AsIs)
        return;
    QByteArray lines;
    if (choice != Choice::Theirs)
        lines += m_merge.mine.range(conflict.chunk.mine);
    if (choice != Choice::Mine && conflict.chunk.theirs.count > 0) {
        if (!lines.isEmpty() && !lines.endsWith('\n'))
            lines += m_merge.mine.line(0).endsWith("\r\n") ? "\r\n" : "\n";
        lines += m_merge.theirs.range(conflict.chunk.theirs);
    }
    const qsizetype growth = lines.size() - (conflict.to - conflict.from);
    m_text.replace(conflict.from, conflict.to - conflict.from, lines);
    conflict.to += growth;
    for (qsizetype later = index + 1; later < m_conflicts.size(); ++later) {
        m_conflicts[later].from += growth;
        m_conflicts[later].to += growth;
    }
}

Resolution Resolution::afterEdit(const QByteArray &text) const
{
    // Replace NULs, because differenceOf() would treat the texts as binary.
    const Difference edit =
        differenceOf(QByteArray(m_text).replace('\0', ' '), QByteArray(text).replace('\0', ' '));
    Resolution next = *this;
    next.m_text = text;
    qsizetype previousEnd = 0;
    for (Conflict &conflict : next.m_conflicts) {
        const QByteArray before = linesOf(conflict);
        // Lines inserted at the edge of a conflict become part of it only if the conflict is empty.
        const bool isEmpty = before.isEmpty();
        conflict.from = std::max(previousEnd, offsetAfterEdit(edit, conflict.from, false, !isEmpty));
        conflict.to = std::max(conflict.from, offsetAfterEdit(edit, conflict.to, !isEmpty, isEmpty));
        // Search the new lines for the conflict's old ones, ignoring whitespace: indenting resolves nothing.
        const QList<LineSpan> lines = splitLines(next.linesOf(conflict));
        const qsizetype count = splitLines(before).size();
        const QByteArray words = before.simplified();
        bool isUnchanged = isEmpty && next.linesOf(conflict).trimmed().isEmpty();
        constexpr qsizetype maxComparedLines = 200'000;
        for (qsizetype i = 0;
             !isEmpty && !isUnchanged && i + count <= lines.size() && i * count < maxComparedLines; ++i) {
            const LineSpan &last = lines[i + count - 1];
            const Conflict part{conflict.chunk, conflict.from + lines[i].offset,
                                conflict.from + last.offset + last.length, conflict.isOpen};
            isUnchanged = next.linesOf(part).simplified() == words;
            if (isUnchanged)
                conflict = part;
        }
        conflict.isOpen = conflict.isOpen && isUnchanged;
        previousEnd = conflict.to;
    }
    return next;
}

} // namespace etcdscope
