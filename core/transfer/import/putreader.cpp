// SPDX-License-Identifier: Apache-2.0
#include "core/text/exactshell.h"
#include "core/text/shellprograms.h"
#include "core/transfer/import/textreaders.h"
#include "core/transfer/keysource.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

using ShellWords = QList<ExactShell::Word>;

/// Matches only the first bytes of a word, because a value may be megabytes long.
bool wordMatches(const ExactShell::Word &word, const QRegularExpression &pattern)
{
    return pattern.match(QString::fromLatin1(word.text.left(300))).hasMatch();
}

/// Returns the place of etcdctl in a command such as `kubectl exec etcd-0 -- etcdctl …`, whose program is at
/// `at`. A container may be named etcdctl too. Returns -1 if etcdctl would not get the words or the input as
/// they are.
qsizetype placeInContainer(const ShellWords &words, qsizetype at, bool hasInput,
                           const QRegularExpression &program)
{
    static const QRegularExpression runs(uR"(^(exec|run)\z)"_s);
    static const QRegularExpression passesInput(uR"(^(-[a-z]*i[a-z]*|--stdin|--interactive)(=true)?\z)"_s);
    static const QRegularExpression rereads(uR"((^|/)(ssh|rsh|xargs|eval)\z)"_s);
    bool isRun = false;
    for (; at < words.size() && !wordMatches(words[at], rereads); ++at) {
        if (isRun && wordMatches(words[at], program) && !wordMatches(words.value(at + 1), program))
            return hasInput ? -1 : at;
        isRun = isRun || wordMatches(words[at], runs);
        hasInput = hasInput && !wordMatches(words[at], passesInput);
    }
    return -1;
}

/// Returns the words after the name of etcdctl; none if the command runs another program.
ShellWords etcdctlArguments(const ShellWords &words, bool hasInput)
{
    static const QRegularExpression container(QRegularExpression::anchoredPattern(containerProgramPattern()));
    static const QRegularExpression launcher(uR"(^(\w+=|(env|sudo)\z))"_s);
    static const QRegularExpression program(uR"((^|[/\\])etcdctl(\.exe)?\z)"_s);
    qsizetype at = 0;
    while (at < words.size() && (wordMatches(words[at], launcher) || words[at].text == "-u"))
        at += words[at].text == "-u" ? 2 : 1;
    if (wordMatches(words.value(at), container))
        at = placeInContainer(words, at, hasInput, program);
    return wordMatches(words.value(at), program) ? words.mid(at + 1) : ShellWords();
}

/// The arguments of etcdctl, split into options and operands as its flag parser does.
struct PutArguments
{
    explicit PutArguments(const ShellWords &words)
    {
        // The etcdctl options that are accepted. Apart from --lease, none changes what is written.
        static const QRegularExpression withValue(
            uR"(^(--(lease|endpoints|cacert|cert|key|user|password|auth-jwt-token)"
            uR"(|discovery-srv(-name)?|write-out)"
            uR"(|(dial|command|keepalive)-timeout|keepalive-time|max-(recv|request)-bytes)(=|\z)|-[wd]))"_s);
        static const QRegularExpression withoutValue(
            uR"(^--(prev-kv|debug|hex|insecure-(transport|discovery|skip-tls-verify))(=|\z))"_s);
        for (qsizetype at = 0; at < words.size(); ++at) {
            const QByteArray &text = words[at].text;
            if (text == "--") {
                operands += words.mid(at + 1);
                break;
            }
            if (!text.startsWith('-') || text == "-") {
                operands += words[at];
            } else if (wordMatches(words[at], withValue)) {
                const bool hasValue = text.startsWith("--") ? text.contains('=') : text.size() > 2;
                const QByteArray value = hasValue ? text.mid(text.indexOf('=') + 1) : words.value(++at).text;
                bool isValid = at < words.size();
                if (text.startsWith("--lease"))
                    lease = value.toLongLong(&isValid, 16);
                hasBadOption |= !isValid;
            } else {
                hasBadOption |= !wordMatches(words[at], withoutValue);
            }
        }
    }

    ShellWords operands; ///< the arguments that are not options: the subcommand, the key, the value
    qint64 lease = 0;
    bool hasBadOption = false;
};

