// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/closedtabs.h"

#include "app/tabs/sessionrestore.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/page/parts/keytabs.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/actionregistry.h"

#include <QAction>

#include <optional>

namespace etcdscope {

ClosedTabs::ClosedTabs(MainWindow &window, SessionRestore &restore)
    : QObject(&restore)
    , m_window(window)
    , m_restore(restore)
{
    QAction *const action = window.actions().add(&window, {.id = "file.reopenClosed",
                                                           .text = tr("&Reopen Closed"),
                                                           .group = MainWindow::tr("File"),
                                                           .effect = ActionRegistry::Effect::Reads,
                                                           .shortcuts = {Qt::CTRL | Qt::SHIFT | Qt::Key_T},
                                                           .context = Qt::WindowShortcut,
                                                           .section = MenuSection::CloseConnection});
    const auto updateAction = [this, action] {
        const bool isNothing =
            m_connections.isEmpty() && !m_window.currentSession() && !viewOfLastClosedKey();
        ActionRegistry::setUnavailable(action, isNothing ? tr("There is nothing to reopen.") : QString());
    };
    connect(action, &QAction::triggered, this, &ClosedTabs::reopenLast);
    connect(&window, &MainWindow::tabClosing, this, &ClosedTabs::rememberClosedConnectionTab);
    connect(&window, &MainWindow::tabsChanged, this, updateAction);
    updateAction();
}

void ClosedTabs::rememberClosedConnectionTab(QWidget *tab)
{
    std::optional<RememberedTab> remembered = m_restore.rememberedTabOf(*tab);
    if (!remembered)
        return;
    if (const auto *const view = qobject_cast<SessionView *>(tab)) {
        remembered->workspaces = view->workspaceStates(); // kept in memory, even if not saved on disk
        if (const auto *const keys = qobject_cast<KeysWorkspace *>(view->workspace("keys")))
            remembered->workspaces.insert(QStringLiteral("keys"), keys->stateWithClosedKeys());
    }
    m_connections += Connection{*remembered, KeyTabs::Clock::now()};
}

KeySpaceView *ClosedTabs::viewOfLastClosedKey() const
{
    KeySpaceView *last = nullptr;
    for (SessionView *const session : m_window.sessions()) {
        const auto *const keys = qobject_cast<KeysWorkspace *>(session->workspace("keys"));
        for (Link *const link : session->session().links()) {
            KeySpaceView *const view = keys ? keys->viewOf(link->keys()) : nullptr;
            if (!view || !view->tabs().canReopen())
                continue;
            if (!last || view->tabs().lastClosedAt() > last->tabs().lastClosedAt())
                last = view;
        }
    }
    return last;
}

void ClosedTabs::reopenLast()
{
    KeySpaceView *const keys = viewOfLastClosedKey();
    if (!m_connections.isEmpty() && (!keys || m_connections.last().closedAt > keys->tabs().lastClosedAt()))
        return m_restore.reopen(m_connections.takeLast().tab);
    for (SessionView *const session : m_window.sessions()) {
        if (keys && session->isAncestorOf(keys)) {
            m_window.bringToFront(session);
            session->reveal(keys);
            return keys->tabs().reopen();
        }
    }
    if (SessionView *const session = m_window.currentSession())
        session->showInformation(tr("There is nothing to reopen."));
}

} // namespace etcdscope
