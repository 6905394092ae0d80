// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/sessionrestore.h"

#include "core/base/files/fileaccess.h"
#include "core/base/files/wholefile.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/profiles/profilestore.h"
#include "core/connections/session/profilesettings.h"
#include "ui/text/connections/profiletext.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/restoredpage.h"
#include "ui/window/frame/sessionview.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QPointer>
#include <QUuid>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int pause = 1'000;        // milliseconds from a change until it is written
constexpr int lookInterval = 5'000; // milliseconds
constexpr qsizetype mostTabs = 100;

QString writeFile(const QString &path, const QByteArray &json)
{
    const auto written = StoredFile::write(path, json);
    return written ? QString()
                   : QStringLiteral("%1: %2").arg(QDir::toNativeSeparators(path), written.error().detail);
}

} // namespace

SessionRestore::SessionRestore(MainWindow &window, const QString &path)
    : m_window(window)
    , m_path(path)
    , m_file(std::make_unique<StoredFile>(path))
{
    m_writer.setMaxThreadCount(1);
    m_pause.setSingleShot(true);
    m_pause.setInterval(pause);
    connect(&m_pause, &QTimer::timeout, this, &SessionRestore::save);
    m_look.setInterval(lookInterval);
    connect(&m_look, &QTimer::timeout, this, [this] {
        if (m_window.restoresSessions() && current() != m_saved)
            save();
    });
}

SessionRestore::~SessionRestore()
{
    m_window.disconnect(this);
    if (m_isAside) {
        m_writer.waitForDone();
        removeFile(m_path);
    }
}

void SessionRestore::heedConsentIn(const ProfileStore &profiles)
{
    m_profiles = &profiles;
}

bool SessionRestore::start()
{
    if (m_file->acquireWriteLock() == FileClaim::Outcome::Others) {
        startAside();
        return false;
    }
    RememberedTabs remembered;
    if (m_window.restoresSessions()) {
        auto read = StoredFile::read(m_path, &RememberedTabs::fromJson);
        if (read) {
            remembered = std::move(*read);
        } else {
            emit failed(QStringLiteral("%1: %2").arg(QDir::toNativeSeparators(m_path), read.error().detail));
            if (!WholeFile(m_path, WholeFile::Rights::Owner).setAside(QStringLiteral("unreadable")))
                return false; // it stays, and nothing is written over it
        }
    }
    const qsizetype saved = remembered.tabs.size();
    restoreCrashed(remembered.tabs);
    if (remembered.tabs.size() > saved)
        remembered.current = int(saved);
    for (qsizetype i = 0; i < std::min(remembered.tabs.size(), mostTabs); ++i)
        addPage(remembered.tabs[i]);
    follow();
    if (m_pages.isEmpty())
        return false;
    m_window.showTab(std::clamp(remembered.current, 0, int(m_window.tabs().size()) - 1));
    m_unasked.insert(m_window.currentTab());
    return true;
}

void SessionRestore::startAside()
{
    m_isAside = true;
    m_path += u'.' + QUuid::createUuid().toString(QUuid::Id128) + QLatin1String(".open");
    m_file = std::make_unique<StoredFile>(m_path);
    if (m_file->acquireWriteLock() == FileClaim::Outcome::Ours)
        follow();
}

void SessionRestore::follow()
{
    connect(&m_window, &MainWindow::tabsChanged, &m_pause, qOverload<>(&QTimer::start));
    connect(&m_window, &MainWindow::closing, this, &SessionRestore::save);
    m_look.start();
}

/// Adds the tabs of programs that ended without removing their file.
void SessionRestore::restoreCrashed(QList<RememberedTab> &tabs)
{
    const QFileInfo own(m_path);
    for (const QFileInfo &left :
         own.dir().entryInfoList({own.fileName() + QLatin1String(".*.open")}, QDir::Files, QDir::Time)) {
        if (FileClaim(left.filePath()).take() != FileClaim::Outcome::Ours)
            continue;
        const auto read = StoredFile::read(left.filePath(), &RememberedTabs::fromJson);
        if (!read)
            continue;
        m_crashed += left.filePath();
        for (const RememberedTab &tab : m_window.restoresSessions() ? read->tabs : QList<RememberedTab>()) {
            const auto settings = tab.settings();
            if (!settings ||
                std::ranges::none_of(tabs, [&](const RememberedTab &one) { return one.isOf(*settings); }))
                tabs += tab;
        }
    }
}

void SessionRestore::addPage(const RememberedTab &tab)
{
    RestoredPage *page = m_window.addRestored(tab.title(), tab.environment);
    m_pages.insert(page, tab);
    connect(page, &QObject::destroyed, this, [this, page] {
        m_pages.remove(page);
        m_unasked.remove(page);
        m_awaited.removeIf([page](const Awaited &one) { return one.page == page; });
    });
    connect(page, &RestoredPage::requested, this, [this, page, tab] {
        if (std::ranges::none_of(m_awaited, [page](const Awaited &one) { return one.page == page; }))
            m_awaited.append({page, tab});
        emit openRequested(tab, m_unasked.remove(page) ? Prompting::Never : Prompting::Allowed);
    });
}

