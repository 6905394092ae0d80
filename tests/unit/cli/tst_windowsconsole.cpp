// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/unit/cli/programfixture.h"

#if defined(Q_OS_WIN) || defined(Q_MOC_RUN) // moc reads no headers
#include <QProcess>
#include <QTcpServer>
#include <QTest>

#include <qt_windows.h>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The test joins the hidden console of an idle cmd.exe. There it starts the program, types and reads.
class TestWindowsConsole : public QObject
{
    Q_OBJECT

    using Kind = ProgramFixture::Kind;

    static constexpr UINT codePage = 437; // it has no Cyrillic

    static HANDLE openDevice(const wchar_t *name)
    {
        SECURITY_ATTRIBUTES inherited{sizeof inherited, nullptr, TRUE};
        return CreateFileW(name, GENERIC_READ | GENERIC_WRITE, FILE_SHARE_READ | FILE_SHARE_WRITE, &inherited,
                           OPEN_EXISTING, 0, nullptr);
    }

    static DWORD modeOf(HANDLE handle)
    {
        DWORD mode = 0;
        GetConsoleMode(handle, &mode);
        return mode;
    }

    /// Starts the program as a shell does. Null for `output` gives it no streams.
    void start(QProcess &process, const QStringList &arguments, HANDLE output, Kind kind = Kind::Console)
    {
        process.setCreateProcessArgumentsModifier([this, output](QProcess::CreateProcessArguments *creation) {
            creation->flags &= ~DWORD(CREATE_NO_WINDOW);
            creation->startupInfo->hStdInput = output ? m_keyboard : nullptr;
            creation->startupInfo->hStdOutput = output;
            creation->startupInfo->hStdError = output ? m_screen : nullptr;
        });
        m_fixture.start(process, arguments, kind);
    }

    /// QProcess keeps the code of a process that it calls crashed, too.
    static DWORD statusOf(QProcess &process)
    {
        if (process.state() != QProcess::NotRunning && !process.waitForFinished(ProgramFixture::patience))
            return STILL_ACTIVE;
        return DWORD(process.exitCode());
    }

    /// The rows up to the cursor, without their trailing spaces.
    [[nodiscard]] QString screen() const
    {
        CONSOLE_SCREEN_BUFFER_INFO info{};
        GetConsoleScreenBufferInfo(m_screen, &info);
        QStringList rows;
        for (SHORT row = 0; row <= info.dwCursorPosition.Y; ++row) {
            std::wstring text(size_t(info.dwSize.X), L' ');
            DWORD read = 0;
            ReadConsoleOutputCharacterW(m_screen, text.data(), DWORD(text.size()), {0, row}, &read);
            text.resize(text.find_last_not_of(L' ') + 1);
            rows += QString::fromStdWString(text);
        }
        return rows.join(u'\n');
    }

    void type(const QString &text) const
    {
        for (const QChar character : text) {
            INPUT_RECORD record{};
            record.EventType = KEY_EVENT;
            record.Event.KeyEvent.bKeyDown = TRUE;
            record.Event.KeyEvent.wRepeatCount = 1;
            record.Event.KeyEvent.uChar.UnicodeChar = character.unicode();
            DWORD written = 0;
            WriteConsoleInputW(m_keyboard, &record, 1, &written);
        }
    }

    [[nodiscard]] QStringList signingIn() const
    {
        return {u"find"_s,   u"--endpoint"_s, u"127.0.0.1:%1"_s.arg(m_silentServer.serverPort()),
                u"--user"_s, u"root"_s,       u"a"_s};
    }

    ProgramFixture m_fixture;
    QTcpServer m_silentServer;
    QProcess m_shell;
    HANDLE m_keyboard = nullptr;
    HANDLE m_screen = nullptr;
    DWORD m_keyboardMode = 0;
    DWORD m_screenMode = 0;

private slots:
    void initTestCase()
    {
        QVERIFY(m_silentServer.listen(QHostAddress::LocalHost));
        m_shell.setCreateProcessArgumentsModifier(
            [](QProcess::CreateProcessArguments *creation) { creation->flags |= CREATE_NO_WINDOW; });
        m_shell.start(u"cmd.exe"_s, {u"/d"_s});
        QVERIFY(m_shell.waitForReadyRead());
        FreeConsole();
        QVERIFY(AttachConsole(DWORD(m_shell.processId())));
        SetConsoleCtrlHandler(nullptr, FALSE); // the program would inherit that Ctrl+C is ignored
        SetConsoleCtrlHandler([](DWORD) { return TRUE; }, TRUE);
        m_keyboard = openDevice(L"CONIN$");
        m_screen = openDevice(L"CONOUT$");
        QVERIFY(SetConsoleOutputCP(codePage));
        m_keyboardMode = modeOf(m_keyboard);
        m_screenMode = modeOf(m_screen);
    }

