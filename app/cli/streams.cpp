// SPDX-License-Identifier: Apache-2.0
#include "app/cli/streams.h"

#ifdef Q_OS_UNIX
#include "app/cli/terminal.h"
#include "core/base/error.h"

#include <QByteArray>

#include <cerrno>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

namespace etcdscope {

void printText(std::FILE *stream, const QString &text)
{
    const QByteArray bytes = text.toUtf8();
    (void)std::fwrite(bytes.constData(), 1, size_t(bytes.size()), stream);
    (void)std::fflush(stream);
}

bool isOutputAFile()
{
    struct stat status = {};
    return ::fstat(STDOUT_FILENO, &status) == 0 && S_ISREG(status.st_mode);
}

Result<Console::Reader> writeToStandardOutput(QByteArrayView bytes)
{
    pollfd output{.fd = STDOUT_FILENO, .events = POLLOUT, .revents = 0};
    if (bytes.isEmpty() && ::poll(&output, 1, 0) > 0 && (output.revents & (POLLERR | POLLHUP)) != 0)
        return Console::Reader::Gone;
    while (!bytes.isEmpty()) {
        const ssize_t written = ::write(STDOUT_FILENO, bytes.data(), size_t(bytes.size()));
        if (written >= 0)
            bytes = bytes.sliced(written);
        else if (errno == EPIPE)
            return Console::Reader::Gone;
        else if (errno == EAGAIN)
            ::poll(&output, 1, -1);
        else if (errno != EINTR)
            return Error::local(qt_error_string(errno));
    }
    return Console::Reader::Listening;
}

bool canShowProgressLine()
{
    return isTerminalStream(stderr) && qgetenv("TERM") != "dumb";
}

void showProgressLine(const QString &text)
{
    printText(stderr, u'\r' + text + QStringLiteral("\033[K"));
}

} // namespace etcdscope
#endif
