// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>
#include <QTextBlock>
#include <QTextBlockFormat>

#include <optional>
#include <vector>

class QTextCursor;
class QTextDocument;

namespace etcdscope {

/// Makes very long lines possible in a QTextDocument. Such a line is split into several blocks. The breaks
/// between them, called soft breaks, are not part of the text's bytes. A block that continues the line of the
/// previous block has a special block format. Undo also covers formats, so it restores soft breaks. When an
/// edit damages soft breaks, they are repaired in the same step of undo. Owned by the editor.
class SoftBreaks final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SoftBreaks)

public:
    /// How many characters of a line go into one block. The layout of so many takes about a millisecond.
    static constexpr qsizetype blockLength = 2048;

    explicit SoftBreaks(QTextDocument &document, QObject *parent = nullptr);

    /// Inserts text whose lines end with '\n'. Lines that are too long for one block get soft breaks.
    void insert(QTextCursor &cursor, const QString &text) const;
    /// Inserts a real line ending, which is part of the bytes. QTextBlock::charFormat() of the next block is
    /// `format`. The line endings of insert() have none.
    static void insertLineEnding(QTextCursor &cursor, const QTextCharFormat &format = {});
    /// Adds soft breaks to the cursor's block if it has grown too long. The cursor ends in the last part.
    static void splitLongBlock(QTextCursor &cursor);

    [[nodiscard]] static bool isContinuation(const QTextBlock &block);

    /// The positions at which continuing blocks start, in ascending order. The character before each is a
    /// soft break, not a line ending.
    [[nodiscard]] const std::vector<int> &starts() const { return m_starts; }
    /// Returns the number of the line that a block belongs to, from 0.
    [[nodiscard]] int lineOf(const QTextBlock &block) const;
    /// Returns the first block of a line; invalid when there is no such line.
    [[nodiscard]] QTextBlock blockOfLine(int line) const;
    [[nodiscard]] int lineCount() const;

    /// Removes the soft breaks from `raw`, and ends lines with '\n'. `raw` is a part of toRawText() that
    /// begins at `position` of the document. May be called on any thread.
    [[nodiscard]] static QString joined(QString raw, const std::vector<int> &starts, int position = 0);

private:
    void follow(int position, int removed, int added);
    void repair();
    [[nodiscard]] qsizetype countUpTo(int position) const;

    QTextDocument &m_document;
    std::vector<int> m_starts;
    std::optional<int> m_wrong; // a block that must be repaired: it got the format of a block below it, or is
                                // too long
};

} // namespace etcdscope
