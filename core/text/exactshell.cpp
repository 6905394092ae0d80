// SPDX-License-Identifier: Apache-2.0
#include "core/text/exactshell.h"

#include "core/text/shelloutput.h"

#include <QByteArrayList>
#include <QRegularExpression>

#include <algorithm>
#include <cctype>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxShellDepth = 8;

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

ExactShell::ExactShell(QByteArray text, Variables &variables, ShellDialect dialect)
    : m_text(std::move(text))
    , m_variables(&variables)
    , m_dialect(dialect)
{
}

QString ExactShell::promptPattern()
{
    return uR"((?:[$%]|[\w.-]+@[\w.-]+(?::[^\s$#]*| \S+ )?[$#%]|\[[\w.-]+@[^\]\n]+\][$#])"
           uR"(|I have no name!@[\w.-]+:[^\s$#]*\$|(?:[\w.-]+:)?[/~][^\s$#]* ?[$#])"
           uR"(|(?:ba|z)?sh-[\d.]+[$#]|PS(?: [^>\n]*)?>) )"_s;
}

char ExactShell::escapeSign() const
{
    return isPosix() ? '\\' : isPowerShell() ? '`' : '^';
}

char ExactShell::peek(qsizetype ahead) const
{
    return m_place + ahead < m_text.size() ? m_text[m_place + ahead] : '\n';
}

bool ExactShell::isAtWordEnd() const
{
    return isAnyOf(peek(), " \t\n;|&()");
}

bool ExactShell::isAtCommandEnd() const
{
    return isAtWordEnd() || (isAnyOf(peek(), "{}") && isAnyOf(peek(1), " \t\n;"));
}

bool ExactShell::skip(QByteArrayView expected)
{
    const bool isThere = QByteArrayView(m_text).sliced(m_place).startsWith(expected);
    m_place += isThere ? expected.size() : 0;
    return isThere;
}

bool ExactShell::skipContinuation()
{
    const bool isThere = peek() == escapeSign() && m_place + 1 < m_text.size() && peek(1) == '\n';
    m_place += isThere ? 2 : 0;
    return isThere;
}

void ExactShell::skipBlanks(bool skipsLineEnds)
{
    do {
        if (peek() == '#' && !(skipsLineEnds && skipRootPrompt())) {
            while (peek() != '\n')
                ++m_place;
        }
    } while (skip(" ") || skip("\t") || skipContinuation() || (skipsLineEnds && skip("\n")));
}

/// Skips a `#` at the start of a line if it is root's prompt and no comment.
bool ExactShell::skipRootPrompt()
{
    static const QRegularExpression command(uR"(^# (?:export |[^\n]*?\betcdctl ))"_s);
    static const QRegularExpression reply(uR"(^\nOK[ \t]*(\n|\z))"_s);
    if (m_depth > 0 || (m_place > 0 && peek(-1) != '\n') ||
        !matchAt(command, m_text, m_place, 400).hasMatch())
        return false;
    constexpr int maxLines = 50;
    qsizetype end = m_text.indexOf('\n', m_place);
    for (int lines = 0; end > 0 && m_text.at(end - 1) == '\\' && lines < maxLines; ++lines)
        end = m_text.indexOf('\n', end + 1);
    m_hasRootPrompts = m_hasRootPrompts || (end > 0 && matchAt(reply, m_text, end, 20).hasMatch());
    if (!m_hasRootPrompts) {
        m_commentedCommand = m_commentedCommand > 0 ? m_commentedCommand : lineAt(m_place);
        return false;
    }
    m_hasPrompts = m_command.followsPrompt = true;
    ++m_place;
    return true;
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
    if (match.captured().contains(ofPowerShell))
        m_dialect = ShellDialect::PowerShell;
    if (match.capturedLength(u"prompt") > 0)
        m_hasPrompts = m_command.followsPrompt = true;
    m_place += match.capturedLength();
    return match.hasMatch();
}

