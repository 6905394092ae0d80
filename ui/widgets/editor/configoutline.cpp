// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/configoutline.h"

#include "ui/widgets/editor/softbreaks.h"

#include <QPlainTextEdit>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int outlineSlice = 128 * 1024; // characters scanned before returning to the event loop

QString sectionName(const QTextBlock &block)
{
    return block.text().section(u']', 0, 0).remove(u'[').trimmed();
}

} // namespace

ConfigOutline::ConfigOutline(QPlainTextEdit &editor)
    : m_editor(editor)
{
    m_catchUp.setSingleShot(true);
    connect(&m_catchUp, &QTimer::timeout, this, [this] {
        scanTowards(std::min(m_wanted, m_editor.blockCount() - 1));
        if (!m_catchUp.isActive()) {
            m_editor.update(); // repaints the gutter
            m_editor.viewport()->update();
        }
    });
    connect(editor.document(), &QTextDocument::contentsChange, this, [this](int position) {
        if (!isActive())
            return;
        QTextBlock edited = m_editor.document()->findBlock(position);
        while (edited.isValid() && SoftBreaks::isContinuation(edited))
            edited = edited.previous();
        const size_t valid = size_t(std::max(0, edited.blockNumber())) + 1;
        if (valid < m_states.size()) {
            m_states.resize(valid);
            m_editor.viewport()->update(); // an edited quote can change the colours of the lines below
        }
    });
}

void ConfigOutline::setSyntax(TextSyntax syntax)
{
    m_syntax = syntax;
    m_states.resize(1);
    m_catchUp.stop();
}

/// Scans a whole line at its first block, even if it is split into several. Skips a line over outlineSlice.
ConfigLine ConfigOutline::scan(const QTextBlock &block, ConfigState before) const
{
    if (SoftBreaks::isContinuation(block))
        return {.after = before};
    QString text = block.text();
    for (QTextBlock part = block.next(); SoftBreaks::isContinuation(part); part = part.next()) {
        text += part.text();
        if (text.size() > outlineSlice)
            return {.after = before};
    }
    return scanConfigLine(text, m_syntax, before);
}

void ConfigOutline::scanTowards(int blockNumber)
{
    QTextBlock block = m_editor.document()->findBlockByNumber(int(m_states.size()) - 1);
    for (int scanned = 0; int(m_states.size()) <= blockNumber; block = block.next()) {
        if (scanned > outlineSlice) {
            m_wanted = blockNumber;
            return m_catchUp.start(0);
        }
        m_states.push_back(scan(block, m_states.back()).after);
        scanned += block.length();
    }
}

ConfigState ConfigOutline::stateBefore(const QTextBlock &block)
{
    if (!isActive() || !block.isValid())
        return {};
    const auto number = size_t(block.blockNumber());
    if (number >= m_states.size() && !m_catchUp.isActive())
        scanTowards(int(number));
    return number < m_states.size() ? m_states[number] : ConfigState();
}

QTextBlock ConfigOutline::foldEnd(const QTextBlock &head, Reach reach)
{
    using Kind = ConfigLine::Kind;
    if (SoftBreaks::isContinuation(head.next()))
        return head;
    const ConfigState outer = stateBefore(head);
    const ConfigLine first = scan(head, outer);
    // A comment after a blank line is a heading: folding it hides the paragraph below it.
    const bool isHeading = first.kind == Kind::Comment && head.previous().text().trimmed().isEmpty();
    QTextBlock last = head;
    ConfigState state = first.after;
    for (QTextBlock block = head.next(); block.isValid(); block = block.next()) {
        const ConfigLine line = scan(block, state);
        bool isInside = false;
        if (SoftBreaks::isContinuation(block))
            isInside = true;
        else if (first.kind == Kind::Section)
            isInside = line.kind != Kind::Section ||
                       sectionName(block).startsWith(QString(sectionName(head) + u'.'));
        else if (isHeading)
            isInside = line.kind != Kind::Blank && line.kind != Kind::Section;
        else if (state.nesting() > outer.nesting()) // a closing tag or bracket stays visible, as in JSON
            isInside = line.after.nesting() > outer.nesting() || state.open != ConfigState::Open::Nothing;
        if (!isInside)
            break;
        state = line.after;
        // Leave out comments at the end of a section, because they usually describe the next section.
        if (line.kind == Kind::Blank || (line.kind == Kind::Comment && !isHeading))
            continue;
        last = block;
        if (reach == Reach::FirstLine)
            break;
    }
    return last;
}

} // namespace etcdscope
