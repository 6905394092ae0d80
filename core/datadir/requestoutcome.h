// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

namespace etcdscope {

/// How far an entry of the log has come.
enum class RequestStatus {
    Applied,     ///< the database on disk has applied it
    Agreed,      ///< but the database lacks it
    NotKnown,    ///< it may have been agreed and acknowledged
    Overwritten, ///< by a later leader, so it never happened
};

/// What became of one request, as far as the database and the log prove it. For one that the database lacks:
/// what becomes of it if it is applied.
struct RequestOutcome
{
    enum class Effect {
        Unknown, ///< it may have been refused, or have taken either branch
        Changed, ///< keys
        NoChange,
        Refused,
    };
    enum class Branch { Unknown, Success, Failure };

    Effect effect = Effect::Unknown;
    Branch branch = Branch::Unknown;
    qint64 revision = 0; ///< that it made; 0 = none, or not known
    /// The nearest revisions that are known before and after it; 0 = none.
    qint64 revisionBefore = 0;
    qint64 revisionAfter = 0;
};

/// The revision of a store at some time is one of these.
struct RevisionBounds
{
    static constexpr qint64 unbounded = qint64(1) << 62;

    qint64 low = 1;
    qint64 high = unbounded; ///< included

    [[nodiscard]] static RevisionBounds exactly(qint64 revision) { return {revision, revision}; }
    [[nodiscard]] bool isExact() const { return low == high; }
};

} // namespace etcdscope
