// SPDX-License-Identifier: Apache-2.0
#include "app/connections/startlist.h"

#include "app/cli/connectionnames.h"
#include "app/cli/filekind.h"
#include "app/files/recentfiles.h"
#include "app/storage/workmessages.h"
#include "core/base/async/background.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/profiles/profilejson.h"
#include "core/connections/session/profilesettings.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/storage/workkeysource.h"
#include "ui/connections/connectattempt.h"
#include "ui/connections/connections.h"
#include "ui/connections/connectionspage.h"
#include "ui/text/connections/profiletext.h"
#include "ui/text/errortext.h"
#include "ui/text/timetext.h"
#include "ui/window/frame/connectingpage.h"
#include "ui/window/frame/sessionview.h"

#include <QDateTime>
#include <QDir>
#include <QEvent>
#include <QFileInfo>
#include <QHash>
#include <QSet>
#include <QSettings>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr QLatin1String recentAddressesSetting("start/recentAddresses");
// This setting lists recent tunnelled addresses by ID; the HealthStore has their settings. The address alone,
// such as localhost:2379, would lead to this computer instead of through the tunnel.
constexpr QLatin1String recentTunnelsSetting("start/recentTunnels");
constexpr QLatin1String closedFoldersSetting("connections/closedFolders");
constexpr int maxRecentAddresses = 4;
constexpr int listLookInterval = 2'000; // milliseconds
constexpr int presentingPause = 20;     // milliseconds

/// Empty if the address is not valid.
QString idOfAddress(const QString &address)
{
    const auto endpoints = EndpointSet::parse({address});
    return endpoints ? shelfName(SessionSettings{{}, *endpoints}) : QString();
}

} // namespace

StartList::StartList(Connections &connections, QSettings &settings, const QString &stateFolder,
                     WorkKeySource *workKeys)
    : m_connections(connections)
    , m_settings(settings)
    , m_workFolder(stateFolder.isEmpty() ? QString() : QDir(stateFolder).filePath(QStringLiteral("work")))
    , m_workKeys(workKeys)
    , m_health(stateFolder.isEmpty() ? QString() : QDir(stateFolder).filePath(QStringLiteral("health.json")))
    , m_checks(m_health, connections)
{
    m_look.setInterval(listLookInterval);
    connect(&m_look, &QTimer::timeout, this, &StartList::reloadHealthAndWork);
    m_presenting.setSingleShot(true);
    connect(&m_presenting, &QTimer::timeout, this, &StartList::updateRows);
    const auto presentSoon = [this] {
        if (m_page && m_page->isVisible() && !m_presenting.isActive())
            m_presenting.start(presentingPause);
    };
    connect(&m_health, &HealthStore::healthRecordsChanged, this, presentSoon);
    connect(&m_checks, &HealthChecks::checkStatusChanged, this, presentSoon);
    connect(&connections.store(), &ProfileStore::listChanged, this, presentSoon);
    connect(&connections.store(), &ProfileStore::profileChanged, this, presentSoon);
}

void StartList::attachPage(ConnectionsPage &page)
{
    if (m_page)
        m_page->removeEventFilter(this);
    m_page = &page;
    m_look.stop();
    page.installEventFilter(this);
    page.setTabShower([this](const QString &id) { return showTab(id); });
    page.setClosedFolders(m_settings.value(closedFoldersSetting).toStringList());
    connect(&page, &ConnectionsPage::closedFoldersChanged, this,
            [this, &page] { m_settings.setValue(closedFoldersSetting, page.closedFolders()); });
    connect(&page, &ConnectionsPage::checkAllRequested, &m_checks, &HealthChecks::checkAll);
    connect(&page, &ConnectionsPage::checkRequested, this,
            [this, &page](const QUuid &id) { m_checks.check(id, page.window()); });
    connect(&page, &ConnectionsPage::recentOpened, this, &StartList::openRecent);
    connect(&page, &ConnectionsPage::recentRemoved, this, &StartList::removeRecent);
    connect(&page, &ConnectionsPage::workOpened, this, &StartList::openWork);
    connect(&page, &ConnectionsPage::workDiscarded, this, &StartList::discardWork);
    updateRows();
}

/// Refreshes the list only while the start page is visible. The filter is installed on the current page
/// alone. Do not use m_page here: a Hide event also arrives while the page is half destroyed.
bool StartList::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Hide) {
        m_look.stop();
    } else if (event->type() == QEvent::Show) {
        m_look.start();
        QTimer::singleShot(presentingPause, this,
                           &StartList::reloadHealthAndWork); // delayed, so that the window is painted first
    }
    return false;
}

void StartList::addTab(SessionView &view)
{
    m_checks.addTab(view);
    if (const auto wanted = std::exchange(m_wanted, {}); wanted.first == shelfName(view.session().settings()))
        view.showWorkspace(wanted.second);
}

