// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/causes.h"
#include "core/cluster/health/findings.h"
#include "ui/text/destination.h"

#include <QCoreApplication>

#include <optional>

namespace etcdscope {

struct ReleaseFault;

/// A finding in words, with the next step.
struct FindingText
{
    Q_DECLARE_TR_FUNCTIONS(FindingText)

public:
    enum class Step {
        None,
        Recover,
        RecoverQuorum,
        ShowAlarms,
        ShowUsage,
        Compact,
        Watch,
        OpenKey,
        SaveSnapshot,
        FindDifferingKeys,
        ShowDowngrade,
        Defragment,
        ShowMember,
        ShowPeerUrls,
        UpdatePeerUrls,
        AddMember,
        MoveLeader,
        ReplaceMember,
        EditConnection,
        SignInThere,
        SignIn,
        Connect,
        SwitchCluster,
        CopySource
    };

    /// `mayLackLogin`: the session has a login, and has not sent it to the member of the finding.
    [[nodiscard]] static FindingText of(const ClusterFinding &finding, const ClusterState &state,
                                        bool mayLackLogin);
    [[nodiscard]] static FindingText of(const Cause &cause, const ClusterState &state, bool mayLackLogin);
    /// The same for a report or the command line: it names no tab, page or button, and has no step.
    [[nodiscard]] static FindingText withoutWindow(const ClusterFinding &finding, const ClusterState &state,
                                                   bool mayLackLogin);
    /// The words on the button; empty for Step::None.
    [[nodiscard]] QString button() const;
    /// Where the steps ShowUsage, Compact, Watch and OpenKey lead. Only the Cluster workspace takes the
    /// others.
    [[nodiscard]] std::optional<Destination> destination() const;
    /// "14 min", "2 h 30 min": the time of a forecast, the rounder the further off it is.
    [[nodiscard]] static QString timeLeft(double seconds);

    QString headline;
    QString advice;
    Step step = Step::None;
    ClusterFinding finding = {};
    QString source = {};  ///< the address of a public page that says so; may be empty
    QString details = {}; ///< evidence and effects, one per line; may be empty
    QString fix = {};     ///< longer instructions; may be empty
    /// For the tab and the list of members: "Full", and "writes are refused". Notes need none.
    QString word = {};
    QString meaning = {};

private:
    /// Has the one switch over all kinds. The functions below it word the longer ones.
    [[nodiscard]] static FindingText wording(const ClusterFinding &finding, const ClusterState &state,
                                             bool mayLackLogin);
    [[nodiscard]] static FindingText ofUnreachable(const ClusterState &state);
    [[nodiscard]] static FindingText ofLeaderless(const ClusterState &state);
    /// `running` says how many voters are up.
    [[nodiscard]] static FindingText ofQuorumAtRisk(const ClusterState &state, const QString &running);
    /// Names the repair if the cause of each missing voter is known. Otherwise says to start them.
    [[nodiscard]] static QString repairOfMissing(const ClusterState &state);
    /// "1 unreachable", for the tab.
    [[nodiscard]] static QString absenceWord(const ClusterState &state);
    [[nodiscard]] static FindingText ofNotListed(const ClusterState &state);
    [[nodiscard]] static FindingText ofDown(const MemberState &one, const ClusterState &state);
    [[nodiscard]] static FindingText ofHang(const MemberState &one, const ClusterState &state);
    [[nodiscard]] static FindingText ofCutOff(const MemberState &one, const ClusterState &state);
    [[nodiscard]] static FindingText ofClockDrift(const ClusterFinding &finding, const ClusterState &state);
    [[nodiscard]] static FindingText ofRefusal(const MemberState &one, const ClusterState &state,
                                               bool mayLackLogin);
    [[nodiscard]] static FindingText ofHandshake(const ClusterFinding &finding, const ClusterState &state);
    [[nodiscard]] static FindingText ofSplit(const ClusterFinding &finding, const ClusterState &state);
    [[nodiscard]] static FindingText ofDivergence(const ClusterFinding &finding, const ClusterState &state);
    [[nodiscard]] static FindingText ofCorruption(const ClusterFinding &finding, const ClusterState &state);
    [[nodiscard]] static FindingText ofSpace(const ClusterFinding &finding, const ClusterState &state);
    [[nodiscard]] static FindingText ofQuotas(const ClusterState &state);
    [[nodiscard]] static FindingText ofCertificate(const ClusterFinding &finding, const ClusterState &state);
    [[nodiscard]] static FindingText ofRelease(const ClusterFinding &finding);
    [[nodiscard]] static FindingText ofUpgrade(const ClusterFinding &finding, const ClusterState &state);
    [[nodiscard]] static QString effectOf(const ReleaseFault &fault);
};

} // namespace etcdscope
