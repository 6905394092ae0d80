// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/author.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/edit/writes/writeoutcome.h"
#include "core/store/keystore.h"

#include <QByteArrayList>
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
    /// Says why the write of one key is not Done.
    [[nodiscard]] static QString shortfall(const WriteOutcome &outcome);
    /// Says how many changes of a ChangeSet were written, and why the others in `stage` were not.
    [[nodiscard]] static QString shortfall(const StageApply::Report &report, const Stage &stage);
    /// Says why an attempt was Blocked.
    [[nodiscard]] static QString obstacleSentence(const Stage &stage);
    /// Names the first denied key of `stage` with the cause, or else describes `error`.
    [[nodiscard]] static QString failureSentence(const Stage &stage, const Error &error);
    /// `denial` is not None.
    [[nodiscard]] static QString denialSentence(const QByteArray &key, Denial denial);
    /// The warning of a review that takes several transactions.
    [[nodiscard]] static QString batchesSentence(qsizetype batches);
    /// Puts the first few keys in place of `%1`. Empty if there are no keys.
    [[nodiscard]] static QString withKeys(const QString &sentence, const QByteArrayList &keys);
};

} // namespace etcdscope
