// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/charset.h"
#include "core/values/content/decodingerror.h"
#include "ui/widgets/editor/editorcommand.h"
#include "ui/widgets/editor/editorpainter.h"
#include "ui/widgets/editor/indentation.h"
#include "ui/widgets/editor/lineendings.h"
#include "ui/widgets/editor/spacedtextedit.h"
#include "ui/widgets/editor/textloader.h"
#include "ui/widgets/editor/textposition.h"
#include "ui/widgets/editor/textsnapshot.h"

#include <QByteArray>

#include <functional>
#include <vector>

namespace etcdscope {

class EditorMasks;
class Folding;
class Gutter;
class MaskView;
class SoftBreaks;
struct TextReplacement;

/// A place that is underlined as wrong. Line and column count as in TextPosition.
struct ProblemMark
{
    qsizetype line = 0;
    qsizetype column = 0;
    qsizetype length = 1; ///< ends with its line at the latest
    bool isError = true;  ///< otherwise a warning
};

/// Shows and edits a value as text, with line numbers and colours. The bytes stay exact: bytes() returns
/// what setBytes() got until the user edits, and then only the edited parts differ. Lines may have any
/// length; a long line is kept in several blocks (SoftBreaks) and wrapped. A value is read-only if it cannot
/// be converted to text and back exactly (obstacle()). It is also read-only if it is too large
/// (isTruncated()); then only its beginning is shown.
///
/// In a text with mixed line endings every line keeps its own, which is shown behind it. Enter repeats the
/// ending of the line that it splits, and pasted lines keep theirs.
///
/// Secrets can be shown as masks, see EditorMasks. All bytes that are given or returned are the real ones,
/// and columns count in them. A text that is one mask as a whole is read-only.
///
/// Tab and Shift+Tab indent, see indentWithTab(). Enter indents automatically. The keys of EditorCommand work
/// here. A click beside a line number folds that line. A fold says how many lines it hides. A click on these
/// words opens it, and so does Enter in a text that is read-only.
class CodeEditor : public SpacedTextEdit
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CodeEditor)

public:
    /// A value with more bytes or lines is cut off after shownBytes and read-only, because a document needs
    /// some 250 bytes of memory for each line.
    static constexpr qsizetype largestValue = 16 * 1024 * 1024;
    static constexpr qsizetype mostLines = 500'000;
    static constexpr qsizetype shownBytes = 256 * 1024;
    /// In bytes. A paste must be a single step of undo, so it cannot be split over turns of the event loop.
    /// This size takes a tenth of a second.
    static constexpr qsizetype largestPaste = 1024 * 1024;

    explicit CodeEditor(QWidget *parent = nullptr);
    ~CodeEditor() override;

    /// Shows another value. Undo history, modified state and cursor position are reset. A value above 64 KiB
    /// is loaded in several turns of the event loop, while isLoading() is true, and can be edited afterwards.
    /// Keys that go to the end or select everything mean the whole value, also while it is loading.
    void setBytes(const QByteArray &bytes);

    /// Returns the edited value; exactly the bytes given to setBytes() if the document is not modified. Takes
    /// some 5 ms for 1 MiB. snapshot() is the faster part of that.
    [[nodiscard]] QByteArray bytes() const;
    [[nodiscard]] TextSnapshot snapshot() const;
    [[nodiscard]] EditorMasks &masks() const { return *m_masks; }

    /// Says whether the user may edit. The editor stays read-only if the value cannot be edited as text.
    void setEditable(bool editable);
    [[nodiscard]] bool isEditable() const { return m_editable; }
    [[nodiscard]] bool canEditValue() const { return m_loader.form().exact && !m_truncated && !isLoading(); }

    /// The character set in which the text will be stored. Characters that it does not have cannot be typed
    /// or pasted. setBytes() and bytes() are always UTF-8.
    void setCharset(Charset charset) { m_charset = charset; }

    /// While a value is still loading, not final before loaded().
    [[nodiscard]] TextObstacle obstacle() const { return m_loader.form().obstacle; }
    [[nodiscard]] qsizetype obstacleOffset() const { return m_loader.form().obstacleOffset; }
    /// The line ending of every line, unless they are mixed. Pasted lines get it too, except in a value that
    /// had no line ending.
    [[nodiscard]] LineEnding lineEnding() const { return m_endings.usual(); }
    [[nodiscard]] bool mixesLineEndings() const { return m_endings.areMixed(); }
    [[nodiscard]] bool isTruncated() const { return m_truncated; }
    [[nodiscard]] bool isLoading() const;
    [[nodiscard]] int loadedPercent() const;
    [[nodiscard]] bool isModified() const;
    [[nodiscard]] int lineCount() const;
    /// `position` is that of a QTextCursor.
    [[nodiscard]] TextPosition positionAt(int position) const;
    /// The same with one column for each mask, so that it does not tell the length of a secret.
    [[nodiscard]] TextPosition shownPositionAt(int position) const;
    /// Detected when the whole text is set or replaced. YAML never uses tabs.
    [[nodiscard]] Indentation indentation() const;

    /// From now on Tab never moves the focus, see captureTab(). This happens by itself when an editable
    /// editor gets a value.
    void indentWithTab();
    /// Each edit is one undo step. A read-only editor ignores the commands that edit.
    void run(EditorCommand command);
    /// Replaces the whole text as one undo step. The editor must not be read-only.
    void rewrite(const QByteArray &bytes);

    /// TextSyntax::Facts has no line numbers, and wide tabs.
    void setSyntax(TextSyntax syntax);
    [[nodiscard]] TextSyntax syntax() const { return m_syntax; }

    /// Puts the cursor on a line and column and shows it. Both count as in DecodingError: from 1, in
    /// characters. If that line is not loaded yet, the cursor goes there when it is.
    void goTo(qsizetype line, qsizetype column);
    /// The marks stay until the next call or another value.
    void markProblems(const std::vector<ProblemMark> &marks);
    /// As setBytes(), but cursor and scroll position stay as far as possible.
    void updateBytes(const QByteArray &bytes);
    /// Selects a part of the text and scrolls there.
    void select(const TextStretch &stretch);
    /// Replaces parts of the text as one undo step. They have positions of QTextCursor, are in order, and do
    /// not overlap. Changes nothing and returns false if the text is read-only or cannot hold a replacement.
    bool replace(const std::vector<TextReplacement> &replacements);
    /// Sets the parts that are painted as search results. They must be in order and must not overlap.
    void setMarks(std::vector<TextStretch> marks);
    /// Gives the lines below `line` a fold, see Folding::setAutomatic(). It counts as for goTo(), and must be
    /// loaded.
    void setAutomaticFold(qsizetype line, bool isClosed);
    [[nodiscard]] bool isAutomaticFoldClosed() const;

