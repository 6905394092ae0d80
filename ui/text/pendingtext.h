// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/author.h"
#include "core/edit/writeoutcome.h"
#include "core/store/keystore.h"

#include <QCoreApplication>

namespace etcdscope {

/// Sentences about unsaved edits and staged changes, which all features share.
struct PendingText
{
    Q_DECLARE_TR_FUNCTIONS(PendingText)

public:
    /// Says who changed a key from `before` to `now`. An empty `now` means that the key was deleted.
    [[nodiscard]] static QString keyChangedSentence(Author author, const Entry &before,
                                                    const std::optional<Entry> &now,
                                                    const StoreFeatures &features);
    /// Says that `keys` keys were not staged, because each already has a staged change or an unsaved edit.
    [[nodiscard]] static QString skippedKeysSentence(qint64 keys);
    /// Says that nothing was staged, because `key` has a conflicting staged change or unsaved edit.
    [[nodiscard]] static QString stagingBlockedSentence(const QByteArray &key);
    /// Says how many of `total` keys were written, and why the others were not.
    [[nodiscard]] static QString shortfall(const WriteOutcome &outcome, qint64 total);
};

} // namespace etcdscope