/// Skips a redirection such as `>/dev/null` or `2>&1`, which writes no file.
bool ExactShell::skipDiscardedOutput()
{
    static const QRegularExpression discards(
        uR"(^(?:[12&]?>>?[ \t]*/dev/null|[12]?>&[12])(?=[\s;|&)]|\z))"_s);
    if (!isPosix() || !isAnyOf(peek(), "12&>"))
        return false;
    const QRegularExpressionMatch match = matchAt(discards, m_text, m_place, 40);
    m_command.isSilenced = m_command.isSilenced || (match.hasMatch() && !match.captured().startsWith(u'2'));
    m_place += match.capturedLength();
    return match.hasMatch();
}

QByteArrayView ExactShell::skipOutput()
{
    static const QRegularExpression prompt(u"^(?:"_s + promptPattern() + uR"(|# [^\n]*\betcdctl ))"_s);
    const qsizetype begin = m_place;
    while (isReading() && peek(-1) == '\n' && !matchAt(prompt, m_text, m_place, 400).hasMatch()) {
        const qsizetype end = m_text.indexOf('\n', m_place);
        m_place = end < 0 ? m_text.size() : end + 1;
    }
    return QByteArrayView(m_text).first(m_place).sliced(begin);
}

qint64 ExactShell::lineAt(qsizetype place)
{
    for (; m_counted < std::min(place, m_text.size()); ++m_counted)
        m_line += m_text.at(m_counted) == '\n';
    return m_line;
}

void ExactShell::refuse(Cause cause, qsizetype place, qsizetype length)
{
    if (!m_command.fault || (m_command.fault->cause == Cause::Variable && cause != Cause::Variable))
        m_command.fault = ShellFault{cause, lineAt(place), QString::fromUtf8(m_text.mid(place, length))};
}

void ExactShell::addUnknown(Cause cause, const QByteArray &written, const QByteArray &missing)
{
    refuse(cause, m_place, cause == Cause::Special ? 1 : 0);
    word().text += written;
    if (std::exchange(word().isKnown, false))
        word().missing = missing;
}

ExactShell::Word &ExactShell::word()
{
    if (!m_word)
        m_word = Word{};
    return *m_word;
}

void ExactShell::endWord()
{
    if (m_word)
        m_command.words += std::move(*m_word);
    m_word.reset();
}

std::optional<ExactShell::Command> ExactShell::next()
{
    m_command = std::exchange(m_following, {});
    const bool isAlternative = std::exchange(m_followsOr, false);
    skipBlanks(true);
    while (isReading() && m_depth == 0 && !m_command.input && m_outer.isEmpty() &&
           ((isPowerShell() && skip(";")) || skipPromptReplyOrSetupLine()))
        skipBlanks(true);
    if (!isReading()) {
        if (!m_command.input && m_outer.isEmpty())
            return std::nullopt;
        m_outer.clear();
    }
    m_command.line = lineAt(m_place);
    m_command.isAttached = m_place > 1 && !isAnyOf(peek(-1), " \t\n") && !isAnyOf(peek(-2), " \t\n");
    if (m_command.input && !m_command.input->isKnown)
        refuse(Cause::Pipe, m_place);
    if (isPosix() && m_outer.size() < maxShellDepth && peek(1) != '(' && skip("(")) {
        m_outer += m_variables->values;
        m_isPipedSubshell = m_command.input.has_value();
        skipBlanks(true);
    }
    if (isPosix() && skip("{ ")) {
        // Replace a group `{ …; }` with one printf command that has the same output.
        const std::optional<QByteArray> output = readCommandsAndPredictOutput('}');
        if (!output) {
            refuse(Cause::Pipe, m_place);
            return std::move(m_command);
        }
        m_command.words = {Word{"printf"}, Word{"%s"}, Word{*output}};
        skipBlanks();
    } else {
        readWords();
    }
    endCommand();
    if (isAlternative && !m_command.fault)
        m_command.fault = ShellFault{Cause::Condition, m_command.line};
    m_followsOr = m_followsOr || (isAlternative && m_command.isPiped);
    return std::move(m_command);
}

