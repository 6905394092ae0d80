// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/stagedchange.h"
#include "ui/edit/review/reviewitem.h"

#include <QCoreApplication>

namespace etcdscope {

/// Describes writes for a ReviewPage.
struct StagedReview
{
    Q_DECLARE_TR_FUNCTIONS(StagedReview)

public:
    /// The item has keys, values and note, but no acts. `all` has the other half of a rename.
    [[nodiscard]] static ReviewItem item(const StagedChange &change, const StagedChanges &all);
    /// "slot 2 · 300" for a key of a typed table; otherwise empty. The type is guessed from this one key.
    [[nodiscard]] static QString readableKeyOf(const QByteArray &key);
    /// "TTL removed", "lease 694d…"; empty if a write changes neither.
    [[nodiscard]] static QString expiry(qint64 leaseBefore, qint64 leaseAfter, const TimeToLive &time,
                                        bool isNew);
};

} // namespace etcdscope
