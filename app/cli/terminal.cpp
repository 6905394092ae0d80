// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminal.h"

#ifdef Q_OS_UNIX
#include "core/base/error.h"
#include "core/base/result.h"
#include "core/client/tunnel/sshquestion.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QSocketNotifier>

#include <array>
#include <csignal>
#include <fcntl.h>
#include <memory>
#include <termios.h>
#include <unistd.h>

namespace etcdscope {

namespace {

constexpr std::array endingSignals{SIGINT, SIGTERM, SIGHUP};
// These are global, because a signal handler cannot access anything else.
volatile std::sig_atomic_t receivedSignal = 0;
std::array<int, 2> signalPipe{-1, -1};

void recordSignal(int number)
{
    receivedSignal = number;
    [[maybe_unused]] const ssize_t written = ::write(signalPipe[1], "!", 1);
}

/// /dev/tty while a prompt waits for input. close() restores the terminal's previous settings.
struct OpenTerminal
{
    void print(const QByteArray &text) const
    {
        [[maybe_unused]] const ssize_t written = ::write(descriptor, text.constData(), size_t(text.size()));
    }
    void close(bool needsLineEnd)
    {
        notifier->setEnabled(false);
        notifier->deleteLater();
        if (needsLineEnd)
            print("\n");
        ::tcsetattr(descriptor, TCSANOW, &former);
        ::close(descriptor);
    }

    int descriptor = -1;
    termios former = {};
    QSocketNotifier *notifier = nullptr;
};

} // namespace

bool isTerminalStream(std::FILE *stream)
{
    return ::isatty(::fileno(stream)) == 1;
}

Call<QString> askOnTerminal(const QString &prompt, Echo echo, QObject *context)
{
    const auto terminal = std::make_shared<OpenTerminal>();
    terminal->descriptor = ::open("/dev/tty", O_RDWR | O_CLOEXEC);
    if (terminal->descriptor < 0)
        return answered<QString>(Error{.kind = ErrorKind::Unauthenticated});
    ::tcgetattr(terminal->descriptor, &terminal->former);
    termios asking = terminal->former;
    asking.c_lflag |= ICANON;
    if (echo == Echo::Off)
        asking.c_lflag &= ~tcflag_t(ECHO);
    ::tcsetattr(terminal->descriptor, TCSAFLUSH, &asking);
    terminal->print(visibleText(prompt).trimmed().toUtf8() + ' ');

    const Promise<QString> promise;
    terminal->notifier = new QSocketNotifier(terminal->descriptor, QSocketNotifier::Read, context);
    QObject::connect(terminal->notifier, &QSocketNotifier::activated, context, [terminal, promise, echo] {
        QByteArray line(4'096, '\0'); // the longest line that a terminal accepts
        const ssize_t size = ::read(terminal->descriptor, line.data(), size_t(line.size()));
        const bool isEntered = size > 0 && line.at(size - 1) == '\n';
        terminal->close(echo == Echo::Off || !isEntered);
        if (isEntered)
            promise.finish(QString::fromUtf8(line.constData(), size - 1));
        else
            promise.finish(Error::local(QStringLiteral("cancelled")));
    });
    promise.onCancel([terminal] { terminal->close(true); });
    return promise.call();
}

SignalGuard::SignalGuard()
{
    (void)std::signal(SIGPIPE, SIG_IGN); // a closed pipe makes write() fail instead of killing us
    if (::pipe(signalPipe.data()) != 0)
        return;
    for (const int descriptor : signalPipe)
        ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    auto *const notifier = new QSocketNotifier(signalPipe[0], QSocketNotifier::Read, this);
    connect(notifier, &QSocketNotifier::activated, this, &QCoreApplication::quit);
    for (const int number : endingSignals) {
        struct sigaction action = {};
        ::sigaction(number, nullptr, &action);
        if (action.sa_handler == SIG_IGN) // a signal that is ignored, as under nohup, stays ignored
            continue;
        action.sa_handler = recordSignal;
        action.sa_flags = int(SA_RESETHAND | SA_RESTART);
        ::sigaction(number, &action, nullptr);
    }
}

SignalGuard::~SignalGuard()
{
    for (const int number : endingSignals) {
        if (std::signal(number, SIG_DFL) == SIG_IGN)
            (void)std::signal(number, SIG_IGN);
    }
    if (receivedSignal != 0)
        (void)std::raise(receivedSignal);
}

} // namespace etcdscope
#endif
