// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/askpass.h"

#ifdef Q_OS_WIN

#include "core/base/childprocess.h"

#include <QByteArray>
#include <QString>

#include <qt_windows.h>

#include <array>

namespace etcdscope {

namespace {

/// Writes with WriteFile(), because the C library would turn "\n" into "\r\n". Works with both the overlapped
/// pipe of Microsoft's ssh and the ordinary pipe of Git's ssh.
bool writeToPipe(HANDLE pipe, const QByteArray &bytes)
{
    OVERLAPPED state{};
    DWORD written = 0;
    if (!::WriteFile(pipe, bytes.constData(), DWORD(bytes.size()), &written, &state) &&
        (::GetLastError() != ERROR_IO_PENDING || !::GetOverlappedResult(pipe, &state, &written, TRUE)))
        return false;
    return written == DWORD(bytes.size());
}

/// Writes the answer, then the line feed, and waits until ssh has read each. Microsoft's ssh would use an
/// empty answer if this process exited before its read had returned.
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
    // Avoid argv, where the C library may have expanded "?" and "*" to file names. Join the arguments,
    // because Microsoft's ssh does not quote every prompt.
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
