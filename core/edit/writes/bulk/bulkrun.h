// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/bulk/bulkplan.h"
#include "core/edit/writes/bulk/bulkpreview.h"
#include "core/edit/writes/writerun.h"
#include "core/store/keyranges.h"

namespace etcdscope {

/// What the review of a deletion has told the user.
struct DeleteTerms
{
    bool allOrNothing = false; ///< requires BulkDelete::fitsOneTransaction()
    /// The keys outside of these ranges are skipped, because the user may not write them.
    std::optional<KeyRanges> writable = {};
};

/// A run on the keys of a plan. Group number n is about key number n of the plan. BulkRunner owns the run.
class BulkRun : public WriteRun
{
    Q_OBJECT

public:
    [[nodiscard]] BulkKind kind() const { return m_kind; }
    [[nodiscard]] const BulkPlan &plan() const { return *m_plan; }
    /// How many keys in the scope were created after the preview. The run does not touch them.
    [[nodiscard]] qint64 createdMeanwhile() const { return m_created; }
    /// The names of those keys, at most mostExceptions.
    [[nodiscard]] const std::vector<QByteArray> &createdNames() const { return m_createdNames; }
    /// How many more keys the server has deleted than the preview listed. They cannot be undone.
    [[nodiscard]] qint64 unlistedDeletions() const { return m_unlisted; }
    /// Whether the user has undone writes of this run. Its outcomes no longer tell what the cluster has.
    [[nodiscard]] bool isUndone() const
    {
        const JournalRun *const run = m_journal.find(id());
        return run && run->takenBack > 0;
    }
    [[nodiscard]] bool canResume() const final { return WriteRun::canResume() && !isUndone(); }

protected:
    BulkRun(WriteReview review, Journal &journal, std::shared_ptr<const BulkPlan> plan, BulkKind kind,
            Persistence persistence)
        : WriteRun(std::move(review), journal, persistence)
        , m_plan(std::move(plan))
        , m_kind(kind)
    {
        connect(&journal, &Journal::takenBack, this, &WriteRun::progressed);
    }

    const std::shared_ptr<const BulkPlan> m_plan;
    qint64 m_created = 0;
    qint64 m_unlisted = 0;
    std::vector<QByteArray> m_createdNames;

private:
    const BulkKind m_kind;
};

} // namespace etcdscope
