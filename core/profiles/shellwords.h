// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QList>
#include <QSet>
#include <QString>
#include <QStringView>

#include <optional>

namespace etcdscope {

enum class ShellDialect { Posix, PowerShell, Cmd };

struct ShellWord
{
    QString text;
    bool complete = true;  ///< false: `text` has a variable or command, as written, whose value is unknown
    QString missing = {};  ///< the first such variable, as written
    bool isQuoted = false; ///< it begins with a quote
    bool isArray = false;  ///< it was `name=(…)`; `text` has the elements, quoted, after `name=`

    bool operator==(const ShellWord &) const = default;
};

/// The variables that a text has set. Those of PowerShell and cmd have their names in capitals.
struct ShellVariables
{
    QHash<QString, ShellWord> values;
    QHash<QString, QList<ShellWord>> arrays;
    QSet<QString> used;
    qsizetype room = 256 * 1024; ///< characters that may still be put in; A=$A$A doubles with each line
};

/// Splits a text like a shell: with quotes, escapes, continued lines, comments, and ends of commands (new
/// line, `;`, `&`, `|`, brackets). It runs nothing, and knows only the variables that it is given.
///
/// It forgives what copying does to a command: typographic quotes and dashes, continued lines that were
/// joined or lost their mark, and Windows paths in any dialect.
class ShellText final
{
public:
    explicit ShellText(const QString &text, ShellDialect dialect = ShellDialect::Posix);

    /// Returns the words of the next command that has any; an empty list at the end.
    [[nodiscard]] QList<ShellWord> next(ShellVariables &variables);

    /// The line on which the last command began, from 1.
    [[nodiscard]] int line() const { return m_line; }
    /// Whether no blank stands between the last command and the one before it, as in "a&b".
    [[nodiscard]] bool isAttached() const { return m_isAttached; }
    /// Whether the text ended inside a quote.
    [[nodiscard]] bool isCut() const { return m_cut; }

private:
    [[nodiscard]] bool atEnd() const { return m_place >= m_text.size(); }
    [[nodiscard]] QChar peek(qsizetype ahead = 0) const;
    [[nodiscard]] bool isFlagAt(qsizetype place) const;
    [[nodiscard]] bool opensQuote() const;
    [[nodiscard]] bool isInWindowsPath() const;
    [[nodiscard]] bool opensVariable() const;
    ShellWord &word();
    void endWord();
    [[nodiscard]] bool skipContinuation();
    [[nodiscard]] bool skipEndOfCommand();
    [[nodiscard]] bool opensArray() const;
    void endArray(ShellVariables &variables);
    void putArray(const QList<ShellWord> &elements);
    void readBackslash();
    void readDash();
    void readQuoted(ShellVariables &variables);
    void readEscapedString();
    void readSubstitution();
    void readVariable(ShellVariables &variables, bool isQuoted);

    QString m_text;
    ShellDialect m_dialect;
    qsizetype m_place = 0;
    QList<ShellWord> m_words;
    std::optional<ShellWord> m_word;
    qsizetype m_arrayStart = 0; // the first element in m_words; 0 outside an array
    int m_openBrackets = 0;
    int m_line = 1;
    qsizetype m_counted = 0; // the place up to which m_line counts
    bool m_isAttached = false;
    bool m_cut = false;
};

} // namespace etcdscope
