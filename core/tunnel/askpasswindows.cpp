// SPDX-License-Identifier: Apache-2.0
#include "core/tunnel/askpass.h"

#ifdef Q_OS_WIN

#include "core/base/childprocess.h"

#include <QByteArray>
#include <QString>

#include <qt_windows.h>

#include <array>

namespace etcdscope {

namespace {

/// Writes to a pipe, past the C library, which would turn "\n" into "\r\n". Microsoft's ssh hands out a pipe
/// for overlapped writes, and Git's an ordinary one. This works with both.
bool writeToPipe(HANDLE pipe, const QByteArray &bytes)
{
    OVERLAPPED state{};
    DWORD written = 0;
    if (!::WriteFile(pipe, bytes.constData(), DWORD(bytes.size()), &written, &state) &&
        (::GetLastError() != ERROR_IO_PENDING || !::GetOverlappedResult(pipe, &state, &written, TRUE)))
        return false;
    return written == DWORD(bytes.size());
}

/// Microsoft's ssh takes an empty answer if it notices this program's end before its read has returned. Once
/// it reads the line feed, it has the rest.
bool answerSsh(const QByteArray &line)
{
    const HANDLE output = ::GetStdHandle(STD_OUTPUT_HANDLE);
    for (const QByteArray &piece : {line.chopped(1), line.last(1)}) {
        if (!piece.isEmpty() && !writeToPipe(output, piece))
            return false;
        ::FlushFileBuffers(output); // waits until the pipe is empty
    }
    return true;
}

} // namespace

std::optional<int> runAsAskpass(int, char **)
{
    const QString name = qEnvironmentVariable(askpassVariable);
    if (name.isEmpty())
        return std::nullopt;
    if (!name.startsWith(uR"(\\.\pipe\)"))
        return 1;
    const HANDLE channel =
        ::CreateFileW(name.toStdWString().c_str(), GENERIC_READ | GENERIC_WRITE, 0, nullptr, OPEN_EXISTING,
                      SECURITY_SQOS_PRESENT | SECURITY_IDENTIFICATION, nullptr);
    if (channel == INVALID_HANDLE_VALUE)
        return 1;
    // Not argv, where the C library may have replaced "?" and "*" by names of files. Microsoft's ssh does not
    // quote every prompt, so it may come in pieces.
    const QByteArray prompt = argumentsIn(::GetCommandLineW()).join(u' ').toUtf8();
    bool isOpen = writeToPipe(channel, (qgetenv("SSH_ASKPASS_PROMPT") == "none" ? 'n' : 'q') + prompt + '\0');
    QByteArray reply;
    while (isOpen && !reply.endsWith('\n')) {
        std::array<char, 4'096> part{};
        DWORD size = 0;
        isOpen = ::ReadFile(channel, part.data(), DWORD(part.size()), &size, nullptr);
        reply.append(part.data(), size);
    }
    ::CloseHandle(channel);
    return isOpen && answerSsh(reply) ? 0 : 1;
}

} // namespace etcdscope

#endif
