// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/playgroundopener.h"

#include "app/cli/commandline.h"
#include "app/tabs/tabopener.h"
#include "app/tour/playgroundlauncher.h"
#include "app/window/commandlinetask.h"
#include "core/base/files/filepaths.h"
#include "core/connections/session/session.h"
#include "core/playground/etcdprogram.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"

#include <QAction>
#include <QFileInfo>

#include <utility>

namespace etcdscope {

PlaygroundOpener::PlaygroundOpener(MainWindow &window, TabOpener &tabs, CommandLineTask &task)
    : m_window(window)
    , m_tabs(tabs)
    , m_task(task)
{
    connect(&m_window, &MainWindow::playgroundRequested, this, &PlaygroundOpener::open);
    connect(&m_window, &MainWindow::playgroundCancelled, this, &PlaygroundOpener::cancel);
    const QAction *const tour = m_window.actions().add(&m_window, {.id = "help.tour",
                                                                   .text = tr("T&our"),
                                                                   .group = MainWindow::tr("Help"),
                                                                   .section = MenuSection::Help});
    connect(tour, &QAction::triggered, this, [this] {
        if (!m_view)
            m_window.showStartPage(); // that page shows the playground starting
        open();
        m_launcher->openTour();
    });
}

PlaygroundOpener::~PlaygroundOpener() = default;

bool PlaygroundOpener::ownsFile(const QString &path) const
{
    const QString folder = m_launcher ? m_launcher->playground().folder() : QString();
    return !folder.isEmpty() && isPathInside(QFileInfo(path).path(), folder);
}

void PlaygroundOpener::open()
{
    if (m_view) {
        m_window.bringToFront(m_view);
        return;
    }
    if (m_launcher && m_launcher->isStarting())
        return;
    m_launcher = std::make_unique<PlaygroundLauncher>();
    connect(m_launcher.get(), &PlaygroundLauncher::ready, this, &PlaygroundOpener::showSession);
    connect(m_launcher.get(), &PlaygroundLauncher::failed, this, &PlaygroundOpener::showFailure);
    if (StartPage *page = m_window.startPage())
        page->setPlaygroundStarting(true);
    // If etcd is not installed, open a snapshot of the sample data. An unattended run fails instead.
    if (findEtcd().isEmpty() && !m_task.commandLine().runsAnErrand())
        m_launcher->startFromSnapshot();
    else
        m_launcher->start();
}

void PlaygroundOpener::cancel()
{
    if (m_launcher)
        m_launcher->cancel();
    if (StartPage *page = m_window.startPage())
        page->setPlaygroundStarting(false);
}

void PlaygroundOpener::showSession(std::unique_ptr<Session> &session)
{
    m_view = m_tabs.showTemporary(std::move(session)); // never restored: its etcd ends with this program
    m_launcher->prepareTab(m_window, *m_view);
    if (!m_task.commandLine().key)
        m_launcher->welcome();
}

void PlaygroundOpener::showFailure(const QString &text, const QString &details)
{
    if (m_view) {
        m_view->showProblem(text, details);
        return;
    }
    StartPage *page = m_window.showStartPage();
    page->setPlaygroundStarting(false);
    page->showProblem(text, details);
    m_task.failIfUnattended(text, details);
}

} // namespace etcdscope
