// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/files/filepaths.h"
#include "core/text/exactshell.h"

#include <QList>
#include <QString>

namespace etcdscope {

/// An ExactShell::Word as text.
struct ShellWord
{
    QString text;
    bool complete = true; ///< false: `text` has a variable or command, as written, whose value is unknown
    QString missing = {}; ///< the first such variable, as written
    bool isQuoted = false;
    bool isArray = false;

    /// Leaves out the "$@" with which a function hands on its arguments.
    [[nodiscard]] static QList<ShellWord> listOf(const ExactShell::Command &command);
};

/// Undoes, outside of quotes, what copying does to a command: typographic quotes and dashes, and continued
/// lines that were joined or lost their mark. Quotes Windows paths. Returns UTF-8 with the same line numbers.
[[nodiscard]] QByteArray repairedCommands(QString text, ShellDialect dialect = ShellDialect::Posix);

/// Pasted text, rewritten as commands that ExactShell can split. Prompts and command output are removed.
/// YAML, systemd units and other shells' assignments become `name=value` or plain words. Line numbers are
/// kept.
struct PastedScript
{
    QString text;
    ShellDialect dialect = ShellDialect::Posix;
    QList<int> outputLines; ///< the lines removed as output, counted from 1

    /// `text` has LF for every line end.
    [[nodiscard]] static PastedScript from(const QString &text, PathRules rules = systemPathRules);
};

/// Replaces no-break spaces. Removes a terminal's colours, the invisible characters of web pages, and the
/// angle brackets that mail and chat programs put around a URL.
[[nodiscard]] QString withPlainSpaces(QString text);

} // namespace etcdscope
