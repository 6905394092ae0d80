// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/askpass.h"

#include <QByteArray>
#include <QtGlobal>

#include <array>
#include <cstring>
#include <optional>

#ifdef Q_OS_LINUX
#include <sys/socket.h>
#include <sys/types.h>
#include <sys/un.h>
#include <unistd.h>
#endif

namespace etcdscope {

#ifndef Q_OS_WIN // see askpasswindows.cpp
std::optional<int> runAsAskpass([[maybe_unused]] int argc, [[maybe_unused]] char **argv)
{
#ifdef Q_OS_LINUX
    const QByteArray path = qgetenv(askpassVariable);
    if (path.isEmpty() || argc != 2)
        return std::nullopt;
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    if (size_t(path.size()) >= sizeof address.sun_path)
        return 1;
    std::memcpy(&address.sun_path[0], path.constData(), size_t(path.size()));
    const int channel = ::socket(AF_UNIX, SOCK_STREAM, 0);
    if (::connect(channel, reinterpret_cast<const sockaddr *>(&address), sizeof address) != 0)
        return 1;
    const QByteArray request =
        (qgetenv("SSH_ASKPASS_PROMPT") == "none" ? 'n' : 'q') + QByteArray(argv[1]) + '\0';
    if (::send(channel, request.constData(), size_t(request.size()), MSG_NOSIGNAL) != request.size())
        return 1;
    std::array<char, 4'096> reply{};
    const ssize_t size = ::recv(channel, reply.data(), reply.size(), MSG_WAITALL);
    const bool isAnswered = size > 0 && reply[size_t(size - 1)] == '\n';
    return isAnswered && ::write(STDOUT_FILENO, reply.data(), size_t(size)) == size ? 0 : 1;
#else
    return std::nullopt;
#endif
}
#endif

} // namespace etcdscope
