// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/bulk/bulkcopy.h"

namespace etcdscope {

std::vector<Write> CopyWrites::at(quint32 key) const
{
    const Entry old = m_plan->entry(key);
    const QByteArray name = m_mapping.nameFor(*m_plan, key);
    return {{.key = old.key,
             .expected = old,
             .wanted = m_removesOld ? Write::Wanted::Gone : Write::Wanted::Unchanged,
             .partner = m_removesOld ? name : QByteArray()},
            {.key = name,
             .wanted = m_plan->hasValues() ? Write::Wanted::Value : Write::Wanted::Copy,
             .value = old.value,
             .lease = LeaseChoice::of(old.lease),
             .seenAt = m_plan->position(),
             .partner = m_removesOld ? old.key : QByteArray(),
             .isVerbatim = true}};
}

BulkCopy::BulkCopy(KeyStore &store, Journal &journal, WriteGuard &guard,
                   const std::shared_ptr<const BulkPlan> &plan, const BulkMapping &mapping, bool removesOld,
                   const std::vector<quint32> &skipped, bool allOrNothing, const Consent &consent)
    : BulkRun(
          {store, guard, journal.newRun(), std::make_shared<CopyWrites>(plan, mapping, removesOld), consent},
          journal, plan, removesOld ? BulkKind::Rename : BulkKind::Duplicate,
          allOrNothing ? Persistence::AllOrNothing : Persistence::UntilDone)
{
    for (const quint32 key : skipped)
        setOutcome(key, Outcome::Occupied);
}

} // namespace etcdscope
