// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

namespace etcdscope {

/// Whether a WAL entry was committed and applied.
enum class RequestStatus {
    Applied,     ///< the database on disk has applied it
    Agreed,      ///< committed, but not yet in the database
    NotKnown,    ///< may or may not have been committed and acknowledged
    Overwritten, ///< replaced by a later leader, so it was never applied
};

/// The outcome of one request, as far as the database and the WAL prove it. For an unapplied request, it is
/// the outcome that applying it would have.
struct RequestOutcome
{
    enum class Effect {
        Unknown, ///< it may have been refused, or have taken either branch
        Changed, ///< the request changed at least one key
        NoChange,
        Refused,
    };
    enum class Branch { Unknown, Success, Failure };

    Effect effect = Effect::Unknown;
    Branch branch = Branch::Unknown;
    qint64 revision = 0; ///< the revision that the request created; 0 = none, or not known
    /// The nearest known revisions before and after this request; 0 = none.
    qint64 revisionBefore = 0;
    qint64 revisionAfter = 0;
};

/// The lowest and highest revision that the store can have had at some point.
struct RevisionBounds
{
    static constexpr qint64 unbounded = qint64(1) << 62;

    qint64 low = 1;
    qint64 high = unbounded; ///< included

    [[nodiscard]] static RevisionBounds exactly(qint64 revision) { return {revision, revision}; }
    [[nodiscard]] bool isExact() const { return low == high; }
};

} // namespace etcdscope
