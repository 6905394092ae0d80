// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/tabopener.h"

#include "app/cli/commandline.h"
#include "app/connections/profileservices.h"
#include "app/connections/startlist.h"
#include "app/storage/cacheshelf.h"
#include "app/storage/workshelf.h"
#include "app/tabs/sessionrestore.h"
#include "app/tabs/tabhandover.h"
#include "app/window/commandlinetask.h"
#include "app/window/userdefinitions.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/base/async/ownturn.h"
#include "core/connections/session/session.h"
#include "ui/connections/connectattempt.h"
#include "ui/text/connections/profiletext.h"
#include "ui/window/frame/connectingpage.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/restoredpage.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"
#include "ui/window/settings/programsettings.h"

#include <QDir>

#include <algorithm>
#include <utility>

namespace etcdscope {

TabOpener::TabOpener(Parts parts, QObject *parent)
    : QObject(parent)
    , m_parts(std::move(parts))
    , m_window(m_parts.window)
    , m_profiles(m_parts.profiles)
{
    connect(&m_profiles.connections, &Connections::sessionRequested, this,
            [this](const SessionSettings &requested) { openConnection(requested, Prompting::Allowed); });
}

void TabOpener::setRestore(SessionRestore &restore)
{
    m_restore = &restore;
    connect(&restore, &SessionRestore::openRequested, this, &TabOpener::openRemembered);
}

SessionView *TabOpener::openAddress(SessionSettings settings)
{
    settings.separator = m_parts.settings.separator;
    return openByAddress(std::move(settings), Prompting::Allowed);
}

void TabOpener::openEndpoints(const EndpointSet &endpoints, const QList<QUrl> &older)
{
    SessionSettings settings;
    settings.endpoints = endpoints;
    settings.olderEndpoints = older;
    m_parts.task.applyClusterOptions(settings);
    m_parts.startList.rememberAddress(openAddress(std::move(settings))->session());
}

void TabOpener::openUnsaved(const Profile &profile, const std::optional<QString> &password)
{
    ProfileSecrets known;
    (profile.usesToken ? known.token : known.password) = password;
    m_profiles.connections.prepareUnsaved(profile, known, &m_window, [this](SessionSettings settings) {
        m_parts.startList.rememberAddress(openAddress(std::move(settings))->session());
    });
}

SessionView *TabOpener::openByAddress(SessionSettings settings, Prompting prompting)
{
    const auto production = m_profiles.productionAt(settings);
    SessionView *view = showSession(makeSession(std::move(settings), prompting));
    m_parts.startList.addTab(*view);
    if (production)
        view->showInformation(tr("This address belongs to the production connection “%1”. This session is "
                                 "treated as production, too.")
                                  .arg(profileTitle(*production)));
    return view;
}

/// Opens a tab of an earlier run by its saved connection if that still exists, and otherwise by its address.
void TabOpener::openRemembered(const RememberedTab &tab, Prompting prompting)
{
    if (const auto profile = m_profiles.store.profile(tab.id)) {
        if (prompting == Prompting::Allowed)
            m_profiles.connections.open(tab.id, &m_window);
        else
            openWithoutPrompt(*profile);
        return;
    }
    if (auto settings = tab.settings())
        openByAddress(std::move(*settings), prompting);
    else
        m_window.showStartPage()->showProblem(
            tr("%1 could not be reopened because its saved address is damaged. Enter the address again.",
               "a tab of an earlier run")
                .arg(tab.title()),
            settings.error().detail);
}

void TabOpener::openWithoutPrompt(const Profile &profile)
{
    m_profiles.connections.prepareUnasked(
        profile, [this](const SessionSettings &settings) { openConnection(settings, Prompting::Never); },
        [this, id = profile.id] {
            if (m_restore)
                m_restore->waitForUser(id);
        });
}

SessionView *TabOpener::viewOf(const QUuid &id) const
{
    const auto views = m_window.sessions();
    const auto open = std::ranges::find_if(
        views, [&id](SessionView *view) { return view->session().settings().profile == id; });
    return open == views.end() ? nullptr : *open;
}

void TabOpener::showConnection(const QUuid &id)
{
    if (SessionView *const open = viewOf(id))
        m_window.bringToFront(open);
    else if (RestoredPage *page = m_restore ? m_restore->pageOf(id) : nullptr)
        m_window.showTab(int(m_window.tabs().indexOf(page)));
    else
        m_profiles.connections.open(id, &m_window);
}

void TabOpener::showConnectionThen(const QUuid &id, const std::function<void(SessionView &)> &then)
{
    const auto arrive = [this, id, then] {
        if (SessionView *const view = viewOf(id))
            then(*view);
    };
    if (viewOf(id)) {
        showConnection(id);
        arrive();
    } else if (RestoredPage *const page = m_restore ? m_restore->pageOf(id) : nullptr) {
        // Call `arrive` once the session replaces, and so destroys, the placeholder of the restored tab.
        connect(page, &QObject::destroyed, this, arrive, Qt::QueuedConnection);
        showConnection(id);
    } else {
        m_profiles.connections.prepare(id, {}, &m_window, [this, arrive](const SessionSettings &settings) {
            openConnection(settings, Prompting::Allowed);
            arrive();
        });
    }
}

void TabOpener::openStartupConnections()
{
    const auto opened = m_profiles.opened();
    for (const QUuid &id : opened) {
        const auto profile = m_profiles.store.profile(id);
        if (profile && !m_restore)
            openWithoutPrompt(*profile);
        else if (profile && !m_restore->request(id))
            m_restore->requestInFront(*profile);
    }
}

/// Opens a tab. It replaces a tab of the same connection that has not connected, or whose login was refused.
void TabOpener::openConnection(const SessionSettings &settings, Prompting prompting)
{
    const bool isAwaited = m_restore && m_restore->pageFor(settings);
    const auto views = m_window.sessions();
    const auto failing = std::ranges::find_if(views, [&](SessionView *view) {
        const Session &session = view->session();
        const bool isSameConnection =
            !settings.profile.isNull() && session.settings().profile == settings.profile;
        return isSameConnection && (!session.firstLink() || view->connecting().attempt().isLockedOut());
    });
    SessionView *const replaced = isAwaited || failing == views.end() ? nullptr : *failing;
    SessionView *view = showSession(makeSession(settings, prompting), replaced);
    m_parts.startList.addTab(*view);
    if (replaced)
        m_window.bringToFront(view);
}

void TabOpener::replaceSession(SessionView *view, const SessionSettings &settings)
{
    if (TabHandover::wouldReopeningLoseWork(*view)) {
        std::unique_ptr<Session> session = makeSession(settings);
        if (m_parts.caches)
            m_parts.caches->copyTimeline(view->session().settings(), session->settings());
        SessionView *const next = showSession(std::move(session));
        m_parts.startList.addTab(*next);
        new TabHandover(m_window, *view, *next);
        return;
    }
    m_window.confirmLoss({view}, [this, view = QPointer<SessionView>(view), settings] {
        if (!view)
            return;
        const QJsonObject states = view->workspaceStates();
        SessionView *const again = showSession(makeSession(settings), view);
        again->restoreWorkspaces(states);
        if (settings.profile.isNull())
            m_parts.startList.rememberAddress(again->session());
        m_parts.startList.addTab(*again);
    });
}

void TabOpener::showSnapshot(std::unique_ptr<Session> &session)
{
    const std::optional<QByteArray> requested = m_parts.task.requestedPage();
    const std::shared_ptr<const MemberFiles> member = memberFilesOf(session->snapshot());
    const bool isDamaged = member && !member->faults.empty();
    const QByteArray page = requested.value_or(isDamaged ? QByteArray("cluster") : QByteArray());
    m_parts.definitions.addSession(*session);
    SessionView *const view = m_window.makeView(std::move(session));
    // Create `page` in advance, but switch back to Keys until the session is open, because a visible page may
    // start to load its data.
    const auto showTab = [this, view, page, isRequested = requested.has_value()] {
        emit tabOpened(*m_window.addView(view));
        if (!isRequested && view->showWorkspace(page))
            view->focusFirst();
        if (m_restore)
            m_restore->leaveOut(view);
    };
    inOwnTurn(view, [view, page] { view->showWorkspace(page); });
    inOwnTurn(view, [view] { view->showWorkspace("keys"); });
    inOwnTurn(view, showTab);
}

SessionView *TabOpener::showTemporary(std::unique_ptr<Session> session, SessionView *replaced)
{
    SessionView *const view = showSession(std::move(session), replaced);
    if (m_restore)
        m_restore->leaveOut(view);
    return view;
}

std::unique_ptr<Session> TabOpener::makeSession(SessionSettings settings, Prompting prompting) const
{
    if (settings.profile.isNull())
        m_profiles.heedProduction(settings);
    settings.keepWork = settings.keepWork && m_parts.settings.keepWork;
    settings.keepHistory = settings.keepHistory && m_parts.settings.keepWork;
    auto session = std::make_unique<Session>(std::move(settings));
    if (session->tunnel() && !m_parts.task.commandLine().runsAnErrand()) {
        const auto isInFront = [window = &m_window, own = session.get()] {
            return window->currentSession() && &window->currentSession()->session() == own;
        };
        session->setSshAnswerer(
            m_profiles.connections.sshAnswerer(session->settings(), &m_window, prompting, isInFront));
    }
    return session;
}

SessionView *TabOpener::showSession(std::unique_ptr<Session> session, SessionView *replaced)
{
    const bool isKept =
        !m_parts.stateFolder.isEmpty() && !session->snapshot() && !session->settings().isTemporary;
    // Create the cache first, so that it reads its file in the background while the view is built.
    const IndexCache *const cache = isKept ? m_parts.caches->provide(*session) : nullptr;
    m_parts.definitions.addSession(*session);
    RestoredPage *const page = m_restore ? m_restore->pageFor(session->settings()) : nullptr;
    SessionView *view = replaced ? m_window.replaceSession(replaced, std::move(session))
                                 : m_window.addSession(std::move(session), page);
    if (cache)
        m_parts.caches->equip(*view, *cache);
    if (isKept)
        m_parts.caches->keepVisits(*view);
    if (m_restore)
        m_restore->sessionShown(*view);
    if (isKept)
        new WorkShelf(*view, QDir(m_parts.stateFolder).filePath(QStringLiteral("work")), m_parts.workKeys);
    emit tabOpened(*view);
    return view;
}

} // namespace etcdscope
