// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QHash>
#include <QList>
#include <QSet>
#include <QString>

#include <optional>

namespace etcdscope {

enum class ShellDialect { Posix, PowerShell, Cmd };

/// Something whose result only a real shell could know, or that its author cannot have meant.
struct ShellFault
{
    enum class Cause {
        Substitution,
        Variable,
        Pipe,
        Redirection,
        Special, ///< the character `detail`
        PowerShellQuote,
        OpenQuote,
        TextAfterQuote,
        OpenDocument, ///< a here document lacks its last line, `detail`
        Condition,    ///< whether the command runs depends on the result of another one
        LongArray,    ///< an array has more than ExactShell::maxArraySize words
    };

    Cause cause = Cause::Special;
    qint64 line = 0;
    QString detail = {};
};

/// Splits commands into exactly the arguments that a shell would pass to a program. Once it has seen a
/// PowerShell prompt or statement, it uses the rules of PowerShell. It runs nothing. It knows the variables
/// that the text sets, and the output of a pipe or of `"$(…)"` if shellOutputOf() does.
///
/// Anything else gives the command a fault. Reading can go on after it, for a caller that needs only some
/// of the words.
class ExactShell final
{
public:
    // Each use copies an array, and each subshell the variables. Further variables stay unknown.
    static constexpr qsizetype maxArraySize = 1'000;
    static constexpr qsizetype maxVariables = 1'000;

    struct Word
    {
        QByteArray text = {};
        bool isKnown = true;     ///< false: `text` has a variable or command, as written, of unknown value
        QByteArray missing = {}; ///< the first such variable
        char wildcard = 0; ///< an unquoted character that a shell may expand, such as `*` or `~`; 0 = none
        bool isQuoted = false; ///< it begins with a quote
        bool isArray = false;  ///< it is `name=(…)`, as written
    };

    struct Command
    {
        QList<Word> words = {};         ///< may be empty
        std::optional<Word> input = {}; ///< from a pipe, a here document or a here string
        qint64 inputLine = 0;           ///< where the text of the input begins
        bool hasDocument = false;       ///< the input is a here document
        qint64 line = 0;                ///< from 1
        bool isAssignment = false;      ///< it only sets or exports variables
        bool isPiped = false;           ///< its output is the input of the next command
        bool isAttached = false;        ///< no blank parts it from the command before, as in "a&b"
        bool isSilenced = false;        ///< its output goes to /dev/null or to the error output
        bool isChained = false;         ///< it follows `&&` or `||`
        bool followsPrompt = false;
        /// The first fault. An unknown variable counts only if there is no other.
        std::optional<ShellFault> fault = {};
    };

    /// Those of PowerShell and cmd have their names in capitals, and only the caller sets them.
    struct Variables
    {
        QHash<QByteArray, QList<Word>> values = {}; ///< an array has several words
        QSet<QByteArray> used = {};
        qsizetype room = qsizetype(256) * 1024; ///< bytes that may still be put in; A=$A$A doubles each time
    };

    /// All line ends in `text` must be LF. `variables` must outlive the reader.
    ExactShell(QByteArray text, Variables &variables, ShellDialect dialect = ShellDialect::Posix);

    /// Returns the next command; nothing at the end of the text. Skips prompts, comments, etcdctl's "OK", and
    /// the setup lines that our Copy As command writes.
    [[nodiscard]] std::optional<Command> next();
    /// Skips what the last command has printed in a pasted terminal, up to the next prompt, and returns it.
    QByteArrayView skipOutput();
    /// The first line of a pasted terminal that has an etcdctl command after `#`, and was taken for a comment
    /// although `#` may be root's prompt; 0 = none.
    [[nodiscard]] qint64 doubtfulComment() const { return m_hasPrompts ? m_commentedCommand : 0; }
    /// This includes the line end and the here document of the last command.
    [[nodiscard]] qsizetype bytesRead() const { return m_place; }
    /// Whether the text ended inside a quote.
    [[nodiscard]] bool isCut() const { return m_isCut; }

    /// A regular expression for a shell prompt and the space after it. It does not match a lone `#`, which
    /// is only a prompt if etcdctl's "OK" follows its command.
    [[nodiscard]] static QString promptPattern();

private:
    using Cause = ShellFault::Cause;

    [[nodiscard]] bool isPosix() const { return m_dialect == ShellDialect::Posix; }
    [[nodiscard]] bool isPowerShell() const { return m_dialect == ShellDialect::PowerShell; }
    [[nodiscard]] char escapeSign() const;
    [[nodiscard]] char peek(qsizetype ahead = 0) const;
    [[nodiscard]] bool isReading() const { return m_place < m_text.size(); }
    [[nodiscard]] bool isAtWordEnd() const;
    [[nodiscard]] bool isAtCommandEnd() const;
    bool skip(QByteArrayView expected);
    bool skipContinuation();
    void skipBlanks(bool skipsLineEnds = false);
    bool skipRootPrompt();
    bool skipPromptReplyOrSetupLine();
    bool skipDiscardedOutput();
    qint64 lineAt(qsizetype place);
    void refuse(Cause cause, qsizetype place, qsizetype length = 0);
    void addUnknown(Cause cause, const QByteArray &written, const QByteArray &missing = {});
    Word &word();
    void endWord();

    void readWords();
    void readAssignment(const QByteArray &name);
    void readArray(const QByteArray &name, bool appends);
    void readHereString();
    void readHereDocument();
    void endCommand();
    [[nodiscard]] std::optional<QByteArray> readCommandsAndPredictOutput(char closing);
    void readSubstitution(bool isQuoted);
    void readWord(bool maySplit);
    void readUnquoted();
    void readQuoted();
    void readInDoubleQuotes(QByteArrayView escapable);
    [[nodiscard]] bool readExpansion(bool isQuoted);
    void readVariable(bool isQuoted);
    void addValue(const Word &value, bool isQuoted);
    void readEscapedString();

    QByteArray m_text;
    Variables *m_variables;
    ShellDialect m_dialect;
    qsizetype m_place = 0;
    qsizetype m_counted = 0; // the offset up to which m_line has counted the lines
    qint64 m_line = 1;
    int m_depth = 0; // how many readers this one is inside of
    Command m_command;
    Command m_following; // has the input of the next command
    std::optional<Word> m_word;
    bool m_maySplit = true;                        // false in an assignment and a here string
    QHash<QByteArray, QList<Word>> m_assigned;     // by this command; they count from its end
    QList<QHash<QByteArray, QList<Word>>> m_outer; // the variables outside each open subshell
    bool m_isPipedSubshell = false;
    bool m_followsOr = false;
    qsizetype m_documentBegin = 0; // of the here document that follows this line; 0 = none
    qsizetype m_documentEnd = 0;
    qint64 m_commentedCommand = 0; // the first line with an etcdctl command in a comment
    bool m_hasPrompts = false;
    bool m_hasRootPrompts = false;
    bool m_isCut = false;
};

} // namespace etcdscope
