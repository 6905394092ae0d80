// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/author.h"
#include "core/store/keystore.h"

#include <QCoreApplication>

namespace etcdscope {

/// Sentences about unsaved edits and staged changes, which all features share.
struct PendingText
{
    Q_DECLARE_TR_FUNCTIONS(PendingText)

public:
    /// Says who has made `now` of a key that was `before`; empty = it is gone.
    [[nodiscard]] static QString overtaken(Author author, const Entry &before,
                                           const std::optional<Entry> &now, const StoreFeatures &features);
    /// For keys that PendingChanges has left out.
    [[nodiscard]] static QString skipped(qint64 keys);
    /// For PendingChanges::Put::blockedKey.
    [[nodiscard]] static QString blocked(const QByteArray &key);
};

} // namespace etcdscope
