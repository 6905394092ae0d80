// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <vector>

namespace etcdscope {

struct StoredVersion;

/// The decoded request of one WAL entry. It does not say whether the request succeeded. It never contains a
/// password, a password hash or a token.
struct LoggedRequest
{
    enum class Kind {
        Unknown, ///< the entry cannot be decoded, or comes from a newer etcd
        NewLeader,
        Range,
        Put,
        Delete,
        Txn,
        Compact,
        GrantLease,
        RevokeLease,
        CheckpointLeases,
        Alarm,
        SignIn,
        Access,  ///< authentication, users and roles
        Member,  ///< a change of the membership, or a member's name and addresses
        Cluster, ///< a change of the cluster version, or a downgrade
        V2,
    };
    struct Comparison
    {
        enum class Target { Version, Created, Modified, Value, Lease };
        enum class Test { Equal, Greater, Less, NotEqual };

        Target target = Target::Version;
        Test test = Test::Equal;
        QByteArray key = {};
        QByteArray rangeEnd = {};
        qint64 number = 0;
        QByteArray value = {};

        /// `storedValue` is the value of `version`. Only Target::Value needs it.
        [[nodiscard]] bool holdsFor(const StoredVersion &version, const QByteArray &storedValue) const;
    };
    /// A range, a put, a delete or a transaction, by itself or inside a transaction.
    struct Step
    {
        Kind kind = Kind::Put;
        QByteArray key = {};
        QByteArray rangeEnd = {};
        QByteArray value = {};
        qint64 lease = 0;
        qint64 revision = 0; ///< the revision at which a Range reads
        bool keepsValue = false;
        bool keepsLease = false;
        bool wantsPrevious = false;
        std::vector<Comparison> comparisons = {};
        std::vector<Step> success = {};
        std::vector<Step> failure = {};
        qint64 valueOffset = 0; ///< where `value` begins in the data of the entry
    };
    struct Checkpoint
    {
        qint64 lease = 0;
        qint64 secondsLeft = 0;
    };

    Kind kind = Kind::Unknown;
    /// The request's name in command-line output, such as "put" or "txn". See docs/command-line/wal.md.
    QByteArray name = {};
    QByteArray user = {}; ///< empty = authentication was off, or etcd itself made the request
    qint64 authRevision = 0;
    /// The entry's size in bytes. Empty if it may contain a password, whose length the size would reveal.
    std::optional<qint64> size = {};

    Step step = {};          ///< for Range, Put, Delete and Txn
    qint64 lease = 0;        ///< the lease ID of GrantLease and RevokeLease
    qint64 number = 0;       ///< the TTL in seconds for GrantLease, the revision for Compact
    quint64 memberId = 0;    ///< the member that an alarm or a membership change is about
    QByteArray subject = {}; ///< the user, role, alarm, member, version or v2 path that it is about
    /// By kind of request: a granted or revoked role, a permission's key, a member's URLs, or a v2 value.
    QByteArray detail = {};
    std::vector<Checkpoint> checkpoints = {};

    /// The ranges, puts and deletes of all branches, in order. The pointers point into this request.
    [[nodiscard]] std::vector<const Step *> keySteps() const;
};

/// Safe for any input. Malformed data gives Kind::Unknown.
[[nodiscard]] LoggedRequest decodeRequest(QByteArrayView data, bool isConfChange);

} // namespace etcdscope
