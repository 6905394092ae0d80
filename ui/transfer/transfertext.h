// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/copyrun.h"
#include "core/transfer/exportpreview.h"
#include "core/transfer/survey.h"

#include <QCoreApplication>

namespace etcdscope {

/// The sentences of the Transfer workspace.
struct TransferText
{
    Q_DECLARE_TR_FUNCTIONS(TransferText)

public:
    [[nodiscard]] static QString failure(const TransferFailure &failure);
    /// "12,000 of 50,000 keys, 8,400 a second". `total` 0 = unknown.
    [[nodiscard]] static QString progress(qint64 done, qint64 total, qint64 doneInTime, qint64 milliseconds);
    /// "TTL 10 min", "no TTL" or "lease ended", for KeyPair::seconds.
    [[nodiscard]] static QString expiry(qint64 seconds);
    /// What a copy would write, and what becomes of keys that expire.
    [[nodiscard]] static QString effect(const Survey &survey, const CopyChoices &choices,
                                        const CopyTotals &totals, const StoreFeatures &destination);
    /// What a person should know before copying; empty if there is nothing.
    [[nodiscard]] static QString warnings(const Survey &survey, const CopyChoices &choices,
                                          const CopyTotals &totals, qint64 journalLimit);

    /// What becomes of the names, as a sentence.
    [[nodiscard]] static QString mapping(const Mapping &mapping);
    /// How many keys an export will have, or that this is not known.
    [[nodiscard]] static QString count(const ExportPreview::Outcome &outcome);
    /// What a copy that rests has done.
    [[nodiscard]] static QString outcome(const CopyRun &run);
    /// What a source with the v2 API lacks.
    [[nodiscard]] static QString hiddenKeys();
    /// That the keys were salvaged, the keys that the query has skipped, and the hidden paths that do not
    /// exist. Empty if nothing of that applies.
    [[nodiscard]] static QString leftOut(const SourceFacts &facts);
    /// "revision 5", or that it is not known.
    [[nodiscard]] static QString position(const StoreFeatures &features, const SourceFacts &facts);

private:
    /// Empty if all hidden paths were found.
    [[nodiscard]] static QString notFound(const SourceFacts &facts);
    /// "/a, /b and 3 more".
    [[nodiscard]] static QString names(const QByteArrayList &first, qint64 total);
};

} // namespace etcdscope
