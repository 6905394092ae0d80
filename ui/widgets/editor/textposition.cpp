// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/textposition.h"

#include "core/values/content/secrets/textmasks.h"
#include "ui/widgets/editor/softbreaks.h"

#include <QTextBlock>
#include <QTextDocument>

#include <algorithm>

namespace etcdscope {

namespace {

/// How many characters of the real text the one at `at` stands for.
int columnsAt(const TextMasks &masks, QStringView text, qsizetype at)
{
    const TextMasks::Mask *const mask = masks.maskAt(text, at);
    if (!mask)
        return text[at].isLowSurrogate() ? 0 : 1;
    return std::max(1, int(std::ranges::count_if(mask->bytes, [](uchar c) { return (c & 0xc0) != 0x80; })));
}

} // namespace

TextPosition textPositionAt(const QTextDocument &document, const SoftBreaks &breaks, const TextMasks *masks,
                            int position)
{
    const int line = breaks.lineOf(document.findBlock(position));
    int column = 1;
    for (QTextBlock block = breaks.blockOfLine(line); block.isValid() && block.position() < position;
         block = block.next()) {
        const QString text = block.text().left(position - block.position());
        column += int(std::count_if(text.begin(), text.end(), [](QChar c) { return !c.isLowSurrogate(); }));
        for (qsizetype at = masks ? masks->indexOfMask(text) : -1; at >= 0;
             at = masks->indexOfMask(text, at + 1))
            column += columnsAt(*masks, text, at) - 1;
    }
    return {line + 1, column};
}

QTextCursor textCursorAt(const SoftBreaks &breaks, const TextMasks &masks, qsizetype line, qsizetype column)
{
    QTextBlock block = breaks.blockOfLine(int(line - 1));
    if (!block.isValid())
        return {};
    QString text = block.text();
    qsizetype units = 0;
    for (qsizetype i = 1; i < column;) {
        if (units == text.size() && SoftBreaks::isContinuation(block.next())) {
            block = block.next();
            text = block.text();
            units = 0;
        }
        if (units == text.size())
            break;
        i += columnsAt(masks, text, units);
        if (i > column)
            break;
        units += text[units].isHighSurrogate() && units + 1 < text.size() ? 2 : 1;
    }
    QTextCursor cursor(block);
    cursor.setPosition(block.position() + int(units));
    return cursor;
}

} // namespace etcdscope
