// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/chained.h"
#include "core/edit/guard/writeguard.h"
#include "core/edit/write.h"

#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace etcdscope {

class Journal;
class KeyStore;

/// Collects the effects of writes whose former values are known.
class WriteExaminer final
{
public:
    /// `guard` is borrowed.
    explicit WriteExaminer(WriteGuard &guard);

    void add(const Write &write);
    [[nodiscard]] bool hasEffects() const { return !m_effects.isEmpty(); }
    /// Whether finish() has something to read, or has effects to report.
    [[nodiscard]] bool hasFindings() const { return hasEffects() || !m_strangers.empty(); }
    void setPartial() { m_effects.isPartial = true; }
    void setRevocation() { m_effects.revokesLease = true; }

    /// Reads a few keys of each usualResourceFolder() that gets other values, to see whether it holds stored
    /// objects. For a built-in resource, it is enough that the prefix does. Then it asks the guard, if
    /// there is something to ask.
    [[nodiscard]] Call<void> finish(KeyStore &store, const WriteGuard::Case &known) const;

private:
    WriteGuard &m_guard;
    ObjectReader m_reader;
    WriteEffects m_effects;
    std::map<QByteArray, WriteEffects::Finding> m_strangers; // by folder
};

/// The writes that checkWrites() looks at.
struct CheckedWrites
{
    std::shared_ptr<const Writes> writes;
    bool isPart = false;       ///< further writes of the run may follow
    bool isRevocation = false; ///< the keys are deleted by revoking their lease
};

/// Whether taking back the run `undone` is an undo. It is not for 0, and not for a redo: the undo of an undo.
[[nodiscard]] bool isUndoOf(const Journal &journal, quint64 undone);

/// Finds the WriteEffects, and passes them to WriteGuard::confirm(). The call succeeds if the writes may be
/// sent. It is not active if that is clear at once. Writes go through a WriteReview instead, which calls
/// this.
///
/// Writes without values are judged by samples, which are read: the first key of some hundred folders, and of
/// each usualResourceFolder(). What the user may not read is not judged.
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