bool StartList::showTab(const QString &id, const std::optional<QString> &basePath)
{
    SessionView *const view = m_checks.tabOf(id);
    if (!view || !view->session().firstLink() || view->connecting().attempt().isLockedOut() ||
        (basePath && *basePath != view->session().settings().basePath))
        return false;
    emit showTabRequested(view);
    return true;
}

void StartList::rememberAddress(Session &session)
{
    connect(&session, &Session::opened, this, [this, &session] {
        QStringList urls = profileOf(session.settings()).endpoints;
        if (const QString used = endpointText(session.endpointInUse()); !urls.contains(used))
            urls = QStringList{used}; // the server answered at the old default port, 4001
        const bool isTunnelled = session.settings().tunnel.isSet();
        const QString address = isTunnelled ? shelfName(session.settings()) : urls.join(u',');
        const QLatin1String setting = isTunnelled ? recentTunnelsSetting : recentAddressesSetting;
        QStringList recent = m_settings.value(setting).toStringList();
        recent.removeAll(address);
        recent.prepend(address);
        m_settings.setValue(setting, recent.mid(0, maxRecentAddresses));
        updateRows();
    });
}

void StartList::forgetAddress(const Session &session)
{
    removeRecent(shelfName(session.settings()));
}

void StartList::rememberFile(const QString &path, const RecognisedFile &file)
{
    addRecentFile(m_settings, {path, file.kind, file.size, QDateTime::currentDateTimeUtc()});
    updateRows();
}

void StartList::reloadHealthAndWork()
{
    m_health.load();
    m_checks.recordHealthOfTabs();
    if (m_workFolder.isEmpty())
        return updateRows();
    if (std::exchange(m_isCounting, true))
        return;
    inBackground(
        this, [folder = m_workFolder, known = m_work] { return countWaitingWork(folder, known); },
        [this](const WorkFiles &work) {
            m_isCounting = false;
            m_work = work;
            removeUnusedHealthRecords();
            updateRows();
        });
}

void StartList::removeUnusedHealthRecords()
{
    const QList<QString> open = m_checks.idsWithTabs();
    QSet<QString> listed(open.cbegin(), open.cend());
    for (const Profile &profile : m_connections.store().profiles())
        listed += profile.id.toString(QUuid::WithoutBraces);
    for (const QString &address : m_settings.value(recentAddressesSetting).toStringList())
        listed += idOfAddress(address);
    for (const QString &id : m_settings.value(recentTunnelsSetting).toStringList())
        listed += id;
    for (const WaitingWork &work : std::as_const(m_work))
        listed += work.connection;
    m_health.removeAllExcept(listed);
}

void StartList::updateRows()
{
    if (!m_page)
        return;
    QList<RecentItem> items;
    QHash<QString, RowStatus> statuses;
    for (const Profile &profile : m_connections.store().profiles()) {
        const QString id = profile.id.toString(QUuid::WithoutBraces);
        statuses.insert(id, statusOf(id, placeOfProfile(profile)));
    }
    for (const Address &address : addresses()) {
        const bool isSecure = address.way.endpoints.value(0).startsWith(u"https://");
        items.append({RecentItem::Kind::Address, address.id,
                      (isSecure ? QStringLiteral("https://") : QString()) + profileTitle(address.way),
                      address.recent.isEmpty() ? tr("Listed while it has unsaved work") : QString()});
        statuses.insert(address.id, statusOf(address.id, {}));
    }
    const QDateTime now = QDateTime::currentDateTimeUtc();
    for (const RecentFile &file : recentFiles(m_settings)) {
        const QFileInfo name(file.path);
        const bool isFolder =
            file.kind == RecognisedFile::Kind::DataDirectory || file.kind == RecognisedFile::Kind::KeyFolder;
        items.append({isFolder ? RecentItem::Kind::Folder : RecentItem::Kind::File, file.path,
                      name.fileName(), QDir::toNativeSeparators(name.path())});
        statuses.insert(
            file.path,
            {.health = file.description(), .seen = timeAgoText(file.opened, now), .seenAt = file.opened});
    }
    m_page->setRecent(items);
    m_page->setStatuses(statuses);
}

QList<StartList::Address> StartList::addresses() const
{
    QList<Address> found;
    const auto add = [&](const QString &id, const QString &address, const QString &recent) {
        if (id.isEmpty() ||
            std::ranges::any_of(std::as_const(found), [&id](const Address &one) { return one.id == id; }))
            return;
        if (const Profile way = profileOfAddress(id, address); !way.endpoints.isEmpty())
            found.append({id, way, recent});
    };
    for (const QString &address : m_settings.value(recentAddressesSetting).toStringList())
        add(idOfAddress(address), address, address);
    for (const QString &id : m_settings.value(recentTunnelsSetting).toStringList())
        add(id, {}, id);
    QStringList paths = m_work.keys();
    paths.sort();
    for (const QString &path : std::as_const(paths)) {
        const WaitingWork work = m_work.value(path);
        if (work.isEmpty() || !QUuid::fromString(work.connection).isNull())
            continue;
        // The work file stores the address without its scheme. The ID is a hash of the whole address, so it
        // shows whether the scheme was https.
        const QString secure = QLatin1String("https://") + work.name;
        add(work.connection, idOfAddress(secure) == work.connection ? secure : work.name, {});
    }
    return found;
}

