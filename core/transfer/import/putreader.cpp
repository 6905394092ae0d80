// SPDX-License-Identifier: Apache-2.0
#include "core/text/exactshell.h"
#include "core/text/shellprograms.h"
#include "core/transfer/import/textreaders.h"
#include "core/transfer/keysource.h"

#include <QRegularExpression>

#include <array>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

using ShellWords = QList<ExactShell::Word>;

/// Matches only the first bytes of a word, because a value may be megabytes long.
bool wordMatches(const ExactShell::Word &word, const QRegularExpression &pattern)
{
    return pattern.match(QString::fromLatin1(word.text.left(300))).hasMatch();
}

/// Whether the command writes no key: it sets variables or `set -e`, prints a message, or feeds a pipe.
bool writesNoKey(const ExactShell::Command &command)
{
    const QByteArray program = command.words.value(0).text;
    if (program == "echo" && !command.isPiped)
        return !command.fault || command.fault->cause == ShellFault::Cause::Variable;
    return !command.fault && (command.isAssignment || command.isPiped || command.words.isEmpty() ||
                              (program == "set" && command.words.value(1).text.startsWith("-e")));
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

class PutCommandReader final : public KeyReader
{
public:
    using KeyReader::KeyReader;

    std::optional<ImportedKey> next() override
    {
        if (!m_shell)
            loadScriptText();
        while (!m_fault) {
            const std::optional<ExactShell::Command> command = m_shell->next();
            if (!command)
                break;
            if (writesNoKey(*command))
                continue;
            if (command->fault)
                return fail(importFaultOf(*command->fault));
            return keyOf(PutArguments(etcdctlArguments(command->words, command->input.has_value())),
                         command->input, command->line);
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
        m_facts.unknownTtls += put.lease != 0;
        return ImportedKey{.key = put.operands[1].text,
                           .value = input ? input->text : put.operands[2].text,
                           .lease = put.lease,
                           .seconds = put.lease != 0 ? SourcePart::ended : 0,
                           .line = line};
    }

    ExactShell::Variables m_variables;
    std::optional<ExactShell> m_shell;
};

} // namespace

ImportFault importFaultOf(const ShellFault &fault)
{
    using enum ImportFault::Cause;
    constexpr std::array causes{ShellSubstitution, ShellVariable,   ShellPipe, ShellRedirection,
                                ShellSpecial,      PowerShellQuote, OpenQuote, TextAfterQuote};
    return {causes.at(size_t(fault.cause)), fault.line, fault.detail};
}

std::unique_ptr<KeyReader> putCommandReader(const QString &path, const ImportChoice &choice)
{
    return std::make_unique<PutCommandReader>(path, choice);
}

} // namespace etcdscope
