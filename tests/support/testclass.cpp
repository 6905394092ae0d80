// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QFileInfo>
#include <QTimer>

#include <cstdio>
#include <map>

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

namespace etcdscope {

namespace {

std::map<QByteArray, RegisteredTest::Run> &registeredTests()
{
    static std::map<QByteArray, RegisteredTest::Run> tests;
    return tests;
}

} // namespace

RegisteredTest::RegisteredTest(const char *file, Run run)
{
    const QByteArray name = QFileInfo(QString::fromUtf8(file)).completeBaseName().toUtf8();
    const bool isNew = registeredTests().emplace(name, run).second;
    Q_ASSERT_X(isNew, "RegisteredTest", "two tests of one name");
}

void handleWindowWarnings()
{
    // Later, because Qt Test has not installed its own handler yet.
    QTimer::singleShot(0, [] {
        static const QtMessageHandler next = qInstallMessageHandler(
            [](QtMsgType type, const QMessageLogContext &context, const QString &text) {
                if (text.startsWith(QLatin1String("No workspace contains")))
                    QTest::qVerify(false, "a page was found", qPrintable(text), __FILE__, __LINE__);
                else if (!text.startsWith(QLatin1String("This plugin does not support")))
                    next(type, context, text);
            });
    });
}

} // namespace etcdscope

/// Runs the class that the first argument names. The rest of the arguments go to it. The application takes
/// its name, so that each class has settings and temporary files of its own.
int main(int argc, char **argv)
{
#ifndef Q_OS_WIN
    // Neither a test nor a program that it starts may reach the user's keychain. A test that has started a
    // session bus of its own says so with this argument.
    if (argc < 3 || qstrcmp(argv[2], "on-a-bus") != 0)
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nowhere");
#endif
    const auto &tests = etcdscope::registeredTests();
    const auto chosen = argc > 1 ? tests.find(argv[1]) : tests.end();
    if (chosen != tests.end()) {
        QCoreApplication::setApplicationName(QString::fromUtf8(chosen->first));
        std::fprintf(stderr, "ETCDSCOPE_SEED=%u\n", etcdscope::runSeed()); // some tests parse standard output
        argv[1] = argv[0]; // newer versions of Qt find the program's file through it
        const int status = chosen->second(argc - 1, argv + 1);
#ifdef Q_OS_WIN
        // As the program ends: unloading the DLLs can wait for ever for a lock that an ended thread holds.
        std::fflush(nullptr);
        TerminateProcess(GetCurrentProcess(), UINT(status));
#endif
        return status;
    }
    std::fprintf(stderr, "Usage: %s TEST [arguments of Qt Test]\nTests:\n", argv[0]);
    for (const auto &[name, run] : tests)
        std::fprintf(stderr, "  %s\n", name.constData());
    return 2;
}
