// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/members/memberlocation.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

void copyProbe(MemberState &one, const ClusterState &state, const ClusterAnswers &answers,
               const SessionRoutes &routes, qint64 now)
{
    using enum MemberState::Reach;
    const EndpointProbe *const probe = answers.probeAt(one.endpoint);
    one.error = probe ? probe->error : std::nullopt;
    one.unansweredAt = probe ? probe->unansweredAt : 0;
    one.silentSince = probe ? probe->silentSince : 0;
    one.tlsError.reset();
    if (!probe)
        return;
    if (isCertificateFault(one.error) && !answers.isShared(one.endpoint, state, routes)) {
        // Blame the member for a certificate error only if the certificate is surely its own, because the
        // address may lead to an unrelated server. The causes below imply that our CA has signed it.
        const TlsCause cause = one.error->tlsCause;
        const bool isSignedByOwnCa = cause == TlsCause::Expired || cause == TlsCause::NotYetValid ||
                                     (cause == TlsCause::WrongName && !routes.pinsServer);
        if (isSignedByOwnCa || probe->memberId == one.member.id || routes.configured.contains(one.endpoint)) {
            one.tlsError = one.error;
            one.reach = Unknown; // not Down, because its process runs
        }
    }
    const bool isDefragmenting = !one.metrics.empty() && one.metrics.back().second.isDefragmenting > 0 &&
                                 one.metrics.back().first > now - 3 * pollTimes::reading;
    // A defragmenting member is Busy if its status is late. A member that wants a login denies the status at
    // once, so it is Busy if its test read hangs.
    if (isDefragmenting &&
        (one.isKnownToRun() ? one.reach == Refuses && probe->failingReads.since != 0 : probe->isLate))
        one.reach = Busy;
    if (one.isKnownToRun()) {
        one.answeredAt = probe->answeredAt;
        one.evidence.failingReads = probe->failingReads;
        one.evidence.areReadsRefused = probe->areReadsRefused;
        one.evidence.otherList = probe->otherList;
    }
    if (!one.answers())
        return;
    one.status = probe->status;
    one.now[Figure::RoundTrip] = probe->roundTrip;
    one.recentAnswers = one.isBalanced ? RecentAnswers() : probe->recentAnswers;
    for (const auto &[figure, bytes] : {std::pair{Figure::DatabaseSize, one.status->databaseSize},
                                        {Figure::DatabaseInUse, one.status->databaseInUse},
                                        {Figure::Quota, one.status->quota}}) {
        if (bytes > 0)
            one.now[figure] = double(bytes);
    }
}

