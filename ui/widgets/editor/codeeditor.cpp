// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/codeeditor.h"

#include "core/base/utf8.h"
#include "core/values/content/charsetedit.h"
#include "core/values/content/secrets/maskedlines.h"
#include "core/values/content/textsearch.h"
#include "ui/text/format.h"
#include "ui/text/timetext.h"
#include "ui/widgets/editor/autoindent.h"
#include "ui/widgets/editor/brackets.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/editoroptions.h"
#include "ui/widgets/editor/folding.h"
#include "ui/widgets/editor/gutter.h"
#include "ui/widgets/editor/maskview.h"
#include "ui/widgets/editor/selectedlines.h"
#include "ui/widgets/editor/softbreaks.h"
#include "ui/widgets/editor/tabcapture.h"
#include "ui/widgets/lists/viewhint.h"
#include "ui/widgets/plaintext.h"

#include <QAbstractTextDocumentLayout>
#include <QHelpEvent>
#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QMouseEvent>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QTextBlock>
#include <QToolTip>
#include <QWheelEvent>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype mostWrappedLines = 20'000; // wrapping lays out all lines again when the width changes

struct Lines
{
    qsizetype count = 1;
    bool areLong = false;
};

/// Gives up counting above `most`: JSON that is laid out may have millions.
Lines linesOf(QByteArrayView bytes, qsizetype most)
{
    Lines lines;
    for (qsizetype start = 0;; ++lines.count) {
        const qsizetype newline = bytes.indexOf('\n', start);
        lines.areLong |= (newline < 0 ? bytes.size() : newline) - start > 2 * SoftBreaks::blockLength;
        if (newline < 0 || lines.count > most)
            return lines;
        start = newline + 1;
    }
}

} // namespace

CodeEditor::CodeEditor(QWidget *parent)
    : SpacedTextEdit(parent)
    , m_breaks(new SoftBreaks(*document(), this))
    , m_endings(*document(), *m_breaks)
    , m_loader(*this, m_endings)
    , m_folding(new Folding(*this))
    , m_gutter(new Gutter(this,
                          [this](QPainter &painter, const QRect &area) {
                              m_painter.paintGutter(painter, area, m_gutter->width(), m_syntax);
                          }))
    , m_masks(new EditorMasks(*this))
    , m_maskView(new MaskView(*this))
    , m_painter(*this, *m_breaks, m_endings, *m_folding, *m_maskView)
{
    setObjectName(QStringLiteral("codeEditor"));
    setAccessibleName(tr("Value"));
    setAccessibleDescription(tr("Ctrl+F searches."));
    setFont(EditorOptions::shared().font());
    setLineWrapMode(QPlainTextEdit::NoWrap);
    setTabChangesFocus(true);
    connect(&EditorOptions::shared(), &EditorOptions::changed, this, [this] {
        if (isVisible()) // the others lay out their text when they are shown
            applyOptions();
    });
    connect(&m_loader, &TextLoader::progressed, this, &CodeEditor::loading);
    connect(&m_loader, &TextLoader::finished, this, &CodeEditor::finishLoading);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &CodeEditor::updateGutter);
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, [this] {
        if (!isSettingText())
            m_whenLoaded = {}; // the user has gone elsewhere since
        updateSelections();
        viewport()->update();
        m_gutter->update();
    });
    connect(m_gutter, &Gutter::clicked, this, [this](int y) {
        if (m_syntax != TextSyntax::Plain && m_syntax != TextSyntax::Facts && !isLoading())
            m_folding->toggle(cursorForPosition({0, y}).block());
    });
    // Every change is an edit, also one that keeps the length: 8080 -> 8081. Colours are no changes.
    connect(document(), &QTextDocument::contentsChange, this, [this] { m_textChanged = true; });
    // Only now does the document know that it is modified, and bytes() what they are.
    connect(document(), &QTextDocument::contentsChanged, this, [this] {
        if (!std::exchange(m_textChanged, false) || isSettingText())
            return;
        setMarks({});
        emit edited();
    });
    updateLook();
    updateGutter();
}

