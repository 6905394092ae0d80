// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/checkup.h"

#include "core/cluster/health/releases.h"

#include <QRegularExpression>
#include <QStringList>
#include <QUrl>
#include <QVersionNumber>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

using FindingKind = ClusterFinding::Kind;

/// The members' distinct versions, oldest first. A member that is down counts with its last reported version.
QStringList reportedVersions(const ClusterState &state)
{
    QStringList versions;
    for (const MemberState &one : state.members) {
        if (one.status && !one.status->version.isEmpty())
            versions += QString::fromUtf8(one.status->version);
    }
    versions.removeDuplicates();
    std::stable_sort(versions.begin(), versions.end(), [](const QString &left, const QString &right) {
        return QVersionNumber::fromString(left) < QVersionNumber::fromString(right);
    });
    return versions;
}

/// The first of `urls` that is on the network and has this scheme, without user and path. Empty = none.
QString firstOnNetwork(const QStringList &urls, QStringView scheme)
{
    for (const QString &text : urls) {
        if (const QUrl url(text); url.scheme() == scheme && isNetworkAddress(text))
            return url.toString(QUrl::RemoveUserInfo | QUrl::RemovePath | QUrl::RemoveQuery |
                                QUrl::RemoveFragment);
    }
    return {};
}

QStringList advertisedUrls(const ClusterState &state, QStringList Member::*which)
{
    QStringList urls;
    for (const MemberState &one : state.members)
        urls += one.member.*which;
    return urls;
}

QString plainClientAddress(const ClusterState &state)
{
    return firstOnNetwork(QStringList{state.endpoint} + advertisedUrls(state, &Member::clientUrls), u"http");
}

/// Returns a network address that needs no client certificate, so that only etcd's authentication protects
/// it; empty = none. An https address counts only if this session uses it without a certificate.
QString unguardedAddress(const ClusterState &state)
{
    const QString plain = plainClientAddress(state);
    return plain.isEmpty() && !state.showsCertificate ? firstOnNetwork({state.endpoint}, u"https") : plain;
}

/// The severity of a known etcd issue for this cluster. Empty if it cannot be affected. Note if the issue is
/// rare, or if it is unknown whether the cluster is affected. Otherwise Warning.
std::optional<Severity> severityOfFault(const ReleaseFault &fault, const ClusterState &state)
{
    using enum ReleaseFault::Needs;
    const bool isAlone = state.isListed && state.members.size() == 1;
    bool isCertain = true;
    switch (fault.needs) {
    case Nothing:
        break;
    case OneVoter:
        if (state.voterCount() > 1)
            return std::nullopt;
        isCertain = state.isListed;
        break;
    case SeveralMembers:
        if (isAlone)
            return std::nullopt;
        break;
    case Authentication:
        if (isAlone || state.authentication == AuthenticationState::Off)
            return std::nullopt;
        isCertain = state.isListed && state.authentication == AuthenticationState::On;
        break;
    }
    return isCertain && !fault.isRare ? Severity::Warning : Severity::Note;
}

/// Each known issue, and the end of support, gives at most one finding. It names the oldest affected version.
void addReleaseFindings(std::vector<ClusterFinding> &findings, const ClusterState &state, QDate today)
{
    const Releases &releases = Releases::builtInCatalog();
    const QStringList versions = reportedVersions(state);
    const auto addFirst = [&](ClusterFinding finding, const auto &concerns) {
        const auto found = std::ranges::find_if(versions, [&](const QString &reported) {
            return concerns(releases.parseKnownVersion(reported));
        });
        if (found == versions.end())
            return;
        finding.words = *found;
        findings.push_back(finding);
    };
    addFirst({FindingKind::UnknownRelease, Severity::Note},
             [](const QVersionNumber &version) { return version.isNull(); });
    addFirst({FindingKind::SupportEnded, Severity::Note}, [&](const QVersionNumber &version) {
        return !version.isNull() && !releases.isSupported(version, today);
    });
    for (size_t i = 0; i < releases.faults.size(); ++i) {
        const ReleaseFault &fault = releases.faults[i];
        if (const std::optional<Severity> severity = severityOfFault(fault, state))
            addFirst({*severity == Severity::Note ? FindingKind::RareFault : FindingKind::KnownFault,
                      *severity, 0, double(i)},
                     [&fault](const QVersionNumber &version) { return !fault.fixFor(version).isNull(); });
    }
}

