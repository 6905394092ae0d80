// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/membertext.h"

#include "core/base/steadytime.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/cluster/health/divergence/divergence.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/members/quorum.h"
#include "core/commands/quoting.h"
#include "core/commands/restorecommands.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <optional>

namespace etcdscope {

QString MemberText::name(const ClusterState &state, quint64 id)
{
    const MemberState *const one = state.find(id);
    if (!one || one->member.name.isEmpty())
        return QString::number(id, 16);
    const QString name = shortName(one->member.name.toUtf8());
    const auto isNamesake = [one](const MemberState &other) { return other.member.name == one->member.name; };
    return std::ranges::count_if(state.members, isNamesake) == 1
               ? name
               : tr("%1 (%2)", "a member's name, its ID").arg(name, QString::number(id, 16));
}

QString MemberText::failure(const Error &error)
{
    if (error.kind == ErrorKind::Network)
        return withRawError(tr("This member cannot be reached."), error.detail);
    if (error.kind == ErrorKind::Timeout && error.serverMessage.isEmpty())
        return withRawError(tr("This member did not respond in time."), error.detail);
    return errorText(error);
}

QString MemberText::figure(Figure figure, double value)
{
    using enum Figure;
    if (!(std::abs(value) < 1e15))
        return tr("–", "no figure");
    const auto number = [](double x) {
        return x >= 9.95 || x == std::floor(x) ? formatNumber(qRound64(x)) : QLocale().toString(x, 'f', 1);
    };
    switch (figure) {
    case RoundTrip:
    case LogSync:
    case Commit:
    case PeerRoundTrip:
        return tr("%1 ms").arg(number(value * 1'000));
    case DatabaseSize:
    case DatabaseInUse:
    case Quota:
    case Memory:
        return formatSize(qint64(value));
    case Sent:
    case Received:
        return tr("%1/s").arg(formatSize(qint64(value)));
    case Calls:
    case Committed:
    case Applied:
    case FailedProposals:
        return tr("%1/s").arg(number(value));
    case FailedShare:
        return tr("%1 %").arg(number(value * 100));
    default:
        return number(value);
    }
}

QString MemberText::title(Figure figure)
{
    using enum Figure;
    switch (figure) {
    case RoundTrip:
        return tr("Client RTT");
    case Behind:
        return tr("Raft entries behind leader");
    case DatabaseSize:
        return tr("DB size");
    case DatabaseInUse:
        return tr("In use");
    case Quota:
        return tr("Quota");
    case Calls:
        return tr("RPC rate");
    case FailedShare:
        return tr("RPC errors");
    case Streams:
        return tr("Active streams");
    case LogSync:
        return tr("WAL fsync p99");
    case Commit:
        return tr("Backend commit p99");
    case PeerRoundTrip:
        return tr("Peer RTT p99");
    case LeaderChanges:
        return tr("Leader changes since start");
    case Committed:
        return tr("Proposal commit rate");
    case Applied:
        return tr("Apply rate");
    case Pending:
        return tr("Proposals pending");
    case FailedProposals:
        return tr("Failure rate");
    case Memory:
        return tr("Memory");
    case Sent:
        return tr("Client traffic out");
    case Received:
        return tr("Traffic in");
    case Count:
        break;
    }
    return {};
}

QString MemberText::hangWord(const MemberState &one)
{
    return one.hasHangingDisk() ? tr("Disk hangs") : tr("Stalled");
}

QString MemberText::hangSentence(const ClusterState &state, const MemberState &one)
{
    return (one.hasHangingDisk() ? tr("The disk of %1 seems to hang.") : tr("%1 stores no new entries."))
        .arg(name(state, one.member.id));
}

QString MemberText::fullLearner(const ClusterState &state, quint64 id)
{
    return tr("The learner %1 is too full, and a learner cannot be defragmented. Promote it or remove it "
              "first.")
        .arg(name(state, id));
}

QList<ListColumn> MemberText::columns(bool isV2)
{
    return {{tr("Member")},
            {tr("Status"), 18},
            {tr("Role"), 12},
            {tr("If it stops"), 22},
            {isV2 ? tr("Index") : tr("Revision"), 11, true, true},
            {tr("DB size"), 21},
            {title(Figure::LogSync), 15, true, true}};
}

ListCell MemberText::role(const ClusterState &state, const MemberState &one)
{
    using enum MemberState::Reach;
    const bool leads = one.member.id == state.leaderId;
    const bool mayLead = state.leaderId == 0 && one.reach != NeverStarted && !state.isLeaderless();
    const QString kind = one.member.isLearner                        ? tr("Learner")
                         : leads                                     ? tr("Leader")
                         : state.leaderId != 0 && one.isKnownToRun() ? tr("Follower")
                         : mayLead                                   ? tr("Role unknown")
                                                                     : tr("Voter");
    if (!one.answers())
        return {.text = kind, .tone = Tone::Muted};
    return {.text = kind, .isBold = leads};
}

ListCell MemberText::status(const ClusterState &state, const Health &health, const MemberState &one)
{
    using enum MemberState::Reach;
    using Kind = ClusterFinding::Kind;
    const auto worst = std::ranges::find_if(health.findings, [&one](const ClusterFinding &finding) {
        return finding.memberId == one.member.id && finding.severity != Severity::Note &&
               finding.kind != Kind::EndpointLost;
    });
    const bool hasFinding = worst != health.findings.end();
    ListCell cell{
        .toolTip = one.error ? failure(*one.error) : QString(), .tone = Tone::Error, .glyph = Glyph::Error};
    if (hasFinding && worst->kind == Kind::Split) {
        cell.text = worst->words.isEmpty() ? tr("Different cluster") : tr("Cluster ID mismatch");
    } else if (one.hangs()) {
        cell.text = hangWord(one);
    } else if (one.isUnreachable() && !one.tlsError) {
        cell.text = tr("Unreachable");
        if (one.answeredAt != 0)
            cell.second = tr("for %1").arg(timeLeftText(steadyNow() - one.answeredAt + 1));
    } else if (one.answers() && state.isLeaderless()) {
        cell.text = tr("No leader");
    } else if (Divergence::of(state).includes(one.member.id) &&
               (!hasFinding || worst->kind != Kind::Corrupt)) {
        cell.text = tr("Data differs");
    } else if (hasFinding) {
        cell.text = worst->kind == Kind::NoSpace ? QStringLiteral("NOSPACE")
                                                 : FindingText::of(*worst, state, false).word;
        if (worst->severity == Severity::Warning) {
            cell.tone = Tone::Warning;
            cell.glyph = Glyph::Warning;
        }
    } else if (std::ranges::count(health.checkedMembers, one.member.id) > 0) {
        cell = {.text = tr("Up", "a member is running"), .glyph = Glyph::Check, .glyphTone = Tone::Good};
    } else {
        const bool isSignedOut = one.error && one.error->kind == ErrorKind::Unauthenticated;
        cell = {.text = one.isKnownToRun() ? tr("Partly checked") : tr("Not checked"),
                .second = one.answers()          ? QString()
                          : one.reach == Asking  ? tr("checking…")
                          : one.reach == Busy    ? tr("defragmenting")
                          : one.reach == Hidden  ? tr("seen only by its peers")
                          : isSignedOut          ? tr("not signed in")
                          : one.reach == Refuses ? tr("permission denied")
                                                 : tr("unreachable from here"),
                .toolTip = cell.toolTip,
                .tone = Tone::Muted};
    }
    if (!one.answers())
        return cell;
    const QString roundTrip = figure(Figure::RoundTrip, one.now[Figure::RoundTrip]);
    if (state.link.isRemote) {
        cell.toolTip = tr("%1 from here").arg(roundTrip) + u'\n' +
                       tr("This time includes your connection to the cluster, which takes at least %1.")
                           .arg(figure(Figure::RoundTrip, state.link.roundTrip / 1'000.0));
    } else {
        cell.toolTip = tr("responds in %1").arg(roundTrip);
    }
    return cell;
}

/// The figures of the cluster that answers in place of a member.
ListCell MemberText::foreignCell(const StrayEndpoint &stray, Column column)
{
    if (!stray.status)
        return {};
    const MemberStatus &other = *stray.status;
    switch (column) {
    case Column::Role:
        return {.text = other.leaderId == other.memberId ? tr("Leader") : tr("Voter")};
    case Column::Revision:
        return {.text = formatNumber(other.position.value), .tone = Tone::Error};
    case Column::Database:
        return {.text = other.databaseSize > 0 ? formatSize(other.databaseSize) : QString()};
    default:
        return {};
    }
}

ListCell MemberText::database(const ClusterState &state, const MemberState &one)
{
    using enum Figure;
    const double filled = one.now[DatabaseSize] / one.now[Quota];
    const bool isAlarming =
        filled > alertLimits::quotaShare || std::ranges::any_of(state.alarms, [&one](const Alarm &alarm) {
            return alarm.memberId == one.member.id && alarm.kind == "NOSPACE";
        });
    QStringList parts;
    for (const auto &[which, words] : {std::pair{DatabaseInUse, tr("%1 in use")},
                                       {DatabaseSize, tr("total %1")},
                                       {Quota, tr("quota %1")}}) {
        if (!qIsNaN(one.now[which]))
            parts += words.arg(figure(which, one.now[which]));
    }
    const QString size =
        qIsNaN(one.now[DatabaseSize]) ? QString() : figure(DatabaseSize, one.now[DatabaseSize]);
    ListCell cell{.text = qIsNaN(filled) ? size : tr("%1 of %2").arg(size, figure(Quota, one.now[Quota])),
                  .toolTip = parts.join(tr(" · ")),
                  .tone = isAlarming ? std::optional(Tone::Error) : std::nullopt};
    if (!qIsNaN(filled)) {
        cell.share = std::fmin(one.now[DatabaseInUse] / one.now[Quota], filled);
        cell.paleShare = filled;
    }
    return cell;
}

ListCell MemberText::ifItStops(const ClusterState &state, const ClusterGraph &graph, const MemberState &one)
{
    const quint64 id = one.member.id;
    const auto dash = [](const QString &reason) {
        return ListCell{.text = tr("–", "no figure"), .toolTip = reason, .tone = Tone::Muted};
    };
    if (graph.stateOf(id) == ClusterGraph::State::Down || state.strayOf(id))
        return dash(tr("This member is already missing from the quorum."));
    if (graph.stateOf(id) == ClusterGraph::State::Unknown && one.isUnreachable())
        return dash(tr("This member may already be missing from the quorum."));
    if (predictWrites(graph) == Prediction::No)
        return dash(tr("The cluster already has no quorum."));
    const Prediction prediction = predictWrites(graph, {Scenario::Kind::Stop, id});
    const QString text = QuorumText::stopOutcome(prediction);
    if (prediction == Prediction::Unknown)
        return {.text = text, .toolTip = QuorumText::whyPredictionIsUnknown(state), .tone = Tone::Muted};
    if (const std::vector<quint64> expired = state.expiredPeers();
        prediction == Prediction::Yes && !expired.empty())
        return {.text = one.hasExpiredPeerCertificate() ? tr("Cannot rejoin") : tr("May not rejoin"),
                .toolTip =
                    tr("The peer certificate of %1 has expired.").arg(QuorumText::names(state, expired)),
                .tone = Tone::Warning,
                .glyph = Glyph::Warning};
    if (prediction == Prediction::Yes)
        return {.text = text, .toolTip = tr("The cluster keeps its quorum without %1.").arg(name(state, id))};
    ListCell cell{.text = text, .toolTip = tr("If %1 stops, the cluster stops.").arg(name(state, id))};
    if (state.voterCount() > 1) { // for a single member, that is no sign of trouble
        cell.tone = Tone::Warning;
        cell.glyph = Glyph::Warning;
    }
    return cell;
}

ListCell MemberText::cell(const ClusterState &state, const ClusterGraph &graph, const Health &health,
                          const MemberState &one, Column column, const QUrl &inUse)
{
    using enum Column;
    const StrayEndpoint *const stray = state.strayOf(one.member.id);
    if (stray && column > Status)
        return foreignCell(*stray, column);
    const auto toneOf = [&](Health::Kind check) {
        return health.hasFailed(check, one.member.id) ? std::optional(Tone::Error) : std::nullopt;
    };
    ListCell cell;
    switch (column) {
    case Name: {
        QStringList second{
            one.endpoint.isEmpty()
                ? shortName(one.member.clientUrls.value(0, one.member.peerUrls.value(0)).toUtf8())
                : (isSocket(one.endpoint) ? endpointText(one.endpoint) : one.endpoint.authority())};
        if (const auto &reported = stray ? stray->status : one.status;
            reported && !reported->version.isEmpty())
            second.prepend(shortName(reported->version));
        if (one.endpoint == inUse && (one.isKnownToRun() || stray))
            second += tr("connected here");
        if (one.answers() && !one.unreachableUrls.isEmpty())
            second += tr("not reachable at %1").arg(shortName(one.unreachableUrls.first().toUtf8()));
        const QString address = second.join(tr(" · "));
        return {
            .text = name(state, one.member.id),
            .second = address,
            .toolTip =
                QStringList{name(state, one.member.id), address, tr("ID %1").arg(one.member.id, 0, 16)}.join(
                    u'\n'),
            .isBold = true};
    }
    case Status:
        return status(state, health, one);
    case Role:
        return role(state, one);
    case IfItStops:
        return ifItStops(state, graph, one);
    case Revision:
        cell.text = one.status ? formatNumber(one.status->position.value) : QString();
        cell.sortValue = one.status ? std::optional<double>(one.status->position.value) : std::nullopt;
        cell.tone = toneOf(Health::Kind::Revisions) ? Tone::Error : toneOf(Health::Kind::Replication);
        if (const auto progress = state.progressOf(one); progress && one.member.isLearner)
            cell.second = tr("%1 % replicated").arg(int(*progress * 100));
        else if (one.now[Figure::Behind] > 0)
            cell.second = tr("%1 behind").arg(figure(Figure::Behind, one.now[Figure::Behind]));
        break;
    case Database:
        cell = database(state, one);
        cell.sortValue = one.now[Figure::DatabaseSize];
        break;
    case LogSync:
        cell.sortValue = one.disk.isConfirmed() ? one.disk.p99 : one.now[Figure::LogSync];
        cell.text = figure(Figure::LogSync, *cell.sortValue);
        cell.tone = toneOf(Health::Kind::Disk);
    }
    if (!one.answers())
        cell.tone = Tone::Muted;
    return cell;
}

Statistics MemberText::certificates(const ClusterState &state, const MemberState &one)
{
    Statistics rows;
    // The labels are in the order of CertificateDate::Role.
    const auto add = [&rows](const std::vector<CertificateDate> &chain, const QStringList &labels) {
        for (const CertificateDate &date : chain)
            rows.emplace_back(
                labels.value(qsizetype(date.role), labels.back()),
                tr("%1, subject “%2”").arg(formatExactTime(date.end), shortName(date.subject.toUtf8())));
    };
    add(one.certificates, {tr("Certificate expires"), tr("Intermediate CA expires"), tr("Root CA expires"),
                           tr("Unused CA expires")});
    if (one.peerCertificate)
        add({*one.peerCertificate}, {tr("Peer certificate expires")});
    else if (one.member.peerUrls.value(0).startsWith(u"https:"))
        rows.emplace_back(tr("Peer certificate expires"), tr("Not checked"));
    if (!one.certificates.empty())
        add(state.clientCertificates, {tr("Your certificate expires"), tr("Its CA expires")});
    return rows;
}

Statistics MemberText::details(const ClusterState &state, const MemberState &one)
{
    Statistics all{{tr("ID"), QString::number(one.member.id, 16)}, {tr("Role"), role(state, one).text}};
    all.emplace_back(tr("Status"), status(state, Health::of(state), one).text);
    all.emplace_back(tr("If it stops"), ifItStops(state, state.graph(), one).text);
    if (one.error)
        all.emplace_back(tr("Last attempt"), failure(*one.error));
    if (!one.endpoint.isEmpty())
        all.emplace_back(tr("Endpoint"), endpointText(one.endpoint));
    for (const QString &url : one.member.clientUrls)
        all.emplace_back(tr("Advertised client URL"), one.unreachableUrls.contains(url)
                                                          ? tr("%1 (not reachable from here)").arg(url)
                                                          : url);
    for (const QString &url : one.member.peerUrls)
        all.emplace_back(tr("Peer URL"), url);
    if (const std::optional<MemberStatus> &status = one.status) {
        all.emplace_back(tr("Last response"), timeOfDayText(one.answeredAt));
        all.emplace_back(tr("Version"), shortName(status->version));
        all.emplace_back(tr("Cluster ID"), QString::number(status->clusterId, 16));
        all.emplace_back(tr("Reported leader"),
                         status->leaderId != 0 ? name(state, status->leaderId) : tr("none"));
        for (const auto &[label, number] :
             {std::pair{status->raftIndex > 0 ? tr("Revision") : tr("Index"), status->position.value},
              {tr("Raft term"), qint64(status->term)},
              {tr("Raft index"), status->raftIndex},
              {tr("Applied index"), status->appliedIndex}}) {
            if (number > 0)
                all.emplace_back(label, formatNumber(number));
        }
        for (const QByteArray &error : status->errors)
            all.emplace_back(tr("Error"), shortName(error.trimmed()));
    }
    const Statistics dates = certificates(state, one);
    all.insert(all.end(), dates.begin(), dates.end());
    if (const auto hash = state.hashes.hashes.find(one.member.id); hash != state.hashes.hashes.end())
        all.emplace_back(tr("Hash at revision %1").arg(formatNumber(state.hashes.at.value)),
                         QString::number(hash->second.hash));
    for (size_t i = 0; i < one.now.values.size(); ++i) {
        if (!qIsNaN(one.now.values[i]))
            all.emplace_back(title(Figure(i)), figure(Figure(i), one.now.values[i]));
    }
    return all;
}

QString MemberText::initialCluster(const ClusterState &state, const Member &added, const QString &name)
{
    QStringList peers;
    for (const MemberState &one : state.members) {
        const QString known =
            one.member.name.isEmpty() ? QString::number(one.member.id, 16) : one.member.name;
        for (const QString &url : one.member.peerUrls)
            peers += (one.member.id == added.id ? name : known) + u'=' + url;
    }
    return peers.join(u',');
}

QString MemberText::startCommand(const ClusterState &state, const Member &added, const QString &name,
                                 const QString &clientUrl)
{
    QStringList lines{QStringLiteral("etcd --initial-cluster-state=existing")};
    for (const auto &[option, value] : {std::pair{"name", name},
                                        {"initial-cluster", initialCluster(state, added, name)},
                                        {"initial-advertise-peer-urls", added.peerUrls.join(u',')},
                                        {"listen-peer-urls", listenUrls(added.peerUrls)},
                                        {"advertise-client-urls", clientUrl},
                                        {"listen-client-urls", listenUrls({clientUrl})}})
        lines += QStringLiteral("  --%1=%2").arg(QLatin1String(option), shellWord(value));
    return lines.join(u" \\\n");
}

} // namespace etcdscope