CodeEditor::~CodeEditor() = default;

void CodeEditor::setBytes(const QByteArray &bytes)
{
    m_whenLoaded = {};
    m_bytes = bytes;
    if (m_editable)
        indentWithTab();
    m_masks->loadAndMaskText(bytes);
    if (m_masks->isLoading()) {
        updateReadOnly();
        emit loading();
    }
}

bool CodeEditor::isLoading() const
{
    return m_loader.isActive() || m_masks->isLoading();
}

void CodeEditor::clearForLoading()
{
    const QScopedValueRollback setting(m_settingText, true);
    m_loader.reset();
    m_truncated = false;
    markProblems({});
    setMarks({});
    setUndoRedoEnabled(false);
    clear();
}

/// `shown` is m_bytes with masks.
void CodeEditor::loadText(const QByteArray &shown)
{
    clearForLoading();
    m_settingText = true;
    const bool isLarge = shown.size() > largestValue;
    const Lines lines = linesOf(isLarge ? QByteArrayView(shown).first(shownBytes) : shown, mostLines);
    m_truncated = isLarge || lines.count > mostLines;
    m_hasLongLines = lines.areLong;
    m_canWrap = lines.count <= mostWrappedLines;
    m_indentation = detectIndentation(shown);
    const QByteArray text = m_truncated ? utf8Prefix(shown, shownBytes).toByteArray() : shown;
    updateWrapping();
    m_loader.loadFirstPiece(text);
    moveCursor(QTextCursor::Start);
    m_settingText = false;
    if (m_truncated)
        emit truncated(text.size(), m_bytes.size());
    m_loader.loadRest();
    if (m_loader.isActive())
        updateReadOnly();
}

void CodeEditor::updateWrapping()
{
    const bool wraps = m_hasLongLines || !m_breaks->starts().empty() || EditorOptions::shared().wrapsWords();
    // For each row, Qt measures the whole rest of a word that does not fit. That is slow in a long one.
    const bool keepsWords = !m_hasLongLines || EditorOptions::shared().wrapsWords();
    setWordWrapMode(keepsWords ? QTextOption::WrapAtWordBoundaryOrAnywhere : QTextOption::WrapAnywhere);
    // Until it is shown, an editor may be a few letters wide.
    const bool hasWidth = isVisible() || width() > 200 || !m_hasLongLines;
    setLineWrapMode(wraps && m_canWrap && hasWidth ? QPlainTextEdit::WidgetWidth : QPlainTextEdit::NoWrap);
}

void CodeEditor::applyOptions()
{
    const EditorOptions &options = EditorOptions::shared();
    if (font() != options.font()) {
        setFont(options.font());
        updateLook();
    }
    QTextOption text = document()->defaultTextOption();
    if (text.flags().testFlag(QTextOption::ShowTabsAndSpaces) != options.showsWhitespace()) {
        text.setFlags(text.flags() ^ QTextOption::ShowTabsAndSpaces);
        document()->setDefaultTextOption(text);
    }
    updateWrapping();
}

void CodeEditor::showEvent(QShowEvent *event)
{
    const LineWrapMode before = lineWrapMode();
    applyOptions();
    if (m_hasLongLines && lineWrapMode() != before)
        ensureCursorVisible();
    SpacedTextEdit::showEvent(event);
}

int CodeEditor::loadedPercent() const
{
    return m_masks->isLoading() ? 0 : m_loader.percent();
}

void CodeEditor::finishLoading()
{
    updateReadOnly();
    viewport()->update();
    if (const auto placeCursor = std::exchange(m_whenLoaded, {}))
        placeCursor();
    emit loaded();
}

QByteArray CodeEditor::bytes() const
{
    return isModified() ? snapshot().bytes() : m_bytes;
}

