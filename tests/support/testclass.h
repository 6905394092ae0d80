// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/seeds.h"
#include "tests/support/waiting.h"

#include <QCoreApplication>
#include <QTest>

namespace etcdscope {

/// Makes one class of tests known to the main() of its executable, which holds all classes of a room. A test
/// is called like its file: `test_base tst_call` runs what tst_call.cpp registers. Further arguments are Qt
/// Test's.
class RegisteredTest final
{
public:
    using Run = int (*)(int argc, char **argv);

    /// `file` is __FILE__. `run` makes the application object, runs the tests and returns the exit code.
    RegisteredTest(const char *file, Run run);
};

/// Drops the warnings of the offscreen platform about what it cannot do. They would fill the log, and Qt Test
/// prints nothing after 2,000 messages. Fails the current test if Workspace::lead() or say() finds no page.
void handleWindowWarnings();

template<class TestClass, class Application> int runTestClass(int argc, char **argv)
{
    QCoreApplication::setAttribute(Qt::AA_Use96Dpi);
    Application application(argc, argv);
    if (application.inherits("QApplication"))
        handleWindowWarnings();
    TestClass test;
    return QTest::qExec(&test, argc, argv);
}

} // namespace etcdscope

/// For a test function that cannot run on Windows. tests/packages/windows/allowed-skips has to name the
/// reason.
#ifdef Q_OS_WIN
#define ETCDSCOPE_SKIP_ON_WINDOWS(reason) QSKIP(reason)
#else
#define ETCDSCOPE_SKIP_ON_WINDOWS(reason) static_cast<void>(0)
#endif

/// Instead of QTEST_MAIN. `Application` is QCoreApplication, or QApplication for windows.
#define ETCDSCOPE_TEST_MAIN(TestClass, Application)                                                          \
    static const etcdscope::RegisteredTest registered##TestClass(                                            \
        __FILE__, etcdscope::runTestClass<TestClass, Application>);
