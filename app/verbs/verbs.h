// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCommandLineOption>
#include <QList>
#include <QString>
#include <QStringList>

#include <memory>

class QCommandLineParser;
class QObject;

namespace etcdscope {

class Console;

/// A task that the program does without a window, such as `etcdscope find`. A verb only reads.
struct Verb
{
    QString name;
    QString arguments; ///< for the help: "QUERY"
    QString summary;
    QString details;                   ///< follows the options in its help
    QList<QCommandLineOption> options; ///< without --help
    /// Begins the work, which goes on while the result lives, and which has to end with Console::finish() or
    /// Console::fail(). The first of the parser's positional arguments is the name of the verb.
    std::unique_ptr<QObject> (*start)(const QCommandLineParser &parser, Console &console);
};

/// The lines about all verbs in the help of the program.
[[nodiscard]] QString verbsHelp();

struct ParsedCommandLine;

/// Whether the arguments are for a verb. Options may stand before its name, as for etcdctl. What the window
/// takes is not for a verb: `etcdscope find` and `etcdscope help` open a file of that name if there is one.
[[nodiscard]] bool isForVerb(const QStringList &arguments, const ParsedCommandLine &forWindow);
/// Runs the subcommand that the arguments name, and returns the exit status. Without one, it prints the
/// version or lists the subcommands. Requires a QCoreApplication.
[[nodiscard]] int runVerbOrHelp(const QStringList &given, const QString &version);

/// Ends a verb whose command line is wrong.
void refuseUsage(Console &console, const QCommandLineParser &parser, const QString &why);

} // namespace etcdscope
