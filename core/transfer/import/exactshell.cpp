// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/exactshell.h"

#include "core/transfer/import/shelloutput.h"

#include <QRegularExpression>

#include <algorithm>
#include <cctype>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

bool isAnyOf(char c, QByteArrayView characters)
{
    return characters.contains(c);
}

/// Whether the text begins with one of the curly quotes U+2018 to U+201E, which word processors write.
bool startsWithCurlyQuote(QByteArrayView text)
{
    return text.size() > 2 && text.startsWith("\xe2\x80") && uchar(text[2]) >= 0x98 && uchar(text[2]) <= 0x9e;
}

/// Matches the bytes as Latin-1, so that the length of a match is its length in bytes.
QRegularExpressionMatch matchAt(const QRegularExpression &pattern, const QByteArray &text, qsizetype place,
                                qsizetype maxLength)
{
    return pattern.match(QString::fromLatin1(text.mid(place, maxLength)));
}

} // namespace

ExactShell::ExactShell(QByteArray text)
    : m_text(std::move(text))
{
}

QString ExactShell::promptPattern()
{
    return uR"((?:[$%]|[\w.-]+@[\w.-]+(?::[^\s$#]*| \S+ )?[$#%]|\[[\w.-]+@[^\]\n]+\][$#])"
           uR"(|(?:ba|z)?sh-[\d.]+[$#]|PS(?: [^>\n]*)?>) )"_s;
}

char ExactShell::peek(qsizetype ahead) const
{
    return m_place + ahead < m_text.size() ? m_text[m_place + ahead] : '\n';
}

bool ExactShell::isAtWordEnd() const
{
    return isAnyOf(peek(), " \t\n;|)") || (peek() == '&' && peek(1) == '&');
}

bool ExactShell::skip(QByteArrayView expected)
{
    const bool isThere = QByteArrayView(m_text).sliced(std::min(m_place, m_text.size())).startsWith(expected);
    m_place += isThere ? expected.size() : 0;
    return isThere;
}

bool ExactShell::skipContinuation()
{
    return skip(m_isPowerShell ? "`\n" : "\\\n");
}

void ExactShell::skipBlanks(bool skipsLineEnds)
{
    do {
        if (peek() == '#') {
            while (peek() != '\n')
                ++m_place;
        }
    } while (skip(" ") || skip("\t") || skipContinuation() || (skipsLineEnds && skip("\n")));
}

/// Skips a prompt, etcdctl's "OK", or a setup line from Etcdscope's "Copy As" menu. This is only called where
/// a command may begin, so it never removes a line from a value.
bool ExactShell::skipPromptReplyOrSetupLine()
{
    static const QRegularExpression decoration(
        u"^(?:(?<prompt>"_s + promptPattern() +
        uR"()|(?:OK|\))[ \t]*(?:\n|\z)|\$env:ETCDCTL_\w+ *= *(?:[\w:/.,-]+|'[^'\n]*'|"[^"$`\n]*"))"
        uR"(|(?![^\n]*etcdctl )(?:\(\[ -n "\$\{ETCDCTL_PASSWORD-)"
        uR"(|export ETCDCTL_PASSWORD="\$\{ETCDCTL_PASSWORD:)"
        uR"(|& \{ \$kept = |\$kept \| |if \(!\$env:ETCDCTL_PASSWORD\) )"
        uR"(|\} finally \{ Remove-Item )[^\n]*))"_s);
    static const QRegularExpression ofPowerShell(uR"(^(PS[ >]|\$env:|& \{))"_s);
    const QRegularExpressionMatch match = matchAt(decoration, m_text, m_place, 400);
    m_isPowerShell = m_isPowerShell || match.captured().contains(ofPowerShell);
    m_hasPrompts = m_hasPrompts || match.capturedLength(u"prompt") > 0;
    m_place += match.capturedLength();
    return match.hasMatch();
}

qint64 ExactShell::lineAt(qsizetype place)
{
    for (; m_counted < std::min(place, m_text.size()); ++m_counted)
        m_line += m_text[m_counted] == '\n';
    return m_line;
}

void ExactShell::refuse(ImportFault::Cause cause, qsizetype place, qsizetype length)
{
    if (!m_fault)
        m_fault = ImportFault{cause, lineAt(place), QString::fromUtf8(m_text.mid(place, length))};
}

ExactShell::Command ExactShell::next()
{
    skipBlanks(true);
    while (isReading() && ((m_isPowerShell && skip(";")) || skipPromptReplyOrSetupLine()))
        skipBlanks(true);
    m_commandLine = lineAt(m_place);
    const Command command = readPipeline();
    const auto skipSeparator = [this] { return skip("\n") || skip(";") || skip("&&"); };
    if (isReading() && (command.words.isEmpty() || !skipSeparator()))
        refuse(ImportFault::Cause::ShellSpecial, m_place, 1); // a real shell would report a syntax error here
    return m_fault ? Command() : command;
}