/// Whether etcdctl only reads with these operands. `watch` is missing, because it can run a command.
bool onlyReads(const ShellWords &operands)
{
    static const QRegularExpression reading(
        uR"(^(get|version|endpoint (health|status|hashkv)|(member|alarm|lease|user|role) list)"
        uR"(|lease timetolive|(user|role) get|auth status) )"_s);
    return reading
        .match(QString::fromLatin1(operands.value(0).text.left(20) + ' ' + operands.value(1).text.left(20) +
                                   ' '))
        .hasMatch();
}

/// Whether the words may run a command of their own.
bool hasSubstitution(const ShellWords &words)
{
    return std::ranges::any_of(words, [](const ExactShell::Word &word) {
        return !word.isKnown && (word.text.contains("$(") || word.text.contains('`'));
    });
}

/// Follows the conditions and loops of a script, to tell whether a command is certain to run exactly once.
class ScriptFlow final
{
public:
    /// Call it for each command. It removes the keywords, such as `if`, from the start of the command.
    [[nodiscard]] bool isCertainToRun(ExactShell::Command &command)
    {
        static const QByteArrayList opening{"if", "while", "until", "for"};
        static const QByteArrayList inner{"then", "elif", "else", "do", "!"};
        bool isInBlock = m_openBlocks > 0;
        while (!command.words.isEmpty() && !command.words.first().isQuoted) {
            const QByteArray &word = command.words.first().text;
            if (opening.contains(word))
                ++m_openBlocks;
            else if ((word == "fi" || word == "done") && m_openBlocks > 0)
                --m_openBlocks;
            else if (m_openBlocks == 0 || !inner.contains(word))
                break;
            isInBlock = true;
            if (word == "for") // it sets a variable, so it stays as an unknown command
                break;
            command.words.removeFirst();
        }
        const bool followsOr = command.fault && command.fault->cause == ShellFault::Cause::Condition;
        m_isChainUncertain = (command.isChained || command.input) && (m_isChainUncertain || followsOr);
        return !isInBlock && !m_isChainUncertain && !m_mayHaveEnded;
    }
    /// The last command may well fail, as `grep` does, so one that is chained to it is uncertain.
    void markResultUnknown() { m_isChainUncertain = true; }
    void markPossibleEnd() { m_mayHaveEnded = true; }

private:
    int m_openBlocks = 0;
    bool m_isChainUncertain = false;
    bool m_mayHaveEnded = false;
};

class PutCommandReader final : public KeyReader
{
public:
    using KeyReader::KeyReader;

    std::optional<ImportedKey> next() override
    {
        if (!m_shell)
            loadScriptText();
        // After a fault it reads on, so that one refusal can name all the lines that need a change.
        constexpr qint64 maxRefusedCommands = 1'000;
        for (qint64 refused = 0; !m_fault || (m_fault->line > 0 && refused < maxRefusedCommands);) {
            std::optional<ExactShell::Command> command = m_shell->next();
            m_facts.doubtfulLine = m_shell->doubtfulComment();
            if (!command)
                break;
            std::optional<ImportFault> first = std::exchange(m_fault, {});
            std::optional<ImportedKey> key = read(*command);
            refused += m_fault ? 1 : 0;
            if (first && m_fault && m_fault->line > first->line)
                first->laterLines.add(m_fault->line);
            if (first)
                m_fault = std::move(first);
            else if (key)
                return key;
        }
        return std::nullopt;
    }

private:
    static constexpr qint64 maxFileBytes = 64 * 1024 * 1024;

    void loadScriptText()
    {
        const QByteArray text = readShellText(maxFileBytes);
        m_variables.room += 16 * text.size();
        m_shell.emplace(text, m_variables);
    }

    /// Returns the key of a put. For any other command it fails, unless that changes no key.
    std::optional<ImportedKey> read(ExactShell::Command &command)
    {
        using Cause = ImportFault::Cause;
        const bool isCertain = m_flow.isCertainToRun(command);
        const PutArguments arguments(etcdctlArguments(command.words, command.input.has_value()));
        const bool isRead = onlyReads(arguments.operands);
        if (isHarmless(command, isRead, isCertain)) {
            if (isRead && command.followsPrompt && !command.isPiped &&
                m_shell->skipOutput().contains("etcdctl "))
                return fail({Cause::OtherCommand, command.line});
            return std::nullopt;
        }
        if (command.fault)
            return fail(importFaultOf(*command.fault));
        const bool isPut = arguments.operands.value(0).text == "put";
        if (!isCertain && (isPut || command.isAssignment))
            return fail({Cause::ShellCondition, command.line});
        if (command.isAssignment)
            return std::nullopt;
        if (!command.isPiped)
            return keyOf(arguments, command.input, command.line);
        // The next command has a fault unless the output of this one is known.
        m_isPipeHarmless = false;
        return std::nullopt;
    }

