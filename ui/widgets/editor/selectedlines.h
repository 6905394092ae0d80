// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/textconversion.h"

#include <QCoreApplication>
#include <QStringList>
#include <QTextCursor>

namespace etcdscope {

class CodeEditor;
class Folding;
class LineEndings;
class SoftBreaks;

/// Edits the whole lines that an editor's selection touches, including a fold at its end. Create one object
/// per edit; the constructor unfolds the lines. An edit is one undo step, and keeps every line's ending.
class SelectedLines final
{
    Q_DECLARE_TR_FUNCTIONS(SelectedLines)

public:
    SelectedLines(CodeEditor &editor, const SoftBreaks &breaks, const LineEndings &endings, Folding &folding);

    [[nodiscard]] int size() const { return endOf(m_last) - startOf(m_first); }

    void indent();
    void outdent();
    /// Returns why the lines cannot be commented out; empty on success.
    [[nodiscard]] QString toggleComment();
    /// Moves the lines past the neighbouring line, or past its whole fold.
    void move(bool up);
    void duplicate();

private:
    /// Replaces `removed` characters of a line. `column` counts UTF-16 units from startOf().
    struct Change
    {
        int line = 0;
        qsizetype column = 0;
        qsizetype removed = 0;
        QString inserted = {};
    };

    [[nodiscard]] int startOf(int line) const;
    [[nodiscard]] int endOf(int line) const;
    [[nodiscard]] int positionOf(int line, qsizetype column) const;
    [[nodiscard]] int lastLineOfFold(int line) const;
    [[nodiscard]] QTextCursor rangeOf(int first, int last) const;
    [[nodiscard]] QStringList textOf(int first, int last) const;
    [[nodiscard]] std::vector<LineEnding> endingsOf(int first, int last) const;
    [[nodiscard]] QString toggleXmlComment();
    void toggleLineComment(const QStringList &markers);
    void unfold(int first, int last);
    void apply(const QList<Change> &changes);
    void replace(QTextCursor range, const QStringList &lines, std::vector<LineEnding> endings, int shift);

    CodeEditor &m_editor;
    const SoftBreaks &m_breaks;
    const LineEndings &m_endings;
    Folding &m_folding;
    int m_first = 0; // lines count from 0
    int m_last = 0;
};

[[nodiscard]] QString leadingWhitespace(const QString &line);

} // namespace etcdscope
