// SPDX-License-Identifier: Apache-2.0
#include "app/cli/console.h"

#include "app/cli/processstart.h"
#include "app/cli/streams.h"
#include "app/cli/terminal.h"
#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/base/result.h"

#include <QCoreApplication>

#include <cstdio>
#include <utility>

namespace etcdscope {

namespace {

constexpr int redrawInterval = 200; // milliseconds
// No progress line is drawn for this many milliseconds after output, because the next command in a pipe may
// still be printing to the terminal.
constexpr int progressDelay = 500;

} // namespace

Console::Console()
    : m_isTerminal(isTerminalStream(stdout))
    , m_mayReachTerminal(!isOutputAFile())
{
    m_quiet.start();
    connect(&m_redraw, &QTimer::timeout, this, &Console::drawProgress);
    if (canShowProgressLine())
        m_redraw.start(redrawInterval);
}

Console::~Console()
{
    clearProgress();
}

void Console::write(const QByteArray &bytes, const std::function<void(Reader)> &proceed)
{
    const bool isSeen = m_mayReachTerminal && !bytes.isEmpty();
    if (isSeen)
        clearProgress();
    m_isWriting = isSeen;
    m_hasWritten = m_hasWritten || !bytes.isEmpty();
    m_writing = onWorker<Reader>(this, [bytes] { return writeToStandardOutput(bytes); });
    m_writing.then(this, [this, proceed](const Result<Reader> &reader) {
        if (std::exchange(m_isWriting, false))
            m_quiet.start();
        if (reader)
            proceed(*reader);
        else
            fail(QCoreApplication::translate("KeyInput", "The output cannot be written: %1")
                     .arg(reader.error().detail));
    });
}

void Console::printNote(const QString &text)
{
    if (text.isEmpty())
        return;
    clearProgress();
    QString line = programName() + QLatin1String(": ");
    for (const QChar character : text) { // escape controls sent by a server or found in a value
        const bool isControl = character != u'\n' && character.category() == QChar::Other_Control;
        line += isControl ? printable(QString(character).toUtf8()) : QString(character);
    }
    printText(stderr, line + u'\n');
}

void Console::showProgress(std::function<QString()> text)
{
    clearProgress();
    m_progress = std::move(text);
}

void Console::markIncomplete(const QString &cause)
{
    if (!cause.isEmpty() && !m_causes.contains(cause))
        m_causes += cause;
}

void Console::finish(ExitStatus status)
{
    showProgress({});
    if (std::exchange(m_isFinished, true))
        return;
    for (const QString &cause : std::as_const(m_causes))
        printNote(cause);
    const int code = int(m_causes.isEmpty() ? status : ExitStatus::Error);
    QTimer::singleShot(0, this, [code] { QCoreApplication::exit(code); });
}

void Console::fail(const QString &cause)
{
    markIncomplete(cause);
    if (m_hasWritten)
        markIncomplete(tr("The output is incomplete."));
    finish(ExitStatus::Error);
}

void Console::drawProgress()
{
    if (!m_progress || m_isWriting || m_quiet.elapsed() < progressDelay)
        return;
    if (const QString text = m_progress(); !text.isEmpty()) {
        showProgressLine(text);
        m_hasProgressLine = true;
    }
}

void Console::clearProgress()
{
    if (std::exchange(m_hasProgressLine, false))
        showProgressLine({});
}

} // namespace etcdscope