TextSnapshot CodeEditor::snapshot() const
{
    return {document()->toRawText(), m_breaks->starts(), lineEnding(),
            m_endings.between(0, document()->characterCount()), m_masks->table()};
}

bool CodeEditor::isModified() const
{
    return canEditValue() && document()->isModified();
}

void CodeEditor::setEditable(bool editable)
{
    m_editable = editable;
    updateReadOnly();
}

void CodeEditor::updateReadOnly()
{
    setReadOnly(!m_editable || !canEditValue() || m_masks->table().isWholeTextMasked());
    // The cursor shows where copying starts, also in a text that cannot be changed.
    if (isReadOnly())
        setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
}

void CodeEditor::setSyntax(TextSyntax syntax)
{
    if (syntax == m_syntax)
        return;
    m_folding->outline().setSyntax(syntax);
    const bool hadFacts = std::exchange(m_syntax, syntax) == TextSyntax::Facts;
    if (hadFacts || syntax == TextSyntax::Facts) {
        updateLook();
        updateGutter();
    }
    viewport()->update();
}

void CodeEditor::goTo(qsizetype line, qsizetype column)
{
    if (isLoading() && line >= m_breaks->lineCount()) {
        m_whenLoaded = [this, line, column] { goTo(line, column); };
        return;
    }
    if (const QTextCursor cursor = textCursorAt(*m_breaks, m_masks->table(), line, column);
        !cursor.isNull()) {
        setTextCursor(cursor);
        centerCursor();
    }
}

void CodeEditor::markProblems(const std::vector<ProblemMark> &marks)
{
    if (marks.empty() && !m_painter.hasProblems())
        return;
    std::vector<EditorPainter::Underline> problems;
    for (const ProblemMark &mark : marks) {
        QTextCursor place = textCursorAt(*m_breaks, m_masks->table(), mark.line, mark.column);
        if (place.isNull())
            continue;
        const int room = place.block().length() - 1 - place.positionInBlock();
        const int least = m_masks->maskAt(place.position()) ? TextMasks::maskLength : 1;
        const qsizetype length =
            m_masks->table().isEmpty()
                ? mark.length
                : textCursorAt(*m_breaks, m_masks->table(), mark.line, mark.column + mark.length).position() -
                      place.position();
        if (room == 0)
            place.movePosition(QTextCursor::PreviousCharacter, QTextCursor::KeepAnchor);
        else
            place.setPosition(place.position() + int(std::clamp<qsizetype>(length, least, room)),
                              QTextCursor::KeepAnchor);
        problems.emplace_back(place, mark.isError);
    }
    m_painter.setProblems(std::move(problems));
    updateSelections();
    m_gutter->update();
}

void CodeEditor::updateBytes(const QByteArray &bytes)
{
    const int position = textCursor().position();
    const int scroll = verticalScrollBar()->value();
    setBytes(bytes);
    if (!isLoading()) {
        QTextCursor cursor = textCursor();
        cursor.setPosition(std::min(position, document()->characterCount() - 1));
        if (document()->characterAt(cursor.position()).isLowSurrogate()) // typing there would split a mask
            cursor.setPosition(cursor.position() - 1);
        setTextCursor(cursor);
    }
    verticalScrollBar()->setValue(scroll);
}

void CodeEditor::select(const TextStretch &stretch)
{
    QTextCursor cursor(document());
    cursor.setPosition(stretch.from);
    const bool visible = viewport()->rect().contains(cursorRect(cursor));
    cursor.setPosition(stretch.to, QTextCursor::KeepAnchor);
    setTextCursor(cursor);
    if (!visible)
        centerCursor();
}

void CodeEditor::setMarks(std::vector<TextStretch> marks)
{
    m_painter.setMarks(std::move(marks));
}

void CodeEditor::setAutomaticFold(qsizetype line, bool isClosed)
{
    if (const QTextBlock head = m_breaks->blockOfLine(int(line - 1)); head.isValid())
        m_folding->setAutomatic(head, isClosed);
}

