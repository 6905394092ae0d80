// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/editor/spacedtextedit.h"

#include <QList>
#include <QString>

namespace etcdscope {

class Gutter;

/// The kind of a row in a comparison, which decides its colour. The row's gutter or text shows the same with
/// a sign.
enum class RowKind { Plain, Heading, Added, Removed, Conflict, Filler };

struct TextRow
{
    QString text; ///< a single line, without line ending
    QString gutter;
    RowKind kind = RowKind::Plain;
    int emphasisStart = 0; ///< the changed part of the text
    int emphasisLength = 0;
    QList<int> marks = {}; ///< where "␣" and "⇥" stand for a space and a tab, which are copied instead
    QByteArrayList hidden = {}; ///< what its masks stand for, where that may be copied
    QString note = {};          ///< a short remark at the right of the row
    QString oldGutter = {};     ///< replaces `gutter` on the old side of a side-by-side diff
    qsizetype foldedLine =
        -1; ///< the first of the lines that this row stands for; -1 = it cannot be unfolded
};

/// Read-only text in rows, each with a gutter and a colour. The user can move through the rows with the
/// keyboard and copy them. For masks, see MaskCopier.
class RowTextView final : public SpacedTextEdit
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowTextView)

public:
    explicit RowTextView(QWidget *parent = nullptr);

    void setRows(QList<TextRow> rows);
    [[nodiscard]] const QList<TextRow> &rows() const { return m_rows; }

    /// Draws a bar beside the rows from `first` up to, but not including, `end`.
    void setMarkedRows(int first, int end);

    /// Moves the cursor to a row and scrolls there.
    void goToRow(int row);
    /// Scrolls sideways if the changed part of the current row begins out of sight.
    void showEmphasis();
    [[nodiscard]] int currentRow() const { return textCursor().blockNumber(); }

    /// Returns the first row of the next or previous change, starting from the current row; -1 when there is
    /// none. A change is a series of rows that are neither plain nor headings.
    [[nodiscard]] int nextChange(bool forward) const;

signals:
    /// The user pressed Alt+Down or Alt+Up: the owner should go to the next or previous change.
    void changeRequested(bool forward);
    /// The user clicked a row with a TextRow::foldedLine, or pressed Space in it.
    void unfoldRequested(qsizetype line);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    QMimeData *createMimeDataFromSelection() const override;

private:
    void updateGutter();
    void placeGutter();
    void paintGutter(QPainter &painter, const QRect &area);
    void paintNotes(QPainter &painter, const QRect &area);
    void unfoldAt(int y);
    void paintEmphasis(QPainter &painter, const TextRow &row, const QTextBlock &block, const QPointF &at);
    [[nodiscard]] bool isChange(int row) const;

    QList<TextRow> m_rows;
    Gutter *m_gutter;
    Gutter *m_notes;
    int m_notesWidth = 0; // that all of them need
    int m_markFirst = 0;
    int m_markEnd = 0;
    bool m_hasSigns = false; // in the gutter, such as line numbers
};

} // namespace etcdscope
