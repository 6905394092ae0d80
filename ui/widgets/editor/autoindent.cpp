// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/autoindent.h"

#include "ui/widgets/editor/brackets.h"
#include "ui/widgets/editor/lineendings.h"
#include "ui/widgets/editor/selectedlines.h"
#include "ui/widgets/editor/softbreaks.h"

#include <QRegularExpression>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>

namespace etcdscope {

namespace {

/// Returns the leading whitespace of the line at `position`, cut off at that position.
QString indentBefore(const QTextDocument &document, const SoftBreaks &breaks, int position)
{
    const QTextBlock first = breaks.blockOfLine(breaks.lineOf(document.findBlock(position)));
    return leadingWhitespace(first.text().left(position - first.position()));
}

} // namespace

void insertIndentedLine(QTextCursor &cursor, const SoftBreaks &breaks, const LineEndings &endings,
                        const QString &unit, TextSyntax syntax)
{
    // Matches a YAML line that opens a block: "key:", "key: |" or "- key:". Group 1 is the list dashes.
    static const QRegularExpression yamlParent(QStringLiteral("^((?:- +)*+)[^#]*:(?: +[|>][-+]?)?$"));
    const QTextDocument &document = *cursor.document();
    const int start = cursor.selectionStart();
    const QTextBlock block = document.findBlock(start);
    const QString before = block.text().first(start - block.position()).trimmed();
    const qsizetype bracket = before.isEmpty() ? -1 : openingBrackets.indexOf(before.back());
    const QString outer = indentBefore(document, breaks, start);
    QString inner = outer;
    if (bracket >= 0)
        inner += unit;
    else if (const auto key = yamlParent.match(before); syntax == TextSyntax::Yaml && key.hasMatch())
        inner += QString(key.capturedLength(1), u' ') + unit;
    const LineEnding ending = endings.ofLineAt(start);
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    endings.insert(cursor, ending);
    cursor.insertText(inner);
    if (const int inside = cursor.position();
        bracket >= 0 && document.characterAt(inside) == closingBrackets[bracket]) {
        endings.insert(cursor, ending);
        cursor.insertText(outer);
        cursor.setPosition(inside);
    }
    cursor.endEditBlock();
}

bool insertClosingBracket(QTextCursor &cursor, const SoftBreaks &breaks, const QString &typed)
{
    const QTextDocument &document = *cursor.document();
    const qsizetype bracket = typed.size() == 1 ? closingBrackets.indexOf(typed.front()) : -1;
    if (bracket < 0 || cursor.hasSelection() || SoftBreaks::isContinuation(cursor.block()) ||
        leadingWhitespace(cursor.block().text()) != cursor.block().text())
        return false;
    const auto pair = bracketsAround(document.toRawText(), breaks.starts(), cursor.position());
    if (!pair || document.characterAt(pair->open) != openingBrackets[bracket])
        return false;
    cursor.movePosition(QTextCursor::StartOfBlock, QTextCursor::KeepAnchor);
    cursor.insertText(indentBefore(document, breaks, pair->open) + typed, QTextCharFormat());
    return true;
}

} // namespace etcdscope