    /// Whether the command changes no key and no variable, whatever its arguments are. Records its line.
    bool isHarmless(const ExactShell::Command &command, bool isRead, bool isCertain)
    {
        using enum ShellFault::Cause;
        static const QByteArrayList succeeding{"echo", "printf", "sleep", "true", ":", "date", "pwd", "cd"};
        static const QByteArrayList filters{"cat", "jq", "grep", "head", "tail", "sort", "wc"};
        static const QRegularExpression options(uR"(^-(e|[ux][eux]*o?\z))"_s);
        const QByteArray program = command.words.value(0).text;
        m_isPipeHarmless = m_isPipeHarmless || !command.input;
        const bool isFilter = command.input && m_isPipeHarmless && filters.contains(program);
        const bool isSetUp =
            command.words.isEmpty() || (program == "set" && wordMatches(command.words.value(1), options));
        const bool isKnown =
            isRead || isFilter || isSetUp || program == "exit" || succeeding.contains(program);
        const bool hasOtherFault =
            command.fault && (command.fault->cause != Variable || (command.isPiped && !isRead)) &&
            command.fault->cause != Condition && (command.fault->cause != Pipe || !isFilter);
        if (!isKnown || hasOtherFault || hasSubstitution(command.words) ||
            (command.input && !m_isPipeHarmless) ||
            (program == "printf" && command.words.value(1).text.startsWith("-v")))
            return false;
        // `|| exit 1` ends a script that has failed. Any other exit may end one that has worked.
        if (program == "exit" && (isCertain || command.words.value(1).text.toInt() == 0))
            m_flow.markPossibleEnd();
        if (isFilter && !command.isPiped)
            m_flow.markResultUnknown();
        const bool isAfterPut = !isCertain && command.line == m_lastPutLine; // as in `|| true`
        if (!isSetUp && !command.isPiped && !isAfterPut)
            m_facts.skippedLines.add(command.line);
        if (isFilter && command.followsPrompt && !command.isPiped)
            return !m_shell->skipOutput().contains("etcdctl ");
        return true;
    }

    std::optional<ImportedKey> keyOf(const PutArguments &put, const std::optional<ExactShell::Word> &input,
                                     qint64 line)
    {
        using Cause = ImportFault::Cause;
        if (put.operands.value(0).text != "put")
            return fail({Cause::OtherCommand, line});
        if (put.hasBadOption)
            return fail({Cause::PutOption, line});
        for (const ExactShell::Word &word : put.operands) {
            if (word.wildcard != 0)
                return fail({Cause::ShellSpecial, line, QString(QLatin1Char(word.wildcard))});
        }
        // The value is either the third operand or the piped input. etcdctl rejects an empty piped input.
        const bool hasOneValue =
            input ? put.operands.size() == 2 && !input->text.isEmpty() : put.operands.size() == 3;
        if (!hasOneValue || put.operands[1].text.isEmpty())
            return fail({Cause::PutArguments, line});
        m_lastPutLine = line;
        m_facts.unknownTtls += put.lease != 0;
        return ImportedKey{.key = put.operands[1].text,
                           .value = input ? input->text : put.operands[2].text,
                           .lease = put.lease,
                           .seconds = put.lease != 0 ? SourcePart::ended : 0,
                           .line = line};
    }

    ExactShell::Variables m_variables;
    std::optional<ExactShell> m_shell;
    ScriptFlow m_flow;
    qint64 m_lastPutLine = 0;
    bool m_isPipeHarmless = true; // the earlier commands of the current pipe change no key
};

} // namespace

ImportFault importFaultOf(const ShellFault &fault)
{
    using enum ImportFault::Cause;
    constexpr std::array causes{ShellSubstitution, ShellVariable,   ShellPipe, ShellRedirection,
                                ShellSpecial,      PowerShellQuote, OpenQuote, TextAfterQuote,
                                OpenDocument,      ShellCondition,  LongArray};
    return {.cause = causes.at(size_t(fault.cause)),
            .line = fault.line,
            .detail = fault.detail,
            .limit = ExactShell::maxArraySize};
}

std::unique_ptr<KeyReader> putCommandReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<PutCommandReader>(path, choice);
}

} // namespace etcdscope