bool CodeEditor::isAutomaticFoldClosed() const
{
    return m_folding->isAutomaticClosed();
}

void CodeEditor::run(EditorCommand command)
{
    if (changesOptions(command))
        return EditorOptions::shared().run(command);
    if (editsText(command))
        return editLines(command);
    if (command == EditorCommand::GoToBracket)
        goToBracket();
    else if (command == EditorCommand::Fold && !isLoading())
        m_folding->foldAround(textCursor().block());
    else if (command == EditorCommand::Unfold)
        m_folding->unfold(textCursor().block());
}

void CodeEditor::editLines(EditorCommand command)
{
    if (isLoading() && isEditable() && !isTruncated())
        return emit editRefused();
    if (isReadOnly())
        return answerRefusedEdit(*this);
    SelectedLines lines(*this, *m_breaks, m_endings, *m_folding);
    QString refusal;
    if (lines.size() > largestPaste)
        refusal = tr("At most %1 of lines can be changed at once.").arg(formatSize(largestPaste));
    else if (command == EditorCommand::Indent)
        lines.indent();
    else if (command == EditorCommand::Outdent)
        lines.outdent();
    else if (command == EditorCommand::ToggleComment)
        refusal = lines.toggleComment();
    else if (command == EditorCommand::DuplicateLines)
        lines.duplicate();
    else if (command == EditorCommand::MoveLinesUp || command == EditorCommand::MoveLinesDown)
        lines.move(command == EditorCommand::MoveLinesUp);
    if (!refusal.isEmpty())
        emit commandRefused(refusal);
}

void CodeEditor::goToBracket()
{
    const int position = textCursor().position();
    const auto pair = bracketsAround(document()->toRawText(), m_breaks->starts(), position);
    if (!pair || pair->close < 0)
        return;
    const int target = position >= pair->close ? pair->open : pair->close;
    select({target, target});
}

void CodeEditor::rewrite(const QByteArray &bytes)
{
    const TextForm form = toTextForm(m_masks->hideSecrets(bytes));
    const TextPosition position = positionAt(textCursor().position());
    m_indentation = detectIndentation(bytes);
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next())
        m_folding->unfold(block);
    QTextCursor cursor = textCursor();
    cursor.beginEditBlock();
    cursor.select(QTextCursor::Document);
    cursor.removeSelectedText();
    m_endings.adopt(form);
    m_endings.insertLines(cursor, form);
    cursor.endEditBlock();
    updateWrapping();
    goTo(std::min(position.line, lineCount()), 1);
}

int CodeEditor::lineCount() const
{
    return m_breaks->lineCount();
}

TextPosition CodeEditor::positionAt(int position) const
{
    const TextMasks &masks = m_masks->table();
    return textPositionAt(*document(), *m_breaks, masks.isEmpty() ? nullptr : &masks, position);
}

TextPosition CodeEditor::shownPositionAt(int position) const
{
    return textPositionAt(*document(), *m_breaks, nullptr, position);
}

Indentation CodeEditor::indentation() const
{
    return {m_indentation.usesTabs && m_syntax != TextSyntax::Yaml, m_indentation.width};
}

void CodeEditor::indentWithTab()
{
    captureTab(*this, [this](bool backwards) { typeTab(backwards); });
}

void CodeEditor::typeTab(bool backwards)
{
    if (backwards || textCursor().hasSelection() || isReadOnly())
        return editLines(backwards ? EditorCommand::Outdent : EditorCommand::Indent);
    const QString unit = indentation().unit();
    const int column = positionAt(textCursor().position()).column - 1;
    textCursor().insertText(unit.sliced(column % unit.size()), QTextCharFormat());
    ensureCursorVisible();
}

void CodeEditor::breakLine()
{
    QTextCursor cursor = textCursor();
    insertIndentedLine(cursor, *m_breaks, m_endings, indentation().unit(), m_syntax);
    setTextCursor(cursor);
    ensureCursorVisible();
}

