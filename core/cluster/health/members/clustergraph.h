// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

/// One fact that a witness has seen about the member `subject`. A witness is this computer or another member.
struct Observation
{
    enum class Kind {
        // Seen by this computer:
        Answers,
        Hangs,         ///< the member runs, but its reads hang, so it may not store new entries either
        LogHangs,      ///< it stores no new entries, and so helps to commit none
        DatabaseHangs, ///< it waits for its database file, but still stores new entries
        Refuses,       ///< nothing listens at its client address, or it was never started
        TimesOut,      ///< the member should be reachable from this computer, but requests time out
        ServesRead,    ///< it has completed a linearizable read, for which the leader needs a quorum
        // Seen by the member `witness`:
        Connected,    ///< the witness's metrics show a connection to `subject`
        Disconnected, ///< the witness's metrics show no connection to `subject`
        Hears,        ///< raft messages from `subject` have just arrived
        Follows,      ///< `subject` is its leader; 0 = it has a leader, but does not say which
        Leaderless,   ///< it has no leader, or has lost the leader `subject`
    };

    Kind kind = Kind::Answers;
    quint64 witness = 0; ///< 0 = this computer
    quint64 subject = 0;
    qint64 time = 0; ///< from steadyNow(); for Refuses and TimesOut, when the silence began
};

/// The members of a cluster and the links between them, as far as they were observed. A plain value.
///
/// A link whose two ends disagree is never State::Up. quorum.h predicts from a graph whether writes work.
class ClusterGraph
{
public:
    enum class State { Up, Down, Unknown };
    /// The IDs of two members, the smaller one first.
    using Ends = std::pair<quint64, quint64>;

    /// How far the vote of a member can be relied on.
    enum class Vote {
        Unproven, ///< nothing shows that it handles raft messages; its WAL may hang
        Proven,
        OnlyForPresentLeader, ///< it applies nothing, so an election or a change of members may block it
        MayEnd,               ///< its port has just begun to refuse, as when it is stopping
    };

    struct Node
    {
        quint64 id = 0;
        bool votes = true;
        State state =
            State::Unknown; ///< Down also covers a hanging WAL, and a member that all its peers have lost
        Vote vote = Vote::Unproven;
        std::optional<bool> hasLeader = {};
        bool isOutOfReach =
            false; ///< it may run, but does not answer us, so its database file may hang unseen
    };
    /// A link is up if both ends run and messages pass both ways.
    struct Link
    {
        Ends ends = {};
        State state = State::Unknown;
        quint64 lostBy = 0;      ///< a member that reports the link as lost; 0 = none
        quint64 unreachable = 0; ///< the end that its peer cannot connect to, on a one-way link; 0 = none
        qint64 time = 0;         ///< when the oldest observation used for `state` was made; 0 = there is none

        [[nodiscard]] bool touches(quint64 id) const { return ends.first == id || ends.second == id; }
    };

    /// Nodes beyond this are left out, so that a set of nodes fits into one integer.
    static constexpr size_t maxNodes = 64;

    ClusterGraph() = default;
    /// Of `nodes`, only `id` and `votes` are read. `leaderId` is 0 if no leader is known. Without
    /// `isComplete`, the cluster may have other members, or other voters.
    ClusterGraph(std::vector<Node> nodes, const std::vector<Observation> &observations, quint64 leaderId,
                 bool isComplete = true);

    [[nodiscard]] const std::vector<Node> &nodes() const { return m_nodes; }
    [[nodiscard]] const std::vector<Link> &links() const { return m_links; }
    [[nodiscard]] quint64 leaderId() const { return m_leaderId; }
    [[nodiscard]] bool hasAllMembers() const { return m_isComplete; }
    /// True if no voter serves linearizable reads. Also true if too few voters answer this computer for the
    /// leader's quorum, until a later read shows that only this computer cannot reach them.
    [[nodiscard]] bool isLeaderInDoubt() const { return m_isLeaderInDoubt; }

    [[nodiscard]] std::optional<size_t> indexOf(quint64 id) const;
    /// State::Unknown for an ID that is no member.
    [[nodiscard]] State stateOf(quint64 id) const;
    /// An unknown link if the IDs are not those of two members.
    [[nodiscard]] Link link(quint64 one, quint64 other) const;
    /// Whether a link of this member is up, or works at least one way.
    [[nodiscard]] bool isConnected(quint64 id) const;
    /// The members that report their link to this one as lost.
    [[nodiscard]] std::vector<quint64> witnessesOfLoss(quint64 id) const;

private:
    struct Contact
    {
        std::optional<Observation::Kind> kind = {};
        qint64 silentSince = 0;

        [[nodiscard]] bool isSilent() const
        {
            return kind == Observation::Kind::Refuses || kind == Observation::Kind::TimesOut;
        }
    };

    [[nodiscard]] size_t linkIndex(size_t one, size_t other) const;
    void deriveLinks(const std::vector<Observation> &observations, const std::vector<Contact> &contacts);
    void deriveNodes(const std::vector<Contact> &contacts);
    void deriveVotes(const std::vector<Observation> &observations, const std::vector<Contact> &contacts);
    [[nodiscard]] bool canLeaderHaveQuorum() const;
    void markLinksOfDownNodes();

    std::vector<Node> m_nodes;
    std::vector<Link> m_links;
    quint64 m_leaderId = 0;
    bool m_isComplete = false;
    bool m_isLeaderInDoubt = false;
};

} // namespace etcdscope
