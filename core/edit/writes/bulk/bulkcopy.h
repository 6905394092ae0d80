// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/bulk/bulkmapping.h"
#include "core/edit/writes/bulk/bulkrun.h"

namespace etcdscope {

/// Writes that give every key of a plan a new name. The new key gets the value and the lease of the old key.
/// With `removesOld`, the same transaction deletes the old key. An old key that has changed is left alone.
class CopyWrites final : public Writes
{
public:
    CopyWrites(std::shared_ptr<const BulkPlan> plan, BulkMapping mapping, bool removesOld)
        : m_plan(std::move(plan))
        , m_mapping(std::move(mapping))
        , m_removesOld(removesOld)
    {
    }

    [[nodiscard]] quint32 size() const override { return m_plan->size(); }
    [[nodiscard]] std::vector<Write> at(quint32 key) const override;
    [[nodiscard]] bool hasValues() const override { return m_plan->hasValues(); }

private:
    const std::shared_ptr<const BulkPlan> m_plan;
    const BulkMapping m_mapping;
    const bool m_removesOld;
};

/// Duplicates the keys of a plan, or renames them.
class BulkCopy final : public BulkRun
{
    Q_OBJECT

public:
    /// Leaves out the keys with the numbers `skipped`, because their new names exist. With `allOrNothing`,
    /// the first conflict stops the run.
    BulkCopy(KeyStore &store, Journal &journal, WriteGuard &guard,
             const std::shared_ptr<const BulkPlan> &plan, const BulkMapping &mapping, bool removesOld,
             const std::vector<quint32> &skipped, bool allOrNothing, const Consent &consent = {});
};

} // namespace etcdscope
