// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/write.h"
#include "core/edit/writes/writeoutcome.h"
#include "core/store/keystore.h"

#include <QElapsedTimer>

#include <span>

namespace etcdscope {

/// Groups of writes that one transaction commits. WriteRun sends the batch, and judge() tells what became of
/// each group if the transaction did not succeed.
struct WriteBatch
{
    struct Item
    {
        quint32 group = 0; ///< number of the group in Writes
        std::vector<Write> writes = {};
        int renewals = 0; ///< how often somebody wrote the same value again since, see judge()
    };

    std::vector<Item> items = {};
    bool isSentOnce = false;        ///< WriteRun::Persistence::Once
    bool hasValues = true;          ///< as Writes::hasValues()
    bool isLost = false;            ///< sent but not answered: the keys must be read
    bool isUnsure = false;          ///< an earlier transaction with these writes may still take effect
    std::optional<Error> loss = {}; ///< why no answer came
    QElapsedTimer sent = {};

    /// Returns an empty batch that can take over items of this one.
    [[nodiscard]] WriteBatch next() const;
    /// Whether the batch holds copies without values (Write::Wanted::Copy). Read and judge such a batch
    /// before sending it: judge() fills in the values of the originals.
    [[nodiscard]] bool lacksValues() const;
    /// Estimates the size of the transaction.
    [[nodiscard]] qint64 bytes() const;

    /// Commits all writes in one transaction. If a key is not as the person saw it, the transaction writes
    /// nothing and reads the keys instead. For a group of more than two writes, call read() then.
    [[nodiscard]] Call<TransactionResult> send(KeyStore &store);
    /// Reads the keys of all writes, with one step for each write.
    [[nodiscard]] Call<TransactionResult> read(KeyStore &store) const;
    /// Returns what became of an item. `now` holds its keys as they were read after the transaction failed,
    /// or after its answer was lost. Pending means that nothing happened and that the item can be sent again.
    ///
    /// Services write the same value again and again to renew a lease or a time to live. That is no conflict:
    /// the item then expects the newer revision and stays Pending.
    [[nodiscard]] KeyOutcome judge(Item &item, std::span<const StepResult> now) const;

private:
    [[nodiscard]] std::vector<Step> reads() const;
    [[nodiscard]] bool follow(Item &item, const StepResult &now) const;
};

/// Tells how many groups of writes fit into one transaction of a store.
class TransactionRoom final
{
public:
    explicit TransactionRoom(const StoreFeatures &features);

    /// Returns `features` with room for at most `bytes` of writes in one transaction.
    [[nodiscard]] static StoreFeatures narrowed(StoreFeatures features, qint64 bytes);

    /// Adds a group. Returns false if the transaction has no room for it; then the group is counted as the
    /// first one of the next transaction. A group that is too large even for an empty transaction is
    /// accepted, so that the server decides.
    [[nodiscard]] bool add(std::span<const Write> group);

private:
    int m_mostSteps;
    qint64 m_mostBytes;
    int m_steps = 0;
    qint64 m_bytes = 0;
};

} // namespace etcdscope
