// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/textconversion.h"

#include <QtGlobal>

#include <vector>

class QTextBlock;
class QTextCursor;
class QTextDocument;

namespace etcdscope {

class SoftBreaks;

/// Knows how each line of a document ends (LF, CRLF or CR), and inserts lines so that they keep their
/// endings. Edits store the endings in the document's formats, so undo restores them. The editor owns this
/// object. Positions are those of QTextCursor.
class LineEndings final
{
    Q_DISABLE_COPY_MOVE(LineEndings)

public:
    /// Both arguments are borrowed.
    LineEndings(QTextDocument &document, const SoftBreaks &breaks);

    /// Takes the endings of the text that is being loaded. They hold until an edit calls adopt().
    void setLoaded(const TextForm &form);
    /// Makes the line endings of `form` the document's default. Call it when `form` replaces the whole text.
    void adopt(const TextForm &form);

    /// The ending of every line that has none of its own.
    [[nodiscard]] LineEnding usual() const;
    [[nodiscard]] bool areMixed() const;
    /// Returns the ending between `block` and the line before it.
    [[nodiscard]] static LineEnding before(const QTextBlock &block, LineEnding usual);
    /// Returns the ending of the line at `position`. The last line has none, and gets that of the line
    /// before.
    [[nodiscard]] LineEnding ofLineAt(int position) const;
    /// Returns the line endings in this range, or an empty list if the whole text uses one kind of ending.
    [[nodiscard]] std::vector<LineEnding> between(int from, int to) const;
    [[nodiscard]] bool hasAnyOutside(const QTextCursor &selection) const;

    void insert(QTextCursor &cursor, LineEnding ending) const;
    /// Inserts the text of `form`. Every line keeps its own line ending.
    void insertLines(QTextCursor &cursor, const TextForm &form) const;

private:
    QTextDocument &m_document;
    const SoftBreaks &m_breaks;
    LineEnding m_loadedEnding = LineEnding::Lf;
    bool m_isLoadedMixed = false;
};

} // namespace etcdscope