signals:
    /// setBytes() got a value that is too large. `shown` of its `total` bytes are shown.
    void truncated(qint64 shown, qint64 total);
    /// loadedPercent() has changed. Emitted ten times a second while a value is loading.
    void loading();
    /// The whole value is in the document. Also emitted for a small value.
    void loaded();
    /// The user has changed the text.
    void edited();
    /// The user wants to undo, but the text has nothing left to undo.
    void undoExhausted();
    /// The same for redo.
    void redoExhausted();
    /// The user tried to edit a value that is still loading. Nothing was changed.
    void editRefused();
    /// A paste or drop was refused. `limit` is largestPaste for the `bytes` of the inserted text, or
    /// largestValue for those of the resulting value.
    void pasteRefused(qint64 bytes, qint64 limit);
    /// Typed or pasted text was not inserted, because the character set lacks this character of it.
    void characterRefused(const etcdscope::DecodingError &error);
    /// The pasted lines had another line ending than the text, and were adapted.
    void pasteLevelled();
    /// run() changed nothing, for this reason.
    void commandRefused(const QString &reason);

protected:
    [[nodiscard]] const SoftBreaks &softBreaks() const { return *m_breaks; }

    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void inputMethodEvent(QInputMethodEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    bool canInsertFromMimeData(const QMimeData *source) const override;
    void insertFromMimeData(const QMimeData *source) override;
    QMimeData *createMimeDataFromSelection() const override;

private:
    friend class EditorMasks;

    /// Whether the present change of the text or the cursor is the program's, and not the user's.
    [[nodiscard]] bool isSettingText() const { return m_settingText || m_loader.isAppending(); }
    void clearForLoading();
    void loadText(const QByteArray &shown);
    void replaceMasks(const std::vector<TextReplacement> &replacements, bool joinsLastStep);
    void applyReplacements(const std::vector<TextReplacement> &replacements, bool joinsLastStep);
    void keyPressedWhileLoading(const QKeyEvent &event);
    void finishLoading();
    void updateSelections();
    void updateReadOnly();
    void updateGutter();
    void placeGutter();
    void updateLook();
    void applyOptions();
    void updateWrapping();
    void editLines(EditorCommand command);
    void goToBracket();
    void typeTab(bool backwards);
    [[nodiscard]] bool typeClosingBracket(const QString &typed);
    void breakLine();
    [[nodiscard]] bool admits(const QString &text);
    [[nodiscard]] bool admitsTyped(const QString &text);
    [[nodiscard]] bool admits(const std::vector<TextReplacement> &replacements);
    void crossSoftBreak(const QKeyEvent &event);

    QByteArray m_bytes;
    std::function<void()> m_whenLoaded; // puts the cursor where the user wanted it in the whole text
    SoftBreaks *m_breaks;
    LineEndings m_endings;
    TextLoader m_loader;
    Folding *m_folding;
    Gutter *m_gutter;
    EditorMasks *m_masks;
    MaskView *m_maskView;
    EditorPainter m_painter;
    TextSyntax m_syntax = TextSyntax::Plain;
    Charset m_charset = Charset::Utf8;
    Indentation m_indentation;
    int m_zoomAngle = 0; // of the wheel, less than one step
    bool m_canWrap = true;
    bool m_hasLongLines = false;
    bool m_editable = true;
    bool m_truncated = false;
    bool m_settingText = false;
    bool m_textChanged = false; // since the last contentsChanged
};

} // namespace etcdscope
