// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/importchoice.h"

#include <QByteArray>
#include <QHash>
#include <QList>
#include <QString>

#include <optional>

namespace etcdscope {

/// Splits commands into exactly the arguments that a POSIX shell would pass to a program. Once it has seen a
/// PowerShell prompt or statement, it uses the rules of PowerShell. It runs nothing, and fails at anything
/// whose result only a real shell could know. It accepts pipes and `"$(…)"` if shellOutputOf() knows their
/// output.
///
/// ShellText, the parser for connection settings, is not used here. It repairs quotes, dashes and
/// backslashes, which would change values.
class ExactShell final
{
public:
    struct Word
    {
        QByteArray text = {};
        char wildcard = 0; ///< an unquoted character that a shell may expand, such as `*` or `~`; 0 = none
    };

    struct Command
    {
        QList<Word> words = {};
        std::optional<QByteArray> input = {}; ///< the standard input, if the command follows a pipe
    };

    /// All line ends in `text` must be LF.
    explicit ExactShell(QByteArray text);

    /// Returns the next command. It has no words at the end of the text and after a fault. Skips prompts,
    /// comments, etcdctl's "OK", and the setup lines that our Copy As command writes.
    [[nodiscard]] Command next();
    [[nodiscard]] qint64 line() const { return m_commandLine; } ///< where the last command began, from 1
    [[nodiscard]] qsizetype bytesRead() const { return m_place; }
    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }

    /// A regular expression for a shell prompt and the space after it. A lone `#` is a comment, not a prompt.
    [[nodiscard]] static QString promptPattern();

private:
    [[nodiscard]] char peek(qsizetype ahead = 0) const;
    [[nodiscard]] bool isReading() const { return !m_fault && m_place < m_text.size(); }
    [[nodiscard]] bool isAtWordEnd() const;
    bool skip(QByteArrayView expected);
    bool skipContinuation();
    void skipBlanks(bool skipsLineEnds = false);
    bool skipPromptReplyOrSetupLine();
    qint64 lineAt(qsizetype place);
    void refuse(ImportFault::Cause cause, qsizetype place, qsizetype length = 0);

    [[nodiscard]] Command readPipeline();
    [[nodiscard]] QList<Word> readCommand();
    [[nodiscard]] QByteArray readCommandsAndPredictOutput(char closing, ImportFault::Cause cause);
    [[nodiscard]] QByteArray readSubstitution();
    [[nodiscard]] Word readWord();
    void readUnquoted(Word &word);
    void readQuoted(QByteArray &text);
    void readInDoubleQuotes(QByteArray &text);
    void readDollar(QByteArray &text, bool isQuoted);
    void readEscapedString(QByteArray &text);

    const QByteArray m_text;
    qsizetype m_place = 0;
    qsizetype m_counted = 0; // the offset up to which m_line has counted the lines
    qint64 m_line = 1;
    qint64 m_commandLine = 1;
    int m_depth = 0; // the recursion depth of readCommandsAndPredictOutput()
    // The variables of the current subshell, by the text that expands them, such as "${a%.}".
    QHash<QByteArray, QByteArray> m_expansions;
    bool m_isPowerShell = false;
    bool m_hasPrompts = false;
    std::optional<ImportFault> m_fault;
};

} // namespace etcdscope