/// Returns the last command of the pipeline.
ExactShell::Command ExactShell::readPipeline()
{
    Command command{readCommand()};
    while (isReading() && skip("|")) {
        const qsizetype pipe = m_place - 1;
        command.input = m_isPowerShell ? std::nullopt : shellOutputOf(command);
        skipBlanks(true);
        command.words = command.input ? readCommand() : QList<Word>();
        if (command.words.isEmpty())
            refuse(ImportFault::Cause::ShellPipe, pipe);
    }
    return command;
}

QList<ExactShell::Word> ExactShell::readCommand()
{
    QList<Word> words;
    // Replace a group `{ …; }` with one printf command that has the same output.
    if (!m_isPowerShell && skip("{ ")) {
        words = {{"printf"}, {"%s"}, {readCommandsAndPredictOutput('}', ImportFault::Cause::ShellPipe)}};
        skipBlanks();
        return words;
    }
    // Accept the subshell that our "Copy As" menu writes for text with a final line break. `$(…)` would drop
    // that break, so a dot is appended and removed again: (a=$(printf 'k\012.'); … "${a%.}")
    const bool isSubshell = !m_isPowerShell && skip("(a=$(");
    const auto assign = [this](const QByteArray &expansion) {
        const QByteArray text = readSubstitution();
        m_expansions.insert(expansion, text.chopped(text.endsWith('.') ? 1 : 0));
    };
    if (isSubshell) {
        assign("${a%.}");
        if (skip("; b=$("))
            assign("${b%.}");
        if (!skip(";"))
            refuse(ImportFault::Cause::ShellSubstitution, m_place);
    }
    for (skipBlanks(); isReading() && !isAtWordEnd(); skipBlanks())
        words += readWord();
    if (isSubshell) {
        if (words.isEmpty() || !skip(")"))
            refuse(ImportFault::Cause::ShellSubstitution, m_place);
        m_expansions.clear();
        skipBlanks();
    }
    return words;
}

/// Returns the output of the commands up to `closing`. Fails with `cause` if that output cannot be known.
QByteArray ExactShell::readCommandsAndPredictOutput(char closing, ImportFault::Cause cause)
{
    constexpr int maxDepth = 8;
    const qsizetype start = m_place;
    QByteArray output;
    bool isKnown = ++m_depth <= maxDepth;
    for (skipBlanks(true); isKnown && isReading() && peek() != closing; skipBlanks(true)) {
        const std::optional<QByteArray> printed = shellOutputOf(readPipeline());
        isKnown = printed && (skip(";") || isAnyOf(peek(), "\n)"));
        output += printed.value_or(QByteArray());
    }
    --m_depth;
    if (!isKnown || !skip({&closing, 1}))
        refuse(cause, start);
    return output;
}

/// Reads the inside of $(…) and returns its output. A NUL is refused, because bash drops it and zsh keeps it.
QByteArray ExactShell::readSubstitution()
{
    const qsizetype start = m_place;
    QByteArray text = readCommandsAndPredictOutput(')', ImportFault::Cause::ShellSubstitution);
    if (text.contains('\0'))
        refuse(ImportFault::Cause::ShellSubstitution, start);
    while (text.endsWith('\n'))
        text.chop(1);
    return text;
}

