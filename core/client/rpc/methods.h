// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/method.h"

#include "rpc.pb.h"

/// The remote procedures of etcd's main services up to version 3.7. A server that lacks one answers with
/// Unsupported. Add a new one to tests/support/allmethods.h too.
namespace etcdscope::methods {

namespace detail {

template<class Reply> const google::protobuf::Message &instance()
{
    return Reply::default_instance();
}

} // namespace detail

inline const Method range{"etcdserverpb.KV/Range", "/kv/range", false,
                          detail::instance<etcdserverpb::RangeResponse>};
inline const Method put{"etcdserverpb.KV/Put", "/kv/put", true, detail::instance<etcdserverpb::PutResponse>};
inline const Method deleteRange{"etcdserverpb.KV/DeleteRange", "/kv/deleterange", true,
                                detail::instance<etcdserverpb::DeleteRangeResponse>};
inline const Method txn{"etcdserverpb.KV/Txn", "/kv/txn", true, detail::instance<etcdserverpb::TxnResponse>};
inline const Method compact{"etcdserverpb.KV/Compact", "/kv/compaction", true,
                            detail::instance<etcdserverpb::CompactionResponse>};
// Since etcd 3.7; only over gRPC.
inline const Method rangeStream{"etcdserverpb.KV/RangeStream", nullptr, false,
                                detail::instance<etcdserverpb::RangeStreamResponse>,
                                Method::Kind::ServerStream};

inline const Method watch{"etcdserverpb.Watch/Watch", "/watch", false,
                          detail::instance<etcdserverpb::WatchResponse>, Method::Kind::BidiStream};

inline const Method leaseGrant{"etcdserverpb.Lease/LeaseGrant", "/lease/grant", true,
                               detail::instance<etcdserverpb::LeaseGrantResponse>};
// The gateway of etcd 3.3 has three of these only below /kv. Later ones have both paths.
inline const Method leaseRevoke{"etcdserverpb.Lease/LeaseRevoke", "/kv/lease/revoke", true,
                                detail::instance<etcdserverpb::LeaseRevokeResponse>};
// Counts as a change, because it keeps keys alive that would otherwise expire.
inline const Method leaseKeepAlive{"etcdserverpb.Lease/LeaseKeepAlive", "/lease/keepalive", true,
                                   detail::instance<etcdserverpb::LeaseKeepAliveResponse>,
                                   Method::Kind::BidiStream};
inline const Method leaseTimeToLive{"etcdserverpb.Lease/LeaseTimeToLive", "/kv/lease/timetolive", false,
                                    detail::instance<etcdserverpb::LeaseTimeToLiveResponse>};
inline const Method leaseLeases{"etcdserverpb.Lease/LeaseLeases", "/kv/lease/leases", false,
                                detail::instance<etcdserverpb::LeaseLeasesResponse>};

inline const Method memberAdd{"etcdserverpb.Cluster/MemberAdd", "/cluster/member/add", true,
                              detail::instance<etcdserverpb::MemberAddResponse>};
inline const Method memberRemove{"etcdserverpb.Cluster/MemberRemove", "/cluster/member/remove", true,
                                 detail::instance<etcdserverpb::MemberRemoveResponse>};
inline const Method memberUpdate{"etcdserverpb.Cluster/MemberUpdate", "/cluster/member/update", true,
                                 detail::instance<etcdserverpb::MemberUpdateResponse>};
inline const Method memberList{"etcdserverpb.Cluster/MemberList", "/cluster/member/list", false,
                               detail::instance<etcdserverpb::MemberListResponse>};
inline const Method memberPromote{"etcdserverpb.Cluster/MemberPromote", "/cluster/member/promote", true,
                                  detail::instance<etcdserverpb::MemberPromoteResponse>};

// For the action GET, set CallOptions::readOnly.
inline const Method alarm{"etcdserverpb.Maintenance/Alarm", "/maintenance/alarm", true,
                          detail::instance<etcdserverpb::AlarmResponse>};
inline const Method status{"etcdserverpb.Maintenance/Status", "/maintenance/status", false,
                           detail::instance<etcdserverpb::StatusResponse>};
inline const Method defragment{"etcdserverpb.Maintenance/Defragment", "/maintenance/defragment", true,
                               detail::instance<etcdserverpb::DefragmentResponse>};
inline const Method hash{"etcdserverpb.Maintenance/Hash", "/maintenance/hash", false,
                         detail::instance<etcdserverpb::HashResponse>};
inline const Method hashKv{"etcdserverpb.Maintenance/HashKV", "/maintenance/hashkv", false,
                           detail::instance<etcdserverpb::HashKVResponse>};
inline const Method snapshot{"etcdserverpb.Maintenance/Snapshot", "/maintenance/snapshot", false,
                             detail::instance<etcdserverpb::SnapshotResponse>, Method::Kind::ServerStream};
inline const Method moveLeader{"etcdserverpb.Maintenance/MoveLeader", "/maintenance/transfer-leadership",
                               true, detail::instance<etcdserverpb::MoveLeaderResponse>};
// For the action VALIDATE, set CallOptions::readOnly.
inline const Method downgrade{"etcdserverpb.Maintenance/Downgrade", "/maintenance/downgrade", true,
                              detail::instance<etcdserverpb::DowngradeResponse>};

inline const Method authEnable{"etcdserverpb.Auth/AuthEnable", "/auth/enable", true,
                               detail::instance<etcdserverpb::AuthEnableResponse>};
inline const Method authDisable{"etcdserverpb.Auth/AuthDisable", "/auth/disable", true,
                                detail::instance<etcdserverpb::AuthDisableResponse>};
inline const Method authStatus{"etcdserverpb.Auth/AuthStatus", "/auth/status", false,
                               detail::instance<etcdserverpb::AuthStatusResponse>};
// Returns a token and changes no data, so a read-only session may log in.
inline const Method authenticate{"etcdserverpb.Auth/Authenticate", "/auth/authenticate", false,
                                 detail::instance<etcdserverpb::AuthenticateResponse>};
inline const Method userAdd{"etcdserverpb.Auth/UserAdd", "/auth/user/add", true,
                            detail::instance<etcdserverpb::AuthUserAddResponse>};
inline const Method userGet{"etcdserverpb.Auth/UserGet", "/auth/user/get", false,
                            detail::instance<etcdserverpb::AuthUserGetResponse>};
inline const Method userList{"etcdserverpb.Auth/UserList", "/auth/user/list", false,
                             detail::instance<etcdserverpb::AuthUserListResponse>};
inline const Method userDelete{"etcdserverpb.Auth/UserDelete", "/auth/user/delete", true,
                               detail::instance<etcdserverpb::AuthUserDeleteResponse>};
inline const Method userChangePassword{"etcdserverpb.Auth/UserChangePassword", "/auth/user/changepw", true,
                                       detail::instance<etcdserverpb::AuthUserChangePasswordResponse>};
inline const Method userGrantRole{"etcdserverpb.Auth/UserGrantRole", "/auth/user/grant", true,
                                  detail::instance<etcdserverpb::AuthUserGrantRoleResponse>};
inline const Method userRevokeRole{"etcdserverpb.Auth/UserRevokeRole", "/auth/user/revoke", true,
                                   detail::instance<etcdserverpb::AuthUserRevokeRoleResponse>};
inline const Method roleAdd{"etcdserverpb.Auth/RoleAdd", "/auth/role/add", true,
                            detail::instance<etcdserverpb::AuthRoleAddResponse>};
inline const Method roleGet{"etcdserverpb.Auth/RoleGet", "/auth/role/get", false,
                            detail::instance<etcdserverpb::AuthRoleGetResponse>};
inline const Method roleList{"etcdserverpb.Auth/RoleList", "/auth/role/list", false,
                             detail::instance<etcdserverpb::AuthRoleListResponse>};
inline const Method roleDelete{"etcdserverpb.Auth/RoleDelete", "/auth/role/delete", true,
                               detail::instance<etcdserverpb::AuthRoleDeleteResponse>};
inline const Method roleGrantPermission{"etcdserverpb.Auth/RoleGrantPermission", "/auth/role/grant", true,
                                        detail::instance<etcdserverpb::AuthRoleGrantPermissionResponse>};
inline const Method roleRevokePermission{"etcdserverpb.Auth/RoleRevokePermission", "/auth/role/revoke", true,
                                         detail::instance<etcdserverpb::AuthRoleRevokePermissionResponse>};

} // namespace etcdscope::methods
