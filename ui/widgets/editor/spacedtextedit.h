// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPlainTextEdit>

class QEvent;
class QFontMetrics;
class QPaintEvent;

namespace etcdscope {

/// The line height in editors and diffs: 17 pixels for a font that is 14 pixels high.
[[nodiscard]] int textLineHeight(const QFontMetrics &metrics);

/// A QPlainTextEdit whose lines are textLineHeight() high. Qt ignores the line height of a block format in
/// plain text.
class SpacedTextEdit : public QPlainTextEdit
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SpacedTextEdit)

public:
    explicit SpacedTextEdit(QWidget *parent = nullptr);

    // Public for the classes that paint into the viewport.
    using QPlainTextEdit::blockBoundingGeometry;
    using QPlainTextEdit::blockBoundingRect;
    using QPlainTextEdit::contentOffset;
    using QPlainTextEdit::firstVisibleBlock;

    /// Where the lines of a block are in the viewport, without the margin below the last block.
    [[nodiscard]] QRectF linesRect(const QTextBlock &block) const;
    /// Extends a rectangle around the characters of a line by the line spacing above and below them.
    [[nodiscard]] QRectF withLineSpace(const QRectF &characters) const;

protected:
    bool viewportEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QPointF snapToNearestLine(const QPointF &point) const;
    void paintSelectionGaps();
};

} // namespace etcdscope
