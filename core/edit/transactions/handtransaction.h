// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <vector>

namespace etcdscope {

class Journal;
class WriteGuard;

/// What a person should know before running a transaction.
struct TransactionFacts
{
    qint64 operations = 0; ///< as the server counts them against its limit
    qint64 bytes = 0;      ///< of keys and values
    bool hasEmptyKey = false;
    QByteArray writtenTwice; ///< a key that one branch writes twice, which etcd refuses; empty = none
    std::vector<KeyRange> deletedRanges; ///< of all branches, without single keys
};

[[nodiscard]] TransactionFacts factsOf(const Transaction &transaction);
/// Returns the puts and deletions of all branches, also of nested transactions.
[[nodiscard]] std::vector<Step> writingSteps(const Transaction &transaction);

/// A ReadStep of runByHand() returns at most this many keys. StepResult::count tells how many there are.
constexpr qint64 mostKeysReadByHand = 200;

/// Commits a transaction as it is, once, and adds its writes to the journal. With `keepsFormer`, each write
/// asks for the former value, so that it can be undone; that needs the right to read. Where the journal is
/// kept on disk, the keys of both branches are also read and put there first. If the answer is lost, nothing
/// can tell what happened: the journal gets a run with these keys as unknown, or without entries. Cancelling
/// the call has the same effect on the cluster.
[[nodiscard]] Call<TransactionResult> runByHand(KeyStore &store, Journal &journal, WriteGuard &guard,
                                                const Transaction &transaction, bool keepsFormer);

void setRange(Condition &condition, const KeyRange &range);

} // namespace etcdscope