bool CodeEditor::typeClosingBracket(const QString &typed)
{
    QTextCursor cursor = textCursor();
    if (!insertClosingBracket(cursor, *m_breaks, typed))
        return false;
    setTextCursor(cursor);
    return true;
}

/// Whether the text still fits its size limit and character set after `replacements`. If not, emits why.
bool CodeEditor::admits(const std::vector<TextReplacement> &replacements)
{
    qsizetype size = document()->characterCount();
    QString checked;
    for (const TextReplacement &replacement : replacements) {
        size += replacement.text.size() - (replacement.to - replacement.from);
        if (m_charset != Charset::Utf8 && replacement.text != checked &&
            firstUnstorable(m_masks->table().restore(replacement.text.toUtf8()).text, m_charset)) {
            select({int(replacement.from), int(replacement.to)});
            return admits(replacement.text);
        }
        if (checked != replacement.text)
            m_masks->m_table.reserve(replacement.text.toUtf8());
        checked = replacement.text;
    }
    if (size > largestValue)
        emit pasteRefused(size, largestValue);
    return size <= largestValue;
}

bool CodeEditor::replace(const std::vector<TextReplacement> &replacements)
{
    if (replacements.empty() || isReadOnly() || !admits(replacements))
        return false;
    applyReplacements(replacements, false);
    return true;
}

/// Masks or reveals secrets in the document. This does not count as an edit: the value's bytes stay the same.
void CodeEditor::replaceMasks(const std::vector<TextReplacement> &replacements, bool joinsLastStep)
{
    if (replacements.empty())
        return;
    const QScopedValueRollback setting(m_settingText, true);
    setMarks({});
    applyReplacements(replacements, joinsLastStep);
    updateWrapping();
}

void CodeEditor::applyReplacements(const std::vector<TextReplacement> &replacements, bool joinsLastStep)
{
    // Look up the line endings before editing, because line numbers are stale inside an edit block.
    std::vector<LineEnding> endings(replacements.size(), lineEnding());
    for (size_t i = 0; i < replacements.size(); ++i) {
        if (replacements[i].text.contains(u'\n'))
            endings[i] = m_endings.ofLineAt(int(replacements[i].from));
    }
    const qsizetype tail = document()->characterCount() - replacements.back().to;
    const QTextCharFormat plain;
    QTextCursor cursor = textCursor(); // undo returns to this position
    joinsLastStep ? cursor.joinPreviousEditBlock() : cursor.beginEditBlock();
    for (size_t i = replacements.size(); i-- > 0;) {
        cursor.setPosition(int(replacements[i].from));
        const QTextBlockFormat format = cursor.blockFormat();
        cursor.setPosition(int(replacements[i].to), QTextCursor::KeepAnchor);
        cursor.removeSelectedText();
        // Deleting a line break can give the block the next block's format. Restore its own, or the real line
        // ending before it could become a soft break, which is not saved.
        if (cursor.blockFormat() != format)
            cursor.setBlockFormat(format);
        // In JSON, a replacement can contain a mask character escaped as \uXXXX. Make it a mask again.
        const QStringList lines =
            fromDocumentText(m_masks->table().withUnescapedMasks(replacements[i].text)).split(u'\n');
        for (qsizetype line = 0; line < lines.size(); ++line) {
            if (line > 0)
                m_endings.insert(cursor, endings[i]);
            cursor.insertText(lines[line], plain);
        }
    }
    for (int at = int(replacements.front().from); at <= document()->characterCount() - tail;
         at = cursor.block().position() + cursor.block().length()) {
        cursor.setPosition(at);
        SoftBreaks::splitLongBlock(cursor);
    }
    cursor.endEditBlock();
}

