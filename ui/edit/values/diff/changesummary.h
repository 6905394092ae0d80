// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/changedfields.h"

#include <QCoreApplication>
#include <QList>
#include <QStringList>

namespace etcdscope {

struct Difference;

/// The summary above a value's line diff: which fields have changed, and what else. All texts are translated.
struct ChangeSummary
{
    Q_DECLARE_TR_FUNCTIONS(ChangeSummary)

public:
    static constexpr int maxFields = 6;

    QString title;             ///< "2 fields changed"
    QList<FieldChange> fields; ///< the first maxFields changed fields
    int moreFields = 0;
    QStringList remarks; ///< notes on other changes, such as "Also changed: comments"

    /// `difference` is the line diff of the two values. Call it on a worker.
    [[nodiscard]] static ChangeSummary of(const QByteArray &before, const QByteArray &after,
                                          const Encoding &encoding, const Difference &difference);
    /// Adds remarks on the secrets that differ in a masked diff, unless `fields` already name them.
    void addRemarksOnChangedSecrets(const Difference &masked);
    /// The note beside a changed field, such as "removed" or "secret changed". Empty for an ordinary edit.
    [[nodiscard]] static QString changeLabel(const FieldChange &change);
};

} // namespace etcdscope
