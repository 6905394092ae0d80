// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/importchoice.h"

#include <QByteArray>
#include <QHash>
#include <QList>
#include <QString>

#include <optional>

namespace etcdscope {

/// Splits commands into exactly the bytes that a POSIX shell would pass to a program. After a prompt or a
/// statement of PowerShell, it follows PowerShell instead. It runs nothing, and fails at anything whose
/// result only a shell could know. Pipes and `"$(…)"` are read if shellOutputOf() knows what they print.
///
/// ShellText, which reads connection settings, repairs quotes, dashes and backslashes. That would change
/// values.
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
        std::optional<QByteArray> input = {}; ///< what a pipe gives to it
    };

    /// `text` has LF for every line end.
    explicit ExactShell(QByteArray text);

    /// The next command; it has no words at the end and after a fault. Skips prompts, comments, etcdctl's
    /// answer "OK", and the lines that Copy As puts around its commands.
    [[nodiscard]] Command next();
    [[nodiscard]] qint64 line() const { return m_commandLine; } ///< where the last command began, from 1
    [[nodiscard]] qsizetype bytesRead() const { return m_place; }
    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }

    /// A regular expression for a prompt with its space. A `#` alone begins a comment, so it is none.
    [[nodiscard]] static QString promptPattern();

private:
    [[nodiscard]] char peek(qsizetype ahead = 0) const;
    [[nodiscard]] bool isReading() const { return !m_fault && m_place < m_text.size(); }
    [[nodiscard]] bool isAtWordEnd() const;
    bool skip(QByteArrayView expected);
    bool skipContinuation();
    void skipBlanks(bool skipsLineEnds = false);
    bool skipDecoration();
    qint64 lineAt(qsizetype place);
    void refuse(ImportFault::Cause cause, qsizetype place, qsizetype length = 0);

    [[nodiscard]] Command readPipeline();
    [[nodiscard]] QList<Word> readCommand();
    [[nodiscard]] QByteArray readOutput(char closing, ImportFault::Cause cause);
    [[nodiscard]] QByteArray readSubstitution();
    [[nodiscard]] Word readWord();
    void readUnquoted(Word &word);
    void readQuoted(QByteArray &text);
    void readInDoubleQuotes(QByteArray &text);
    void readDollar(QByteArray &text, bool isQuoted);
    void readEscapedString(QByteArray &text);

    const QByteArray m_text;
    qsizetype m_place = 0;
    qsizetype m_counted = 0; // the place up to which m_line counts
    qint64 m_line = 1;
    qint64 m_commandLine = 1;
    int m_depth = 0;                            // of readOutput()
    QHash<QByteArray, QByteArray> m_expansions; // of the current subshell, by their text, such as "${a%.}"
    bool m_isPowerShell = false;
    bool m_hasPrompts = false;
    std::optional<ImportFault> m_fault;
};

} // namespace etcdscope
