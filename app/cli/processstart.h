// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

#include <cstdio>
#include <optional>

namespace etcdscope {

/// The first step of both programs. `name` is a literal, which programName() then returns. If ssh has started
/// this process for a prompt, the prompt is handled here, and the result is the exit status.
[[nodiscard]] std::optional<int> prepareProcess(const char *name, int argc, char **argv);
[[nodiscard]] QString programName();

/// The arguments of the process, with the name of the program first.
///
/// On Windows they come from the wide command line, and `argc` becomes 1 to hide them from Qt. Qt obeys
/// options such as -platformpluginpath even after `--`, and a crafted URL with a quote could inject them.
[[nodiscard]] QStringList processArguments(int &argc, char **argv);

/// Windows gives etcdscope.exe no console. This joins that of the parent, if it has one, and points standard
/// output and error to it unless they are redirected. Closing that console then ends the process.
void borrowParentConsole();
/// Whether borrowParentConsole() has joined a console. The shell does not wait for a GUI program, so the
/// shell keeps reading the keyboard and drawing its prompt on that console.
[[nodiscard]] bool isConsoleBorrowed();

/// Prints to stdout or stderr. On Windows, a message box shows the text if the process has no such stream.
void printOrShow(std::FILE *stream, const QString &text);

/// On Windows, ends the process without the destructors of static objects. Elsewhere it does nothing.
///
/// ExitProcess() first kills the other threads, and then unloads the DLLs. A worker that was just ending may
/// hold a lock of winpthreads, for which libstdc++ then waits for ever.
void endWithoutUnloading(int status);

} // namespace etcdscope
