// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/editor/syntaxcolours.h"
#include "ui/widgets/editor/textposition.h"

#include <QCoreApplication>
#include <QTextCursor>

#include <utility>
#include <vector>

class QPainter;
class QRect;

namespace etcdscope {

class Folding;
class LineEndings;
class MaskView;
class SoftBreaks;
class SpacedTextEdit;

/// Paints what an editor shows besides its characters: colours, search results, problems, folds, masks, line
/// endings and line numbers. It looks only at visible lines, and never changes the text. The editor owns it,
/// and calls it from its paint events.
class EditorPainter final
{
    Q_DECLARE_TR_FUNCTIONS(EditorPainter)
    Q_DISABLE_COPY_MOVE(EditorPainter)

public:
    /// A range that is underlined, with true for an error and false for a warning. It moves with the text.
    using Underline = std::pair<QTextCursor, bool>;

    /// All arguments are borrowed.
    EditorPainter(SpacedTextEdit &editor, const SoftBreaks &breaks, const LineEndings &endings,
                  Folding &folding, const MaskView &masks);

    void setPalette(const QPalette &palette) { m_colours.setPalette(palette); }
    /// Sets the search results. They must be in order and must not overlap.
    void setMarks(std::vector<TextStretch> marks);
    /// Call updateSelections() afterwards.
    void setProblems(std::vector<Underline> problems) { m_problems = std::move(problems); }
    [[nodiscard]] bool hasProblems() const { return !m_problems.empty(); }
    /// Underlines the problems. With `marksBrackets`, also highlights the pair of brackets at the cursor.
    void updateSelections(bool marksBrackets);

    /// Gives the visible lines their colours, and masks their width. The document reports that as a change.
    void colourVisible(TextSyntax syntax);
    /// Paints the current line and the search results.
    void paintBelowText();
    /// Paints masks, the labels of folds, and line endings if they are mixed.
    void paintAboveText();
    /// Paints `area` of a gutter that is `width` pixels wide.
    void paintGutter(QPainter &painter, const QRect &area, int width, TextSyntax syntax);

    /// The text behind the first line of a closed fold.
    [[nodiscard]] static QString foldLabel(const QTextBlock &head);

private:
    void paintMarks();
    void paintFoldsAndMasks();
    void paintLineEndings();

    SpacedTextEdit &m_editor;
    const SoftBreaks &m_breaks;
    const LineEndings &m_endings;
    Folding &m_folding;
    const MaskView &m_masks;
    SyntaxColours m_colours;
    std::vector<TextStretch> m_marks;
    std::vector<Underline> m_problems;
};

} // namespace etcdscope