void ExactShell::readWords()
{
    static const QRegularExpression declaration(uR"(^(?:(export|declare -x)|declare|local|readonly)[ \t])"_s);
    static const QRegularExpression assignment(uR"(^([A-Za-z_]\w*)(=\(?|\+=\(|(?=[\s;&]|\z)))"_s);
    const QRegularExpressionMatch declared = matchAt(declaration, m_text, m_place, 12);
    const bool declares = isPosix() && declared.hasMatch();
    if (declares) {
        m_command.words += Word{declared.captured().trimmed().section(u' ', 0, 0).toLatin1()};
        m_place += declared.capturedLength();
    }
    m_command.isAssignment = isPosix() && (!declares || declared.capturedLength(1) > 0);
    for (skipBlanks();; skipBlanks()) {
        if (skipDiscardedOutput())
            continue;
        if (isAtCommandEnd())
            break;
        const QRegularExpressionMatch match = declares || m_command.isAssignment
                                                  ? matchAt(assignment, m_text, m_place, 200)
                                                  : QRegularExpressionMatch();
        const QString sign = match.captured(2);
        if (skip("<<<")) {
            readHereString();
        } else if (skip("<<")) {
            readHereDocument();
        } else if (sign.endsWith(u'(')) {
            m_place += match.capturedLength();
            readArray(match.captured(1).toLatin1(), sign.startsWith(u'+'));
        } else if (!sign.isEmpty()) {
            readAssignment(match.captured(1).toLatin1());
        } else {
            m_command.isAssignment = m_command.isAssignment && declares && match.hasMatch();
            readWord(true);
        }
    }
    const bool isInPipe = (peek() == '|' && peek(1) != '|') || (m_command.input && !m_isPipedSubshell);
    for (const auto [name, value] : m_assigned.asKeyValueRange()) {
        QHash<QByteArray, QList<Word>> &values = m_variables->values;
        if ((declares || m_command.isAssignment) && !isInPipe &&
            (values.size() < maxVariables || values.contains(name)))
            values.insert(name, value);
    }
    m_assigned.clear();
}

void ExactShell::readAssignment(const QByteArray &name)
{
    static const QByteArrayList ofTheShell = "IFS RANDOM SECONDS LINENO UID EUID PPID _"_ba.split(' ');
    if (ofTheShell.contains(name))
        refuse(Cause::Special, m_place, name.size());
    readWord(false);
    Word value = m_command.words.last();
    value.text.remove(0, name.size() + 1);
    m_assigned.insert(name, {value});
}

void ExactShell::readArray(const QByteArray &name, bool appends)
{
    const qsizetype start = m_place - 1;
    QList<Word> before = std::exchange(m_command.words, {});
    if (appends)
        m_command.words = m_variables->values.value(name, {Word{.text = '$' + name, .isKnown = false}});
    for (skipBlanks(true); !isAtWordEnd(); skipBlanks(true))
        readWord(true);
    if (!skip(")") || !isAtWordEnd())
        refuse(Cause::Special, start, 1);
    if (m_command.words.size() > maxArraySize) {
        refuse(Cause::LongArray, start);
        m_command.words = {Word{.text = '$' + name, .isKnown = false}};
    }
    m_assigned.insert(name, std::exchange(m_command.words, std::move(before)));
    m_command.words += Word{.text = name + '=' + m_text.mid(start, m_place - start), .isArray = true};
}

void ExactShell::readHereString()
{
    skipBlanks();
    if (isAtWordEnd() || !isPosix())
        return refuse(Cause::Redirection, m_place);
    m_command.inputLine = lineAt(m_place);
    readWord(false);
    Word input = m_command.words.takeLast();
    if (input.wildcard != 0)
        refuse(Cause::Redirection, m_place);
    input.text += '\n';
    m_command.input = input;
}