bool CodeEditor::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto &key = *static_cast<QKeyEvent *>(event);
        const auto command = editorCommandFor(key);
        // On a masked value, Delete and Paste must not turn into the commands for keys.
        if ((command && !needsValueEditor(*command)) ||
            (m_masks->table().isWholeTextMasked() && wouldEdit(key))) {
            event->accept();
            return true;
        }
    }
    if (event->type() == QEvent::ToolTip) {
        const QPoint point = static_cast<QHelpEvent *>(event)->globalPos();
        QTextCursor word = cursorForPosition(viewport()->mapFromGlobal(point));
        word.select(QTextCursor::WordUnderCursor);
        if (const QString date = unixTimeText(word.selectedText()); !date.isEmpty()) {
            QToolTip::showText(point, plainToolTip(date), this);
            return true;
        }
    }
    return QPlainTextEdit::event(event);
}

void CodeEditor::keyPressEvent(QKeyEvent *event)
{
    if (const auto command = editorCommandFor(*event); command && !needsValueEditor(*command))
        return run(*command);
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const Qt::KeyboardModifiers modifiers = event->modifiers() & ~Qt::KeypadModifier;
    if (enter && isReadOnly() && Folding::isFolded(textCursor().block())) {
        m_folding->unfold(textCursor().block());
        return;
    }
    // With Shift, Qt would insert U+2028 instead of a line ending.
    if (enter && !isReadOnly() && (modifiers == Qt::NoModifier || modifiers == Qt::ShiftModifier)) {
        breakLine();
        return;
    }
    if (event->matches(QKeySequence::Undo) && isEditable() && !document()->isUndoAvailable()) {
        emit undoExhausted();
        return;
    }
    if (event->matches(QKeySequence::Redo) && isEditable() && !document()->isRedoAvailable()) {
        emit redoExhausted();
        return;
    }
    if (isLoading() && isEditable() && !isTruncated() && wouldEdit(*event)) {
        emit editRefused();
        return;
    }
    // The window answers the other keys, but a captured Enter does not get there.
    const bool endsHere = m_masks->table().isWholeTextMasked() || (enter && capturesTab(*this));
    if (isReadOnly() && endsHere && wouldEdit(*event))
        return answerRefusedEdit(*this);
    if (!isReadOnly() && (!admitsTyped(event->text()) || typeClosingBracket(event->text())))
        return;
    if (!isReadOnly())
        crossSoftBreak(*event);
    QPlainTextEdit::keyPressEvent(event);
    if (isLoading())
        keyPressedWhileLoading(*event);
}

void CodeEditor::mousePressEvent(QMouseEvent *event)
{
    SpacedTextEdit::mousePressEvent(event);
    QTextCursor end = textCursor();
    if (event->button() != Qt::LeftButton || !Folding::isFolded(end.block()))
        return;
    end.movePosition(QTextCursor::EndOfBlock);
    const int beyond = event->pos().x() - cursorRect(end).right();
    if (beyond > fontMetrics().horizontalAdvance(u' ') &&
        beyond < fontMetrics().horizontalAdvance(EditorPainter::foldLabel(end.block())))
        m_folding->unfold(end.block());
}

void CodeEditor::wheelEvent(QWheelEvent *event)
{
    if (!event->modifiers().testFlag(Qt::ControlModifier))
        return SpacedTextEdit::wheelEvent(event);
    m_zoomAngle += event->angleDelta().y();
    if (qAbs(m_zoomAngle) < QWheelEvent::DefaultDeltasPerStep)
        return;
    run(m_zoomAngle > 0 ? EditorCommand::ZoomIn : EditorCommand::ZoomOut);
    m_zoomAngle = 0;
}

void CodeEditor::inputMethodEvent(QInputMethodEvent *event)
{
    QInputMethodEvent nothing; // ends the composition
    QPlainTextEdit::inputMethodEvent(isReadOnly() || admitsTyped(event->commitString()) ? event : &nothing);
}

bool CodeEditor::admitsTyped(const QString &text)
{
    if (m_masks->table().indexOfMask(text) >= 0) { // it would turn into a secret
        emit commandRefused(tr("This character cannot be typed beside masks. Paste it instead."));
        return false;
    }
    m_masks->m_table.reserve(text.toUtf8());
    return admits(text);
}