void locateMember(MemberState &one, const ClusterState &state, const ClusterAnswers &answers,
                  const SessionRoutes &routes, qint64 now)
{
    using enum MemberState::Reach;
    const auto reachAt = [&](const QUrl &address, bool isOwn, bool isOfSeveral) {
        const EndpointProbe *const probe = answers.probeAt(address);
        if (!probe || probe->isForeign ||
            (probe->status || probe->memberId != 0 ? probe->memberId != one.member.id : !isOwn))
            return Unknown;
        if (probe->isSilent())
            return probe->memberId != 0 && !isOfSeveral ? Down : Unknown;
        if (probe->isIdle)
            return Asking;
        return probe->error ? Refuses : probe->status ? Answers : Asking;
    };
    const auto rankOf = [](MemberState::Reach reach, bool isOfSeveral) {
        constexpr std::array order{Answers, Refuses, Down, Asking, Unknown};
        return std::pair(std::ranges::find(order, reach) - order.begin(), isOfSeveral);
    };
    const QStringList urls = one.member.clientUrls.mid(0, maxMemberUrls);
    const auto isOwnUrl = [&](const QString &url) { return state.advertisersOf(url) == 1; };
    const auto firstOwn = std::ranges::find_if(urls, isOwnUrl);
    const bool wasGone = one.isUnreachable() && one.error && one.error->kind == ErrorKind::Network;
    const qint64 lastAnswer = one.answeredAt;
    one.reach = Unknown;
    one.endpoint = routes.addressOf(firstOwn == urls.end() ? urls.value(0) : *firstOwn);
    one.isBalanced = false;
    one.ownEndpoint.clear();
    one.twinEndpoint.clear();
    one.unreachableUrls.clear();
    const auto consider = [&](const QUrl &address, bool isOwn) {
        const bool isOfSeveral = answers.isShared(address, state, routes);
        const MemberState::Reach reach = reachAt(address, isOwn, isOfSeveral);
        if (rankOf(reach, isOfSeveral) < rankOf(one.reach, one.isBalanced)) {
            one.reach = reach;
            one.endpoint = address;
            one.isBalanced = isOfSeveral;
        }
        return reach;
    };
    for (const QUrl &address : routes.endpoints)
        consider(address, false);
    for (const QString &url : urls) {
        const QUrl address = routes.addressOf(url);
        if (const EndpointProbe *const probe = answers.probeAt(address); probe && probe->lacksProof &&
                                                                         probe->hasAnsweredOrDeniedAccess() &&
                                                                         probe->memberId == one.member.id) {
            one.twinEndpoint = address;
            continue;
        }
        const MemberState::Reach reach = consider(address, isOwnUrl(url));
        const bool isUntried = !address.isEmpty() && !answers.probes.contains(address);
        const bool hasFailed = (reach == Unknown || reach == Down) && !isUntried;
        const bool responds = reach == Answers || reach == Refuses;
        if (hasFailed && (isOwnUrl(url) || firstOwn == urls.end()))
            one.unreachableUrls += url;
        if (responds && isOwnUrl(url) && (one.ownEndpoint.isEmpty() || address == one.endpoint))
            one.ownEndpoint = address;
    }
    copyProbe(one, state, answers, routes, now);
    // Without metrics, a failed connection is the only sign of a restart. It counts only if another address
    // kept answering, because otherwise this computer's network may be the cause.
    if (wasGone && one.isKnownToRun() && one.processStart == 0 &&
        std::ranges::any_of(answers.probes, [&](const auto &other) {
            return other.second.hasAnsweredOrDeniedAccess() && other.second.unansweredAt < lastAnswer;
        }))
        one.noteOutage(lastAnswer, one.answeredAt);
}

} // namespace

bool setListedMembers(ClusterState &state, std::vector<Member> members)
{
    members.resize(std::min(members.size(), maxListedMembers));
    std::ranges::sort(members, {},
                      [](const Member &one) { return std::tuple(one.name.isEmpty(), one.name, one.id); });
    if (std::exchange(state.isListed, true) &&
        std::ranges::equal(members, state.members, {}, {}, &MemberState::member))
        return false;
    std::vector<MemberState> rows;
    for (Member &member : members) {
        MemberState *const known = state.find(member.id);
        rows.push_back(known ? std::exchange(*known, {}) : MemberState());
        rows.back().member = std::move(member);
    }
    state.members = std::move(rows);
    std::erase_if(state.hashes.hashes, [&state](const auto &one) { return !state.find(one.first); });
    return true;
}

void addUnlistedMember(ClusterState &state, ClusterAnswers &answers, quint64 id, bool isLearner)
{
    if (state.isListed || state.isProxy || state.find(id) || state.members.size() >= maxListedMembers)
        return;
    state.members.emplace_back().member = {
        .id = id, .name = {}, .peerUrls = {}, .clientUrls = {}, .isLearner = isLearner};
    for (auto &[address, scrape] : answers.scrapes) {
        // This member's metrics arrived before it was known, and were dropped. Mark them as due again.
        if (scrape.memberId == id && scrape.error)
            scrape.sentAt = 0;
    }
}

void locateMembers(ClusterState &state, const ClusterAnswers &answers, const SessionRoutes &routes,
                   qint64 now)
{
    for (MemberState &one : state.members)
        locateMember(one, state, answers, routes, now);
}

} // namespace etcdscope
