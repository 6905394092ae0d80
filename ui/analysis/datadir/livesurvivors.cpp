// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/livesurvivors.h"

#include "core/analysis/datadir/survivorlist.h"
#include "core/cluster/health/divergence/divergence.h"
#include "core/cluster/health/divergence/memberdiff.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/session.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

#include <QStringList>

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

namespace etcdscope {

LiveSurvivors::LiveSurvivors(Session &session, SurvivorList &list, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_list(list)
{
    connect(session.monitor(), &ClusterMonitor::changed, this, &LiveSurvivors::updateSurvivors);
    session.monitor()->confirm();
    // Members can have different keys at the same revision. A hash needs no leader.
    if (const ClusterState &state = session.monitor()->state();
        !state.isV2 && state.runningVoters().size() > 1)
        session.monitor()->compareHashes();
    updateSurvivors();
}

LiveSurvivors::~LiveSurvivors() = default;

void LiveSurvivors::updateSurvivors()
{
    const ClusterState &state = m_session.monitor()->state();
    for (const MemberState &one : state.members) {
        const bool hasDiverged = Divergence::of(state).includes(one.member.id);
        // While there is a leader, do not update known members. Their indexes keep advancing, so statuses
        // from different moments cannot be compared.
        if (!one.answers() || !one.status ||
            (hasLeader() && m_known.contains(one.member.id) &&
             m_known[one.member.id].hasDiverged == hasDiverged))
            continue;
        Survivor survivor = Survivor::of(one.member, *one.status);
        survivor.hasDiverged = hasDiverged;
        for (size_t i = 0; state.isListed && i < state.members.size(); ++i)
            survivor.members.push_back(state.members[i].member);
        Survivor &known = m_known[one.member.id];
        const auto figures = [](const Survivor &of) {
            return std::tie(of.memberId, of.lastIndex, of.keptIndex, of.revision, of.flaw, of.members,
                            of.hasDiverged);
        };
        if (figures(known) == figures(survivor))
            continue;
        if (known.revision != survivor.revision)
            m_diff.reset();
        known = survivor;
        m_list.add(survivor);
    }
    emit changed();
}

bool LiveSurvivors::hasLeader() const
{
    return m_session.monitor()->state().leaderId != 0;
}

QString LiveSurvivors::warningText() const
{
    const ClusterState &state = m_session.monitor()->state();
    QStringList sentences;
    qint64 kept = 0;
    for (const Survivor &one : m_list.comparison().survivors)
        kept = one.flaw == Survivor::Flaw::OtherCluster ? kept : std::max(kept, one.keptIndex);
    for (const MemberState &one : state.members) {
        const bool isLostButNewer = !one.answers() && one.status && one.status->raftIndex > kept;
        if (isLostButNewer && !m_known.contains(one.member.id) && !m_list.isBusy()) {
            sentences += tr("%1 is newer than these: it was last seen at index %2.")
                             .arg(shortName(one.member.name.toUtf8()), formatNumber(one.status->raftIndex));
        }
    }
    if (!hasLeader() && (state.hasLogin || state.isEndpointRefusing)) {
        sentences += tr("Members report their status and keys without a quorum, but signing in fails. If a "
                        "member is missing here, add its data directory.");
    }
    return sentences.join(u'\n');
}

void LiveSurvivors::findDifferingKeys()
{
    Link &link = *m_session.firstLink();
    MemberDiff::Plan plan = MemberDiff::Plan::of(m_session.monitor()->state());
    plan.usesOwnRevisions = true;
    if (const std::optional<AccessRights> &rights = link.rights().rights(); rights && !rights->everything)
        plan.readable = rights->readable;
    std::erase_if(plan.members,
                  [this](const ComparedMember &member) { return !m_known.contains(member.id); });
    m_diff = std::make_unique<MemberDiff>(link.keys().store(), std::move(plan));
    connect(m_diff.get(), &Job::finished, this, [this] {
        std::optional<Error> error = m_diff->result().error;
        for (const ComparedMember &member : m_diff->result().members)
            error = error ? error : member.error;
        if (error && m_diff->state() != Job::State::Stopped)
            emit failed(tr("Not every member returned its keys. %1").arg(errorSentence(*error)));
        emit changed();
    });
    emit changed();
}

void LiveSurvivors::stopKeySearch()
{
    if (m_diff)
        m_diff->stop();
}

const Job *LiveSurvivors::keySearchJob() const
{
    return m_diff.get();
}

void LiveSurvivors::addLostKeys(SurvivorLoss &loss, const Survivor &source, const Survivor &chosen) const
{
    const bool areBothRunning = source.path.isEmpty() && chosen.path.isEmpty();
    if (!m_diff || m_diff->isActive() || !loss.isAgreed || !areBothRunning)
        return;
    const DifferingKeys &found = m_diff->result();
    const auto placeOf = [&found](const Survivor &one) {
        return size_t(std::ranges::find(found.members, one.memberId, &ComparedMember::id) -
                      found.members.begin());
    };
    const size_t newer = placeOf(source);
    const size_t older = placeOf(chosen);
    if (std::max(newer, older) >= found.members.size())
        return;
    const bool isTruncated = !found.isFinished || found.count > qint64(found.keys.size());
    const bool hasFailed = found.members[newer].error || found.members[older].error;
    loss.mayLackKeys = isTruncated || hasFailed || found.isLimitedByRights;
    // Replace the keys inferred from a WAL with those found by comparing the two running members.
    if (!loss.mayLackKeys || !found.keys.empty())
        loss.keys.clear();
    for (const DifferingKey &key : found.keys) {
        const KeyOnMember &has = key.members[newer];
        const KeyOnMember &lacks = key.members[older];
        if (has.variant >= 0 && lacks.variant >= 0 && has.variant != lacks.variant) {
            loss.keys.push_back({.key = key.key,
                                 .isDelete = has.state == KeyOnMember::State::Missing,
                                 .revision = has.modRevision});
        }
    }
}

} // namespace etcdscope