/// Reads ahead to the lines after this one. endCommand() skips them when it gets there.
void ExactShell::readHereDocument()
{
    static const QRegularExpression head(
        uR"re(^(-?)[ \t]*(?|(\\?)([\w.-]+)|(')([\w.-]+)'|(")([\w.-]+)")(?=[\s;|&)>]|\z))re"_s);
    const QRegularExpressionMatch match = matchAt(head, m_text, m_place, 100);
    if (!match.hasMatch() || m_documentBegin > 0 || !isPosix())
        return refuse(Cause::Redirection, m_place);
    m_place += match.capturedLength();
    const auto lineAfter = [this](qsizetype place) {
        const qsizetype end = m_text.indexOf('\n', place);
        return end < 0 ? m_text.size() : end + 1;
    };
    m_command.inputLine = lineAt(m_place) + 1;
    m_documentBegin = lineAfter(m_place);
    for (; m_documentBegin < m_text.size() && m_text.at(m_documentBegin - 2) == '\\'; ++m_command.inputLine)
        m_documentBegin = lineAfter(m_documentBegin);

    const QByteArray mark = match.captured(3).toLatin1();
    QByteArray body;
    std::optional<QByteArray> typed = QByteArray(); // in a terminal, each line begins with the prompt "> "
    bool isEnded = false;
    for (m_documentEnd = m_documentBegin; !isEnded && m_documentEnd < m_text.size();) {
        const qsizetype begin = std::exchange(m_documentEnd, lineAfter(m_documentEnd));
        QByteArrayView line = QByteArrayView(m_text).first(m_documentEnd).sliced(begin);
        line.chop(line.endsWith('\n') ? 1 : 0);
        while (match.capturedLength(1) > 0 && line.startsWith('\t'))
            line = line.sliced(1);
        const QByteArray text = line.toByteArray();
        isEnded = text == mark || (typed && text == "> " + mark);
        if (!isEnded)
            body += text + '\n';
        else if (typed && text != mark)
            body = *typed;
        if (typed && (text == ">" || text.startsWith("> ")))
            *typed += text.mid(2) + '\n';
        else
            typed.reset();
    }
    const bool expands = match.capturedLength(2) == 0;
    if (!isEnded)
        refuse(Cause::OpenDocument, m_place - match.capturedLength() + match.capturedStart(3), mark.size());
    else if (expands && body.endsWith("\\\n"))
        refuse(Cause::Redirection, m_place);
    ExactShell inner(body, *m_variables);
    inner.m_depth = m_depth + 1;
    while (expands && inner.isReading())
        inner.readInDoubleQuotes("$`");
    if (inner.m_command.fault)
        refuse(inner.m_command.fault->cause, m_place);
    m_command.input = expands ? inner.word() : Word{body};
    m_command.hasDocument = true;
}

void ExactShell::endCommand()
{
    bool endsSubshell = false;
    for (; !m_outer.isEmpty() && skip(")"); skipBlanks()) {
        m_variables->values = m_outer.takeLast();
        m_isPipedSubshell = false;
        endsSubshell = true;
    }
    if (m_command.words.isEmpty() && !endsSubshell) // a real shell would report a syntax error here
        refuse(m_command.input ? Cause::Pipe : Cause::Special, m_place, 1);
    if (skip("||")) {
        m_following.isChained = m_followsOr = true;
    } else if (skip("|")) {
        const std::optional<QByteArray> output =
            isPosix() && !endsSubshell && !m_command.isSilenced ? shellOutputOf(m_command) : std::nullopt;
        m_command.isPiped = true;
        m_following = {.input = output ? Word{*output} : m_command.input.value_or(Word{}),
                       .inputLine = m_command.input ? m_command.inputLine : m_command.line,
                       .hasDocument = m_command.hasDocument,
                       .isChained = m_command.isChained,
                       .followsPrompt = m_command.followsPrompt};
        m_following.input->isKnown = output.has_value();
    } else if (skip("&&")) {
        m_following.isChained = true;
        if (m_isPipedSubshell && m_command.isAssignment)
            m_following = {.input = m_command.input, .inputLine = m_command.inputLine, .isChained = true};
    } else if (!skip(";") && peek() != '\n' && (peek() != ')' || m_depth == 0)) {
        refuse(Cause::Special, m_place, 1);
        m_place += isAtCommandEnd() ? 1 : 0;
    } else if (m_isPipedSubshell && m_command.isAssignment) { // the input waits for a command that reads it
        m_following = {.input = m_command.input, .inputLine = m_command.inputLine};
    }
    skipBlanks();
    skip("\n");
    if (m_documentBegin > 0 && m_place >= m_documentBegin) {
        if (m_place > m_documentBegin) // a quote went on in the next line, so the document begins later
            refuse(Cause::Redirection, m_place);
        m_place = std::max(m_place, m_documentEnd);
        m_documentBegin = 0;
    }
}

