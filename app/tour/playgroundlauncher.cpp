// SPDX-License-Identifier: Apache-2.0
#include "app/tour/playgroundlauncher.h"

#include "app/files/filereopener.h"
#include "app/tour/samplesnapshot.h"
#include "app/tour/samplewriter.h"
#include "app/tour/tourguide.h"
#include "app/tour/troublemenu.h"
#include "core/analysis/datadir/snapshotopening.h"
#include "core/base/async/onworker.h"
#include "core/connections/session/session.h"
#include "core/playground/etcdprogram.h"
#include "core/playground/playgroundfolder.h"
#include "core/playground/playgroundmember.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/workspace.h"

#include <QJsonObject>

#include <utility>

namespace etcdscope {

namespace {

QString missingEtcdText()
{
#ifdef Q_OS_WIN
    return PlaygroundLauncher::tr(
        "The playground needs etcd.exe, which was not found. Download etcd for Windows from "
        "github.com/etcd-io/etcd/releases, put etcd.exe beside etcdscope.exe or on PATH, and try again.");
#else
    return PlaygroundLauncher::tr(
        "The playground needs etcd, which is not installed. Install it (on Debian and Ubuntu: "
        "the package etcd-server) and try again.");
#endif
}

} // namespace

PlaygroundLauncher::PlaygroundLauncher(QObject *parent)
    : QObject(parent)
{
    connect(&m_playground, &Playground::started, this, &PlaygroundLauncher::fill);
    connect(&m_playground, &Playground::failed, this, &PlaygroundLauncher::fail);
}

PlaygroundLauncher::~PlaygroundLauncher() = default;

void PlaygroundLauncher::start(int members)
{
    if (findEtcd().isEmpty()) {
        emit failed(missingEtcdText(), {});
        return;
    }
    m_isStarting = true;
    m_playground.start(members);
}

void PlaygroundLauncher::startFromSnapshot()
{
    m_snapshotFolder = std::make_shared<PlaygroundFolder>();
    if (!m_snapshotFolder->isValid())
        return emit failed(missingEtcdText(), {});
    m_isStarting = true;
    std::vector<TourStop> stops = tourStops(m_snapshotFolder->path());
    stops.front().keys.push_back({welcomeKey, welcomeText(0).toUtf8()});
    m_stops = {stops.front()}; // the others need a server
    m_writingSnapshot = onWorker<QString>(this, [stops = std::move(stops), folder = m_snapshotFolder] {
        return writeSampleSnapshot(stops, folder->path());
    });
    m_writingSnapshot.then(this, [this](const Result<QString> &path) {
        if (!path)
            return fail(path.error());
        m_opening = std::make_unique<SnapshotOpening>(*path);
        connect(m_opening.get(), &SnapshotOpening::finished, this, &PlaygroundLauncher::offerSnapshot);
    });
}

void PlaygroundLauncher::cancel()
{
    if (m_isStarting)
        end();
}

void PlaygroundLauncher::fill()
{
    const QList<const PlaygroundMember *> members = m_playground.members();
    m_endpoints = {};
    for (const PlaygroundMember *member : members)
        m_endpoints.add(member->endpoint());
    m_stops = tourStops(m_playground.folder());
    m_stops.front().keys.push_back({welcomeKey, welcomeText(int(members.size())).toUtf8()});
    m_writer = std::make_unique<SampleWriter>(m_endpoints, m_stops);
    // Queued, because both may end the writer.
    connect(m_writer.get(), &SampleWriter::initialDataWritten, this, &PlaygroundLauncher::offerSession,
            Qt::QueuedConnection);
    connect(m_writer.get(), &SampleWriter::failed, this, &PlaygroundLauncher::fail, Qt::QueuedConnection);
}

void PlaygroundLauncher::offerSession()
{
    if (!m_isStarting)
        return;
    SessionSettings settings{{.name = tr("playground"), .keepWork = false}, m_endpoints};
    settings.isTemporary = true;
    // A busy computer looks like a slow link. The log would then begin with refused requests for gzip.
    settings.compression = false;
    offer(std::make_unique<Session>(std::move(settings)));
}

void PlaygroundLauncher::offerSnapshot()
{
    const std::unique_ptr<SnapshotOpening> opening = std::move(m_opening);
    if (const auto &fault = opening->fault())
        return fail(Error::local(fault->detail));
    offer(sessionOfFiles(*opening, tr("playground")));
}

void PlaygroundLauncher::offer(std::unique_ptr<Session> session)
{
    m_isStarting = false;
    connect(session.get(), &QObject::destroyed, this, &PlaygroundLauncher::end);
    emit ready(session);
}

void PlaygroundLauncher::welcome()
{
    m_view->restoreWorkspaces({{QStringLiteral("keys"), KeysWorkspace::stateAt(limitsKey)}});
    if (m_guide)
        m_guide->open();
}

void PlaygroundLauncher::openTour()
{
    if (m_guide)
        m_guide->open();
    else if (m_view)
        m_view->showInformation(missingEtcdText());
}

void PlaygroundLauncher::prepareTab(MainWindow &window, SessionView &view)
{
    m_view = &view;
    if (m_writer) {
        m_trouble = std::make_unique<TroubleMenu>(window, view, m_playground, *m_writer);
        m_guide = std::make_unique<TourGuide>(view, *m_trouble);
    } else {
        view.showInformation(tr("This is a read-only snapshot of the sample data. %1", "how to get etcd")
                                 .arg(missingEtcdText()));
        prepareWorkspaces();
    }
    // The view makes its workspaces one by one.
    connect(&view, &SessionView::actionsChanged, this, &PlaygroundLauncher::prepareWorkspaces,
            Qt::QueuedConnection);
}

void PlaygroundLauncher::prepareWorkspaces()
{
    Link *const link = m_view ? m_view->session().firstLink() : nullptr;
    std::erase_if(m_stops, [this, link](const TourStop &stop) {
        Workspace *const workspace = link ? m_view->workspace(stop.workspace) : nullptr;
        if (workspace && stop.prepare) {
            QWidget *const focus = m_view->window()->focusWidget();
            stop.prepare(*workspace, *link);
            if (focus)
                focus->setFocus(); // a workspace takes the keyboard when it is told to show something
        }
        return workspace != nullptr;
    });
}

void PlaygroundLauncher::end()
{
    m_isStarting = false;
    m_guide.reset();
    m_trouble.reset();
    m_writer.reset();
    m_writingSnapshot.cancel();
    m_opening.reset();
    m_snapshotFolder.reset();
    m_playground.stop();
}

void PlaygroundLauncher::fail(const Error &error)
{
    const bool wasStarting = m_isStarting;
    const bool hasNoEtcd = m_snapshotFolder != nullptr;
    cancel();
    if (hasNoEtcd)
        emit failed(missingEtcdText(), error.toString());
    else if (wasStarting || m_view)
        emit failed(wasStarting ? tr("The playground could not be started.")
                                : tr("The playground's etcd has stopped."),
                    error.toString());
}

} // namespace etcdscope
