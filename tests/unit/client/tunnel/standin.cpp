// SPDX-License-Identifier: Apache-2.0
// Stands in for ssh or kubectl if it has that name, and else for the programs of tst_childprocess. It reaches
// no server: every connection gets its own bytes back. It ends after a minute at the latest.
#include "core/base/childprocess.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QHostAddress>
#include <QProcess>
#include <QString>
#include <QStringList>
#include <QTcpServer>
#include <QTcpSocket>
#include <QThread>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <thread>

#ifdef Q_OS_WIN
#include <fcntl.h>
#include <io.h>
#include <qt_windows.h>
#else
#include <unistd.h>
#endif

namespace {

void print(std::FILE *to, const QByteArray &bytes)
{
    std::fwrite(bytes.constData(), 1, size_t(bytes.size()), to);
    std::fflush(to);
}

void record(const QString &line)
{
    QFile file(qEnvironmentVariable("STAND_IN_RECORD"));
    if (file.open(QIODevice::Append))
        file.write(line.toUtf8() + '\n');
}

int serveEcho(QTcpServer &server, bool isSocks)
{
    while (server.waitForNewConnection(-1)) {
        QTcpSocket *const caller = server.nextPendingConnection();
        for (int step = isSocks ? 0 : 2; caller->waitForReadyRead(-1); ++step) {
            const QByteArray bytes = caller->readAll();
            caller->write(step > 1 ? bytes
                                   : QByteArray::fromHex(step == 0 ? "0500" : "05000001000000000000"));
        }
    }
    return 1;
}

bool logIn()
{
    const QString prompt = qEnvironmentVariable("STAND_IN_PROMPT");
    for (int attempt = 0; attempt < 3 && !prompt.isEmpty(); ++attempt) {
        QProcess askpass;
        askpass.start(qEnvironmentVariable("SSH_ASKPASS"), {prompt});
        if (!askpass.waitForFinished() || askpass.exitCode() != 0)
            return false;
        if (askpass.readAll() == qEnvironmentVariable("STAND_IN_ANSWER").toUtf8() + '\n')
            return true;
    }
    return prompt.isEmpty();
}

int beSsh(const QStringList &arguments)
{
    record(arguments.join(u' ') + u' ' + qEnvironmentVariable("ETCDSCOPE_ASKPASS"));
    print(stderr,
          "debug1: Local version string SSH-2.0-OpenSSH_for_Windows_" + qgetenv("STAND_IN_VERSION") + "\r\n");
    if (!logIn()) {
        print(stderr, "ops@node: Permission denied (password).\r\n");
        return 255;
    }
    const QString exit = arguments.value(1);
    QTcpServer server;
    const QString port = exit.section(u':', 1);
    if (exit.startsWith(u"-D") &&
        (arguments.last() == u"ops@taken" || !server.listen(QHostAddress::LocalHost, port.toUShort())))
        print(stderr, "channel_setup_fwd_listener_tcpip: cannot listen to port: " + port.toLatin1() + "\r\n");
    print(stderr, "debug1: Entering interactive session.\r\n");
    if (server.isListening())
        return serveEcho(server, true);
    if (!exit.startsWith(u"-W"))
        return QCoreApplication::exec();
    if (exit.contains(u"forbidden") || exit.contains(u"down")) {
        print(stderr, QByteArray("channel 0: open failed: ") +
                          (exit.contains(u"down") ? "connect failed: Connection refused"
                                                  : "administratively prohibited") +
                          "\r\nstdio forwarding failed\r\n");
        return 255;
    }
    print(stderr, "debug2: channel 0: open confirm rwindow 2097152 rmax 32768\r\n");
    std::array<char, 16'384> part{};
    for (qsizetype size = 0; (size = ::read(0, part.data(), unsigned(part.size()))) > 0;) {
        print(stdout, QByteArray(part.data(), size));
        if (exit.contains(u"brief")) {
            print(stderr, "debug2: channel 0: output drain -> closed\r\n");
            return QCoreApplication::exec();
        }
    }
    return 0;
}

int beKubectl(const QStringList &arguments)
{
    if (arguments.value(0) == u"config") {
        print(stdout, "prod\r\netcd-büro\r\n");
        return 0;
    }
    QTcpServer server;
    server.listen(QHostAddress::LocalHost);
    print(stdout, "Forwarding from 127.0.0.1:" + QByteArray::number(server.serverPort()) + " -> 2379\n");
    return serveEcho(server, false);
}

/// Starts each program, and prints the ids, the own one first.
int beParent(const QStringList &programs)
{
    QByteArray ids = QByteArray::number(QCoreApplication::applicationPid());
    for (const QString &program : programs) {
        auto *const child = new QProcess(QCoreApplication::instance());
        child->start(program, {});
        child->waitForStarted();
        ids += ' ' + QByteArray::number(child->processId());
    }
    print(stdout, ids + '\n');
    return QCoreApplication::exec();
}

/// Has a parent as its child, which dies with it, and then another child that does not. Prints their ids.
int beOwner()
{
    const QString self = QCoreApplication::applicationFilePath();
    QProcess child;
    etcdscope::dieWithThisProgram(child);
    child.start(self, {QStringLiteral("parent"), self});
    child.waitForReadyRead();
    QProcess opened;
    opened.start(self, {});
    opened.waitForStarted();
    print(stdout, child.readAll().trimmed() + ' ' + QByteArray::number(opened.processId()) + '\n');
    return QCoreApplication::exec();
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    std::thread([] {
        QThread::sleep(60);
        std::_Exit(3);
    }).detach();
    const QStringList arguments = QCoreApplication::arguments().mid(1);
#ifdef Q_OS_WIN
    for (const int descriptor : {0, 1, 2})
        ::_setmode(descriptor, _O_BINARY);
    if (arguments.value(0) == u"console")
        return ::GetConsoleWindow() ? 1 : 0;
#endif
    const QString name = QFileInfo(QCoreApplication::applicationFilePath()).baseName();
    if (name == u"ssh")
        return beSsh(arguments);
    if (name == u"kubectl")
        return beKubectl(arguments);
    if (arguments.value(0) == u"parent")
        return beParent(arguments.mid(1));
    return arguments.value(0) == u"owner" ? beOwner() : QCoreApplication::exec();
}
