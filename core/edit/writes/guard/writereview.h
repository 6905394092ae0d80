// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/guard/consent.h"
#include "core/edit/writes/journal.h"

#include <functional>
#include <memory>

namespace etcdscope {

class KeyStore;
class WriteGuard;

/// Holds writes until they are reviewed. The review looks for invalid values, broken app rules, a lost lease,
/// changed secrets, harm to Kubernetes, and a production cluster. Every WriteRun is made from a review, and
/// sends nothing until checkAndConfirm() succeeds.
class WriteReview final
{
public:
    /// Replaces the TTL of a write in `group` with the lease that was granted for that TTL.
    using LeaseAssignment = std::function<void(quint32 group, LeaseChoice &, TimeToLive &)>;

    /// `tag` names the run in the journal. `isPart` means that more writes follow with the same tag.
    WriteReview(KeyStore &store, WriteGuard &guard, const RunTag &tag, std::shared_ptr<const Writes> writes,
                Consent consent, bool isPart = false);

    /// Asks the user about whatever the Consent does not cover, and succeeds if the writes may be sent. The
    /// call is inactive if that is clear at once, or was confirmed before. Cancelling withdraws the question.
    [[nodiscard]] Call<void> checkAndConfirm() const;
    /// Call it after checkAndConfirm(). A lease that is granted earlier could expire while the user decides.
    void assignLeases(LeaseAssignment assign);

    [[nodiscard]] KeyStore &store() const { return *m_store; }
    [[nodiscard]] WriteGuard &guard() const { return *m_guard; }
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
    std::shared_ptr<bool> m_hasPassed = std::make_shared<bool>(false); // shared by all copies
};

} // namespace etcdscope
