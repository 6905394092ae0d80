// SPDX-License-Identifier: Apache-2.0
// The words for releases, certificates, authentication and TLS.

#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/releases.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/v2upgradetext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>
#include <QVersionNumber>

#include <chrono>

namespace etcdscope {

namespace {

QString releaseLineName(const QVersionNumber &version)
{
    return QVersionNumber(version.majorVersion(), version.minorVersion()).toString();
}

/// A few words for each known etcd bug. They go into its headline, to tell the bugs of one release apart.
struct FaultTopic
{
    Q_DECLARE_TR_FUNCTIONS(FaultTopic)

public:
    static QString of(const ReleaseFault &fault)
    {
        using enum ReleaseFault::Kind;
        switch (fault.kind) {
        case CrashUnderLoad:
            return tr("crash under load");
        case SingleVoterCrash:
            return tr("crash of the only voting member");
        case RightsAfterSnapshot:
            return tr("permissions after a snapshot");
        case RightsAfterRestart:
            return tr("permissions after a restart");
        case CrashInDefragmentation:
            return tr("crash in a defragmentation");
        case LeftoverOfDefragmentation:
            return tr("interrupted defragmentation");
        case SnapshotInDefragmentation:
            return tr("snapshot in a defragmentation");
        case OldRevisionInTransaction:
            return tr("compacted revision");
        case LeasesRevokedByOldLeader:
            return tr("wrongly revoked leases");
        case CrashInCompaction:
            return tr("crash during a compaction");
        case ForcedNewCluster:
            return QStringLiteral("--force-new-cluster");
        case PromotionNotStored:
            return tr("promoted learners");
        }
        return {};
    }
};

} // namespace

FindingText FindingText::ofCertificate(const ClusterFinding &finding, const ClusterState &state)
{
    using enum CertificateDate::Role;
    const CertificateDate &certificate = finding.certificate;
    const bool isOfPeer = finding.kind == ClusterFinding::Kind::PeerCertificateEnds;
    const QString whose =
        isOfPeer ? tr("The peer certificate of %1").arg(MemberText::name(state, finding.memberId))
        : certificate.role == Root         ? tr("A root CA certificate")
        : certificate.role == Intermediate ? tr("An intermediate CA certificate")
        : finding.memberId == 0            ? tr("Your client certificate")
                                : tr("The certificate of %1").arg(MemberText::name(state, finding.memberId));
    const QString facts = tr("Subject: “%1”. Valid until %2.")
                              .arg(shortName(certificate.subject.toUtf8()), formatExactTime(certificate.end));
    if (isOfExpiredClient(finding))
        return {tr("%1 has expired.").arg(whose),
                facts + u' ' +
                    tr("The members refuse new connections with it, and need no repair. Replace its file, "
                       "or choose another certificate."),
                Step::EditConnection};
    return {.headline = finding.figure > 0
                            ? tr("%1 expires in %2.")
                                  .arg(whose, formatDuration(std::chrono::seconds(qint64(finding.figure))))
                            : tr("%1 has expired.").arg(whose),
            .advice = facts + u' ' +
                      (isOfPeer ? tr("Open links keep working, but from then on a member that restarts "
                                     "cannot rejoin. Renew the files before you restart any member.")
                       : certificate.role == Holder
                           ? tr("New connections fail from then on. Renew it.")
                           : tr("From then on, the certificates that it has signed are refused. Renew it "
                                "wherever it is installed."))};
}

FindingText FindingText::ofRelease(const ClusterFinding &finding)
{
    const Releases &releases = Releases::builtInCatalog();
    const QVersionNumber version = releases.parseKnownVersion(finding.words);
    if (finding.kind == ClusterFinding::Kind::UnknownRelease)
        return {
            .headline =
                tr("etcd %1 is unknown to this version of Etcdscope.").arg(shortName(finding.words.toUtf8())),
            .advice = tr("Its support status and known issues were not checked."),
            .source = releases.listSource};
    if (finding.kind == ClusterFinding::Kind::SupportEnded) {
        const ReleaseLine *const line = releases.lineOf(version);
        const QString name = releaseLineName(version);
        if (!line || line->supportEnd.isNull())
            return {.headline = tr("etcd %1 is out of support.").arg(name),
                    .advice = tr("The etcd project no longer fixes it."),
                    .source = releases.policySource};
        const QString end = line->supportEnd.toString(Qt::ISODate);
        return {.headline = line->isSupported ? tr("etcd %1 is past its announced end of support.").arg(name)
                                              : tr("etcd %1 is out of support.").arg(name),
                .advice = line->isSupported ? tr("The etcd project has promised fixes until %1.").arg(end)
                                            : tr("The etcd project made its last fixes on %1.").arg(end),
                .source = line->supportSource};
    }
    const ReleaseFault &fault = releases.faults.at(size_t(finding.figure));
    const QString headline = finding.kind == ClusterFinding::Kind::KnownFault
                                 ? tr("etcd %1 has a known issue that can lose data (%2).")
                             : fault.isRare
                                 ? tr("etcd %1 has a rare known issue (%2).")
                                 : tr("etcd %1 has a known issue that affects some clusters (%2).");
    return {.headline = headline.arg(version.toString(), FaultTopic::of(fault)),
            .advice = effectOf(fault) + u' ' + tr("It is fixed in %1.").arg(fault.fixFor(version).toString()),
            .source = fault.source};
}

QString FindingText::effectOf(const ReleaseFault &fault)
{
    using enum ReleaseFault::Kind;
    switch (fault.kind) {
    case CrashUnderLoad:
        return tr("A member that crashes or is killed under high load can lose committed writes.");
    case SingleVoterCrash:
        return tr("With only one voting member, a crash can lose an acknowledged write.");
    case RightsAfterSnapshot:
        return tr("With authentication on, a member that joins or catches up by a snapshot can miss later "
                  "writes.");
    case RightsAfterRestart:
        return tr("With authentication on, a member that restarts after a change of users or roles can miss "
                  "later writes.");
    case CrashInDefragmentation:
        return tr("A member that crashes while it is defragmented can differ from the others afterwards.");
    case LeftoverOfDefragmentation:
        return tr("After a defragmentation was interrupted, the next one can bring deleted data back.");
    case SnapshotInDefragmentation:
        return tr("A member that gets a snapshot from the leader while it is defragmented can damage its "
                  "database.");
    case OldRevisionInTransaction:
        return tr("A transaction that writes, and also reads at a compacted revision, can make the members "
                  "differ.");
    case LeasesRevokedByOldLeader:
        return tr("A leader that stalls and is replaced can revoke leases that are still renewed, which "
                  "deletes their keys.");
    case CrashInCompaction:
        return tr("A member that crashes during a compaction can come back with a lower revision.");
    case ForcedNewCluster:
        return tr("If a killed member is restarted with --force-new-cluster, members that join it can lack "
                  "its last writes.");
    case PromotionNotStored:
        return tr("A promoted member stays a learner in the database and in its snapshots. That can break an "
                  "upgrade to 3.6.");
    }
    return {};
}

FindingText FindingText::ofUpgrade(const ClusterFinding &finding, const ClusterState &state)
{
    const Releases &releases = Releases::builtInCatalog();
    const QVersionNumber version = releases.parseKnownVersion(finding.words);
    const QVersionNumber target = releases.nextUpgradeVersion(version);
    const ReleaseLine *const line = releases.lineOf(version);
    const ReleaseLine *const next = releases.lineAfter(version);
    QStringList advice{tr("Save a snapshot, then upgrade one member at a time.")};
    if (line && next) {
        const QString nextName = releaseLineName(next->newest);
        if (target != next->newest)
            advice += tr("etcd %1 comes after that. No minor version may be skipped.").arg(nextName);
        if (version < line->neededForNext)
            advice +=
                tr("Before %1, all members need at least %2.").arg(nextName, line->neededForNext.toString());
        if (line->caveat == ReleaseLine::Caveat::DropsV2)
            advice << tr("%1 has no v2 API, and panics on v2 entries in the WAL. Each v2 write and quorum "
                         "read is one, and so is /health with --enable-v2 or on etcd 3.4. “etcdutl check "
                         "v2store” can miss them. To be safe, do this first:")
                          .arg(nextName)
                   << v2UpgradeSteps();
        if (line->caveat == ReleaseLine::Caveat::NoRollingWithAuthentication &&
            state.authentication != AuthenticationState::Off)
            advice += tr("If authentication is on, a rolling upgrade to %1 is not supported.").arg(nextName);
    }
    return {.headline = tr("The next upgrade is to etcd %1.").arg(target.toString()),
            .advice = advice.join(u' '),
            .source = line && next ? line->guide : releases.upgradeSource};
}

} // namespace etcdscope