/// Returns the output of the commands up to `closing`. If that cannot be known, it reads nothing.
std::optional<QByteArray> ExactShell::readCommandsAndPredictOutput(char closing)
{
    if (m_depth >= maxShellDepth || m_command.fault)
        return std::nullopt;
    Variables variables{.values = m_variables->values, .room = m_variables->room};
    ExactShell inner(m_text, variables);
    inner.m_place = inner.m_counted = m_place;
    inner.m_depth = m_depth + 1;
    inner.m_assigned = m_assigned;
    QByteArray output;
    for (inner.skipBlanks(true); inner.m_following.input || !inner.skip({&closing, 1});
         inner.skipBlanks(true)) {
        const std::optional<Command> command = inner.peek() == '(' ? std::nullopt : inner.next();
        const std::optional<QByteArray> printed = command ? shellOutputOf(*command) : std::nullopt;
        if (!command || !printed)
            return std::nullopt;
        output += command->isPiped || command->isSilenced ? QByteArray() : *printed;
        inner.m_assigned = m_assigned;
    }
    m_place = inner.m_place;
    m_variables->room = variables.room;
    m_variables->used += variables.used;
    return output;
}

/// Reads $(…) or `…`. A NUL in the output is refused, because bash drops it and zsh keeps it.
void ExactShell::readSubstitution(bool isQuoted)
{
    const qsizetype start = m_place;
    const char closing = peek() == '`' ? '`' : ')';
    if (isPosix() && (isQuoted || !m_maySplit) && skip("$(")) {
        std::optional<QByteArray> output = readCommandsAndPredictOutput(')');
        if (output && !output->contains('\0')) {
            while (output->endsWith('\n'))
                output->chop(1);
            word().text += *output;
            return;
        }
    }
    m_place = start;
    qsizetype end = start + (closing == '`' ? 1 : 2);
    for (int open = 1; open > 0 && end < m_text.size(); ++end)
        open += int(closing == ')' && m_text.at(end) == '(') - int(m_text.at(end) == closing);
    addUnknown(Cause::Substitution, m_text.mid(start, end - start));
    m_place = end;
}

