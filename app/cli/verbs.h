// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QCommandLineOption>
#include <QList>
#include <QString>
#include <QStringList>

#include <memory>

class QCommandLineParser;
class QObject;

namespace etcdscope {

class Console;

/// The running subcommand, or the error whose detail says what is wrong with its arguments.
using StartedVerb = Result<std::unique_ptr<QObject>>;

/// A subcommand, such as `etcdscope find`. It runs without a window, and never writes to a cluster.
struct Verb
{
    QString name;
    QString arguments; ///< the positional arguments in the help, such as "QUERY"
    QString summary;
    QString details;                   ///< the help text below the options
    QList<QCommandLineOption> options; ///< without --help
    /// Starts the work, which runs while the returned object lives. It must end with Console::finish() or
    /// Console::fail(). The parser's first positional argument is the name of the subcommand.
    StartedVerb (*start)(const QCommandLineParser &parser, Console &console);
};

// docs/command-line/ has a page for each subcommand.
[[nodiscard]] Verb findVerb();
[[nodiscard]] Verb getVerb();
[[nodiscard]] Verb diffVerb();
[[nodiscard]] Verb checkVerb();
[[nodiscard]] Verb usageVerb();
[[nodiscard]] Verb manifestsVerb();
[[nodiscard]] Verb reportVerb();
[[nodiscard]] Verb walVerb();

[[nodiscard]] QString verbsHelp();

struct ParsedCommandLine;

/// Whether to run a subcommand instead of the window. Options may precede its name, as for etcdctl. Arguments
/// that are valid for the window win: `etcdscope find` opens a file named "find" if there is one.
[[nodiscard]] bool isForVerb(const QStringList &arguments, const ParsedCommandLine &forWindow);
/// Runs the subcommand that the arguments name, and returns the exit status. Without one, it prints the
/// version or lists the subcommands. Requires a QCoreApplication.
[[nodiscard]] int runVerbOrHelp(const QStringList &given, const QString &version);

} // namespace etcdscope
