// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/survivorlist.h"
#include "ui/widgets/lists/listcell.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// A comparison of survivors in words. All texts are plain.
class SurvivorText final
{
    Q_DECLARE_TR_FUNCTIONS(SurvivorText)

public:
    [[nodiscard]] static QString name(const Survivor &survivor);
    [[nodiscard]] static QString headline(const SurvivorComparison &comparison);
    /// Caveats to headline(), such as members that were not compared and may be newer.
    [[nodiscard]] static QStringList caveats(const SurvivorComparison &comparison);
    /// The text of a survivor's Result column, such as "Recommended" or "Damaged".
    [[nodiscard]] static ListCell verdict(const SurvivorComparison &comparison, size_t survivor);
    /// Why not to recover the cluster from this survivor. Empty if it has no flaw and all committed writes.
    [[nodiscard]] static QString warning(const SurvivorComparison &comparison, size_t survivor);
    [[nodiscard]] static QString loss(const SurvivorLoss &loss, const Survivor &source);
    [[nodiscard]] static QString change(const LostKey &key);
    [[nodiscard]] static QString refusal(const QString &path, SurvivorList::Refusal why,
                                         const QString &detail);
};

} // namespace etcdscope
