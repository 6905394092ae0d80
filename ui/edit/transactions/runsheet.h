// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "core/values/validation/problem.h"
#include "ui/workspace/sheets/effectsheet.h"

#include <QStringList>

#include <memory>
#include <vector>

namespace etcdscope {

class KeySpace;

/// Asks before a transaction runs that deletes ranges, writes in production, or writes a value with a new
/// problem. It counts the keys of the ranges, and validates the values.
class RunSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RunSheet)

public:
    /// `keys` is borrowed. `keepsFormer` is what the person wants, see runByHand(). `report` is that of
    /// validateTransaction(), if the caller has it.
    RunSheet(WriteTarget &target, KeySpace &keys, const Transaction &transaction, bool keepsFormer,
             const std::optional<ProblemReport> &report);

    /// Whether the sheet is needed whatever the values are.
    [[nodiscard]] static bool isNeeded(const WriteTarget &target, const Transaction &transaction);
    /// False if the former values are too many for one answer.
    [[nodiscard]] bool keepsFormer() const;

private:
    void countNext();
    [[nodiscard]] Effect effect() const;

    KeyStore &m_store;
    const bool m_wantsFormer;
    std::vector<KeyRange> m_ranges; // that are not counted yet
    std::unique_ptr<Listing> m_counting;
    Call<ProblemReport> m_validating;
    QStringList m_counted;
    qint64 m_keys = 0;
    bool m_isUncounted = false;
};

} // namespace etcdscope
