// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/analysis/datadir/requestoutcome.h"
#include "core/store/keyrange.h"

#include <array>
#include <vector>

namespace etcdscope {

/// One WAL row, with its puts and deletes in a flat list. A plain put or delete counts as the success branch
/// of a transaction without comparisons.
class RequestWrites final
{
    Q_DISABLE_COPY_MOVE(RequestWrites)

public:
    using Branch = RequestOutcome::Branch;
    static constexpr std::array<Branch, 2> branches{Branch::Success, Branch::Failure};

    struct Write
    {
        const LoggedRequest::Step *step = nullptr;
        Branch branch = Branch::Success;
        bool isNested = false; ///< inside a nested transaction, whose own branch is not determined

        [[nodiscard]] bool isDelete() const { return step->kind == LoggedRequest::Kind::Delete; }
        [[nodiscard]] bool isRange() const { return isDelete() && !step->rangeEnd.isEmpty(); }
        [[nodiscard]] KeyRange range() const;
    };

    /// A row that cannot be read has the kind Unknown. `reader` must read from `log`.
    RequestWrites(const RaftLog &log, RaftLog::Reader &reader, qsizetype row);

    [[nodiscard]] bool isUnknown() const { return request.kind == LoggedRequest::Kind::Unknown; }
    [[nodiscard]] bool isRevoke() const { return request.kind == LoggedRequest::Kind::RevokeLease; }
    [[nodiscard]] bool isTransaction() const { return request.kind == LoggedRequest::Kind::Txn; }
    /// Whether the branch needs a lease, key or revision to exist. Without it, etcd rejects the request.
    [[nodiscard]] bool dependsOnExistingData(Branch branch) const
    {
        return m_needs[branch == Branch::Failure];
    }

    const RaftLog::Entry entry;
    const LoggedRequest request;
    std::vector<Write> writes;

private:
    void add(const LoggedRequest::Step &step, Branch branch, bool isNested);

    std::array<bool, 2> m_needs{};
};

} // namespace etcdscope
