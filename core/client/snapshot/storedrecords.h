// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/wire.h"
#include "core/client/snapshot/storedversion.h"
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

/// Reads fields 1 to 8 of a protobuf message. A field that is absent or has another type reads as 0 or empty.
class MessageFields final
{
public:
    explicit MessageFields(QByteArrayView message)
    {
        m_isValid = wire::readFields(message, [this](const wire::Head &head, QByteArrayView contents) {
            if (head.field < m_numbers.size()) {
                m_numbers[head.field] = head.type == wire::Type::Varint ? head.value : 0;
                m_contents[head.field] = contents;
            }
            return true;
        });
    }

    [[nodiscard]] bool isValid() const { return m_isValid; }
    [[nodiscard]] quint64 id(size_t field) const { return m_numbers[field]; }
    [[nodiscard]] qint64 number(size_t field) const { return qint64(m_numbers[field]); }
    [[nodiscard]] QByteArrayView view(size_t field) const { return m_contents[field]; }
    [[nodiscard]] QByteArray bytes(size_t field) const { return m_contents[field].toByteArray(); }

private:
    std::array<quint64, 9> m_numbers = {};
    std::array<QByteArrayView, 9> m_contents = {};
    bool m_isValid = false;
};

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
