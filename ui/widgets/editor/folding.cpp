// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/folding.h"

#include "ui/widgets/editor/softbreaks.h"

#include <QAbstractTextDocumentLayout>
#include <QStringView>
#include <QTextCursor>
#include <QTextDocument>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int noIndent = std::numeric_limits<int>::max(); // an empty line belongs to any fold

/// In YAML, the elements of a list may stand right below their name. So a dash counts as half a space.
int indentOf(const QTextBlock &block)
{
    const QString text = block.text();
    const auto first = std::ranges::find_if_not(text, [](QChar c) { return c.isSpace(); });
    if (first == text.end() || SoftBreaks::isContinuation(block))
        return noIndent;
    return 2 * int(first - text.begin()) + QStringView(first, text.end()).startsWith(u"- ");
}

void showBlock(QTextBlock block, bool isVisible)
{
    block.setVisible(isVisible);
    block.setLineCount(isVisible);
}

} // namespace

Folding::Folding(QPlainTextEdit &editor)
    : QObject(&editor)
    , m_editor(editor)
    , m_outline(editor)
{
    connect(&editor, &QPlainTextEdit::cursorPositionChanged, this, [this] {
        if (const QTextBlock block = m_editor.textCursor().block(); !block.isVisible())
            unfold(block);
    });
    connect(
        editor.document(), &QTextDocument::undoCommandAdded, this,
        [this] { unfold(m_editor.textCursor().block()); }, Qt::QueuedConnection);
    connect(&editor, &QPlainTextEdit::selectionChanged, this, [this] {
        if (!isAutomaticClosed())
            return;
        const int hidden = m_automatic.block().next().position();
        if (m_editor.textCursor().selectionStart() < hidden && m_editor.textCursor().selectionEnd() >= hidden)
            unfold(m_automatic.block());
    });
}

int Folding::hiddenLines(const QTextBlock &head)
{
    int lines = 0;
    for (QTextBlock block = head.next(); block.isValid() && !block.isVisible(); block = block.next()) {
        const bool isEnd = block.length() == 1 && !block.next().isValid();
        if (!isEnd && !SoftBreaks::isContinuation(block))
            ++lines;
    }
    return lines;
}

void Folding::setAutomatic(const QTextBlock &head, bool isClosed)
{
    m_automatic = QTextCursor(head);
    if (isClosed != isFolded(head))
        toggle(head);
}

bool Folding::canFold(const QTextBlock &head)
{
    if (m_outline.isActive())
        return m_outline.foldEnd(head, ConfigOutline::Reach::FirstLine) != head;
    return indentOf(head.next()) != noIndent && indentOf(head.next()) > indentOf(head);
}

QTextBlock Folding::foldEnd(const QTextBlock &head)
{
    if (m_outline.isActive())
        return m_outline.foldEnd(head, ConfigOutline::Reach::Whole);
    QTextBlock last = head;
    for (const int indent = indentOf(head); last.next().isValid() && indentOf(last.next()) > indent;)
        last = last.next();
    return last;
}

void Folding::toggle(const QTextBlock &head)
{
    if (isFolded(head) || !canFold(head))
        return unfold(head);
    const QTextBlock end = foldEnd(head).next();
    for (QTextBlock block = head.next(); block.isValid() && block != end; block = block.next())
        showBlock(block, false);
    if (!m_editor.textCursor().block().isVisible())
        m_editor.setTextCursor(QTextCursor(head));
    relayout();
}

void Folding::foldAround(QTextBlock block)
{
    if (m_outline.isActive()) {
        const QTextBlock inner = block;
        while (block.isValid() &&
               (!block.isVisible() || isFolded(block) || !canFold(block) || foldEnd(block) < inner))
            block = block.previous();
    } else if (isFolded(block) || !canFold(block)) {
        for (const int indent = indentOf(block); block.isValid() && indentOf(block) >= indent;)
            block = block.previous();
    }
    if (block.isValid())
        toggle(block);
}

void Folding::unfold(QTextBlock block)
{
    if (block.isVisible() && !isFolded(block))
        return;
    for (QTextBlock below = block.next(); below.isValid() && !below.isVisible(); below = below.next())
        showBlock(below, true);
    for (; block.isValid() && !block.isVisible(); block = block.previous())
        showBlock(block, true);
    relayout();
}

void Folding::relayout()
{
    QAbstractTextDocumentLayout *const layout = m_editor.document()->documentLayout();
    emit layout->documentSizeChanged(layout->documentSize());
    emit layout->update();
}

} // namespace etcdscope
