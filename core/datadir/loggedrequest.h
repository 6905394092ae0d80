// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <vector>

namespace etcdscope {

/// What one entry of the write-ahead log asks for. It is a request, not its outcome. It never has a password,
/// the hash of one, or a token.
struct LoggedRequest
{
    enum class Kind {
        Unknown, ///< it cannot be read, or is of a newer etcd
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
        Cluster, ///< its version, or a downgrade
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
    };
    /// A range, a put, a delete or a transaction, by itself or inside a transaction.
    struct Step
    {
        Kind kind = Kind::Put;
        QByteArray key = {};
        QByteArray rangeEnd = {};
        QByteArray value = {};
        qint64 lease = 0;
        qint64 revision = 0; ///< at which a range reads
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
    /// For scripts: "put", "delete", "txn", "lease-grant", "user-add", … See docs/command-line/wal.md.
    QByteArray name = {};
    QByteArray user = {}; ///< empty = authentication was off, or etcd itself asked
    qint64 authRevision = 0;
    /// Bytes of the entry. Empty if it may have a password, whose length they would tell.
    std::optional<qint64> size = {};

    Step step = {};          ///< for Range, Put, Delete and Txn
    qint64 lease = 0;        ///< its id
    qint64 number = 0;       ///< the seconds of a lease, the revision of a compaction
    quint64 memberId = 0;    ///< of an alarm or a change of members
    QByteArray subject = {}; ///< the user, role, alarm, member, version or v2 path that it is about
    /// The role that a user gets or loses, the key of a permission, a member's URLs, the value of a v2 key.
    QByteArray detail = {};
    std::vector<Checkpoint> checkpoints = {};

    /// The ranges, puts and deletes of the request, from all branches, in their order. They point into it.
    [[nodiscard]] std::vector<const Step *> keySteps() const;
};

/// Any bytes are safe to pass.
[[nodiscard]] LoggedRequest decodeRequest(QByteArrayView data, bool isConfChange);

} // namespace etcdscope
