// SPDX-License-Identifier: Apache-2.0
#include "core/edit/transactions/txncommand.h"

#include "core/text/exactshell.h"

#include <QRegularExpression>

namespace etcdscope {

namespace {

/// Whether the command runs etcdctl with one of the words that `verbs` matches.
bool runsEtcdctlWith(const ExactShell::Command &command, const QString &verbs)
{
    QString line;
    for (const ExactShell::Word &word : command.words)
        line += QString::fromUtf8(word.text.left(300)) + u' ';
    return command.words.value(0).text != "echo" && command.words.value(0).text != "printf" &&
           line.contains(QRegularExpression(QStringLiteral(R"(\betcdctl(\.exe)? (.* )?(%1) )").arg(verbs)));
}

/// Returns the input of `etcdctl txn`, which `shell` has just read from `text`. Nothing if it is not certain.
std::optional<TxnCommand> inputOfTxn(const ExactShell::Command &command, ExactShell &shell,
                                     const QByteArray &text)
{
    using enum ShellFault::Cause;
    static const QRegularExpression answer(QStringLiteral("^(SUCCESS|FAILURE)$"),
                                           QRegularExpression::MultilineOption);
    static const QRegularExpression end(QStringLiteral(R"(^[\s)]*(?:\z|(?:SUCCESS|FAILURE)\b))"));
    // An unknown value in an option does no harm, because only the input is used.
    const bool hasFault =
        command.fault && command.fault->cause != Variable && command.fault->cause != Substitution;
    if (command.input && !command.input->isKnown && (!hasFault || !command.input->missing.isEmpty()))
        return TxnCommand{.linesBefore = int(command.line - 1), .problem = ParsedTxn::Problem::ShellVariable};
    for (bool isPiped = command.isPiped; isPiped;)
        isPiped = shell.next().value_or(ExactShell::Command{}).isPiped;
    const QString rest = QString::fromUtf8(text.mid(shell.bytesRead()));
    const QString typed = rest.left(rest.indexOf(answer));
    if (hasFault || shell.isCut() || (command.input ? !rest.contains(end) : typed.trimmed().isEmpty()))
        return std::nullopt;
    if (command.input)
        return TxnCommand{QString::fromUtf8(command.input->text), int(command.inputLine - 1)};
    return TxnCommand{typed, int(text.left(shell.bytesRead()).count('\n'))};
}

} // namespace

std::optional<TxnCommand> readTxnCommand(const QString &text)
{
    // A line that begins with # is a comment, unless it is root's prompt before a command with input.
    static const QRegularExpression commandLine(
        QStringLiteral(R"(^(?!\h*(?:put\b|#(?!.*[<|])))(\h*#)?.{0,1000}?\betcdctl(?:\.exe)?\s)"
                       R"((?:(?:.|\\\n){0,2000}?\s)?txn\b)"),
        QRegularExpression::MultilineOption);
    const QRegularExpressionMatch match = commandLine.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    TxnCommand refused{.linesBefore = int(text.first(match.capturedStart()).count(u'\n')),
                       .problem = ParsedTxn::Problem::ShellCommand};
    const QByteArray script = QString(text).remove(match.capturedStart(), match.capturedLength(1)).toUtf8();
    ExactShell::Variables variables;
    ExactShell shell(script, variables);
    bool hasOtherCommands = false;
    while (const std::optional<ExactShell::Command> command = shell.next()) {
        if (runsEtcdctlWith(*command, QStringLiteral("txn")))
            return inputOfTxn(*command, shell, script).value_or(refused);
        if (runsEtcdctlWith(*command, QStringLiteral("put|del|lease")))
            break;
        // Another command may change a variable, or decide whether an assignment runs.
        const bool isHarmless =
            command->isAssignment || command->isPiped || command->words.value(0).text == "echo";
        hasOtherCommands = hasOtherCommands || !isHarmless || command->fault;
        if (hasOtherCommands)
            variables.values.clear();
    }
    return refused;
}

} // namespace etcdscope