/// Adds one word to the command. With `maySplit`, an unquoted variable can make that several or none.
void ExactShell::readWord(bool maySplit)
{
    const qsizetype start = m_place;
    const bool hadFault = m_command.fault.has_value();
    m_maySplit = maySplit;
    if (!maySplit)
        word();
    while (!isAtWordEnd()) {
        const bool isFirst = m_place == start;
        if (isAnyOf(peek(), "'\"")) {
            word().isQuoted = word().isQuoted || isFirst;
            readQuoted();
            if (isPowerShell() && isFirst && !isAtWordEnd()) // PowerShell splits 'a'b in two
                refuse(Cause::TextAfterQuote, m_place);
        } else if (isPosix() && skip("$'")) {
            readEscapedString();
        } else if (!skipContinuation() && !readExpansion(false)) {
            readUnquoted();
        }
    }
    if (skip("()")) { // the head of a function
        refuse(Cause::Special, m_place - 2, 1);
        word().text += "()";
    }
    // Accept an unknown variable in a connection option, such as --cacert="${CA:?}". Our "Copy As" menu
    // writes these, and they do not affect keys or values.
    static const QRegularExpression connection(
        uR"re(^(--(endpoints|cacert|cert|key)|ETCDCTL_\w+)="(\w+://)?\$\{\w+:\?[\w ]*\}"\z)re"_s);
    if (!hadFault && m_command.fault && matchAt(connection, m_text, start, m_place - start).hasMatch()) {
        m_command.fault.reset();
        word().wildcard = '$';
    }
    endWord();
}

void ExactShell::readUnquoted()
{
    const char c = peek();
    if (isAnyOf(c, "<>")) {
        refuse(Cause::Redirection, m_place);
        if (c == '>' && m_maySplit && m_word && !m_word->text.right(100).contains('<')) // no <placeholder>
            endWord();
        if (skip(">&")) {
            word().text += ">&";
            return;
        }
    }
    if (startsWithCurlyQuote(QByteArrayView(m_text).sliced(m_place)))
        refuse(Cause::Special, m_place, 3);
    const bool isEscape = c == escapeSign();
    // Refuse an unquoted C:\dir or a\nb. A shell would drop the backslash, which the author never intends.
    if (c == '\0' || (isEscape && (!isPosix() || std::isalnum(uchar(peek(1))) != 0 || peek(1) == '\n')))
        refuse(Cause::Special, m_place, 1);
    Word &current = word();
    const bool isHome = c == '~' && (current.text.isEmpty() || isAnyOf(current.text.back(), "=:"));
    if (isHome || c == '{' || (m_maySplit && isAnyOf(c, isPowerShell() ? "*?[}@," : "*?[")))
        current.wildcard = c;
    m_place += isEscape && m_place + 1 < m_text.size() ? 1 : 0;
    current.text += m_text.at(m_place++);
}

void ExactShell::readQuoted()
{
    const qsizetype start = m_place;
    const char quote = m_text.at(m_place++);
    while (isReading()) {
        if (peek() == quote && (!isPowerShell() || peek(1) != quote)) {
            ++m_place;
            return;
        }
        if (m_hasPrompts && peek() == '\n' && peek(1) == '>') // it may be the shell's continuation prompt
            refuse(Cause::Redirection, m_place + 1);
        else if (isPowerShell() && startsWithCurlyQuote(QByteArrayView(m_text).sliced(m_place)))
            refuse(Cause::Special, m_place, 3); // PowerShell may treat it as the end of the string
        else if (isPowerShell() && m_hasPrompts && peek() == '\\' && peek(1) == '"' && quote == '\'')
            refuse(Cause::PowerShellQuote, m_place);
        m_place += peek() == quote ? 1 : 0; // PowerShell doubles a quote to escape it
        if (quote == '"')
            readInDoubleQuotes("\"$`");
        else
            word().text += m_text.at(m_place++);
    }
    m_isCut = true;
    refuse(Cause::OpenQuote, start);
}

void ExactShell::readInDoubleQuotes(QByteArrayView escapable)
{
    const bool isEscape = peek() == escapeSign() && m_dialect != ShellDialect::Cmd;
    if (isEscape && (peek(1) == peek() || isAnyOf(peek(1), escapable))) {
        word().text += peek(1);
        m_place += 2;
    } else if (isEscape && skipContinuation()) {
        return;
    } else if (isEscape && isPowerShell()) {
        addUnknown(Cause::Special, "`");
        ++m_place;
    } else if (!readExpansion(true)) {
        word().text += m_text.at(m_place++);
    }
}

/// Reads a variable or a substitution. Returns false if none begins here.
bool ExactShell::readExpansion(bool isQuoted)
{
    // Decode PowerShell's $([char]0x1b), which our "Copy As" menu writes for characters that a console drops.
    // Consecutive ones are converted together, because two may form a surrogate pair.
    static const QRegularExpression character(uR"(^\$\(\[char\]0x([\da-f]{1,4})\))"_s);
    static const QRegularExpression percent(uR"(^%\w+%)"_s);
    QString characters;
    while (isPowerShell() && isQuoted && peek() == '$') {
        const QRegularExpressionMatch match = matchAt(character, m_text, m_place, 16);
        if (!match.hasMatch())
            break;
        characters += QChar(match.captured(1).toUShort(nullptr, 16));
        m_place += match.capturedLength();
    }
    const bool isCmd = m_dialect == ShellDialect::Cmd;
    if (!characters.isEmpty())
        word().text += characters.toUtf8();
    else if ((!isCmd && peek() == '$' && peek(1) == '(') || (isPosix() && peek() == '`'))
        readSubstitution(isQuoted);
    else if (isCmd ? peek() == '%' && matchAt(percent, m_text, m_place, 200).hasMatch()
                   : peek() == '$' && !isAnyOf(peek(1), isQuoted ? " \t\n\"'),./|}%&:;" : " \t\n,./%&:;"))
        readVariable(isQuoted);
    else
        return false;
    return true;
}

void ExactShell::readVariable(bool isQuoted)
{
    static const QRegularExpression posix(
        uR"(^\$(?|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(\[[@*]\]|%\.|:?[-=?][^}$`'"\\]*)?\}|[@*]?))"_s);
    static const QRegularExpression windows(
        uR"(^(?i)(?|%(\w+)%|\$(?:env:)?(\w+)|\$\{(?:env:)?(\w+)\}|\$))"_s);
    const QRegularExpressionMatch match = matchAt(isPosix() ? posix : windows, m_text, m_place, 300);
    const QByteArray written = match.captured().toLatin1();
    const QByteArray spelled = match.captured(1).toLatin1();
    const QByteArray name = isPosix() ? spelled : spelled.toUpper();
    const QString form = match.captured(2);
    // Shells differ in whether an assignment counts for the rest of its own command.
    QList<Word> values = m_assigned.contains(name) ? QList<Word>() : m_variables->values.value(name);
    qsizetype size = 0;
    for (const Word &value : std::as_const(values))
        size += value.text.size() + 1;
    if (values.isEmpty() || size > m_variables->room ||
        (form.startsWith(u':') && values.first().text.isEmpty())) {
        const QByteArray missing = written.startsWith('%') ? written : QByteArray('$' + spelled);
        values = {Word{.text = written, .isKnown = false, .missing = name.isEmpty() ? name : missing}};
    } else {
        m_variables->used += name;
        m_variables->room -= size;
    }
    // "Copy As" keeps a final line break from `$(…)` with a dot: (a=$(printf 'k\012.'); … "${a%.}")
    if (form == u"%." && values.first().text.endsWith('.'))
        values.first().text.chop(1);
    for (qsizetype at = 0; at < (form.startsWith(u'[') ? values.size() : 1); ++at) {
        if (at > 0 && (!m_maySplit || (isQuoted && form == u"[*]")))
            word().text += ' ';
        else if (at > 0)
            endWord();
        addValue(values.at(at), isQuoted);
    }
    m_place += written.size();
}

