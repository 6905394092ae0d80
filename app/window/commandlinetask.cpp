// SPDX-License-Identifier: Apache-2.0
#include "app/window/commandlinetask.h"

#include "app/cli/commandline.h"
#include "app/cli/streams.h"
#include "app/tabs/arrival.h"
#include "core/connections/session/session.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"

#include <QTimer>

#include <chrono>
#include <cstdio>
#include <utility>

namespace etcdscope {

CommandLineTask::CommandLineTask(const CommandLine &commandLine, MainWindow &window, QObject *parent)
    : QObject(parent)
    , m_commandLine(commandLine)
    , m_window(window)
{
}

void CommandLineTask::applyClusterOptions(SessionSettings &settings) const
{
    if (m_hasOpenedTab)
        return;
    settings.api = m_commandLine.api;
    settings.basePath = m_commandLine.basePath;
    settings.versionPrefix = m_commandLine.versionPrefix;
    settings.prefixes = m_commandLine.prefixes;
    settings.transport = m_commandLine.transport;
    settings.loadMode = m_commandLine.loadMode;
}

std::optional<QByteArray> CommandLineTask::requestedPage() const
{
    const bool isRequested = !m_hasOpenedTab && (m_commandLine.key || !m_commandLine.workspace.isEmpty());
    return isRequested ? std::optional(m_commandLine.workspace) : std::nullopt;
}

void CommandLineTask::addTab(SessionView &view)
{
    if (std::exchange(m_hasOpenedTab, true) || !m_commandLine.opensSession())
        return;
    view.session().setQuorumReads(m_commandLine.quorumReads);
    auto *arrival = new Arrival(view, m_commandLine);
    emit startupNavigationBegan(view, *arrival);
    if (!m_commandLine.screenshot.isEmpty())
        connect(arrival, &Arrival::arrived, this, &CommandLineTask::saveScreenshot, Qt::QueuedConnection);
    if (!m_commandLine.workspace.isEmpty() && !view.showWorkspace(m_commandLine.workspace))
        printError(tr("There is no page “%1”.").arg(QString::fromUtf8(m_commandLine.workspace)));
}

void CommandLineTask::startScreenshotTimeout()
{
    constexpr std::chrono::seconds timeout(30);
    if (m_commandLine.screenshot.isEmpty())
        return;
    QTimer::singleShot(timeout, this, [this] {
        failIfUnattended(tr("No screenshot: the window was not ready within 30 seconds."));
    });
}

void CommandLineTask::scheduleScreenshot()
{
    if (!m_commandLine.screenshot.isEmpty())
        QTimer::singleShot(std::chrono::milliseconds(300), this, &CommandLineTask::saveScreenshot);
}

void CommandLineTask::saveScreenshot()
{
    if (m_window.grab().save(m_commandLine.screenshot))
        emit finished(0);
    else
        failIfUnattended(tr("No screenshot: %1 cannot be written.").arg(m_commandLine.screenshot));
}

void CommandLineTask::failIfUnattended(const QString &text, const QString &details)
{
    if (m_commandLine.runsAnErrand()) {
        printError(text, details);
        emit finished(1);
    }
}

void CommandLineTask::printError(const QString &text, const QString &details)
{
    const QString line = details.isEmpty() ? text : tr("%1 %2").arg(text, details);
    printText(stderr, QStringLiteral("etcdscope: %1\n").arg(line));
}

} // namespace etcdscope
