// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/chained.h"
#include "core/edit/writes/guard/writeguard.h"
#include "core/edit/writes/write.h"

#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace etcdscope {

class Journal;
class KeyStore;

/// Collects the effects of writes on a Kubernetes API server. The writes' previous values must be known.
class WriteExaminer final
{
public:
    explicit WriteExaminer(WriteGuard &guard);

    void add(const Write &write);
    [[nodiscard]] bool hasEffects() const { return !m_effects.isEmpty(); }
    /// Whether sampleFoldersAndConfirm() has something to read, or has effects to report.
    [[nodiscard]] bool hasFindings() const { return hasEffects() || !m_strangers.empty(); }
    void markEffectsIncomplete() { m_effects.isPartial = true; }
    void setRevocation() { m_effects.revokesLease = true; }

    /// Asks the guard to confirm the effects. If plain values are written to a usualResourceFolder(), it
    /// first reads a few keys there to see whether the folder holds Kubernetes objects. For a built-in
    /// resource, objects anywhere below the prefix are enough.
    [[nodiscard]] Call<void> sampleFoldersAndConfirm(KeyStore &store, const WriteGuard::Case &known) const;

private:
    WriteGuard &m_guard;
    ObjectReader m_reader;
    WriteEffects m_effects;
    // Writes of values that are not Kubernetes objects, by resource folder such as /registry/pods/.
    std::map<QByteArray, WriteEffects::Finding> m_strangers;
};

struct CheckedWrites
{
    std::shared_ptr<const Writes> writes;
    bool isPart = false;       ///< more writes of the same operation may follow
    bool isRevocation = false; ///< the keys are deleted by revoking their lease
};

/// Whether reverting the run with the id `undone` is an undo. False for 0, and for a redo (undoing an undo).
[[nodiscard]] bool isUndoOf(const Journal &journal, quint64 undone);

/// Finds the WriteEffects, and passes them to WriteGuard::confirm(). The call succeeds if the writes may be
/// sent, and is inactive if that is clear at once. To send writes, use WriteReview, which calls this.
///
/// If the previous values are not known, it reads samples: the first key of up to 256 folders, and of each
/// usualResourceFolder(). Keys that the user may not read are not checked.
[[nodiscard]] Call<void> checkWrites(KeyStore &store, WriteGuard &guard, const CheckedWrites &checked,
                                     const WriteGuard::Case &known);

/// Answers with `next()` once a check has succeeded, and otherwise with the error of the check.
template<class T>
[[nodiscard]] Call<T> afterCheck(Call<void> check, QObject *context, std::function<Call<T>()> next)
{
    if (!check.isActive())
        return next();
    return chained<T>(std::move(check), context, [next = std::move(next)](const Result<void> &checked) {
        return checked ? next() : answered<T>(checked.error());
    });
}

} // namespace etcdscope
