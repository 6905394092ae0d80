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
    /// What the guide to the next line warns of.
    enum class Caveat { None, NoRollingWithAuthentication, DropsV2 };

    QVersionNumber newest;
    bool isSupported = false; ///< at Releases::date
    QDate supportEnd = {};    ///< past or announced; null = no source names the day
    QString supportSource = {};
    QVersionNumber neededForNext = {}; ///< the oldest release that the guide to the next line accepts
    Caveat caveat = Caveat::None;
    QString guide = {}; ///< to the next line
};

/// A fault of some releases that loses data, or makes the data of the members differ.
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
    /// The clusters that it can hit. Authentication also means several members.
    enum class Needs { Nothing, OneVoter, SeveralMembers, Authentication };
    struct Span
    {
        QVersionNumber first;
        QVersionNumber fixed; ///< the first release without the fault
    };

    Kind kind = Kind::CrashUnderLoad;
    Needs needs = Needs::Nothing;
    bool isRare = false; ///< it takes more than a crash, a restart or a new member
    std::vector<Span> spans;
    QString source;

    /// The release that mends `version`; null if `version` does not have the fault.
    [[nodiscard]] QVersionNumber fixFor(const QVersionNumber &version) const;
};

/// What was publicly known of etcd's releases on one day.
struct Releases
{
    QDate date;
    std::vector<ReleaseLine> lines; ///< oldest first, without a gap
    std::vector<ReleaseFault> faults;
    QString listSource;     ///< where newer releases are listed
    QString policySource;   ///< which lines are supported
    QString upgradeSource;  ///< the order of upgrades
    QString securitySource; ///< TLS and authentication

    /// The data of releasedata.cpp.
    [[nodiscard]] static const Releases &known();

    /// The release that a member reports, such as 3.5.13 for "3.5.13-k3s1". Null if the data cannot speak of
    /// it: it is newer, it is a pre-release, or the text is no version.
    [[nodiscard]] QVersionNumber identify(const QString &reported) const;
    /// Null for a line that the data does not have.
    [[nodiscard]] const ReleaseLine *lineOf(const QVersionNumber &version) const;
    [[nodiscard]] const ReleaseLine *lineAfter(const QVersionNumber &version) const;
    /// Precondition for both: `version` is from identify().
    [[nodiscard]] bool isSupported(const QVersionNumber &version, QDate today) const;
    /// The newest patch of the same line, or else that of the next line. Null if there is neither.
    [[nodiscard]] QVersionNumber nextStep(const QVersionNumber &version) const;
};

} // namespace etcdscope
