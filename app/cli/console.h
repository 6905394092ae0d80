// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QByteArray>
#include <QElapsedTimer>
#include <QObject>
#include <QStringList>
#include <QTimer>

#include <functional>

namespace etcdscope {

enum class ExitStatus { Success = 0, Nothing = 1, Warning = 1, Error = 2 };

/// Prints for a subcommand, and ends it with an exit status. Results go to stdout, and all else to stderr.
class Console final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Console)

public:
    enum class Reader { Listening, Gone };

    Console();
    ~Console() override;

    /// Whether standard output is a terminal. If so, control characters in keys must be escaped.
    [[nodiscard]] bool isTerminal() const { return m_isTerminal; }
    /// Writes to standard output on a worker, and calls `proceed` when all is written. If writing fails, it
    /// ends the subcommand instead. Only one write may run at a time. With empty `bytes`, it only checks
    /// whether the pipe is still open.
    void write(const QByteArray &bytes, const std::function<void(Reader)> &proceed);

    /// Writes a line to standard error, unless `text` is empty.
    void printNote(const QString &text);
    /// Shows the result of `text` as a progress line on a terminal, and refreshes it while nothing else is
    /// printed. A null function turns progress off. An empty result draws nothing.
    void showProgress(std::function<QString()> text);

    /// Records why the result lacks a part of the input. The subcommand goes on, but finish() then prints
    /// `cause` and exits with the status 2. Ignores an empty or repeated `cause`.
    void markIncomplete(const QString &cause);
    [[nodiscard]] const QStringList &incompleteCauses() const { return m_causes; }

    /// finish() and fail() end the event loop, and only the first call counts. If there was output already,
    /// fail() also warns that the output is incomplete.
    void finish(ExitStatus status);
    void fail(const QString &cause);

private:
    void drawProgress();
    void clearProgress();

    const bool m_isTerminal;
    const bool m_mayReachTerminal; // stdout is a terminal or a pipe, not a file
    std::function<QString()> m_progress;
    QStringList m_causes;
    QTimer m_redraw;
    QElapsedTimer m_quiet;
    Call<Reader> m_writing;
    bool m_hasWritten = false;
    bool m_isWriting = false;
    bool m_hasProgressLine = false;
    bool m_isFinished = false;
};

} // namespace etcdscope
