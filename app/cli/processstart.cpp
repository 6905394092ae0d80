// SPDX-License-Identifier: Apache-2.0
#include "app/cli/processstart.h"

#include "app/cli/streams.h"
#include "core/client/tunnel/askpass.h"

#include <QCoreApplication>

#include <openssl/crypto.h>

#ifdef Q_OS_WIN
#include "app/cli/streamswindows.h"

#include <qt_windows.h>

#include <shellapi.h>
#endif

namespace etcdscope {

namespace {

const char *nameOfProgram = "etcdscope";

} // namespace

std::optional<int> prepareProcess(const char *name, int argc, char **argv)
{
#ifdef Q_OS_WIN
    // Load no DLL from the current folder. A double click on a file makes its folder the current one, and
    // anybody may have put a DLL there. SetDefaultDllDirectories() would drop PATH too, where a build that is
    // not installed has its libraries.
    SetDllDirectoryW(L"");
    SetSearchPathMode(BASE_SEARCH_PATH_ENABLE_SAFE_SEARCHMODE | BASE_SEARCH_PATH_PERMANENT);
#endif
    if (const std::optional<int> status = runAsAskpass(argc, argv))
        return status;
    // OpenSSL would clean up at exit while a worker's thread is still ending, which crashes that thread.
    OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
    QCoreApplication::setApplicationName(QStringLiteral("etcdscope")); // GUI and CLI share their folders
    nameOfProgram = name;
    return std::nullopt;
}

QString programName()
{
    return QString::fromLatin1(nameOfProgram);
}

#ifdef Q_OS_WIN
namespace {

bool hasBorrowedConsole = false;

/// Null if `handle` is not a stream. For example, Explorer passes a monitor handle as standard output.
HANDLE usableStream(HANDLE handle)
{
    return handle && handle != INVALID_HANDLE_VALUE && GetFileType(handle) != FILE_TYPE_UNKNOWN ? handle
                                                                                                : nullptr;
}

/// True in the GUI program (etcdscope.exe), false in the console one (etcdscope.com), even if renamed.
bool isProgramWithWindows()
{
    const auto *const image = reinterpret_cast<const char *>(GetModuleHandleW(nullptr));
    const LONG headers = reinterpret_cast<const IMAGE_DOS_HEADER *>(image)->e_lfanew;
    return reinterpret_cast<const IMAGE_NT_HEADERS *>(image + headers)->OptionalHeader.Subsystem ==
           IMAGE_SUBSYSTEM_WINDOWS_GUI;
}

} // namespace

QStringList processArguments(int &argc, char **)
{
    argc = qMin(argc, 1);
    QStringList arguments{programName()}; // messages show the command to type, without .exe
    int count = 0;
    wchar_t **const words = CommandLineToArgvW(GetCommandLineW(), &count);
    for (int i = 1; words && i < count; ++i)
        arguments += QString::fromWCharArray(words[i]);
    LocalFree(words);
    if (arguments.size() == 2 && arguments.last() == u"/?")
        arguments.last() = QStringLiteral("--help");
    return arguments;
}

void borrowParentConsole()
{
    if (!isProgramWithWindows())
        return;
    // Save the handles first, because AttachConsole() may replace those that the user has redirected.
    const HANDLE output = usableStream(streamHandle(stdout));
    const HANDLE error = usableStream(streamHandle(stderr));
    AttachConsole(ATTACH_PARENT_PROCESS); // fails under Wine, where the process has that console already
    const HANDLE screen = openConsole(L"CONOUT$"); // open until the process ends
    if (!screen)
        return;
    hasBorrowedConsole = true;
    SetStdHandle(STD_OUTPUT_HANDLE, output ? output : screen);
    SetStdHandle(STD_ERROR_HANDLE, error ? error : screen);
}

bool isConsoleBorrowed()
{
    return hasBorrowedConsole;
}

void printOrShow(std::FILE *stream, const QString &text)
{
    if (usableStream(streamHandle(stream)))
        return printText(stream, text);
    MessageBoxW(nullptr, text.trimmed().toStdWString().c_str(), L"Etcdscope",
                MB_OK | MB_SETFOREGROUND | (stream == stderr ? MB_ICONERROR : MB_ICONINFORMATION));
}

void endWithoutUnloading(int status)
{
    (void)std::fflush(nullptr);
    TerminateProcess(GetCurrentProcess(), UINT(status));
}
#else
QStringList processArguments(int &argc, char **argv)
{
    QStringList arguments;
    for (int i = 0; i < argc; ++i)
        arguments += QString::fromLocal8Bit(argv[i]);
    return arguments;
}

void borrowParentConsole() {}

bool isConsoleBorrowed()
{
    return false;
}

void printOrShow(std::FILE *stream, const QString &text)
{
    printText(stream, text);
}

void endWithoutUnloading(int) {}
#endif

} // namespace etcdscope
