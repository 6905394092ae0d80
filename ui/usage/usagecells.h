// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/usage/usagereport.h"
#include "core/usage/writerates.h"
#include "ui/usage/usagenode.h"

#include <QCoreApplication>
#include <QString>

#include <optional>

namespace etcdscope {

/// What the table and the treemap say of a row, as plain text. `rate` is empty where it is not known.
struct UsageCells
{
    Q_DECLARE_TR_FUNCTIONS(UsageCells)

public:
    using Rate = std::optional<WriteRate>;

    [[nodiscard]] static QString title(UsageColumn column, const UsageGrouping &grouping);
    [[nodiscard]] static QString explanation(UsageColumn column);
    /// The number in a cell; 0 for the name.
    [[nodiscard]] static double number(const UsageFigures &figures, const Rate &rate, UsageColumn column);
    /// Empty for 0, so that the figures that matter stand out.
    [[nodiscard]] static QString text(const UsageNode &node, const Rate &rate, UsageColumn column);
    /// For a tooltip. That of the name has all figures, as a narrow table lacks some columns.
    [[nodiscard]] static QString details(const UsageNode &node, const Rate &rate, UsageColumn column,
                                         bool isExact);
    /// What most of a row is, such as "6,300 old revisions".
    [[nodiscard]] static QString mainPart(const UsageFigures &figures);

private:
    [[nodiscard]] static QString sizeDetails(const UsageNode &node, bool isExact);
    [[nodiscard]] static QString rateDetails(const WriteRate &rate);
};

} // namespace etcdscope
