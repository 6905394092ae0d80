// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/hex/hexedits.h"
#include "ui/widgets/hex/hexlayout.h"

#include <QAbstractScrollArea>
#include <QByteArray>
#include <QPoint>

namespace etcdscope {

/// Shows and edits bytes in three columns: offset, hex digits and text. Only visible rows are painted, so 10
/// MB open at once.
///
/// Keys:
/// - Arrows, Page Up/Down, Home/End move the cursor; with Ctrl, Home and End go to the first and last byte.
///   Shift selects.
/// - Ctrl+Left and Ctrl+Right go to the hex and the text column.
/// - Typing writes hex digits in the hex column and UTF-8 in the text column. Insert switches between
///   overwriting and inserting. Delete and Backspace remove bytes.
/// - The standard keys copy, cut, paste, undo, redo and select all.
class HexView final : public QAbstractScrollArea
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HexView)
    Q_PROPERTY(bool readOnly READ isReadOnly WRITE setReadOnly)

public:
    explicit HexView(QWidget *parent = nullptr);

    /// Shows other bytes. Undo history, selection and cursor position are reset.
    void setData(const QByteArray &data);
    [[nodiscard]] const QByteArray &data() const { return m_edits.bytes(); }
    [[nodiscard]] bool isModified() const { return m_edits.isModified(); }

    void setReadOnly(bool readOnly);
    [[nodiscard]] bool isReadOnly() const { return m_readOnly; }
    [[nodiscard]] bool canUndo() const { return !m_readOnly && m_edits.canUndo(); }
    [[nodiscard]] bool canRedo() const { return !m_readOnly && m_edits.canRedo(); }
    void setInserting(bool inserting);
    [[nodiscard]] bool isInserting() const { return m_inserting; }

    [[nodiscard]] qsizetype cursorOffset() const { return m_cursor; }
    [[nodiscard]] HexPane pane() const { return m_pane; }
    [[nodiscard]] qsizetype selectionStart() const { return qMin(m_anchor, m_cursor); }
    [[nodiscard]] qsizetype selectionLength() const { return qAbs(m_anchor - m_cursor); }
    /// Selects the bytes from `anchor` up to but not including `cursor`, and scrolls to the cursor. If both
    /// are equal, nothing is selected.
    void select(qsizetype anchor, qsizetype cursor);

    [[nodiscard]] const HexLayout &layoutOfRows() const { return m_layout; }
    [[nodiscard]] QRect cursorRect() const;

    [[nodiscard]] QSize sizeHint() const override;

public slots:
    void undo();
    void redo();
    void cut();
    /// Copy the selection as hex digits, or as text. Bytes that are not UTF-8 become replacement characters
    /// in the text.
    void copyHex();
    void copyText();
    /// Pastes the clipboard's hex digits as bytes, if the cursor is in the hex column and the text is hex.
    /// Otherwise pastes the text as UTF-8.
    void paste();
    void selectAll();

signals:
    /// The user has changed the bytes, perhaps by undo.
    void dataEdited();
    /// The user wants to undo, but there is nothing left to undo.
    void undoExhausted();
    /// The same for redo.
    void redoExhausted();
    /// The cursor or the selection has changed.
    void cursorMoved(qint64 offset, qint64 selected);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;

private:
    [[nodiscard]] bool handleStandardKey(const QKeyEvent &event);
    [[nodiscard]] bool handleMove(const QKeyEvent &event);
    [[nodiscard]] bool handleEditKey(const QKeyEvent &event);
    void type(const QString &text);
    void typeDigit(int digit);
    void replaceSelection(QByteArrayView bytes);
    void removeAt(qsizetype offset, qsizetype count);
    void moveTo(qsizetype offset, bool select);
    void edited(qsizetype cursor);
    void relayout();
    void showCursor();
    void announceCursor();
    void paintRow(QPainter &painter, qsizetype row, int y);
    void paintCursor(QPainter &painter);
    [[nodiscard]] HexLayout::Hit hitAt(const QPoint &point) const;
    [[nodiscard]] QByteArray selectedBytes() const;

    HexEdits m_edits;
    HexLayout m_layout;
    qsizetype m_cursor = 0;
    qsizetype m_anchor = 0;
    qsizetype m_pressed = 0; // the byte where a drag began
    QPoint m_pressedAt;
    HexPane m_pane = HexPane::Hex;
    bool m_secondDigit = false; // the next digit completes the byte at the cursor
    bool m_inserting = false;
    bool m_readOnly = false;
};

} // namespace etcdscope
