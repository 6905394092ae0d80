// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/storedversion.h"
#include "core/store/accounts.h"
#include "core/store/maintenance.h"
#include "core/store/members.h"

#include <array>
#include <optional>

/// Decoders for what etcd stores in its buckets. Each returns nothing for bytes that etcd cannot have
/// written.
namespace etcdscope::stored {

/// The buckets that are decoded, in the order of reading. The leases come before the keys, which are attached
/// to them.
inline constexpr std::array knownBuckets{"meta",      "lease",   "key",     "auth", "authUsers",
                                         "authRoles", "members", "cluster", "alarm"};

/// The key of an item in the bucket "key", and the value of the compaction marks in the bucket "meta".
struct Revision
{
    qint64 main = 0;
    qint64 sub = 0; ///< counts the changes of one transaction
    bool isDelete = false;
};

[[nodiscard]] std::optional<Revision> revision(QByteArrayView bytes);
/// An mvccpb.KeyValue that begins at `offset` in the file. The key of the result points into `message`.
[[nodiscard]] std::optional<StoredVersion> keyVersion(const Revision &at, QByteArrayView message,
                                                      qint64 offset);
/// The seconds for which a leasepb.Lease was granted.
[[nodiscard]] std::optional<qint64> grantedTime(QByteArrayView message);
/// The sorted roles of an authpb.User. The hash of the password is skipped.
[[nodiscard]] std::optional<QByteArrayList> rolesOfUser(QByteArrayView message);
[[nodiscard]] std::optional<PermissionList> permissionsOfRole(QByteArrayView message);
[[nodiscard]] std::optional<Member> member(QByteArrayView hexadecimalId, QByteArrayView json);
[[nodiscard]] std::optional<Alarm> alarm(QByteArrayView message);

} // namespace etcdscope::stored
