// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/maintenance/runpage.h"

#include "ui/cluster/page/maintenance/plantext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/widgets/jobbar.h"

#include <QPushButton>

#include <algorithm>
#include <optional>

namespace etcdscope {

RunPage::RunPage(MaintenanceRun &run, const ClusterState &state, const ClusterActions &actions)
    : ToolPage(QStringLiteral("run"), actions.showBoard)
    , m_run(&run)
    , m_cluster(state)
    , m_steps(PlanText::newList(m_run->plan(), state, PlanText::Columns::StateAndSpace, this))
{
    body().addWidget(m_steps);
    m_steps->setNumberedRows(m_run->plan().steps.size());
    m_defragment = addButton(actions.defragment);
    m_space = addButton(actions.space);
    m_stopWaiting = addButton(tr("Stop Waiting"), "runStopWaiting", [this] { m_run->stop(); });
    m_stop = addButton(tr("Stop After This Step"), "runStop", [this] { m_run->stop(); });

    JobBar *const progress = addProgress();
    progress->setJob(&run);
    connect(progress, &JobBar::progressRefreshed, this, &RunPage::refresh);
    connect(&run, &Job::stateChanged, this, &RunPage::refresh);
    refresh();
}

void RunPage::refresh()
{
    say(headline(),
        QString(explanation() + u'\n' + PlanText::skippedVoters(m_run->plan(), m_cluster)).trimmed());
    m_steps->refresh();
    m_stop->setVisible(m_run->isActive());
    m_stop->setEnabled(m_run->state() == Job::State::Running);
    m_stopWaiting->setVisible(m_run->state() == Job::State::Stopping);
    m_defragment->setVisible(!m_run->isActive());
    m_space->setVisible(!m_run->isActive());
}

QString RunPage::headline() const
{
    using enum Job::State;
    switch (m_run->state()) {
    case Ready:
    case Running:
    case Waiting:
        return tr("Maintenance running");
    case Stopping:
        return tr("Stopping after this step");
    case Stopped:
        return tr("Maintenance stopped");
    case Failed:
        return tr("Maintenance incomplete");
    case Finished:
        break;
    }
    return m_run->plan().steps.back().kind == MaintenanceStep::Kind::TryWriting
               ? tr("NOSPACE cleared, and a test write succeeded")
               : tr("Maintenance finished");
}

QString RunPage::explanation() const
{
    if (m_run->awaitedMember() != 0)
        return tr("Waiting for %1 to respond and catch up.")
            .arg(MemberText::name(m_cluster, m_run->awaitedMember()));
    if (m_run->isActive())
        return tr("Steps have no timeout, and continue if you leave this page.");
    std::optional<qint64> gained;
    for (const MaintenanceStep &step : m_run->plan().steps) {
        if (step.sizeAfter > 0)
            gained = gained.value_or(0) + std::max<qint64>(step.sizeBefore - step.sizeAfter, 0);
        if (step.state != MaintenanceStep::State::Failed)
            continue;
        if (const MemberState *one = m_cluster.find(step.memberId);
            !step.error && one && one->member.isLearner)
            return MemberText::fullLearner(m_cluster, step.memberId);
        if (!step.error)
            return tr("%1 is still too full, so the alarm stays. Delete keys or keep fewer revisions and "
                      "retry, or restart the members with a larger --quota-backend-bytes.")
                .arg(MemberText::name(m_cluster, step.memberId));
        const QString why =
            m_run->state() == Job::State::Stopped ? QString() : changeFailureText(*step.error);
        return (step.error->mayHaveHappened()
                    ? tr("“%1” got no response. It may have finished, or may still be running. %2")
                    : tr("“%1” failed. %2"))
            .arg(PlanText::name(m_run->plan(), step, m_cluster), why);
    }
    if (gained && std::ranges::count(m_run->plan().steps, MaintenanceStep::State::NotNeeded,
                                     &MaintenanceStep::state) > 0)
        return tr("The members freed %1. The history was not compacted.").arg(formatSize(*gained));
    if (gained)
        return tr("The members freed %1.").arg(formatSize(*gained));
    return m_run->state() == Job::State::Finished ? tr("Only defragmenting makes the files smaller.")
                                                  : tr("No member was defragmented.");
}

} // namespace etcdscope
