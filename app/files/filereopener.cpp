// SPDX-License-Identifier: Apache-2.0
#include "app/files/filereopener.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotopening.h"
#include "core/connections/session/session.h"
#include "core/store/snapshotinfo.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/datadir/membertext.h"
#include "ui/text/snapshotfaultsentence.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/recoverybars.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/opentabs.h"

#include <QFileInfo>
#include <QJsonObject>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

/// Returns `facts.choice`, with `keys` saying whether a damaged database's uncertain keys were really loaded.
RecoveryChoice effectiveChoice(const SnapshotFacts &facts)
{
    RecoveryChoice choice = facts.choice;
    choice.keys = facts.completeness() == Completeness::Uncertain ? RecoveryChoice::Keys::Uncertain
                                                                  : RecoveryChoice::Keys::Certain;
    return choice;
}

} // namespace

std::unique_ptr<Session> sessionOfFiles(const SnapshotOpening &opening, const QString &fileName)
{
    Services services = opening.services();
    const bool isUncertain = services.snapshot->facts().completeness() == Completeness::Uncertain;
    QString name = isUncertain ? FileReopener::tr("%1 (uncertain keys)").arg(fileName) : fileName;
    if (opening.member())
        name = (isUncertain ? FileReopener::tr("%1 (data directory, uncertain keys)")
                            : FileReopener::tr("%1 (data directory)"))
                   .arg(MemberFilesText::name(*opening.member()));
    return std::make_unique<Session>(SessionSettings{{.name = name}}, std::move(services));
}

QString nameOfFile(const QString &path)
{
    const QLatin1String ofMember("/member/snap/db");
    const QString folder =
        path.endsWith(ofMember) ? QFileInfo(path.chopped(ofMember.size())).fileName() : QString();
    return folder.isEmpty() ? QFileInfo(path).fileName() : folder + QLatin1String("/db");
}

FileReopener::FileReopener(MainWindow &window, Show show)
    : m_window(window)
    , m_show(std::move(show))
{
    m_progress.setInterval(std::chrono::milliseconds(200));
    connect(&m_progress, &QTimer::timeout, this, [this] {
        if (m_view)
            m_view->recoveryBars()->setProgress(m_opening->progress());
        else
            stop(); // the tab was closed
    });
    connect(&window.openTabs(), &OpenTabs::reopenFilesRequested, this,
            &FileReopener::reopenWithRecoveryChoice);
}

FileReopener::~FileReopener() = default;

void FileReopener::reopenWithRecoveryChoice(QWidget &bars, RecoveryChoice choice)
{
    stop();
    const QList<SessionView *> views = m_window.sessions();
    const auto asking = std::ranges::find_if(
        views, [&bars](const SessionView *view) { return view->recoveryBars() == &bars; });
    if (asking == views.end())
        return;
    m_view = *asking;
    const SnapshotFacts &facts = m_view->session().snapshot()->facts();
    const RecoveryChoice::Keys shown = effectiveChoice(facts).keys;
    choice.salvages = true;
    if (choice.keys == RecoveryChoice::Keys::Best || choice.keys == RecoveryChoice::Keys::Both)
        choice.keys = shown;
    m_replaces = choice.keys == shown;
    if (SessionView *const open = m_replaces ? nullptr : tabWith(facts.path, choice)) {
        stop();
        return m_window.bringToFront(open);
    }
    m_opening = std::make_unique<SnapshotOpening>(facts.path, choice);
    connect(m_opening.get(), &SnapshotOpening::finished, this, &FileReopener::finishReopening);
    connect(m_view->recoveryBars(), &RecoveryBars::cancelRequested, m_opening.get(), [this] { stop(); });
    m_progress.start();
}

SessionView *FileReopener::tabWith(const QString &path, const RecoveryChoice &choice) const
{
    for (SessionView *const view : m_window.sessions()) {
        const SnapshotInfo *const files = view->session().snapshot();
        if (files && files->facts().path == path && effectiveChoice(files->facts()) == choice)
            return view;
    }
    return nullptr;
}

void FileReopener::finishReopening()
{
    const std::shared_ptr<const SnapshotOpening> opening = std::move(m_opening);
    const QPointer<SessionView> view = m_view;
    stop();
    if (!view || !m_window.sessions().contains(view.data()))
        return;
    if (const std::optional<SnapshotFault> &fault = opening->fault())
        return view->showProblem(faultSentence(*fault, nameOfFile(view->session().snapshot()->facts().path)),
                                 fault->detail);
    if (!m_replaces)
        return showReopenedSnapshot(*view, *opening, false);
    m_window.confirmLoss({view.data()}, [this, view, opening] {
        if (view)
            showReopenedSnapshot(*view, *opening, true);
    });
}

void FileReopener::showReopenedSnapshot(SessionView &former, const SnapshotOpening &opening, bool replaces)
{
    const QJsonObject states = replaces ? former.workspaceStates() : QJsonObject();
    const QByteArray workspace = replaces ? former.currentWorkspace() : QByteArray("keys");
    const QString encryptionFile = former.session().firstLink()->keys().preferences().encryptionFile().path;
    SessionView *const view =
        m_show(sessionOfFiles(opening, nameOfFile(former.session().snapshot()->facts().path)),
               replaces ? &former : nullptr);
    if (!encryptionFile.isEmpty())
        view->session().firstLink()->keys().preferences().chooseEncryptionFile(encryptionFile);
    view->restoreWorkspaces(states);
    view->showWorkspace(workspace);
    if (view == m_window.currentSession())
        view->focusFirst();
}

void FileReopener::stop()
{
    m_progress.stop();
    m_opening.reset();
    if (m_view)
        m_view->recoveryBars()->setProgress(std::nullopt);
    m_view.clear();
}

} // namespace etcdscope
