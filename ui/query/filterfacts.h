// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/query/queryline.h"

#include <QCoreApplication>
#include <QString>

namespace etcdscope {

struct FilterOutcome;

/// What the line below the filter of a table or of a list of events says.
struct FilterFacts
{
    Q_DECLARE_TR_FUNCTIONS(FilterFacts)

public:
    /// Says which reading is shown, and offers the other. `scope` are sentences of the caller.
    [[nodiscard]] static QueryLine::Facts of(const FilterOutcome &outcome, const QString &scope,
                                             bool isComplete);
};

} // namespace etcdscope
