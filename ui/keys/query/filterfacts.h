// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/query/queryline.h"

#include <QCoreApplication>
#include <QString>

namespace etcdscope {

struct FilterOutcome;

/// Builds the content of the summary line below the filter of a table or an event list.
struct FilterFacts
{
    Q_DECLARE_TR_FUNCTIONS(FilterFacts)

public:
    /// The line says if the filter was searched as plain text, or offers that. `scope` is appended to it.
    [[nodiscard]] static QueryLine::Facts of(const FilterOutcome &outcome, const QString &scope,
                                             bool isComplete);
};

} // namespace etcdscope
