// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDate>
#include <QString>
#include <QVersionNumber>

#include <vector>

namespace etcdscope {

/// A minor version of etcd, such as 3.5, with its patch releases.
struct ReleaseLine
{
    /// What the upgrade guide to the next minor version warns of.
    enum class Caveat { None, NoRollingWithAuthentication, DropsV2 };

    QVersionNumber newest;
    bool isSupported = false; ///< as of Releases::date
    QDate supportEnd = {};    ///< past or announced; null = no source names the day
    QString supportSource = {};
    /// The oldest patch from which the next minor version may be installed.
    QVersionNumber neededForNext = {};
    Caveat caveat = Caveat::None;
    QString guide = {}; ///< the URL of the upgrade guide to the next minor version
};

/// A known issue of some etcd releases that loses data, or makes the data of the members differ.
struct ReleaseFault
{
    enum class Kind {
        CrashUnderLoad,
        SingleVoterCrash,
        RightsAfterSnapshot,
        RightsAfterRestart,
        CrashInDefragmentation,
        LeftoverOfDefragmentation,
        SnapshotInDefragmentation,
        OldRevisionInTransaction,
        LeasesRevokedByOldLeader,
        CrashInCompaction,
        ForcedNewCluster,
        PromotionNotStored,
    };
    /// What a cluster must have to be affected. Authentication implies SeveralMembers.
    enum class Needs { Nothing, OneVoter, SeveralMembers, Authentication };
    struct Span
    {
        QVersionNumber first;
        QVersionNumber fixed; ///< the first release without the fault
    };

    Kind kind = Kind::CrashUnderLoad;
    Needs needs = Needs::Nothing;
    bool isRare = false; ///< the issue needs more than a crash, a restart or a new member to occur
    std::vector<Span> spans;
    QString source;

    /// The release that fixes this issue for `version`; null if `version` is not affected.
    [[nodiscard]] QVersionNumber fixFor(const QVersionNumber &version) const;
};

/// What was publicly known of etcd's releases on one day.
struct Releases
{
    QDate date;
    std::vector<ReleaseLine> lines; ///< oldest first, without a gap
    std::vector<ReleaseFault> faults;
    QString listSource;     ///< the URL that lists newer releases
    QString policySource;   ///< the URL that says which minor versions are supported
    QString upgradeSource;  ///< the URL that explains the order of upgrades
    QString securitySource; ///< the URL that explains TLS and authentication

    [[nodiscard]] static const Releases &builtInCatalog();

    /// Parses the version that a member reports, such as 3.5.13 from "3.5.13-k3s1". Null if the version is
    /// newer than this data, is a pre-release, or cannot be parsed.
    [[nodiscard]] QVersionNumber parseKnownVersion(const QString &reported) const;
    /// Null for a minor version that is not in `lines`.
    [[nodiscard]] const ReleaseLine *lineOf(const QVersionNumber &version) const;
    [[nodiscard]] const ReleaseLine *lineAfter(const QVersionNumber &version) const;
    /// Here and in nextUpgradeVersion(), `version` must come from parseKnownVersion().
    [[nodiscard]] bool isSupported(const QVersionNumber &version, QDate today) const;
    /// The next upgrade: the newest patch of the same minor version, or else of the next one. Null if none.
    [[nodiscard]] QVersionNumber nextUpgradeVersion(const QVersionNumber &version) const;
};

} // namespace etcdscope
