// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/selectedlines.h"

#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/folding.h"
#include "ui/widgets/editor/lineendings.h"
#include "ui/widgets/editor/softbreaks.h"

#include <QTextBlock>

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdscope {

QString leadingWhitespace(const QString &line)
{
    const auto end = std::find_if(line.begin(), line.end(), [](QChar c) { return c != u' ' && c != u'\t'; });
    return line.first(end - line.begin());
}

SelectedLines::SelectedLines(CodeEditor &editor, const SoftBreaks &breaks, const LineEndings &endings,
                             Folding &folding)
    : m_editor(editor)
    , m_breaks(breaks)
    , m_endings(endings)
    , m_folding(folding)
{
    const QTextCursor cursor = editor.textCursor();
    m_first = m_breaks.lineOf(editor.document()->findBlock(cursor.selectionStart()));
    int last = m_breaks.lineOf(editor.document()->findBlock(cursor.selectionEnd()));
    if (last > m_first && cursor.selectionEnd() == startOf(last))
        --last;
    m_last = lastLineOfFold(last);
    unfold(m_first, m_last);
    if (m_last != last) // select the unfolded lines too, so that the next command acts on the same lines
        editor.setTextCursor(rangeOf(m_first, m_last));
}

/// Returns the position where `line` begins. A byte order mark is skipped, so that it stays at the start.
int SelectedLines::startOf(int line) const
{
    if (line == 0)
        return m_editor.document()->characterAt(0) == QChar::ByteOrderMark ? 1 : 0;
    return m_breaks.blockOfLine(line).position();
}

int SelectedLines::endOf(int line) const
{
    const bool isLast = line + 1 == m_editor.lineCount();
    return (isLast ? m_editor.document()->characterCount() : startOf(line + 1)) - 1;
}

int SelectedLines::positionOf(int line, qsizetype column) const
{
    const std::vector<int> &starts = m_breaks.starts();
    const int start = startOf(line);
    int position = start + int(column);
    for (auto next = std::ranges::upper_bound(starts, start); next != starts.end() && *next <= position;
         ++next)
        ++position;
    return position;
}

int SelectedLines::lastLineOfFold(int line) const
{
    QTextBlock block = m_editor.document()->findBlock(endOf(line));
    while (Folding::isFolded(block))
        block = block.next();
    const bool isAfterFinalNewline = !block.isVisible() && block.length() == 1 && !block.next().isValid();
    return std::max(line, m_breaks.lineOf(isAfterFinalNewline ? block.previous() : block));
}

QTextCursor SelectedLines::rangeOf(int first, int last) const
{
    QTextCursor range(m_editor.document());
    range.setPosition(startOf(first));
    range.setPosition(endOf(last), QTextCursor::KeepAnchor);
    return range;
}

QStringList SelectedLines::textOf(int first, int last) const
{
    const QString raw = rangeOf(first, last).selectedText();
    return SoftBreaks::joined(raw, m_breaks.starts(), startOf(first)).split(u'\n');
}

std::vector<LineEnding> SelectedLines::endingsOf(int first, int last) const
{
    std::vector<LineEnding> endings = m_endings.between(startOf(first), endOf(last));
    endings.resize(last - first + 1, m_endings.ofLineAt(endOf(last)));
    return endings;
}

void SelectedLines::unfold(int first, int last)
{
    const int end = endOf(last);
    for (QTextBlock block = m_breaks.blockOfLine(first); block.isValid() && block.position() <= end;
         block = block.next())
        m_folding.unfold(block);
}

/// `changes` must be sorted by position.
void SelectedLines::apply(const QList<Change> &changes)
{
    // Compute all positions before editing, because line positions are stale inside an edit block.
    std::vector<TextStretch> ranges;
    ranges.reserve(changes.size());
    for (const Change &change : changes)
        ranges.push_back({positionOf(change.line, change.column),
                          positionOf(change.line, change.column + change.removed)});
    QTextCursor cursor = m_editor.textCursor();
    const int start = startOf(m_first);
    const bool selectsLineStart = cursor.hasSelection() && cursor.selectionStart() == start;
    cursor.beginEditBlock();
    for (qsizetype i = changes.size() - 1; i >= 0; --i) {
        cursor.setPosition(ranges[i].from);
        cursor.setPosition(ranges[i].to, QTextCursor::KeepAnchor);
        cursor.insertText(changes[i].inserted, QTextCharFormat());
    }
    cursor.endEditBlock();
    if (!selectsLineStart)
        return;
    const QTextCursor moved = m_editor.textCursor();
    const bool isForward = moved.anchor() <= moved.position();
    cursor.setPosition(isForward ? start : moved.anchor());
    cursor.setPosition(isForward ? moved.position() : start, QTextCursor::KeepAnchor);
    m_editor.setTextCursor(cursor);
}

void SelectedLines::indent()
{
    const QStringList lines = textOf(m_first, m_last);
    const QString unit = m_editor.indentation().unit();
    QList<Change> changes;
    for (int i = 0; i < lines.size(); ++i) {
        if (!lines[i].isEmpty() || lines.size() == 1)
            changes.append({.line = m_first + i, .inserted = unit});
    }
    apply(changes);
}

void SelectedLines::outdent()
{
    const QStringList lines = textOf(m_first, m_last);
    QList<Change> changes;
    for (int i = 0; i < lines.size(); ++i) {
        const QString level = leadingWhitespace(lines[i]).left(m_editor.indentation().width);
        if (!level.isEmpty())
            changes.append({.line = m_first + i,
                            .removed = level.contains(u'\t') ? level.indexOf(u'\t') + 1 : level.size()});
    }
    apply(changes);
}

QString SelectedLines::toggleComment()
{
    switch (m_editor.syntax()) {
    case TextSyntax::Json:
    case TextSyntax::Notation:
    case TextSyntax::Facts:
        return tr("This format has no comments.");
    case TextSyntax::Xml:
        return toggleXmlComment();
    case TextSyntax::Ini:
        toggleLineComment({QStringLiteral(";"), QStringLiteral("#")});
        break;
    case TextSyntax::Properties:
        toggleLineComment({QStringLiteral("#"), QStringLiteral("!")});
        break;
    case TextSyntax::Plain: // also remove ";": an INI file with only comments is detected as plain text
        toggleLineComment({QStringLiteral("#"), QStringLiteral("; "), QStringLiteral("// ")});
        break;
    case TextSyntax::Yaml:
    case TextSyntax::Toml:
    case TextSyntax::Env:
        toggleLineComment({QStringLiteral("#")});
        break;
    }
    return {};
}

/// Uncomments the lines if all have one of `markers`. Otherwise adds the first marker to each, aligned.
void SelectedLines::toggleLineComment(const QStringList &markers)
{
    const QStringList lines = textOf(m_first, m_last);
    QList<Change> removals;
    QList<Change> insertions;
    qsizetype column = std::numeric_limits<qsizetype>::max();
    for (int i = 0; i < lines.size(); ++i) {
        const qsizetype depth = leadingWhitespace(lines[i]).size();
        const QString content = lines[i].sliced(depth);
        if (content.isEmpty() && lines.size() > 1)
            continue;
        column = std::min(column, depth);
        insertions.append({.line = m_first + i, .inserted = markers.first() + u' '});
        for (const QString &marker : markers) {
            const QString padded = marker.trimmed() + u' ';
            if (content.startsWith(marker))
                removals.append(
                    {m_first + i, depth, content.startsWith(padded) ? padded.size() : marker.size()});
        }
    }
    for (Change &insertion : insertions)
        insertion.column = column;
    apply(removals.size() == insertions.size() ? removals : insertions);
}

QString SelectedLines::toggleXmlComment()
{
    QStringList lines = textOf(m_first, m_last);
    int first = m_first;
    for (; lines.size() > 1 && lines.first().trimmed().isEmpty(); ++first)
        lines.removeFirst();
    while (lines.size() > 1 && lines.last().trimmed().isEmpty())
        lines.removeLast();
    const int last = first + int(lines.size()) - 1;
    const QString text = lines.join(u'\n').trimmed();
    const QString open = QStringLiteral("<!--");
    const QString close = QStringLiteral("-->");
    if (!text.contains(u"--")) {
        apply({{first, leadingWhitespace(lines.first()).size(), 0, open + u' '},
               {last, lines.last().size(), 0, u' ' + close}});
        return {};
    }
    if (!text.startsWith(open) || text.indexOf(close, open.size()) != text.size() - close.size())
        return tr("An XML comment cannot contain “--” or another comment.");
    const QString inner = text.sliced(open.size()).chopped(close.size());
    const int spaceAfter = inner.startsWith(u' ') ? 1 : 0;
    const int spaceBefore = inner.size() > 1 && inner.endsWith(u' ') ? 1 : 0;
    apply({{first, lines.first().indexOf(open), open.size() + spaceAfter},
           {last, lines.last().lastIndexOf(close) - spaceBefore, close.size() + spaceBefore}});
    return {};
}

/// Replaces `range` by `lines`, and moves the selection down by `shift` lines.
void SelectedLines::replace(QTextCursor range, const QStringList &lines, std::vector<LineEnding> endings,
                            int shift)
{
    const TextPosition anchor = m_editor.positionAt(m_editor.textCursor().anchor());
    const TextPosition position = m_editor.positionAt(m_editor.textCursor().position());
    const TextForm form{.text = lines.join(u'\n'), .isMixed = true, .endings = std::move(endings)};
    QTextCursor undoPosition = m_editor.textCursor();
    undoPosition.beginEditBlock();
    range.removeSelectedText();
    m_endings.insertLines(range, form);
    undoPosition.endEditBlock();
    const auto shifted = [this, shift](const TextPosition &from) {
        const QTextCursor to =
            textCursorAt(m_breaks, m_editor.masks().table(), from.line + shift, from.column);
        return to.isNull() ? m_editor.document()->characterCount() - 1 : to.position();
    };
    range.setPosition(shifted(anchor));
    range.setPosition(shifted(position), QTextCursor::KeepAnchor);
    m_editor.setTextCursor(range);
}

void SelectedLines::move(bool up)
{
    // The empty line after a final newline stays where it is, so that the value keeps that newline.
    const int end = m_editor.lineCount() - 1;
    const int lastMovable = startOf(end) == endOf(end) ? end - 1 : end;
    if (up ? m_first == 0 || m_last > lastMovable : m_last >= lastMovable)
        return;
    int first = up ? m_first - 1 : m_first;
    while (first > 0 && !m_breaks.blockOfLine(first).isVisible())
        --first;
    const int last = up ? m_last : lastLineOfFold(m_last + 1);
    unfold(first, last);
    QStringList lines = textOf(first, last);
    std::vector<LineEnding> endings = endingsOf(first, last);
    const LineEnding lastEnding = endings.back();
    const int upperLines = (up ? m_first : m_last + 1) - first;
    std::rotate(lines.begin(), lines.begin() + upperLines, lines.end());
    std::rotate(endings.begin(), endings.begin() + upperLines, endings.end());
    QTextCursor range = rangeOf(first, last);
    if (last < end && endings.back() != lastEnding) {
        range.setPosition(startOf(last + 1), QTextCursor::KeepAnchor);
        lines.append(QString());
    }
    replace(range, lines, std::move(endings), up ? first - m_first : last - m_last);
}

void SelectedLines::duplicate()
{
    // The copy goes at the end of the last line, so it begins with a line break, of that line's kind.
    std::vector<LineEnding> endings = endingsOf(m_first, m_last);
    std::rotate(endings.begin(), endings.end() - 1, endings.end());
    QTextCursor end = rangeOf(m_first, m_last);
    end.clearSelection();
    replace(end, QStringList(QString()) + textOf(m_first, m_last), std::move(endings), m_last - m_first + 1);
}

} // namespace etcdscope
