// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/diffrows.h"

#include "core/values/content/viewers/hexdump.h"
#include "ui/text/format.h"
#include "ui/text/formatname.h"
#include "ui/widgets/editor/linerow.h"

#include <QCoreApplication>

#include <algorithm>
#include <vector>

namespace etcdscope {

namespace {

struct DiffRows
{
    Q_DECLARE_TR_FUNCTIONS(DiffRows)
};

/// The part in which two lines differ, or nothing when they have too little in common for it to say anything.
CommonEnds commonOf(QByteArrayView left, QByteArrayView right)
{
    const CommonEnds common = commonWordsOf(left, right);
    const bool little = 3 * (common.start + common.tail) < std::min(left.size(), right.size());
    return little ? CommonEnds{} : common;
}

/// Makes the rows of a difference of two texts.
class LineRows
{
public:
    LineRows(const Difference &difference, qsizetype context, qsizetype maxRows, const ShownLines *shown)
        : m_difference(difference)
        , m_shown(shown)
        , m_maxRows(maxRows)
        , m_minFolded(context > 0 ? 2 : 1)
        , m_isKept(size_t(difference.rightLines.size()))
    {
        constexpr qsizetype noteContext = 2;
        for (const DifferenceBlock &block : difference.blocks) {
            if (!block.equal)
                keep(block.right.first - context, block.right.end() + context);
        }
        for (const qsizetype line : shown ? shown->notes.keys() : QList<qsizetype>())
            keep(line - noteContext, line + 1 + noteContext);
    }

    [[nodiscard]] QList<TextRow> make()
    {
        for (const DifferenceBlock &block : m_difference.blocks)
            block.equal ? addEqual(block) : addChanged(block);
        return m_rows;
    }

private:
    void keep(qsizetype from, qsizetype to)
    {
        for (qsizetype i = std::max<qsizetype>(from, 0); i < std::min(to, qsizetype(m_isKept.size())); ++i)
            m_isKept[size_t(i)] = true;
    }

    void add(TextRow row, const DifferenceLine &line)
    {
        row.gutter = QString::number((line.right >= 0 ? line.right : line.left) + 1);
        row.oldGutter = line.left >= 0 ? QString::number(line.left + 1) : QString();
        row.note = m_shown && line.right >= 0 ? m_shown->notes.value(line.right) : QString();
        m_rows += row;
    }

    void addEqual(const DifferenceBlock &block)
    {
        constexpr qsizetype maxUnfolded = 100; // at a time
        for (qsizetype at = block.right.first; at < block.right.end() && m_rows.size() <= m_maxRows;) {
            qsizetype end = at;
            while (end < block.right.end() && !m_isKept[size_t(end)])
                ++end;
            if (end - at >= m_minFolded && !(m_shown && m_shown->unfolded.contains(at))) {
                m_rows += headingRow(DiffRows::tr("%Ln unchanged line(s)", nullptr, int(end - at)));
                m_rows.last().foldedLine = m_shown ? at : -1;
                at = end;
                continue;
            }
            for (end = std::clamp(end, at + 1, at + maxUnfolded); at < end; ++at) {
                const DifferenceLine line{DifferenceKind::Equal, block.left.first + at - block.right.first,
                                          at};
                add(lineRow(lineBytes(m_difference, line), u' ', RowKind::Plain), line);
            }
        }
    }

    void addChanged(const DifferenceBlock &block)
    {
        // Where as many lines came as went, they are taken for pairs.
        const bool pairs = block.left.count == block.right.count;
        const bool saysEnding = m_difference.left.endsWith('\n') != m_difference.right.endsWith('\n');
        for (qsizetype i = 0; i < block.left.count + block.right.count && m_rows.size() <= m_maxRows; ++i) {
            const bool isRemoved = i < block.left.count;
            const qsizetype place = isRemoved ? i : i - block.left.count;
            const DifferenceLine removed{DifferenceKind::Removed, block.left.first + place, -1};
            const DifferenceLine added{DifferenceKind::Added, -1, block.right.first + place};
            const DifferenceLine &line = isRemoved ? removed : added;
            const QByteArrayView bytes = lineBytes(m_difference, line);
            const CommonEnds common =
                pairs ? commonOf(lineBytes(m_difference, removed), lineBytes(m_difference, added))
                      : CommonEnds();
            const qsizetype same = common.start + common.tail;
            add(lineRow(bytes, isRemoved ? u'-' : u'+', isRemoved ? RowKind::Removed : RowKind::Added,
                        common.start, same > 0 ? bytes.size() - same : 0),
                line);
            if (saysEnding && !bytes.endsWith('\n'))
                m_rows += headingRow(DiffRows::tr("no newline at end"));
        }
    }

    const Difference &m_difference;
    const ShownLines *m_shown;
    const qsizetype m_maxRows;
    const qsizetype m_minFolded;
    std::vector<bool> m_isKept; // by the lines of the right side
    QList<TextRow> m_rows;
};

constexpr qsizetype dumpWidth = 16;
constexpr qsizetype mostDumpRows = 256;

void addDump(QList<TextRow> &rows, const QByteArray &bytes, LineRange range, QChar sign, RowKind kind)
{
    const int digits = hexOffsetDigits(bytes.size());
    qsizetype at = range.first;
    for (qsizetype row = 0; at < range.end(); ++row) {
        if (row == mostDumpRows) {
            rows.append(headingRow(DiffRows::tr("%1 more not shown").arg(formatSize(range.end() - at))));
            return;
        }
        const qsizetype count = std::min(dumpWidth, range.end() - at);
        TextRow text;
        text.kind = kind;
        text.text =
            QString(sign) + u' ' + hexDumpRow(QByteArrayView(bytes).sliced(at, count), at, dumpWidth, digits);
        rows.append(text);
        at += count;
    }
}

QList<TextRow> binaryRows(const Difference &difference)
{
    QList<TextRow> rows;
    for (const DifferenceBlock &block : difference.blocks) {
        if (!block.equal) {
            addDump(rows, difference.left, block.left, u'-', RowKind::Removed);
            addDump(rows, difference.right, block.right, u'+', RowKind::Added);
            continue;
        }
        const bool before = block.left.first == 0;
        const qsizetype shown = std::min(dumpWidth, block.left.count);
        const LineRange part =
            before ? LineRange{block.left.end() - shown, shown} : LineRange{block.left.first, shown};
        const TextRow same = headingRow(DiffRows::tr("%1 unchanged").arg(formatExactSize(block.left.count)));
        if (before)
            rows.append(same);
        addDump(rows, difference.left, part, u' ', RowKind::Plain);
        if (!before)
            rows.append(same);
    }
    return rows;
}

} // namespace

QList<TextRow> unifiedRows(const Difference &difference, qsizetype context, qsizetype mostRows,
                           const ShownLines *shown)
{
    if (difference.isEmpty() && (!shown || shown->notes.isEmpty()))
        return {};
    QList<TextRow> rows =
        difference.binary ? binaryRows(difference) : LineRows(difference, context, mostRows, shown).make();
    if (!difference.decodedAs.isEmpty())
        rows.prepend(headingRow(DiffRows::tr("formatted from %1").arg(formatName(difference.decodedAs))));
    qsizetype fitting = 0;
    for (qsizetype text = 0; fitting < std::min(rows.size(), mostRows) && text < mostShownText; ++fitting)
        text += rows[fitting].text.size();
    if (rows.size() > fitting) {
        rows.resize(fitting);
        rows.append(headingRow(
            DiffRows::tr("Only the first %1 lines of the diff are shown.").arg(formatNumber(fitting))));
    }
    return rows;
}

} // namespace etcdscope
