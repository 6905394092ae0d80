// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/writerates.h"
#include "ui/analysis/usage/usagenode.h"

#include <QCoreApplication>
#include <QString>

#include <optional>

namespace etcdscope {

/// The plain texts for a row in the table and the treemap. A `rate` argument is empty if it is not known.
struct UsageCells
{
    Q_DECLARE_TR_FUNCTIONS(UsageCells)

public:
    using Rate = std::optional<WriteRate>;

    [[nodiscard]] static QString title(UsageColumn column, const UsageGrouping &grouping);
    [[nodiscard]] static QString explanation(UsageColumn column);
    [[nodiscard]] static double number(const UsageFigures &figures, const Rate &rate, UsageColumn column);
    /// The text of a cell. A zero is shown as an empty cell, so that the other figures stand out.
    [[nodiscard]] static QString text(const UsageNode &node, const Rate &rate, UsageColumn column);
    /// A cell's tooltip. The name cell's tooltip has all figures, because a narrow table hides some columns.
    [[nodiscard]] static QString details(const UsageNode &node, const Rate &rate, UsageColumn column,
                                         bool isExact);
    /// Describes the largest part of a row's size, such as "6,300 old revisions".
    [[nodiscard]] static QString largestPartText(const UsageFigures &figures);

private:
    [[nodiscard]] static QString sizeDetails(const UsageNode &node, bool isExact);
    [[nodiscard]] static QString rateDetails(const WriteRate &rate);
};

} // namespace etcdscope
