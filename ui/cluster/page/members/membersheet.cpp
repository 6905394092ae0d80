// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/members/membersheet.h"

#include "ui/text/cluster/divergencetext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/workspace/writetarget.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QStringList>
#include <QUrl>

#include <algorithm>

namespace etcdscope {

namespace {

bool hasData(const MemberState *one)
{
    return one && one->reach != MemberState::Reach::NeverStarted;
}

bool isHashCompared(const HashCheck &check, quint64 memberId)
{
    return check.hashes.contains(memberId) && check.hashes.size() > 1 && check.isComparable();
}

} // namespace

MemberSheet::MemberSheet(WriteTarget &target, ClusterMonitor &monitor, const MemberChange &change)
    : EffectSheet(target, QStringLiteral("member"),
                  change.adds() || change.kind == MemberChange::Kind::Update ? Kind::Form : Kind::Question)
    , m_monitor(monitor)
    , m_change(change)
{
    using enum MemberChange::Kind;
    const QString who = MemberText::name(monitor.state(), change.id);
    if (change.adds())
        setWords(tr("Add a member to %1").arg(target.text()), tr("Add"));
    else if (change.kind == Promote)
        setWords(tr("Promote %1 to a voting member of %2?").arg(who, target.text()), tr("Promote"));
    else if (change.kind == Update)
        setWords(tr("Update the peer URLs of %1 in %2").arg(who, target.text()), tr("Update"));
    else if (change.kind == Remove)
        setWords(tr("Remove %1 from %2?").arg(who, target.text()), tr("Remove"), true);
    else
        setWords(tr("Move the leader of %1?").arg(target.text()), tr("Move Leader"));
    if (change.kind == Remove && hasData(monitor.state().find(change.id)) && !monitor.state().isV2)
        monitor.compareHashes(true); // members can have different keys at the same revision
    buildFields();
    showEffect([this] { return effect(); });
    connect(&monitor, &ClusterMonitor::changed, this, &MemberSheet::follow);
}

void MemberSheet::buildFields()
{
    using enum MemberChange::Kind;
    if (m_change.adds() || m_change.kind == Update) {
        m_peers = addLine(tr("&Peer URLs"), "memberPeers", m_change.peerUrls.join(u", "),
                          tr("https://10.0.0.6:2380"));
    }
    if (m_change.adds()) {
        m_name = addLine(tr("&Name"), "memberName", {}, tr("etcd-4"));
        m_client = addLine(tr("&Client URL"), "memberClient", {}, tr("the same host, port 2379"));
    }
    if (m_change.kind == AddLearner)
        m_learner = addSwitch(tr("Add as &learner"), "memberLearner", true);
    if (m_change.kind == MoveLeader) {
        const ClusterState &state = m_monitor.state();
        m_successor = addChoice(tr("&New leader"), "memberSuccessor", {});
        for (const MemberState &one : state.members) {
            if (!one.member.isLearner && one.member.id != state.leaderId)
                m_successor->addItem(MemberText::name(state, one.member.id), one.member.id);
        }
        m_successor->setCurrentIndex(std::max(m_successor->findData(m_change.id), 0));
    }
}

void MemberSheet::presetSuccessor(const QString &name)
{
    m_name->setText(name);
    setShown(m_client, false);
    setShown(m_learner, false);
}

MemberChange MemberSheet::change() const
{
    MemberChange change = m_change;
    if (m_peers)
        change.peerUrls = m_peers->text().replace(u',', u' ').split(u' ', Qt::SkipEmptyParts);
    if (m_learner && !m_learner->isChecked())
        change.kind = MemberChange::Kind::AddVoter;
    if (m_successor)
        change.id = m_successor->currentData().toULongLong();
    return change;
}

QString MemberSheet::name() const
{
    return m_name ? m_name->text().trimmed() : QString();
}

QString MemberSheet::clientUrl() const
{
    return m_client ? m_client->text().trimmed() : QString();
}

QString MemberSheet::consequence() const
{
    using enum MemberChange::Kind;
    const ClusterState &state = m_monitor.state();
    const MemberState *const one = state.find(change().id);
    switch (change().kind) {
    case AddLearner:
        return tr("A learner replicates all data but does not affect quorum. Start it, then promote it.");
    case AddVoter:
        return tr("The new member counts toward quorum immediately, before it has started.");
    case Promote:
        if (const auto progress = one ? state.progressOf(*one) : std::nullopt)
            return tr("It has replicated %1 % of the leader's Raft log. Promotion requires 90 %.")
                .arg(int(*progress * 100));
        return tr("Its progress is unknown. Promotion requires 90 % of the leader's Raft log.");
    case Update:
        return tr("The other members use the new URLs immediately. The member must listen on them.");
    case Remove:
        return change().id == state.leaderId
                   ? tr("The member stops and cannot rejoin with its data. It is the leader, so writes wait "
                        "for an election. Consider moving the leader first.")
                   : tr("The member stops and cannot rejoin with its data.");
    case MoveLeader:
        return tr("%1 transfers leadership. Writes pause briefly, and all leases are reset to their full "
                  "TTL.")
            .arg(MemberText::name(state, state.leaderId));
    }
    return {};
}

EffectSheet::Effect MemberSheet::effect() const
{
    using enum MemberChange::Kind;
    const MemberChange wanted = change();
    const ClusterState &state = m_monitor.state();
    const Scenario scenario = Scenario::of(wanted);
    if (wanted.kind == Remove && !problem().isEmpty()) // the consequences would only confuse
        return {.problem = problem()};
    QStringList lines{consequence()};
    if (wanted.kind == Remove && hasData(state.find(wanted.id)) && !isHashCompared(state.hashes, wanted.id))
        lines += tr("Its data could not be compared with that of the others, so keep its data directory.");
    if (const QUrl leader = m_monitor.endpointFor(wanted); !leader.isEmpty() && !m_monitor.isTrusted(leader))
        lines += tr("The request goes to the leader at %1, with this tab's credentials, if any.")
                     .arg(leader.toString());
    if (const MemberState *one = state.find(wanted.id);
        one && wanted.kind == Remove && m_monitor.isOnlyEndpoint(one->endpoint))
        lines += tr("This tab has no other endpoint, so it loses its connection.");
    if (wanted.kind != MoveLeader) {
        lines += {QString(), tr("Now: %1").arg(QuorumText::summary(state))};
        const QString after = QuorumText::summary(state, scenario);
        if (after != QuorumText::summary(state))
            lines += (wanted.kind == Update ? tr("If it is unreachable there: %1") : tr("Afterwards: %1"))
                         .arg(after);
        else
            lines += wanted.kind == Update ? tr("A wrong URL would not affect the quorum.")
                                           : tr("The quorum stays as it is.");
    }
    const MemberState *const changed = state.find(wanted.id);
    const bool isChecked = wanted.adds() || (wanted.kind == Remove && changed && changed->isKnownToRun() &&
                                             !changed->member.isLearner);
    QStringList warnings;
    if (predictWrites(state.graph(), scenario) == Prediction::Unknown && wanted.kind != AddLearner)
        warnings += tr("Whether writes work afterwards is unknown. %1")
                        .arg(QuorumText::whyPredictionIsUnknown(state));
    if (isChecked)
        warnings += QuorumText::whyMemberChangeMayFail(state, 0);
    return {lines.join(u'\n'), problem(), danger(), warnings.join(u'\n').trimmed()};
}

QString MemberSheet::danger() const
{
    using enum MemberChange::Kind;
    const MemberChange wanted = change();
    const ClusterState &state = m_monitor.state();
    const ClusterGraph graph = state.graph();
    if (state.mayHideLearners())
        return tr("The v2 API lists learners as voting members, so these numbers may be wrong. Updating a "
                  "learner's URL can promote it.");
    const bool removesDeadMember =
        wanted.kind == Remove && graph.stateOf(wanted.id) == ClusterGraph::State::Down;
    const bool removesLastVoter = quorumOf(graph, Scenario::of(wanted)).voters == 0; // problem() refuses that
    if (wanted.kind == AddLearner || removesDeadMember || removesLastVoter ||
        predictWrites(graph, Scenario::of(wanted)) != Prediction::No)
        return {};
    if (wanted.kind == MoveLeader)
        return tr("%1 cannot take over, because it is not connected to the leader or to a quorum. Writes "
                  "fail "
                  "until the cluster has a leader again.")
            .arg(MemberText::name(state, wanted.id));
    return wanted.kind == Remove || wanted.kind == Promote
               ? tr("The cluster will lose quorum. Without quorum, the change cannot be undone.")
               : tr("The cluster can lose quorum. Without quorum, the change cannot be undone.");
}

QString MemberSheet::addressProblem() const
{
    const MemberChange wanted = change();
    if (wanted.peerUrls.isEmpty())
        return tr("Enter a peer URL.");
    for (const QString &text : wanted.peerUrls + clientUrl().split(u' ', Qt::SkipEmptyParts)) {
        const QUrl url(text, QUrl::StrictMode);
        if ((url.scheme() != u"http" && url.scheme() != u"https") || url.host().isEmpty() ||
            url.port() <= 0 || !url.path().isEmpty() || !url.userInfo().isEmpty() || url.hasQuery())
            return tr(
                "Enter URLs with only a scheme, host and port, separated by commas: https://10.0.0.6:2380");
        for (const MemberState &one : m_monitor.state().members) {
            if (one.member.id != wanted.id && one.member.peerUrls.contains(text))
                return tr("%1 already uses %2.")
                    .arg(MemberText::name(m_monitor.state(), one.member.id), text);
        }
    }
    const auto hasName = [this](const MemberState &one) { return one.member.name == name(); };
    return !name().isEmpty() && std::ranges::any_of(m_monitor.state().members, hasName)
               ? tr("Another member has this name.")
               : QString();
}

QString MemberSheet::problem() const
{
    using enum MemberChange::Kind;
    const MemberChange wanted = change();
    const ClusterState &state = m_monitor.state();
    const MemberState *const one = state.find(wanted.id);
    if (wanted.kind == Remove && predictWrites(state.graph()) == Prediction::No)
        return tr("Without a quorum, no member can be removed. Repair the missing members first.");
    if (QString risk = DivergenceText::whyDataIsAtRisk(state, wanted); !risk.isEmpty())
        return risk;
    if (wanted.adds())
        return addressProblem();
    if (!one)
        return tr("This member is no longer in the cluster.");
    if (wanted.kind == Update && one->member.isLearner && !state.updatesLearnersSafely())
        return tr("Before etcd 3.5.31 and 3.6.12, this would promote the learner. Remove the learner, and "
                  "add it again with the new URL.");
    if (wanted.kind == Update)
        return addressProblem();
    if (wanted.kind == Remove)
        return !one->member.isLearner && state.voterCount() == 1
                   ? tr("The last voting member cannot be removed.")
                   : QString();
    if (one->hangs())
        return MemberText::hangSentence(state, *one);
    if (one->isUnreachable() || one->reach == MemberState::Reach::NeverStarted)
        return tr("%1 is unreachable.").arg(MemberText::name(state, wanted.id));
    if (wanted.kind == Promote)
        return !one->member.isLearner                     ? tr("It is already a voting member.")
               : state.progressOf(*one).value_or(1) < 0.9 ? tr("It has not caught up yet.")
                                                          : QString();
    if (wanted.id == state.leaderId)
        return tr("It is already the leader.");
    return m_monitor.endpointFor(wanted).isEmpty()
               ? tr("Only the leader can transfer leadership, and it is unreachable from here.")
               : QString();
}

} // namespace etcdscope