void ExactShell::addValue(const Word &value, bool isQuoted)
{
    if (!value.isKnown)
        return addUnknown(Cause::Variable, value.text, value.missing);
    if (value.wildcard != 0)
        word().wildcard = value.wildcard;
    if (isQuoted || !m_maySplit || isPowerShell()) {
        word().text += value.text;
        return;
    }
    for (const char c : value.text) {
        if (isAnyOf(c, " \t\n"))
            endWord();
        else
            word().text += c;
        if (isAnyOf(c, "*?["))
            word().wildcard = c;
    }
}

/// Reads the inside of $'…'. Refuses the locale-dependent `\u`, and NUL, which would end the argument.
void ExactShell::readEscapedString()
{
    const qsizetype start = m_place;
    word();
    while (isReading()) {
        const qsizetype place = m_place;
        if (skip("'"))
            return;
        const bool isEscape = peek() == '\\';
        const bool isQuote = isEscape && isAnyOf(peek(1), "'\"");
        m_place += isQuote ? 1 : 0;
        const std::optional<char> byte =
            isEscape && !isQuote ? readShellEscape(m_text, m_place) : m_text.at(m_place++);
        if (byte && *byte != '\0') {
            word().text += *byte;
        } else {
            m_place = place;
            addUnknown(Cause::Special, "\\");
            ++m_place;
        }
    }
    m_isCut = true;
    refuse(Cause::OpenQuote, start);
}

} // namespace etcdscope