    void cleanupTestCase()
    {
        CloseHandle(m_keyboard);
        CloseHandle(m_screen);
        FreeConsole();
        AttachConsole(ATTACH_PARENT_PROCESS);
        m_shell.kill();
        m_shell.waitForFinished();
    }

    void init()
    {
        DWORD cleared = 0;
        FillConsoleOutputCharacterW(m_screen, L' ', 10'000, {0, 0}, &cleared);
        SetConsoleCursorPosition(m_screen, {0, 0});
    }

    /// The console is left as it was found.
    void cleanup()
    {
        QCOMPARE(GetConsoleOutputCP(), codePage);
        QCOMPARE(modeOf(m_keyboard), m_keyboardMode);
        QCOMPARE(modeOf(m_screen), m_screenMode);
    }

    void keysAreShownWhateverTheCodePage()
    {
        QProcess process;
        start(process, m_fixture.find(u"/"_s), m_screen);
        QCOMPARE(statusOf(process), DWORD(0));
        QCOMPARE(screen().toLower(), u"/*\n/bytes\\xff\n/grüße/ключ\n/line\\x0d\\x0aend\\x1a\n"_s);
    }

    void theProgramWithWindowsPrintsOnTheParentsConsole()
    {
        QProcess process;
        start(process, {u"--ключ"_s}, nullptr, Kind::Window);
        QCOMPARE(statusOf(process), DWORD(2));
        QVERIFY2(screen().contains(u"ключ"), qPrintable(screen()));
    }

    void theProgramWithWindowsAsksForNoPassword()
    {
        QProcess process;
        start(process, signingIn(), nullptr, Kind::Window);
        QCOMPARE(statusOf(process), DWORD(2));
        QVERIFY2(screen().remove(u'\n').contains(u"ETCDCTL_PASSWORD"), qPrintable(screen()));
    }

    void aReaderThatHasGoneIsNoError()
    {
        SECURITY_ATTRIBUTES inherited{sizeof inherited, nullptr, TRUE};
        HANDLE reading = nullptr;
        HANDLE writing = nullptr;
        QVERIFY(CreatePipe(&reading, &writing, &inherited, 0));
        CloseHandle(reading);
        QProcess process;
        start(process, m_fixture.find(u"/"_s), writing);
        CloseHandle(writing);
        QCOMPARE(statusOf(process), DWORD(0));
        QCOMPARE(screen(), QString());
    }

    void aPasswordIsNotShownAndControlCClearsTheProgress()
    {
        QProcess process;
        start(process, signingIn(), m_screen);
        QTRY_VERIFY_WITH_TIMEOUT(screen().contains(u"root:"), ProgramFixture::patience);
        const QString prompt = screen();
        type(u"пароль\r"_s);
        QTRY_VERIFY_WITH_TIMEOUT(screen().endsWith(u'…'), ProgramFixture::patience); // Connecting…
        QVERIFY(GenerateConsoleCtrlEvent(CTRL_C_EVENT, 0));
        QCOMPARE(statusOf(process), DWORD(STATUS_CONTROL_C_EXIT));
        QCOMPARE(screen(), QString(prompt + u'\n'));
    }

    void controlCEndsAQuestion()
    {
        QProcess process;
        start(process, signingIn(), m_screen);
        QTRY_VERIFY_WITH_TIMEOUT(screen().contains(u"root:"), ProgramFixture::patience);
        QVERIFY(GenerateConsoleCtrlEvent(CTRL_C_EVENT, 0));
        QCOMPARE(statusOf(process), DWORD(STATUS_CONTROL_C_EXIT));
        QVERIFY(screen().endsWith(u":\n"));
    }
};

ETCDSCOPE_TEST_MAIN(TestWindowsConsole, QCoreApplication)
#include "tst_windowsconsole.moc"
#endif
