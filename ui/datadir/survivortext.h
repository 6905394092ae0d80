// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/survivorlist.h"
#include "ui/widgets/listcell.h"

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// A comparison of survivors in words. All texts are plain.
class SurvivorText final
{
    Q_DECLARE_TR_FUNCTIONS(SurvivorText)

public:
    /// The member's name, else its id, else the name of the folder.
    [[nodiscard]] static QString name(const Survivor &survivor);
    /// Says which survivor to recover from.
    [[nodiscard]] static QString headline(const SurvivorComparison &comparison);
    /// Caveats to headline(), such as members that were not compared and may be newer.
    [[nodiscard]] static QStringList caveats(const SurvivorComparison &comparison);
    /// A few words on one survivor, for its row.
    [[nodiscard]] static ListCell verdict(const SurvivorComparison &comparison, size_t survivor);
    /// Why not to recover the cluster from this survivor. Empty if it is as good as the recommended one.
    [[nodiscard]] static QString warning(const SurvivorComparison &comparison, size_t survivor);
    [[nodiscard]] static QString loss(const SurvivorLoss &loss, const Survivor &source);
    [[nodiscard]] static QString change(const LostKey &key);
    [[nodiscard]] static QString refusal(const QString &path, SurvivorList::Refusal why,
                                         const QString &detail);
};

} // namespace etcdscope
