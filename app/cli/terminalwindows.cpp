// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminal.h"

#ifdef Q_OS_WIN
#include "app/cli/processstart.h"
#include "app/cli/streamswindows.h"
#include "core/base/error.h"
#include "core/base/result.h"
#include "core/client/tunnel/sshquestion.h"

#include <QCoreApplication>
#include <QWinEventNotifier>

#include <qt_windows.h>

#include <atomic>
#include <memory>

namespace etcdscope {

namespace {

// `interruption` is never closed: the Ctrl+C handler's thread may use it while SignalGuard is destroyed.
std::atomic<bool> isInterrupted = false;
HANDLE interruption = nullptr;

/// Kills the process. ExitProcess() would run the destructors of static objects that workers still use.
void endAsInterrupted()
{
    TerminateProcess(GetCurrentProcess(), STATUS_CONTROL_C_EXIT);
}

BOOL WINAPI recordInterruption(DWORD event)
{
    if (isInterrupted.exchange(true))
        endAsInterrupted();
    SetEvent(interruption);
    // Block, so that the main thread can clean up. Windows ends the process when this handler returns, or
    // after five seconds.
    if (event == CTRL_CLOSE_EVENT)
        Sleep(INFINITE);
    return TRUE;
}

/// The console while a prompt waits for input. It reads single keys, because a ReadConsole() for a whole line
/// cannot be cancelled: it would swallow the next line that is typed for the shell.
struct ConsoleQuestion
{
    enum class State { Typing, Entered, Cancelled };

    void erase(qsizetype characters)
    {
        for (; characters > 0 && !line.isEmpty(); --characters) {
            line.chop(line.size() > 1 && line.back().isLowSurrogate() ? 2 : 1);
            if (echo == Echo::On)
                writeToConsole(screen, QStringLiteral("\b \b"));
        }
    }
    void type(QChar character)
    {
        constexpr char16_t controlD = 0x04;
        constexpr char16_t controlU = 0x15;
        constexpr char16_t controlZ = 0x1a;
        constexpr char16_t escape = 0x1b;
        if (character == u'\r' || character == u'\n') {
            state = State::Entered;
        } else if (character == controlD || character == controlZ) {
            state = State::Cancelled;
        } else if (character == u'\b') {
            erase(1);
        } else if (character == controlU || character == escape) {
            erase(line.size());
        } else if (character == u'\t' || character.category() != QChar::Other_Control) {
            line += character;
            if (echo == Echo::On && !character.isHighSurrogate())
                writeToConsole(screen, line.right(character.isLowSurrogate() ? 2 : 1));
        }
    }
    void readKeys()
    {
        while (state == State::Typing) {
            INPUT_RECORD record{};
            DWORD count = 0;
            if (!PeekConsoleInputW(keyboard, &record, 1, &count) ||
                (count > 0 && !ReadConsoleInputW(keyboard, &record, 1, &count)))
                state = State::Cancelled;
            if (count == 0)
                return;
            // Skip key-up events, except Alt's: it delivers characters that are not on the keyboard.
            const KEY_EVENT_RECORD &key = record.Event.KeyEvent;
            if (record.EventType != KEY_EVENT || (!key.bKeyDown && key.wVirtualKeyCode != VK_MENU))
                continue;
            for (int i = 0; i < qMax<int>(key.wRepeatCount, 1) && state == State::Typing; ++i)
                type(QChar(char16_t(key.uChar.UnicodeChar)));
        }
    }
    void close()
    {
        notifier->setEnabled(false);
        notifier->deleteLater();
        writeToConsole(screen, QStringLiteral("\n"));
        SetConsoleMode(keyboard, formerMode);
        CloseHandle(keyboard);
        CloseHandle(screen);
    }

    HANDLE keyboard = nullptr;
    HANDLE screen = nullptr;
    DWORD formerMode = 0;
    QWinEventNotifier *notifier = nullptr;
    Echo echo = Echo::Off;
    State state = State::Typing;
    QString line;
};

} // namespace

Call<QString> askOnTerminal(const QString &prompt, Echo echo, QObject *context)
{
    const auto question = std::make_shared<ConsoleQuestion>();
    // Do not prompt if the parent shell also reads this console: it would echo the password and run it.
    question->keyboard = isConsoleBorrowed() ? nullptr : openConsole(L"CONIN$");
    if (!question->keyboard)
        return answered<QString>(Error{.kind = ErrorKind::Unauthenticated});
    question->screen = openConsole(L"CONOUT$");
    question->echo = echo;
    GetConsoleMode(question->keyboard, &question->formerMode);
    // Ctrl+C has to interrupt, and an arrow key must not type an escape sequence.
    SetConsoleMode(question->keyboard,
                   (question->formerMode | ENABLE_PROCESSED_INPUT) & ~DWORD(ENABLE_VIRTUAL_TERMINAL_INPUT));
    FlushConsoleInputBuffer(question->keyboard);
    writeToConsole(question->screen, visibleText(prompt).trimmed() + u' ');

    const Promise<QString> promise;
    question->notifier = new QWinEventNotifier(question->keyboard, context);
    QObject::connect(question->notifier, &QWinEventNotifier::activated, context, [question, promise] {
        question->readKeys();
        if (question->state == ConsoleQuestion::State::Typing)
            return;
        question->close();
        if (question->state == ConsoleQuestion::State::Entered)
            promise.finish(question->line);
        else
            promise.finish(Error::local(QStringLiteral("cancelled")));
    });
    promise.onCancel([question] { question->close(); });
    return promise.call();
}

SignalGuard::SignalGuard()
{
    interruption = CreateEventW(nullptr, FALSE, FALSE, nullptr);
    if (!interruption)
        return;
    auto *const notifier = new QWinEventNotifier(interruption, this);
    connect(notifier, &QWinEventNotifier::activated, this, &QCoreApplication::quit);
    SetConsoleCtrlHandler(recordInterruption, TRUE);
}

SignalGuard::~SignalGuard()
{
    // Terminate before removing the handler, because removing it waits until a running handler returns.
    if (isInterrupted)
        endAsInterrupted();
    SetConsoleCtrlHandler(recordInterruption, FALSE);
}

} // namespace etcdscope
#endif