QList<RestoredPage *> SessionRestore::pagesOf(const QUuid &profile) const
{
    QList<RestoredPage *> pages;
    for (QWidget *const tab : m_window.tabs()) {
        const auto page = m_pages.constFind(tab);
        if (page != m_pages.cend() && page->id == profile)
            pages += static_cast<RestoredPage *>(tab);
    }
    return pages;
}

bool SessionRestore::request(const QUuid &profile)
{
    // Find all pages first: a session may come at once and take the place of its page.
    const QList<RestoredPage *> pages = pagesOf(profile);
    for (RestoredPage *page : pages) {
        m_unasked.insert(page);
        page->request();
    }
    return !pages.isEmpty();
}

void SessionRestore::requestInFront(const Profile &profile)
{
    RememberedTab tab =
        RememberedTab::of(profile); // it opens with these if its connection is removed meanwhile
    tab.name = profileTitle(profile);
    addPage(tab);
    m_window.showTab(int(m_window.tabs().size()) - 1);
    (void)request(profile.id);
}

void SessionRestore::waitForUser(const QUuid &profile)
{
    const auto waits = [&profile](const Awaited &one) { return one.tab.id == profile; };
    for (const Awaited &one : std::as_const(m_awaited)) {
        if (waits(one))
            one.page->waitForUser();
    }
    m_awaited.removeIf(waits); // so that the session goes to the page whose button is pressed
}

void SessionRestore::leaveOut(SessionView *view)
{
    m_leftOut.insert(view);
    connect(view, &QObject::destroyed, this, [this](const QObject *gone) { m_leftOut.remove(gone); });
}

RestoredPage *SessionRestore::pageFor(const SessionSettings &settings) const
{
    const auto awaited =
        std::ranges::find_if(m_awaited, [&](const Awaited &one) { return one.tab.isOf(settings); });
    return awaited == m_awaited.end() ? nullptr : awaited->page;
}

void SessionRestore::forgetWorkspaces()
{
    for (RememberedTab &tab : m_pages)
        tab.workspaces = {};
}

void SessionRestore::sessionShown(SessionView &view)
{
    connect(&view.session(), &Session::keepingWorkStopped, this, [this] {
        if (m_look.isActive()) // otherwise the file is not ours to write
            save();
    });
    const auto awaited = std::ranges::find_if(
        m_awaited, [&](const Awaited &one) { return one.tab.isOf(view.session().settings()); });
    if (awaited == m_awaited.end())
        return;
    const RememberedTab &tab = awaited->tab;
    if (tab.readOnly) // locked by hand, which the profile knows nothing of
        view.session().setReadOnly(true);
    view.restoreWorkspaces(tab.workspaces);
    m_awaited.erase(awaited);
}

RememberedTab SessionRestore::tabOf(SessionView &view)
{
    const Session &session = view.session();
    const SessionSettings &settings = session.settings();
    Profile profile = profileOf(settings);
    profile.id = settings.profile;
    profile.readOnly = settings.readOnly || session.isReadOnly();
    RememberedTab tab = RememberedTab::of(profile);
    for (const QUrl &url : settings.olderEndpoints)
        tab.olderEndpoints += endpointText(url);
    if (settings.keepWork) // the states have names of keys
        tab.workspaces = view.workspaceStates();
    return tab;
}

std::optional<RememberedTab> SessionRestore::rememberedTabOf(QWidget &tab) const
{
    if (auto *const view = qobject_cast<SessionView *>(&tab); view && !m_leftOut.contains(view))
        return tabOf(*view);
    const auto page = m_pages.constFind(&tab);
    return page == m_pages.cend() ? std::nullopt : std::optional(*page);
}

void SessionRestore::reopen(const RememberedTab &tab)
{
    addPage(tab);
    // The states have names of keys. They are saved only once the session says that they may be.
    m_pages[m_window.tabs().constLast()].workspaces = {};
    m_window.showTab(int(m_window.tabs().size()) - 1);
}

RememberedTabs SessionRestore::current() const
{
    RememberedTabs remembered;
    const auto tabs = m_window.tabs();
    for (QWidget *widget : tabs) {
        const std::optional<RememberedTab> found = rememberedTabOf(*widget);
        if (!found)
            continue;
        remembered.tabs.append(*found);
        // A tab has the settings with which it was opened.
        RememberedTab &tab = remembered.tabs.last();
        if (const auto profile = m_profiles ? m_profiles->profile(tab.id) : std::nullopt;
            profile && !profile->keepWork) {
            tab.keepWork = false;
            tab.workspaces = {};
        }
        if (widget->isVisibleTo(&m_window))
            remembered.current = int(remembered.tabs.size()) - 1;
    }
    return remembered;
}

void SessionRestore::save()
{
    m_pause.stop();
    m_saved = m_window.restoresSessions() ? current() : RememberedTabs();
    m_writer.start([path = m_path, tabs = *m_saved, crashed = std::exchange(m_crashed, {}),
                    self = QPointer<SessionRestore>(this)] {
        const QString complaint = writeFile(path, tabs.toJson());
        for (const QString &file : complaint.isEmpty() ? crashed : QStringList())
            removeFile(file);
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [self, complaint] {
                if (!self)
                    return;
                const bool wasFailing = std::exchange(self->m_failing, !complaint.isEmpty());
                if (self->m_failing && !wasFailing) // what goes on failing is said once
                    emit self->failed(complaint);
            },
            Qt::QueuedConnection);
    });
}

} // namespace etcdscope