Profile StartList::profileOfAddress(const QString &id, const QString &address) const
{
    if (const QJsonObject known = m_health.record(id).connection; !known.isEmpty())
        return profileFromJson(known);
    const auto endpoints = EndpointSet::parse({address});
    return endpoints ? profileOf(SessionSettings{{}, *endpoints}) : Profile();
}

WaitingWork StartList::unsavedWorkOf(const QString &id) const
{
    WaitingWork sum;
    for (const WaitingWork &work : m_work) {
        sum.staged += work.connection == id ? work.staged : 0;
        sum.edited += work.connection == id ? work.edited : 0;
        sum.isUnreadable |= work.connection == id && work.isUnreadable;
    }
    if (SessionView *const view = m_checks.tabOf(id); view && !view->session().settings().keepWork) {
        for (Link *const link : view->session().links()) {
            sum.staged += link->keys().stage().counts().changes;
            sum.edited += link->keys().drafts().size() + (link->keys().drafts().newKey().isEmpty() ? 0 : 1);
        }
    }
    return sum;
}

RowStatus StartList::statusOf(const QString &id, const QString &place) const
{
    const HealthStore::Record record = m_health.record(id);
    RowStatus status;
    if (m_checks.isChecking(id))
        status = {.mark = RowStatus::Mark::Checking, .health = tr("Checking…")};
    else if (m_health.isLoaded())
        status = RowStatus::of(record.place == place ? record.health : KnownHealth(),
                               QDateTime::currentDateTimeUtc());
    if (const QString why = m_checks.whySkipped(id); !why.isEmpty() && !m_checks.isChecking(id))
        status.facts = tr("Not checked: %1", "why").arg(why);
    const WaitingWork work = unsavedWorkOf(id);
    status.setUnsavedWorkCounts(work.staged, work.edited);
    if (work.isUnreadable)
        status.work += tr("Local data cannot be read");
    return status;
}

void StartList::openRecent(const QString &id)
{
    if (showTab(id))
        return;
    for (const Address &address : addresses()) {
        if (address.id == id)
            return emit openAddressRequested(address.way);
    }
    emit openFileRequested(id);
}

void StartList::removeRecent(const QString &id)
{
    QStringList recent = m_settings.value(recentAddressesSetting).toStringList();
    recent.removeIf([&id](const QString &address) { return idOfAddress(address) == id; });
    m_settings.setValue(recentAddressesSetting, recent);
    if (QStringList tunnels = m_settings.value(recentTunnelsSetting).toStringList();
        tunnels.removeAll(id) > 0)
        m_settings.setValue(recentTunnelsSetting, tunnels);
    removeRecentFile(m_settings, id);
    updateRows();
}

/// Opens a connection at its unsaved edits or staged changes. An open tab is reused, because it holds them.
void StartList::openWork(const QString &id)
{
    const QByteArray workspace = unsavedWorkOf(id).staged > 0 ? "changes" : "keys";
    if (SessionView *const view = m_checks.tabOf(id)) {
        view->showWorkspace(workspace);
        return emit showTabRequested(view);
    }
    m_wanted = {id, workspace};
    if (const QUuid profile = QUuid::fromString(id); !profile.isNull())
        emit openConnectionRequested(profile);
    else
        openRecent(id);
}

void StartList::discardWork(const QString &id)
{
    const QString isOpen = tr("This work is open in a tab or in another window. Discard it there.");
    if (const SessionView *const view = m_checks.tabOf(id);
        view && view->summary().level != SessionSummary::Level::Error)
        return m_page->showProblem(isOpen);
    withWorkKeys(
        m_workKeys, this,
        [folder = m_workFolder, id](WorkKeys &keys) { return discardWaitingWork(folder, id, keys); },
        [this, id, isOpen](const Result<void> &discarded, bool isKeyMissing) {
            reloadHealthAndWork();
            if (discarded || !m_page)
                return;
            if (isKeyMissing && m_workKeys && m_workKeys->isKeychainLocked())
                letFinish(m_workKeys->unlockKeychain(), this, [this, id](const Result<void> &unlocked) {
                    if (m_page)
                        unlocked ? discardWork(id) : m_page->showProblem(WorkMessages::missingKeyText());
                });
            else if (isKeyMissing)
                m_page->showProblem(WorkMessages::missingKeyText());
            else if (discarded.error().kind == ErrorKind::Conflict)
                m_page->showProblem(isOpen);
            else
                m_page->showProblem(
                    withRawError(tr("The work could not be discarded."), discarded.error().detail));
        });
}

} // namespace etcdscope