void addUpgradeStep(std::vector<ClusterFinding> &findings, const ClusterState &state)
{
    const bool hasTrouble = std::ranges::any_of(findings, [](const ClusterFinding &one) {
        return one.severity != Severity::Note && one.kind != FindingKind::KnownFault;
    });
    const QStringList versions = reportedVersions(state);
    const bool areAllUp =
        state.isListed && !state.listError && std::ranges::all_of(state.members, &MemberState::answers);
    if (hasTrouble || !areAllUp || state.leaderId == 0 || versions.size() != 1)
        return;
    const Releases &releases = Releases::builtInCatalog();
    if (!releases.nextUpgradeVersion(releases.parseKnownVersion(versions.front())).isNull())
        findings.push_back({FindingKind::UpgradeStep, Severity::Note, 0, 0, versions.front()});
}

/// Warns of certificates that expire within 30 days. A CA gets one finding, even if it is in several chains.
void addCertificateFindings(std::vector<ClusterFinding> &findings, const std::vector<CertificateDate> &chain,
                            quint64 memberId, const QDateTime &now,
                            FindingKind kind = FindingKind::CertificateEnds)
{
    constexpr qint64 day = 86'400;
    for (const CertificateDate &one : chain) {
        const qint64 left = now.secsTo(one.end);
        const bool isHolder = one.role == CertificateDate::Role::Holder;
        const bool expiresSoon = one.end.isValid() && left < 30 * day;
        if (!expiresSoon || one.role == CertificateDate::Role::Unused ||
            (!isHolder && std::ranges::count(findings, one, &ClusterFinding::certificate) > 0))
            continue;
        findings.push_back({.kind = kind,
                            .severity = left < 7 * day ? Severity::Critical : Severity::Warning,
                            .memberId = isHolder ? memberId : 0,
                            .figure = double(left),
                            .certificate = one});
    }
}

} // namespace

bool isNetworkAddress(const QString &url)
{
    // The regex needs no other spellings, because QUrl normalizes IP addresses and lowercases host names.
    static const QRegularExpression loopback(QStringLiteral(
        R"(\A((::ffff:)?127(\.\d+){3}|::1|(.+\.)?localhost\.?|localhost\.localdomain|ip6-localhost)\z)"));
    const QUrl parsed(url);
    return (parsed.scheme() == u"http" || parsed.scheme() == u"https") && !parsed.host().isEmpty() &&
           !loopback.match(parsed.host()).hasMatch();
}

bool isWildcardAddress(const QString &url)
{
    const QString host = QUrl(url).host();
    return host == u"0.0.0.0" || host == u"::";
}

bool dependsOnAuthentication(const ClusterState &state)
{
    const Releases &releases = Releases::builtInCatalog();
    for (const QString &reported : reportedVersions(state)) {
        for (const ReleaseFault &fault : releases.faults) {
            if (fault.needs == ReleaseFault::Needs::Authentication &&
                !fault.fixFor(releases.parseKnownVersion(reported)).isNull())
                return true;
        }
    }
    return !unguardedAddress(state).isEmpty();
}

void addCheckUp(std::vector<ClusterFinding> &findings, const ClusterState &state, const QDateTime &now)
{
    addCertificateFindings(findings, state.clientCertificates, 0, now);
    for (const MemberState &one : state.members) {
        addCertificateFindings(findings, one.certificates, one.member.id, now);
        if (one.peerCertificate && !one.isUnreachable()) // otherwise MemberDown tells of it
            addCertificateFindings(findings, {*one.peerCertificate}, one.member.id, now,
                                   FindingKind::PeerCertificateEnds);
    }
    addReleaseFindings(findings, state, now.date());
    addUpgradeStep(findings, state);

    const auto note = [&findings](FindingKind kind, const QString &address) {
        if (!address.isEmpty())
            findings.push_back({kind, Severity::Note, 0, 0, address});
    };
    if (state.authentication == AuthenticationState::Off)
        note(FindingKind::NoAuthentication, unguardedAddress(state));
    note(FindingKind::NoTls, plainClientAddress(state));
    note(FindingKind::NoPeerTls, firstOnNetwork(advertisedUrls(state, &Member::peerUrls), u"http"));
    QStringList wildcards =
        advertisedUrls(state, &Member::clientUrls) + advertisedUrls(state, &Member::peerUrls);
    wildcards.removeIf([](const QString &url) { return !isWildcardAddress(url); });
    note(FindingKind::WildcardAddress, QUrl(wildcards.value(0)).toString(QUrl::RemoveUserInfo));
}

} // namespace etcdscope
