// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/codeeditor.h"

#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/editoroptions.h"
#include "ui/widgets/editor/folding.h"
#include "ui/widgets/editor/gutter.h"
#include "ui/widgets/editor/maskview.h"
#include "ui/widgets/editor/softbreaks.h"

#include <QAbstractTextDocumentLayout>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QSignalBlocker>
#include <QTextBlock>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype firstPiece = 64 * 1024;    // bytes; some 8 ms
constexpr qsizetype furtherPiece = 4 * 1024;   // well below what the slicer gives a turn
constexpr int announcements = 100;             // milliseconds between two of loading()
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

QString TextSnapshot::text() const
{
    return SoftBreaks::joined(raw, softStarts);
}

QByteArray TextSnapshot::bytes() const
{
    return masks.restore(toBytes(text(), ending, endings)).text;
}

CodeEditor::CodeEditor(QWidget *parent)
    : SpacedTextEdit(parent)
    , m_breaks(new SoftBreaks(*document(), this))
    , m_folding(new Folding(*this))
    , m_gutter(new Gutter(this, [this](QPainter &painter, const QRect &area) { paintGutter(painter, area); }))
    , m_masks(new EditorMasks(*this))
    , m_maskView(new MaskView(*this))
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
    connect(&m_loading, &Slicer::finished, this, &CodeEditor::finishLoading);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &CodeEditor::updateGutter);
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, [this] {
        if (!m_settingText)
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
        if (!std::exchange(m_textChanged, false) || m_settingText)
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
    return m_loading.isActive() || m_masks->isLoading();
}

void CodeEditor::clearForLoading()
{
    const QScopedValueRollback setting(m_settingText, true);
    m_loading.cancel();
    m_reader.reset();
    m_form = {};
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
    m_reader.emplace(m_truncated ? utf8Prefix(shown, shownBytes).toByteArray() : shown);
    updateWrapping();
    append(m_reader->next(firstPiece));
    moveCursor(QTextCursor::Start);
    m_settingText = false;
    if (m_truncated)
        emit truncated(m_reader->size(), m_bytes.size());
    if (m_reader->atEnd()) {
        finishLoading();
        return;
    }
    m_announced.start();
    m_loading.start([this] { return loadMore(); });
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

bool CodeEditor::loadMore()
{
    m_settingText = true;
    const int keptPosition = textCursor().position();
    const int keptAnchor = textCursor().anchor();
    const int keptScroll = verticalScrollBar()->value();
    {
        // What comes is below what is seen: nothing of it has to be painted, and the scroll bar can wait.
        const QSignalBlocker quiet(document()->documentLayout());
        append(m_reader->next(furtherPiece));
    }
    // A cursor at the end moves along with what comes there.
    if (textCursor().position() != keptPosition || textCursor().anchor() != keptAnchor) {
        QTextCursor cursor = textCursor();
        cursor.setPosition(keptAnchor);
        cursor.setPosition(keptPosition, QTextCursor::KeepAnchor);
        setTextCursor(cursor);
        verticalScrollBar()->setValue(keptScroll);
    }
    m_settingText = false;
    if (m_announced.hasExpired(announcements)) {
        m_announced.start();
        QAbstractTextDocumentLayout *const layout = document()->documentLayout();
        emit layout->documentSizeChanged(layout->documentSize());
        emit loading();
    }
    return !m_reader->atEnd();
}

int CodeEditor::loadedPercent() const
{
    if (m_masks->isLoading())
        return 0;
    return m_reader && m_reader->size() > 0 ? int(100 * m_reader->position() / m_reader->size()) : 100;
}

void CodeEditor::append(const TextForm &piece)
{
    m_form.ending = m_reader->form().ending;
    m_form.isMixed = m_reader->form().isMixed;
    QTextCursor end(document());
    end.setPosition(document()->characterCount() - 1); // to move there would lay out the last block
    insertLines(end, piece);
}

void CodeEditor::finishLoading()
{
    m_form = m_reader->form();
    m_reader.reset();
    QAbstractTextDocumentLayout *const layout = document()->documentLayout();
    emit layout->documentSizeChanged(layout->documentSize());
    setUndoRedoEnabled(true);
    document()->setModified(false);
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
            endingsBetween(0, document()->characterCount()), m_masks->table()};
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
    if (const QTextCursor cursor = cursorAt(line, column); !cursor.isNull()) {
        setTextCursor(cursor);
        centerCursor();
    }
}

void CodeEditor::markProblems(const std::vector<ProblemMark> &marks)
{
    if (marks.empty() && m_problems.empty())
        return;
    m_problems.clear();
    for (const ProblemMark &mark : marks) {
        QTextCursor place = cursorAt(mark.line, mark.column);
        if (place.isNull())
            continue;
        const int room = place.block().length() - 1 - place.positionInBlock();
        const int least = m_masks->maskAt(place.position()) ? TextMasks::maskLength : 1;
        const qsizetype length =
            m_masks->table().isEmpty()
                ? mark.length
                : cursorAt(mark.line, mark.column + mark.length).position() - place.position();
        if (room == 0)
            place.movePosition(QTextCursor::PreviousCharacter, QTextCursor::KeepAnchor);
        else
            place.setPosition(place.position() + int(std::clamp<qsizetype>(length, least, room)),
                              QTextCursor::KeepAnchor);
        m_problems.emplace_back(place, mark.isError);
    }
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

/// How many characters of the real text the one at `at` stands for.
int CodeEditor::columnsOf(QStringView text, qsizetype at) const
{
    const TextMasks::Mask *const mask = m_masks->table().maskAt(text, at);
    if (!mask)
        return text[at].isLowSurrogate() ? 0 : 1;
    return std::max(1, int(std::ranges::count_if(mask->bytes, [](uchar c) { return (c & 0xc0) != 0x80; })));
}

/// A column inside a secret is the place before its mask.
QTextCursor CodeEditor::cursorAt(qsizetype line, qsizetype column) const
{
    QTextBlock block = m_breaks->blockOfLine(int(line - 1));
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
        i += columnsOf(text, units);
        if (i > column)
            break;
        units += text[units].isHighSurrogate() && units + 1 < text.size() ? 2 : 1;
    }
    QTextCursor cursor(block);
    cursor.setPosition(block.position() + int(units));
    return cursor;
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
    if (marks.empty() && m_marks.empty())
        return;
    m_marks = std::move(marks);
    viewport()->update();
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

} // namespace etcdscope