ExactShell::Word ExactShell::readWord()
{
    // Accept a shell variable in a connection option, such as --cacert="${CA:?}". Our "Copy As" menu writes
    // these, and they do not affect keys or values.
    static const QRegularExpression connection(
        uR"re(^(--(endpoints|cacert|cert|key)|ETCDCTL_\w+)="(\w+://)?\$\{\w+:\?[\w ]*\}")re"_s);
    const qsizetype start = m_place;
    m_place += matchAt(connection, m_text, m_place, 400).capturedLength();
    Word word{m_text.mid(start, m_place - start), m_place > start ? '$' : '\0'};
    while (isReading() && !isAtWordEnd()) {
        const bool isFirst = m_place == start;
        if (isAnyOf(peek(), "'\"")) {
            readQuoted(word.text);
            if (m_isPowerShell && isFirst && !isAtWordEnd()) // PowerShell splits 'a'b in two
                refuse(ImportFault::Cause::TextAfterQuote, m_place);
        } else if (!m_isPowerShell && skip("$'")) {
            readEscapedString(word.text);
        } else if (m_isPowerShell || !skipContinuation()) {
            readUnquoted(word);
        }
    }
    return word;
}

void ExactShell::readUnquoted(Word &word)
{
    using enum ImportFault::Cause;
    const char c = peek();
    if (c == '$')
        return readDollar(word.text, false);
    if (c == '`')
        return m_isPowerShell ? refuse(ShellSpecial, m_place, 1) : refuse(ShellSubstitution, m_place);
    if (isAnyOf(c, "<>"))
        return refuse(ShellRedirection, m_place);
    if (startsWithCurlyQuote(QByteArrayView(m_text).sliced(m_place)))
        return refuse(ShellSpecial, m_place, 3);
    const bool isEscape = c == '\\' && !m_isPowerShell;
    // Refuse an unquoted C:\dir or a\nb. A shell would drop the backslash, which the author never intends.
    const bool isLostBackslash = isEscape && (std::isalnum(uchar(peek(1))) != 0 || peek(1) == '\n');
    if (isLostBackslash || isAnyOf(c, QByteArrayView("&(\0", 3)))
        return refuse(ShellSpecial, m_place, 1);
    const bool isHome = c == '~' && (word.text.isEmpty() || isAnyOf(word.text.back(), "=:"));
    if (isHome || isAnyOf(c, m_isPowerShell ? "*?[{}@," : "*?[{"))
        word.wildcard = c;
    m_place += isEscape ? 1 : 0;
    word.text += m_text[m_place++];
}

void ExactShell::readQuoted(QByteArray &text)
{
    const qsizetype start = m_place;
    const char quote = m_text[m_place++];
    while (isReading()) {
        if (peek() == quote) {
            ++m_place;
            if (!m_isPowerShell || peek() != quote)
                return;
            text += m_text[m_place++];
            // Refuse a quoted line that begins with '>': it may be the shell's continuation prompt.
        } else if (m_hasPrompts && peek() == '\n' && peek(1) == '>') {
            refuse(ImportFault::Cause::ShellRedirection, m_place + 1);
        } else if (m_isPowerShell && startsWithCurlyQuote(QByteArrayView(m_text).sliced(m_place))) {
            // PowerShell may treat a curly quote as the end of the string.
            refuse(ImportFault::Cause::ShellSpecial, m_place, 3);
        } else if (m_isPowerShell && m_hasPrompts && peek() == '\\' && peek(1) == '"' && quote == '\'') {
            refuse(ImportFault::Cause::PowerShellQuote, m_place);
        } else if (quote == '"') {
            readInDoubleQuotes(text);
        } else {
            text += m_text[m_place++];
        }
    }
    refuse(ImportFault::Cause::OpenQuote, start);
}

void ExactShell::readInDoubleQuotes(QByteArray &text)
{
    const char escape = m_isPowerShell ? '`' : '\\';
    if (peek() == escape && (peek(1) == escape || isAnyOf(peek(1), "\"$`"))) {
        text += peek(1);
        m_place += 2;
    } else if (peek() == '$') {
        readDollar(text, true);
    } else if (peek() == '`') {
        m_isPowerShell ? refuse(ImportFault::Cause::ShellSpecial, m_place, 1)
                       : refuse(ImportFault::Cause::ShellSubstitution, m_place);
    } else if (!skipContinuation()) {
        text += m_text[m_place++];
    }
}

void ExactShell::readDollar(QByteArray &text, bool isQuoted)
{
    // Decode PowerShell's $([char]0x1b), which our "Copy As" menu writes for characters that a console drops.
    // Consecutive ones are converted together, because two may form a surrogate pair.
    static const QRegularExpression character(uR"(^\$\(\[char\]0x([\da-f]{1,4})\))"_s);
    QString characters;
    while (m_isPowerShell && isQuoted) {
        const QRegularExpressionMatch match = matchAt(character, m_text, m_place, 16);
        if (!match.hasMatch())
            break;
        characters += QChar(match.captured(1).toUShort(nullptr, 16));
        m_place += match.capturedLength();
    }
    if (!characters.isEmpty())
        text += characters.toUtf8();
    else if (isQuoted && !m_isPowerShell && skip("$("))
        text += readSubstitution();
    else if (const QByteArray name = m_text.mid(m_place, 6);
             isQuoted && m_expansions.contains(name) && skip(name))
        // Each variable expands only once, so that a short text cannot expand until it fills the memory.
        text += m_expansions.take(name);
    else if (isAnyOf(peek(1), isQuoted ? " \t\n\"'),./|}" : " \t\n"))
        text += m_text[m_place++];
    else
        refuse(peek(1) == '(' ? ImportFault::Cause::ShellSubstitution : ImportFault::Cause::ShellVariable,
               m_place);
}

/// Reads the inside of $'…'. Refuses the locale-dependent `\u`, and NUL, which would end the argument.
void ExactShell::readEscapedString(QByteArray &text)
{
    const qsizetype start = m_place;
    while (isReading()) {
        const qsizetype place = m_place;
        if (skip("'"))
            return;
        const bool isEscape = peek() == '\\';
        const bool isQuote = isEscape && isAnyOf(peek(1), "'\"");
        m_place += isQuote ? 1 : 0;
        const std::optional<char> byte =
            isEscape && !isQuote ? readShellEscape(m_text, m_place) : m_text[m_place++];
        if (byte.value_or('\0') == '\0')
            return refuse(ImportFault::Cause::ShellSpecial, place, 1);
        text += *byte;
    }
    refuse(ImportFault::Cause::OpenQuote, start);
}

} // namespace etcdscope