/// Whether the character set has all of a text that is about to replace the selection. Says so if not.
bool CodeEditor::admits(const QString &text)
{
    std::optional<DecodingError> error =
        m_charset == Charset::Utf8 ? std::nullopt
                                   : firstUnstorable(m_masks->table().restore(text.toUtf8()).text, m_charset);
    if (!error)
        return true;
    const TextPosition start = positionAt(textCursor().selectionStart());
    if (error->line == 1)
        error->column += start.column - 1;
    error->line += start.line - 1;
    emit characterRefused(*error);
    return false;
}

/// The end that the cursor has reached is only the end of what is loaded so far.
void CodeEditor::keyPressedWhileLoading(const QKeyEvent &event)
{
    if (event.matches(QKeySequence::MoveToEndOfDocument))
        m_whenLoaded = [this] { moveCursor(QTextCursor::End); };
    else if (event.matches(QKeySequence::SelectEndOfDocument))
        m_whenLoaded = [this] { moveCursor(QTextCursor::End, QTextCursor::KeepAnchor); };
    else if (event.matches(QKeySequence::SelectAll))
        m_whenLoaded = [this] { selectAll(); };
    else if (event.matches(QKeySequence::MoveToStartOfDocument)) // in an empty editor, the cursor stays
        m_whenLoaded = {};
}

/// A soft break is nothing that could be deleted: the key means what is beyond it.
void CodeEditor::crossSoftBreak(const QKeyEvent &event)
{
    QTextCursor cursor = textCursor();
    if (cursor.hasSelection())
        return;
    const bool backwards = event.matches(QKeySequence::Backspace) ||
                           event.matches(QKeySequence::DeleteStartOfWord) ||
                           (event.key() == Qt::Key_Backspace && !(event.modifiers() & ~Qt::ShiftModifier));
    const bool forwards = event.matches(QKeySequence::Delete) ||
                          event.matches(QKeySequence::DeleteEndOfWord) ||
                          event.matches(QKeySequence::DeleteEndOfLine);
    while (backwards && cursor.atBlockStart() && SoftBreaks::isContinuation(cursor.block()))
        cursor.movePosition(QTextCursor::PreviousCharacter);
    while (forwards && cursor.atBlockEnd() && SoftBreaks::isContinuation(cursor.block().next()))
        cursor.movePosition(QTextCursor::NextCharacter);
    if (cursor.position() != textCursor().position())
        setTextCursor(cursor);
}

bool CodeEditor::canInsertFromMimeData(const QMimeData *source) const
{
    return SpacedTextEdit::canInsertFromMimeData(source) || EditorMasks::copiedTextOf(*source);
}

void CodeEditor::insertFromMimeData(const QMimeData *source)
{
    const std::optional<UnmaskedText> copied = EditorMasks::copiedTextOf(*source);
    QString text = copied ? wholeText(copied->text) : source->text();
    if (text.size() > largestPaste) {
        emit pasteRefused(text.toUtf8().size(), largestPaste);
        return;
    }
    if (document()->characterCount() + text.size() > largestValue) {
        emit pasteRefused(document()->characterCount() + text.toUtf8().size(), largestValue);
        return;
    }
    // Diffs and lists show such dots in place of a secret. They must not replace it.
    if (!copied && containsMaskDots(text.toUtf8()) && !containsMaskDots(m_bytes)) {
        emit commandRefused(tr("Nothing was pasted: the text has dots in place of a secret. Copy it from "
                               "the key's editor, or remove the dots first."));
        return;
    }
    const UnmaskedText pasted =
        copied ? *copied : UnmaskedText{text.replace(QChar(QChar::ParagraphSeparator), u'\n').toUtf8()};
    if (m_masks->table().isWholeTextMasked())
        return emit m_masks->replacementPasted(pasted.text);
    const TextForm form = toTextForm(m_masks->hidePasted(pasted));
    if (!admits(form.text))
        return;
    QTextCursor cursor = textCursor();
    const bool hasLines = form.text.contains(u'\n');
    const bool replacesAll = hasLines && !m_endings.hasAnyOutside(cursor);
    // Another line ending would change every line of the value.
    const bool hasOwnEnding = !mixesLineEndings() && (m_bytes.contains('\n') || m_bytes.contains('\r'));
    const bool adoptsEndings = replacesAll && !hasOwnEnding;
    const bool isLevelled =
        hasLines && !adoptsEndings && !mixesLineEndings() && (form.isMixed || form.ending != lineEnding());
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    if (adoptsEndings)
        m_endings.adopt(form);
    if (replacesAll)
        m_indentation = detectIndentation(form.text.toUtf8());
    isLevelled ? m_breaks->insert(cursor, form.text) : m_endings.insertLines(cursor, form);
    cursor.endEditBlock();
    setTextCursor(cursor);
    ensureCursorVisible();
    if (isLevelled)
        emit pasteLevelled();
}

