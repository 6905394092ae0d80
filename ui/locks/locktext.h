// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class LockBoard;
class LockClaim;
struct Contender;
struct LockQueue;

/// Locks and elections are the same kind of queue, but they have different words.
enum class LockKind { Lock, Election };

/// The texts of the panel that differ between locks and elections.
enum class LockWord {
    Tab,
    Names, ///< header of the list, and its name for a screen reader
    Holder,
    Waiting,
    Queue, ///< name of the queue for a screen reader
    NothingTitle,
    NothingText,
    ChooseTitle,
    ChooseText,
    Acquire, ///< names of actions
    Renew,
    Release,
    Break,
    Refresh,
    Group,
    AcquireTitle, ///< texts of the AcquireSheet
    AcquireButton,
    NameLabel,
    Note, ///< an explanation for users who look for their locks here; may be empty
};
[[nodiscard]] QString lockWord(LockKind kind, LockWord word);

/// "41 s", "until released".
[[nodiscard]] QString timeLeftText(const LockBoard &board, const Contender &contender);
/// Returns the contender's token in a form that can be shown.
[[nodiscard]] QString tokenText(const Contender &contender);
/// Returns one or two sentences that say who holds the lock and how many wait.
[[nodiscard]] QString queueText(LockKind kind, const LockQueue &queue);
/// Returns what this program's own claim is doing; empty when the claim has ended.
[[nodiscard]] QString claimText(LockKind kind, const LockClaim &claim);
/// Returns a message that says how a claim has ended.
[[nodiscard]] QString endText(LockKind kind, const LockClaim &claim);

} // namespace etcdscope
