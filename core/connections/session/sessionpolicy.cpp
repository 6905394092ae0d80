// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/sessionpolicy.h"

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

using Effect = SessionPolicy::Effect;
using Rule = SessionPolicy::Rule;
using Trace = SessionPolicy::Trace;

// This list is written by hand and not derived from Method::mutates. The list is the safeguard; the flag is
// only a hint.
const std::array rules = std::to_array<Rule>({
    {"etcdserverpb.KV/Range", Effect::Reads},
    {"etcdserverpb.KV/Put", Effect::Writes},
    {"etcdserverpb.KV/DeleteRange", Effect::Writes},
    {"etcdserverpb.KV/Txn", Effect::AsCallSays},
    {"etcdserverpb.KV/Compact", Effect::Writes},
    {"etcdserverpb.KV/RangeStream", Effect::Reads},
    {"etcdserverpb.Watch/Watch", Effect::Reads},
    {"etcdserverpb.Lease/LeaseGrant", Effect::Writes},
    {"etcdserverpb.Lease/LeaseRevoke", Effect::LeaseGoesOn},
    {"etcdserverpb.Lease/LeaseKeepAlive", Effect::LeaseGoesOn},
    {"etcdserverpb.Lease/LeaseTimeToLive", Effect::Reads},
    {"etcdserverpb.Lease/LeaseLeases", Effect::Reads},
    {"etcdserverpb.Cluster/MemberAdd", Effect::Writes},
    {"etcdserverpb.Cluster/MemberRemove", Effect::Writes},
    {"etcdserverpb.Cluster/MemberUpdate", Effect::Writes},
    {"etcdserverpb.Cluster/MemberList", Effect::Reads},
    {"etcdserverpb.Cluster/MemberPromote", Effect::Writes},
    {"etcdserverpb.Maintenance/Alarm", Effect::AsCallSays, Trace::Entry},
    {"etcdserverpb.Maintenance/Status", Effect::Reads},
    {"etcdserverpb.Maintenance/Defragment", Effect::Writes},
    {"etcdserverpb.Maintenance/Hash", Effect::Reads},
    {"etcdserverpb.Maintenance/HashKV", Effect::Reads},
    {"etcdserverpb.Maintenance/Snapshot", Effect::Reads},
    {"etcdserverpb.Maintenance/MoveLeader", Effect::Writes},
    {"etcdserverpb.Maintenance/Downgrade", Effect::AsCallSays},
    {"etcdserverpb.Auth/AuthEnable", Effect::Writes},
    {"etcdserverpb.Auth/AuthDisable", Effect::Writes},
    {"etcdserverpb.Auth/AuthStatus", Effect::Reads, Trace::Entry},
    {"etcdserverpb.Auth/Authenticate", Effect::Reads}, // an entry, but nothing works without it
    {"etcdserverpb.Auth/UserAdd", Effect::Writes},
    {"etcdserverpb.Auth/UserGet", Effect::Reads, Trace::Entry},
    {"etcdserverpb.Auth/UserList", Effect::Reads, Trace::Entry},
    {"etcdserverpb.Auth/UserDelete", Effect::Writes},
    {"etcdserverpb.Auth/UserChangePassword", Effect::Writes},
    {"etcdserverpb.Auth/UserGrantRole", Effect::Writes},
    {"etcdserverpb.Auth/UserRevokeRole", Effect::Writes},
    {"etcdserverpb.Auth/RoleAdd", Effect::Writes},
    {"etcdserverpb.Auth/RoleGet", Effect::Reads, Trace::Entry},
    {"etcdserverpb.Auth/RoleList", Effect::Reads, Trace::Entry},
    {"etcdserverpb.Auth/RoleDelete", Effect::Writes},
    {"etcdserverpb.Auth/RoleGrantPermission", Effect::Writes},
    {"etcdserverpb.Auth/RoleRevokePermission", Effect::Writes},
    {"GET /version", Effect::Reads},
    {"GET /metrics", Effect::Reads},
    {"GET /livez", Effect::Reads},
    {"GET /members", Effect::Reads}, // of a peer port
    {"GET /health", Effect::Reads, Trace::Health},

    {"v2 GET /v2/keys", Effect::Reads, Trace::V2Entry},
    {"v2 PUT /v2/keys", Effect::GoesOn, Trace::V2Entry},
    {"v2 POST /v2/keys", Effect::Writes, Trace::V2Entry},
    {"v2 DELETE /v2/keys", Effect::GoesOn, Trace::V2Entry},
    {"v2 GET /v2/machines", Effect::Reads},
    {"v2 GET /v2/leader", Effect::Reads}, // etcd before 2.0
    {"v2 GET /v2/members", Effect::Reads},
    {"v2 GET /v2/members/leader", Effect::Reads},
    {"v2 POST /v2/members", Effect::Writes},
    {"v2 PUT /v2/members/*", Effect::Writes},
    {"v2 DELETE /v2/members/*", Effect::Writes},
    {"v2 GET /v2/stats/self", Effect::Reads},
    {"v2 GET /v2/stats/leader", Effect::Reads},
    {"v2 GET /v2/stats/store", Effect::Reads},
    {"v2 GET /v2/auth/enable", Effect::Reads},
    {"v2 PUT /v2/auth/enable", Effect::Writes, Trace::V2Entry},
    {"v2 DELETE /v2/auth/enable", Effect::Writes, Trace::V2Entry},
    {"v2 GET /v2/auth/users", Effect::Reads},
    {"v2 GET /v2/auth/users/*", Effect::Reads},
    {"v2 PUT /v2/auth/users/*", Effect::Writes, Trace::V2Entry},
    {"v2 DELETE /v2/auth/users/*", Effect::Writes, Trace::V2Entry},
    {"v2 GET /v2/auth/roles", Effect::Reads},
    {"v2 GET /v2/auth/roles/*", Effect::Reads},
    {"v2 PUT /v2/auth/roles/*", Effect::Writes, Trace::V2Entry},
    {"v2 DELETE /v2/auth/roles/*", Effect::Writes, Trace::V2Entry},
    {"v2 GET /version", Effect::Reads},
    {"v2 GET /health", Effect::Reads, Trace::Health},
});

