// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/console.h"

#include "app/verbs/terminal.h"
#include "core/base/error.h"
#include "core/base/onworker.h"
#include "core/base/printable.h"
#include "core/base/result.h"

#include <QCoreApplication>

#include <cerrno>
#include <cstdio>
#include <utility>

#ifdef Q_OS_UNIX
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace etcdscope {

namespace {

constexpr int redrawInterval = 200; // milliseconds
constexpr int progressDelay = 500;  // after other output, which a later command of a pipe may still print

void writeToStandardError(const QByteArray &bytes)
{
    (void)std::fwrite(bytes.constData(), 1, size_t(bytes.size()), stderr);
}

#ifdef Q_OS_UNIX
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
#else
bool isOutputAFile()
{
    return false;
}

Result<Console::Reader> writeToStandardOutput(QByteArrayView bytes)
{
    const auto size = size_t(bytes.size());
    if (std::fwrite(bytes.data(), 1, size, stdout) != size || std::fflush(stdout) != 0)
        return Error::local(qt_error_string());
    return Console::Reader::Listening;
}
#endif

} // namespace

Console::Console()
    : m_isTerminal(isTerminalStream(stdout))
    , m_mayReachTerminal(!isOutputAFile())
{
    m_quiet.start();
    connect(&m_redraw, &QTimer::timeout, this, &Console::drawProgress);
    if (isTerminalStream(stderr) && qgetenv("TERM") != "dumb")
        m_redraw.start(redrawInterval);
}

Console::~Console()
{
    clearProgress();
}

Call<Console::Reader> Console::write(const QByteArray &bytes)
{
    const bool isSeen = m_mayReachTerminal && !bytes.isEmpty();
    if (isSeen)
        clearProgress();
    m_isWriting = isSeen;
    m_hasWritten = m_hasWritten || !bytes.isEmpty();
    return onWorker<Reader>(this, [bytes] { return writeToStandardOutput(bytes); })
        .transform([this](Result<Reader> reader) {
            if (std::exchange(m_isWriting, false))
                m_quiet.start();
            return reader;
        });
}

void Console::say(const QString &text)
{
    if (text.isEmpty())
        return;
    clearProgress();
    QString line = QStringLiteral("etcdscope: ");
    for (const QChar character : text) { // a server and the values have a say in messages
        const bool isControl = character != u'\n' && character.category() == QChar::Other_Control;
        line += isControl ? printable(QString(character).toUtf8()) : QString(character);
    }
    writeToStandardError(line.toUtf8() + '\n');
}

void Console::showProgress(std::function<QString()> text)
{
    clearProgress();
    m_progress = std::move(text);
}

void Console::finish(ExitStatus status)
{
    showProgress({});
    if (!std::exchange(m_isFinished, true))
        QTimer::singleShot(0, this, [status] { QCoreApplication::exit(int(status)); });
}

void Console::fail(const QString &cause)
{
    if (m_isFinished)
        return;
    say(cause);
    if (m_hasWritten)
        say(tr("The output is incomplete."));
    finish(ExitStatus::Error);
}

void Console::drawProgress()
{
    if (!m_progress || m_isWriting || m_quiet.elapsed() < progressDelay)
        return;
    writeToStandardError('\r' + m_progress().toUtf8() + "\033[K");
    m_hasProgressLine = true;
}

void Console::clearProgress()
{
    if (std::exchange(m_hasProgressLine, false))
        writeToStandardError("\r\033[K");
}

} // namespace etcdscope
