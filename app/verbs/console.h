// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

#include <QByteArray>
#include <QElapsedTimer>
#include <QObject>
#include <QString>
#include <QTimer>

#include <functional>

namespace etcdscope {

enum class ExitStatus { Success = 0, Nothing = 1, Warning = 1, Error = 2 };

/// The standard streams and the end of a verb. Results go to standard output, and all else to standard error.
class Console final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Console)

public:
    enum class Reader { Listening, Gone };

    Console();
    ~Console() override;

    /// Whether standard output is a terminal, which would obey the control characters of a key.
    [[nodiscard]] bool isTerminal() const { return m_isTerminal; }
    /// Writes to standard output on a worker, and answers when all is written. Only one call at a time.
    /// Without bytes, it only looks whether the pipe is still open.
    [[nodiscard]] Call<Reader> write(const QByteArray &bytes);

    /// Writes a line to standard error, unless `text` is empty.
    void say(const QString &text);
    /// On a terminal, shows what `text` returns while nothing else is printed. Null = no progress.
    /// While the text is empty, the terminal is left alone.
    void showProgress(std::function<QString()> text);

    /// Both end the event loop. Only the first call counts. After any output, fail() calls it incomplete.
    void finish(ExitStatus status);
    void fail(const QString &cause);

private:
    void drawProgress();
    void clearProgress();

    const bool m_isTerminal;
    const bool m_mayReachTerminal; // standard output is no file
    std::function<QString()> m_progress;
    QTimer m_redraw;
    QElapsedTimer m_quiet;
    bool m_hasWritten = false;
    bool m_isWriting = false;
    bool m_hasProgressLine = false;
    bool m_isFinished = false;
};

} // namespace etcdscope