/// Compares a method with a pattern. A '*' at the end of the pattern matches one path segment.
bool matches(const char *pattern, const QByteArray &method)
{
    const QByteArrayView text(pattern);
    if (!text.endsWith('*'))
        return method == text;
    const QByteArrayView begin = text.chopped(1);
    return method.startsWith(begin) && method.size() > begin.size() &&
           !method.mid(begin.size()).contains('/');
}

Rule ruleOf(const CallInfo &call)
{
    const auto rule =
        std::ranges::find_if(rules, [&](const Rule &one) { return matches(one.method, call.method); });
    if (rule != rules.end())
        return *rule;
    return {"", Effect::Writes, call.method.startsWith("v2 ") ? Trace::V2Entry : Trace::Entry};
}

bool isV2Entry(const CallInfo &call, Trace trace)
{
    return (trace == Trace::V2Entry && (call.mutates || call.isQuorumRead)) ||
           (trace == Trace::Health && !call.hasV3Health);
}

} // namespace

std::span<const Rule> SessionPolicy::table()
{
    return rules;
}

bool SessionPolicy::isRead(const CallInfo &call)
{
    const Effect effect = ruleOf(call).effect;
    return !call.mutates && (effect == Effect::Reads || effect == Effect::AsCallSays);
}

bool SessionPolicy::goesOn(const CallInfo &call) const
{
    if (!call.permit || call.permit->issuer() != this)
        return false;
    const Effect effect = ruleOf(call).effect;
    if (effect == Effect::LeaseGoesOn)
        return call.lease != 0 && call.permit->lease() == call.lease;
    const bool isRemoval = call.onlyRemovesKey && call.method == "etcdserverpb.KV/Txn";
    return (effect == Effect::GoesOn || isRemoval) && !call.key.isEmpty() && call.permit->key() == call.key;
}

std::shared_ptr<CallPermit> SessionPolicy::permit() const
{
    return m_readOnly ? nullptr : newPermit();
}

bool SessionPolicy::isWritingStream(const CallInfo &call)
{
    return call.method == "etcdserverpb.Lease/LeaseKeepAlive";
}

std::optional<QString> SessionPolicy::refusal(const CallInfo &call) const
{
    const auto name = [&call] {
        return call.method.isEmpty() ? QStringLiteral("a call without a name")
                                     : QString::fromLatin1(call.method);
    };
    const bool reads = isRead(call);
    if (m_readOnly && !reads && !goesOn(call))
        return QStringLiteral("%1 is not sent by a read-only session").arg(name());
    const Trace trace = ruleOf(call).trace;
    if (call.origin == CallOrigin::Unrequested && (!reads || trace == Trace::Entry || isV2Entry(call, trace)))
        return QStringLiteral("%1 would leave a trace in the cluster, and was not requested").arg(name());
    const V2Hazard tolerated =
        call.origin == CallOrigin::FollowUp ? V2Hazard::UnknownVersion : V2Hazard::None;
    if (isV2Entry(call, trace) && m_v2Hazard > tolerated)
        return v2RefusalOf(m_v2Hazard);
    return std::nullopt;
}

} // namespace etcdscope
