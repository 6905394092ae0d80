// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/workspace/effectsheet.h"

#include <QStringList>

#include <memory>
#include <vector>

namespace etcdscope {

/// Asks before a transaction runs that deletes ranges, or that writes in production. It counts the keys of
/// the ranges.
class RunSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RunSheet)

public:
    /// `store` is borrowed. `keepsFormer` is what the person wants, see runByHand().
    RunSheet(WriteTarget &target, KeyStore &store, const Transaction &transaction, bool keepsFormer);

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
    QStringList m_counted;
    qint64 m_keys = 0;
    bool m_isUncounted = false;
};

} // namespace etcdscope
