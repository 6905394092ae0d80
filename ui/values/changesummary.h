// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/changedfields.h"

#include <QCoreApplication>
#include <QList>
#include <QStringList>

namespace etcdscope {

struct Difference;

/// What a review says about a change above its line diff. All texts are translated.
struct ChangeSummary
{
    Q_DECLARE_TR_FUNCTIONS(ChangeSummary)

public:
    static constexpr int maxFields = 6;

    QString title;             ///< "2 fields changed"
    QList<FieldChange> fields; ///< the first maxFields changed fields
    int moreFields = 0;
    QStringList remarks; ///< on changes that `fields` do not show

    /// `difference` is the line diff of the two values. Call it on a worker.
    [[nodiscard]] static ChangeSummary of(const QByteArray &before, const QByteArray &after,
                                          const Encoding &encoding, const Difference &difference);
    /// Adds remarks on the secrets that differ in a masked diff, unless `fields` already name them.
    void addSecrets(const Difference &masked);
    /// "removed", "secret changed"; empty for an ordinary change of the value.
    [[nodiscard]] static QString changeLabel(const FieldChange &change);
};

} // namespace etcdscope
