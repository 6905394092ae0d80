// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/callpolicy.h"
#include "core/client/net/v2hazard.h"

#include <span>

namespace etcdscope {

/// Decides which calls a session may send. The policy is a list of allowed calls: an unknown call counts as a
/// write.
/// - A read-only session may send only calls that certainly change nothing, and calls with a permit from
///   before (so that a lock can still be renewed and released).
/// - An unrequested call may not write, and may not add an entry to the raft log. Only a login is exempt.
/// - No v2 entry is sent while it could stop a member, see V2Hazard. While a version is only unknown, a
///   CallOrigin::FollowUp passes.
class SessionPolicy final : public CallPolicy
{
public:
    enum class Effect {
        Reads,       ///< never changes anything; logging in counts as reading
        Writes,      ///< changes data, leases, members, users or a member's files
        AsCallSays,  ///< may read or write: reads if CallInfo::mutates is false
        GoesOn,      ///< writes, but may pass with a permit of this policy for the same key
        LeaseGoesOn, ///< writes, but may pass with a permit of this policy for the same lease
    };

    /// What a call adds to the raft log besides the changes that its Effect stands for.
    enum class Trace {
        None,
        Entry,   ///< also when it only reads
        V2Entry, ///< when it writes, or is a quorum read
        Health,  ///< a v2 entry, unless CallInfo::hasV3Health
    };

    struct Rule
    {
        const char *method; ///< as CallInfo::method; a '*' at the end matches one path segment
        Effect effect;
        Trace trace = Trace::None;
    };

    /// Every method that the policy knows: those of the v3 API (core/client/rpc/methods.h), plain HTTP
    /// requests, and those of the v2 API. These are named by verb and path without prefixes: "v2 GET
    /// /v2/members".
    [[nodiscard]] static std::span<const Rule> table();

    /// Whether the call certainly changes nothing. False if the call itself says that it mutates.
    [[nodiscard]] static bool isRead(const CallInfo &call);

    /// Whether the call is a stream whose every request writes, such as a lease keep-alive.
    [[nodiscard]] static bool isWritingStream(const CallInfo &call);

    void setReadOnly(bool readOnly) { m_readOnly = readOnly; }
    [[nodiscard]] bool isReadOnly() const { return m_readOnly; }
    void setV2Hazard(V2Hazard hazard) { m_v2Hazard = hazard; }
    [[nodiscard]] V2Hazard v2Hazard() const { return m_v2Hazard; }

    [[nodiscard]] std::optional<QString> refusal(const CallInfo &call) const override;
    /// Null while the session is read-only.
    [[nodiscard]] std::shared_ptr<CallPermit> permit() const override;

private:
    [[nodiscard]] bool goesOn(const CallInfo &call) const;

    bool m_readOnly = false;
    V2Hazard m_v2Hazard = V2Hazard::None;
};

} // namespace etcdscope
