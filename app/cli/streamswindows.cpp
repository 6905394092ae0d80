// SPDX-License-Identifier: Apache-2.0
#include "app/cli/streamswindows.h"

#ifdef Q_OS_WIN
#include "app/cli/processstart.h"
#include "app/cli/streams.h"
#include "app/cli/terminal.h"
#include "core/base/error.h"

#include <QRegularExpression>

#include <qt_windows.h>
#include <winternl.h>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qsizetype maxConsoleWrite = 8'192; // characters
constexpr qsizetype maxFileWrite = 1 << 20;

/// _isatty() is not used, because it is also true for the NUL device.
bool isConsole(HANDLE handle)
{
    DWORD mode = 0;
    return GetConsoleMode(handle, &mode);
}

/// Whether the handle is a Git Bash, MSYS2 or Cygwin terminal. These are pipes with a special name.
bool isCygwinTerminal(HANDLE handle)
{
    struct
    {
        DWORD bytes;
        wchar_t name[MAX_PATH];
    } info{}; // the layout of FILE_NAME_INFO, with space for the name
    if (GetFileType(handle) != FILE_TYPE_PIPE ||
        !GetFileInformationByHandleEx(handle, FileNameInfo, &info, sizeof info))
        return false;
    static const QRegularExpression form(QStringLiteral("^.(msys|cygwin)-[0-9a-f]+-pty[0-9]+-to-master"));
    return QString::fromWCharArray(info.name, qsizetype(info.bytes / sizeof(wchar_t))).contains(form);
}

/// Queries the pipe's state. Writing zero bytes would also test it, but the reader would take that for EOF.
bool isPipeClosed(HANDLE handle)
{
    constexpr ULONG disconnected = 1; // FILE_PIPE_DISCONNECTED_STATE
    constexpr ULONG closing = 4;      // FILE_PIPE_CLOSING_STATE
    static const auto query =
        reinterpret_cast<decltype(&NtQueryInformationFile)>(reinterpret_cast<void (*)()>(
            GetProcAddress(GetModuleHandleW(L"ntdll.dll"), "NtQueryInformationFile")));
    IO_STATUS_BLOCK status{};
    FILE_PIPE_LOCAL_INFORMATION pipe{};
    const bool hasState = query && GetFileType(handle) == FILE_TYPE_PIPE &&
                          query(handle, &status, &pipe, sizeof pipe, FilePipeLocalInformation) == 0;
    return hasState && (pipe.NamedPipeState == disconnected || pipe.NamedPipeState == closing);
}

/// Bypasses the C runtime, which would turn "\n" into "\r\n". After a failure, see GetLastError().
bool writeToHandle(HANDLE handle, QByteArrayView bytes)
{
    if (isConsole(handle))
        return writeToConsole(handle, QString::fromUtf8(bytes));
    while (!bytes.isEmpty()) {
        DWORD written = 0;
        if (!WriteFile(handle, bytes.data(), DWORD(std::min(bytes.size(), maxFileWrite)), &written, nullptr))
            return false;
        bytes = bytes.sliced(written);
    }
    return true;
}

/// Cuts `text` to fit into `columns`. To be safe, each character from U+1100 on counts as two columns.
QString cutToColumns(const QString &text, int columns)
{
    qsizetype size = 0;
    for (; size < text.size(); ++size) {
        columns -= text[size].unicode() >= 0x1100 ? 2 : 1;
        if (columns < 0)
            break;
    }
    return text.first(size);
}

} // namespace

Qt::HANDLE streamHandle(std::FILE *stream)
{
    return GetStdHandle(stream == stdin    ? STD_INPUT_HANDLE
                        : stream == stdout ? STD_OUTPUT_HANDLE
                                           : STD_ERROR_HANDLE);
}

Qt::HANDLE openConsole(const wchar_t *name)
{
    const HANDLE handle = CreateFileW(name, GENERIC_READ | GENERIC_WRITE, FILE_SHARE_READ | FILE_SHARE_WRITE,
                                      nullptr, OPEN_EXISTING, 0, nullptr);
    return handle == INVALID_HANDLE_VALUE ? nullptr : handle;
}

bool writeToConsole(Qt::HANDLE console, QString text)
{
    text.replace(u'\n', QStringLiteral("\r\n")); // some console modes do not add the '\r'
    for (QStringView rest = text; !rest.isEmpty();) {
        qsizetype size = std::min(rest.size(), maxConsoleWrite);
        if (size < rest.size() && rest[size].isLowSurrogate())
            --size;
        DWORD written = 0;
        if (!WriteConsoleW(console, rest.utf16(), DWORD(size), &written, nullptr))
            return false;
        rest = rest.sliced(std::min<qsizetype>(written, size));
    }
    return true;
}

bool isTerminalStream(std::FILE *stream)
{
    return isConsole(streamHandle(stream)) || isCygwinTerminal(streamHandle(stream));
}

void printText(std::FILE *stream, const QString &text)
{
    writeToHandle(streamHandle(stream), text.toUtf8());
}

bool isOutputAFile()
{
    return GetFileType(streamHandle(stdout)) == FILE_TYPE_DISK;
}

Result<Console::Reader> writeToStandardOutput(QByteArrayView bytes)
{
    const HANDLE output = streamHandle(stdout);
    if (bytes.isEmpty())
        return isPipeClosed(output) ? Console::Reader::Gone : Console::Reader::Listening;
    if (writeToHandle(output, bytes))
        return Console::Reader::Listening;
    const DWORD error = GetLastError();
    if (error == ERROR_NO_DATA || error == ERROR_BROKEN_PIPE || error == ERROR_PIPE_NOT_CONNECTED)
        return Console::Reader::Gone;
    return Error::local(qt_error_string(int(error)));
}

bool canShowProgressLine()
{
    CONSOLE_SCREEN_BUFFER_INFO screen{};
    return !isConsoleBorrowed() && GetConsoleScreenBufferInfo(streamHandle(stderr), &screen) &&
           qgetenv("TERM") != "dumb";
}

/// Avoids ANSI escapes, because they need a console mode that would stay set if the process were killed.
void showProgressLine(const QString &text)
{
    const HANDLE console = streamHandle(stderr);
    CONSOLE_SCREEN_BUFFER_INFO screen{};
    if (!GetConsoleScreenBufferInfo(console, &screen))
        return;
    writeToConsole(console, u'\r' + cutToColumns(text, screen.dwSize.X - 1)); // a full line would wrap
    DWORD cleared = 0;
    if (GetConsoleScreenBufferInfo(console, &screen))
        FillConsoleOutputCharacterW(console, L' ', DWORD(screen.dwSize.X - screen.dwCursorPosition.X),
                                    screen.dwCursorPosition, &cleared);
}

} // namespace etcdscope
#endif