QMimeData *CodeEditor::createMimeDataFromSelection() const
{
    // Qt's own would turn U+00A0 into a space.
    const QTextCursor cursor = textCursor();
    const QString text =
        SoftBreaks::joined(cursor.selectedText(), m_breaks->starts(), cursor.selectionStart());
    return m_masks->newMimeData(withLineEnding(
        text, lineEnding(), m_endings.between(cursor.selectionStart(), cursor.selectionEnd())));
}

void CodeEditor::paintEvent(QPaintEvent *event)
{
    QAbstractTextDocumentLayout *const layout = document()->documentLayout();
    const QSizeF size = layout->documentSize();
    m_settingText = true;
    m_painter.colourVisible(m_syntax);
    m_settingText = false;
    if (!m_masks->table().isEmpty() &&
        layout->documentSize() != size) // masks get their width with the colours
        emit layout->documentSizeChanged(layout->documentSize());
    m_painter.paintBelowText();
    SpacedTextEdit::paintEvent(event);
    m_painter.paintAboveText();
}

void CodeEditor::resizeEvent(QResizeEvent *event)
{
    // Qt lays out the whole document again when the width changes, also without wrapping, where nothing
    // depends on it.
    const bool wraps = lineWrapMode() != QPlainTextEdit::NoWrap;
    QResizeEvent sameWidth(event->size(), QSize(event->size().width(), event->oldSize().height()));
    QPlainTextEdit::resizeEvent(wraps ? event : &sameWidth);
    // A row that appears, such as that of a syntax error, must not cover what is being typed.
    if (const int bottom = hasFocus() ? cursorRect().bottom() : -1;
        bottom >= event->size().height() && bottom < event->oldSize().height())
        ensureCursorVisible();
    placeGutter();
}

void CodeEditor::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        updateLook();
    else if (event->type() == QEvent::FontChange)
        updateGutter();
}

void CodeEditor::updateLook()
{
    setTabStopDistance((m_syntax == TextSyntax::Facts ? 16 : 4) * fontMetrics().horizontalAdvance(u' '));
    m_painter.setPalette(palette());
    m_gutter->update();
    viewport()->update();
}

void CodeEditor::updateGutter()
{
    const auto digits = std::max<qsizetype>(3, QString::number(m_breaks->lineCount()).size());
    const int numbers = int(digits) * fontMetrics().horizontalAdvance(u'0') + 23 + gutterGap;
    const QMargins margins(m_syntax == TextSyntax::Facts ? 12 : numbers, 0, 0, 0);
    if (viewportMargins() != margins)
        setViewportMargins(margins);
    placeGutter();
}

void CodeEditor::placeGutter()
{
    const QRect inside = contentsRect();
    m_gutter->setGeometry(inside.left(), inside.top(), viewportMargins().left(), viewport()->height());
}

void CodeEditor::updateSelections()
{
    m_painter.updateSelections(m_syntax != TextSyntax::Plain && !isSettingText() && hasFocus());
}

} // namespace etcdscope
