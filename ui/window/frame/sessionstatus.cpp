// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/sessionstatus.h"

#include "core/base/async/refusingalarm.h"
#include "core/connections/session/session.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/recoverybars.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/statusline.h"
#include "ui/window/frame/workspacerail.h"
#include "ui/workspace/alertingworkspace.h"

#include <chrono>
#include <utility>

namespace etcdscope {

namespace {

constexpr char alarmTopic[] = "alarm";
constexpr char blockedTopic[] = "blocked";

} // namespace

SessionStatus::SessionStatus(SessionView &view, StatusLine &line, WorkspaceRail &rail, QByteArrayList pages)
    : m_view(view)
    , m_session(view.session())
    , m_line(line)
    , m_rail(rail)
    , m_pages(std::move(pages))
{
    connect(&m_session, &Session::stateChanged, this, &SessionStatus::scheduleUpdate);
    connect(&m_session, &Session::statusChanged, this, &SessionStatus::scheduleUpdate);
    connect(&m_session, &Session::endpointChanged, this, &SessionStatus::scheduleUpdate);
    connect(&m_session, &Session::loginRefused, this, &SessionStatus::scheduleUpdate);
    connect(&m_session.jobs(), &JobList::changed, this, &SessionStatus::scheduleUpdate);
    connect(&m_session, &Session::readOnlyChanged, this, &SessionStatus::update);
    connect(&line, &StatusLine::alertClicked, this, &SessionStatus::showFindings);
    m_update.setSingleShot(true);
    m_update.setInterval(std::chrono::milliseconds(100));
    connect(&m_update, &QTimer::timeout, this, &SessionStatus::update);
    m_ageing.setInterval(std::chrono::seconds(1));
    connect(&m_ageing, &QTimer::timeout, this, &SessionStatus::update);
    if (const SnapshotInfo *const files = m_session.snapshot()) {
        connect(files, &SnapshotInfo::checked, this, &SessionStatus::showChecksumWarning);
        m_filesAlert = alertOfFiles(*files);
    }
    if (m_filesAlert && m_pages.contains("cluster"))
        m_rail.setAlert(int(m_pages.indexOf("cluster")), m_filesAlert);
}

void SessionStatus::addKeySpace(KeySpace &space)
{
    const LiveFeed &feed = space.feed();
    connect(&space.drafts(), &DraftStore::changed, this, &SessionStatus::scheduleUpdate);
    connect(&space.drafts(), &DraftStore::newKeyChanged, this, &SessionStatus::scheduleUpdate);
    connect(&space.drafts(), &DraftStore::keptChanged, this, &SessionStatus::scheduleUpdate);
    connect(&feed, &LiveFeed::stateChanged, this, &SessionStatus::scheduleUpdate);
    connect(&feed, &LiveFeed::progressed, this, &SessionStatus::scheduleUpdate);
    connect(&feed, &LiveFeed::applied, this, &SessionStatus::scheduleUpdate);
    connect(&feed, &LiveFeed::positionChanged, this, &SessionStatus::scheduleUpdate);
    connect(&feed, &LiveFeed::lagChanged, this, &SessionStatus::scheduleUpdate);
}

void SessionStatus::scheduleUpdate()
{
    if (!m_update.isActive())
        m_update.start();
}

void SessionStatus::update()
{
    m_summary = SessionSummary::of(m_session);
    m_summary.alert = m_alerting && !m_filesAlert ? m_alerting->alert() : m_filesAlert;
    if (m_summary.alert.blocksSession) // the cluster cannot be used at all, so show no logged-in user
        m_summary.user.clear();
    m_line.showJobs(m_session.jobs());
    m_line.showSummary(m_summary);
    if (m_summary.ages && !m_ageing.isActive())
        m_ageing.start();
    else if (!m_summary.ages)
        m_ageing.stop();
    emit updated();
}

void SessionStatus::setAlertSource(AlertingWorkspace &workspace, int index)
{
    m_alerting = &workspace;
    connect(&m_session.network(), &NetworkAccess::operationFinished, &workspace,
            [this](const Operation &operation) { showAlarmRefusal(operation); });
    connect(&workspace, &AlertingWorkspace::alertChanged, this, [this, index] { showAlerts(index); });
}

void SessionStatus::showAlerts(int sourceIndex)
{
    const Alert &alert = m_alerting->alert();
    const Alert before = m_summary.alert;
    if (before.isAlarm && !alert.isAlarm)
        m_view.messages().dismiss(alarmTopic);
    if (!alert.blocksSession)
        m_view.messages().dismiss(blockedTopic);
    else if (!before.blocksSession)
        m_view.messages().show(
            blockedTopic, {.severity = Severity::Critical,
                           .text = alert.detail,
                           .buttons = {{.text = tr("Recover from Lost Quorum…"),
                                        .objectName = QStringLiteral("session.recoverQuorum"),
                                        .clicked = [this] {
                                            m_alerting->showItem(ToCluster{ToCluster::Task::RecoverQuorum});
                                        }}}});
    const Alert &elsewhere = m_alerting->alertForOtherPages();
    for (int i = 0; i < m_pages.size(); ++i) {
        const Alert shown = i == sourceIndex                    ? m_alerting->alertForThisPage()
                            : m_pages[i] == elsewhere.workspace ? elsewhere
                                                                : Alert();
        if (shown)
            m_marked.insert(i);
        if (shown || m_marked.remove(i))
            m_rail.setAlert(i, shown);
    }
    update();
}

void SessionStatus::showFindings()
{
    if (m_filesAlert)
        m_view.showWorkspace("cluster");
    if (!m_alerting)
        return;
    m_view.messages().dismiss(alarmTopic);
    const QByteArray id = m_alerting->alert().workspace;
    if (Workspace *const other = m_view.workspace(id)) {
        m_view.reveal(other);
        return other->showItem(ToUsage());
    }
    m_view.reveal(m_alerting);
    m_alerting->showFindings();
}

/// If an etcd alarm has blocked the write, shows a message with a How to Fix button for the whole tab.
void SessionStatus::showAlarmRefusal(const Operation &operation)
{
    const QByteArray alarm = operation.error ? refusingAlarm(*operation.error) : QByteArray();
    if (alarm.isEmpty() || operation.isAutomatic)
        return;
    m_view.messages().show(
        alarmTopic,
        {.severity = Severity::Critical,
         .text = tr("The cluster refuses writes because of the alarm %1.").arg(QLatin1String(alarm)),
         .details = operation.error->toString(),
         .buttons = {{.text = tr("How to Fix"),
                      .objectName = QStringLiteral("session.showAlarm"),
                      .clicked = [this] { showFindings(); }}}});
}

void SessionStatus::showChecksumWarning()
{
    const SnapshotInfo::Checksum checksum = m_session.snapshot()->checksum();
    if (checksum == SnapshotInfo::Checksum::Fits)
        return;
    m_view.messages().show(
        "checksum", {.severity = Severity::Warning,
                     .text = checksum == SnapshotInfo::Checksum::Differs
                                 ? tr("This snapshot is damaged (SHA-256 checksum mismatch): keys and "
                                      "values may be wrong, and etcd will refuse to restore it.")
                                 : tr("The checksum of this snapshot was not verified, because the file has "
                                      "changed or cannot be read to its end.")});
    update();
}

} // namespace etcdscope
