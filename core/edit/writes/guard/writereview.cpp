// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/guard/writereview.h"

#include "core/edit/writes/guard/writecheck.h"
#include "core/edit/writes/guard/writeguard.h"

#include <utility>

namespace etcdscope {

namespace {

class LeasedWrites final : public Writes
{
public:
    LeasedWrites(std::shared_ptr<const Writes> reviewed, WriteReview::LeaseAssignment assign)
        : m_reviewed(std::move(reviewed))
        , m_assign(std::move(assign))
    {
    }

    [[nodiscard]] quint32 size() const override { return m_reviewed->size(); }
    [[nodiscard]] std::vector<Write> at(quint32 group) const override
    {
        std::vector<Write> writes = m_reviewed->at(group);
        for (Write &write : writes)
            m_assign(group, write.lease, write.timeToLive);
        return writes;
    }
    [[nodiscard]] bool hasValues() const override { return m_reviewed->hasValues(); }

private:
    const std::shared_ptr<const Writes> m_reviewed;
    const WriteReview::LeaseAssignment m_assign;
};

} // namespace

WriteReview::WriteReview(KeyStore &store, WriteGuard &guard, const RunTag &tag,
                         std::shared_ptr<const Writes> writes, Consent consent, bool isPart)
    : m_store(&store)
    , m_guard(&guard)
    , m_tag(tag)
    , m_writes(std::move(writes))
    , m_consent(std::move(consent))
    , m_isPart(isPart)
{
}

Call<void> WriteReview::checkAndConfirm() const
{
    if (*m_hasPassed || !m_guard->hasQuestion() || m_writes->size() == 0 || onlyRenews())
        return {};
    const auto check = [review = *this](const Result<ProblemReport> &unseen) {
        return checkWrites(*review.m_store, *review.m_guard, {review.m_writes, review.m_isPart},
                           {.run = review.m_tag.id,
                            .problems = *unseen,
                            .isConfirmed = review.m_consent.isConfirmed,
                            .bypassesApiServer = review.m_consent.bypassesApiServer});
    };
    const auto checkAndWait = [check](const Result<ProblemReport> &unseen) {
        Call<void> checking = check(unseen);
        return checking.isActive() ? std::move(checking) : answered<void>({});
    };
    Call<void> passing = m_consent.problems
                             ? check(ProblemReport())
                             : chained<void>(m_guard->validate(m_writes), m_guard, checkAndWait);
    *m_hasPassed = !passing.isActive();
    if (*m_hasPassed)
        return {};
    return std::move(passing).transform([hasPassed = m_hasPassed](const Result<void> &result) {
        *hasPassed = bool(result);
        return result;
    });
}

void WriteReview::assignLeases(LeaseAssignment assign)
{
    m_writes = std::make_shared<LeasedWrites>(m_writes, std::move(assign));
}

/// A single quiet write only renews a TTL. That TTL was reviewed when it was set.
bool WriteReview::onlyRenews() const
{
    if (m_writes->size() != 1)
        return false;
    const std::vector<Write> group = m_writes->at(0);
    return group.size() == 1 && group.front().quiet;
}

} // namespace etcdscope
