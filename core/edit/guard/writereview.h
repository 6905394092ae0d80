// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/guard/consent.h"
#include "core/edit/journal.h"

#include <functional>
#include <memory>

namespace etcdscope {

class KeyStore;
class WriteGuard;

/// Writes, and the one review that they must pass: problems, app rules, a lost lease, changed secrets,
/// Kubernetes and production. A WriteRun takes its writes from nothing else, and sends none before pass().
class WriteReview final
{
public:
    /// Gives a write of a group the lease that was granted for its time to live.
    using LeaseAssignment = std::function<void(quint32 group, LeaseChoice &, TimeToLive &)>;

    /// `store` and `guard` are borrowed. `tag` names the run in the journal. `isPart` = more writes follow
    /// with the same tag.
    WriteReview(KeyStore &store, WriteGuard &guard, const RunTag &tag, std::shared_ptr<const Writes> writes,
                Consent consent, bool isPart = false);

    /// Succeeds if the writes may be sent, after a question about whatever the Consent does not cover. It is
    /// not active if that is clear at once, or if they have passed before. Cancelling withdraws the question.
    [[nodiscard]] Call<void> pass() const;
    /// Leases are granted after pass(), so that none runs out while the user decides.
    void assignLeases(LeaseAssignment assign);

    [[nodiscard]] KeyStore &store() const { return *m_store; }
    [[nodiscard]] const RunTag &tag() const { return m_tag; }
    [[nodiscard]] const std::shared_ptr<const Writes> &writes() const { return m_writes; }

private:
    [[nodiscard]] bool onlyRenews() const;

    KeyStore *m_store;
    WriteGuard *m_guard;
    RunTag m_tag;
    std::shared_ptr<const Writes> m_writes;
    Consent m_consent;
    bool m_isPart;
    std::shared_ptr<bool> m_hasPassed = std::make_shared<bool>(false); // by any copy
};

} // namespace etcdscope
