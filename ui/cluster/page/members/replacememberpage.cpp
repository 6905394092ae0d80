// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/members/replacememberpage.h"

#include "core/cluster/health/polling/clustermonitor.h"
#include "core/commands/shellcommand.h"
#include "ui/cluster/page/clusteractions.h"
#include "ui/text/cluster/divergencetext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/style/flatstyle.h"

#include <QAction>
#include <QPlainTextEdit>
#include <QPushButton>

#include <algorithm>

namespace etcdscope {

ReplaceMemberPage::ReplaceMemberPage(const ClusterMonitor &monitor, const ClusterActions &actions)
    : ToolPage(QStringLiteral("replaceMember"), actions.showBoard)
    , m_monitor(monitor)
    , m_actions(actions)
    , m_flags(new QPlainTextEdit(this))
{
    const auto cell = [this](const QByteArray &id, int column) -> ListCell {
        const auto row = Step(id.toInt());
        if (column == 0)
            return {.text = stepName(row), .isBold = row == currentStep()};
        if (row < currentStep())
            return {.text = tr("Done"), .tone = Tone::Good, .glyph = Glyph::Check};
        return {.text = row == currentStep() ? tr("Current step") : QString()};
    };
    m_steps = new GroupedList({{tr("Step")}, {tr("State"), 26}}, GroupedList::Lines::One, cell, this);
    m_steps->setObjectName(QStringLiteral("replaceMemberSteps"));
    m_steps->setAccessibleName(tr("Steps"));
    m_steps->setFixedOrder(tr("The steps are always in the order in which they run."));
    m_steps->setNumberedRows(size_t(Step::Verify) + 1);
    m_flags->setObjectName(QStringLiteral("replaceMemberFlags"));
    m_flags->setAccessibleName(tr("New member flags"));
    m_flags->setReadOnly(true);
    m_flags->setFont(monospaceFont());
    body().addWidget(m_flags, 1);
    body().addWidget(m_steps, 3);
    addButton(tr("Close Guide"), "replaceMemberClose", [this] {
        m_oldId = 0;
        m_actions.showBoard->trigger();
    });
    addButton(actions.snapshot);
    m_next = addButton({}, "replaceMemberNext", [this] { runCurrentStep(); });
    setButtonRole(*m_next, ButtonRole::Main);
    orderTabsByLayout(*this);
    connect(&monitor, &ClusterMonitor::changed, this, &ReplaceMemberPage::refresh);
}

void ReplaceMemberPage::start(const Member &old)
{
    m_oldId = old.id;
    m_oldName = MemberText::name(m_monitor.state(), old.id);
    m_name = QString::number(old.id, 16);
    setSuccessor(old.name, old.peerUrls);
}

void ReplaceMemberPage::setSuccessor(const QString &name, const QStringList &peerUrls)
{
    if (!name.isEmpty())
        m_name = name;
    m_peerUrls = peerUrls;
    m_newId = 0;
    refresh();
}

bool ReplaceMemberPage::isUnfinished() const
{
    return m_oldId != 0 && currentStep() != Step::Remove && currentStep() != Step::Verify;
}

const MemberState *ReplaceMemberPage::successor() const
{
    const auto &members = m_monitor.state().members;
    const auto found = std::ranges::find_if(members, [this](const MemberState &one) {
        return one.member.id == m_newId || one.member.peerUrls.contains(m_peerUrls.value(0));
    });
    return found == members.end() ? nullptr : &*found;
}

ReplaceMemberPage::Step ReplaceMemberPage::currentStep() const
{
    if (m_monitor.state().find(m_oldId))
        return Step::Remove;
    const MemberState *const added = successor();
    if (!added)
        return Step::Add;
    // Step::Start tells the user to empty the data directory, so never show it for a member that has run.
    if (added->reach == MemberState::Reach::NeverStarted)
        return Step::Start;
    return added->member.isLearner ? Step::Promote : Step::Verify;
}

QString ReplaceMemberPage::stepName(Step step) const
{
    return QStringList{tr("Remove %1").arg(m_oldName), tr("Add the new member as a learner"),
                       tr("Start it with an empty data directory"), tr("Promote it to a voting member"),
                       tr("Compare the hashes of all members")}
        .value(int(step));
}

QString ReplaceMemberPage::instructions() const
{
    switch (currentStep()) {
    case Step::Remove:
        return tr("The old member is removed first. The new one then copies all data from the leader. You "
                  "confirm each change before it is sent.");
    case Step::Add:
        return tr("Stop the etcd service of %1 if its host is still up. Then add the new member, with the "
                  "same or another peer URL.")
            .arg(m_oldName);
    case Step::Start:
        return QStringList{
            tr("On the host of the new member:"),
            tr("1. Stop the etcd service."),
            tr("2. Set the four flags below where the service has its settings: on the command line, in "
               "ETCD_ variables or in a configuration file. Remove --force-new-cluster and discovery flags."),
            tr("3. Keep the old member's other settings, such as TLS, authentication and quota. On another "
               "host, adjust the addresses and certificates."),
            tr("4. Rename the data directory, and the WAL directory if it is separate. Create empty ones "
               "with the same owner and permissions."),
            tr("5. Start the service. This page continues when the member has joined.")}
            .join(u'\n');
    case Step::Promote:
        return tr("The learner has joined. Promote it when it has caught up with the leader.");
    case Step::Verify:
        break;
    }
    return tr("The new member votes. Keep the old data directory, which may have keys that the others lack. "
              "Alarms of the old member stay until you disarm them.");
}

/// Why the current step cannot be done now; empty = it can. A removal cannot be undone, so it is also blocked
/// if the later steps would fail.
QString ReplaceMemberPage::whyStepIsBlocked() const
{
    const ClusterState &state = m_monitor.state();
    if (state.leaderId == 0)
        return tr("The cluster has no leader.");
    const MemberState *const old = state.find(m_oldId);
    if (!old) // the new member copies the leader's data when it starts
        return currentStep() <= Step::Start
                   ? DivergenceText::whyDataIsAtRisk(state, {.kind = MemberChange::Kind::AddLearner})
                   : QString();
    if (QString risk =
            DivergenceText::whyDataIsAtRisk(state, {.kind = MemberChange::Kind::Remove, .id = m_oldId});
        !risk.isEmpty())
        return risk;
    if (m_monitor.isOnlyEndpoint(old->endpoint))
        return tr("This tab is connected only to %1. Connect to another member first.").arg(m_oldName);
    if (predictWrites(state.graph(), {Scenario::Kind::Remove, m_oldId}) == Prediction::No)
        return tr("Without %1, too few voting members are up and connected to keep the quorum.")
                   .arg(m_oldName) +
               u' ' + QuorumText::whyMemberChangeMayFail(state, m_oldId);
    const auto missing = state.missingVoters();
    if (std::ranges::count(missing, old) > 0)
        return {}; // removing a dead voter does no harm
    if (QString obstacles = QuorumText::whyMemberChangeMayFail(state, m_oldId); !obstacles.isEmpty())
        return obstacles;
    if (std::ranges::any_of(state.members, &Member::isLearner, &MemberState::member))
        return tr("By default, etcd allows only one learner. Promote or remove the existing learner first.");
    return {};
}

QString ReplaceMemberPage::joinFlags() const
{
    const ClusterState &state = m_monitor.state();
    const Member &added = successor()->member;
    return QStringLiteral("--name=%1 \\\n--initial-cluster-state=existing \\\n--initial-cluster=%2 "
                          "\\\n--initial-advertise-peer-urls=%3")
        .arg(commandWord(m_name, Shell::Posix),
             commandWord(MemberText::initialCluster(state, added, m_name), Shell::Posix),
             commandWord(added.peerUrls.join(u','), Shell::Posix));
}

void ReplaceMemberPage::refresh()
{
    if (m_oldId == 0)
        return;
    if (currentStep() > Step::Add)
        m_newId = successor()->member.id; // remember the ID, because the peer URLs may change
    const QString problem = whyStepIsBlocked();
    say(tr("Replace %1: step %2 of 5").arg(m_oldName, QString::number(int(currentStep()) + 1)),
        problem.isEmpty() ? instructions() : problem);
    m_steps->refresh();
    const QString flags = currentStep() == Step::Start ? joinFlags() : QString();
    if (m_flags->toPlainText() != flags)
        m_flags->setPlainText(flags);
    m_flags->setVisible(!flags.isEmpty());
    m_next->setText(QStringList{tr("Remove Member…"), tr("Add Learner…"), tr("Copy Flags"), tr("Promote…"),
                                tr("Compare Hashes")}
                        .value(int(currentStep())));
    m_next->setEnabled(problem.isEmpty());
}

void ReplaceMemberPage::runCurrentStep()
{
    using Kind = MemberChange::Kind;
    switch (currentStep()) {
    case Step::Remove:
        return emit changeRequested({.kind = Kind::Remove, .id = m_oldId}, m_name);
    case Step::Add:
        return emit changeRequested({.kind = Kind::AddLearner, .peerUrls = m_peerUrls}, m_name);
    case Step::Start:
        return emit copyRequested(joinFlags());
    case Step::Promote:
        return emit changeRequested({.kind = Kind::Promote, .id = successor()->member.id}, m_name);
    case Step::Verify:
        m_oldId = 0;
        m_actions.showBoard->trigger(); // go to the overview, which shows the result of the comparison
        m_actions.compareHashes->trigger();
    }
}

} // namespace etcdscope
