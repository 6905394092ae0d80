// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appanalysis.h"

namespace etcdscope {

/// One result of an expression.
struct AppValue
{
    QByteArray text = {};        ///< not masked
    const Datum *part = nullptr; ///< the stored field in AppObject::value; null = the text is computed
    AppSpot spot = {};           ///< of `part`
    bool isInList = false;       ///< `spot.path` leads through a list
};

/// A path that ends at a list yields its elements. A missing field yields nothing, and so does a function
/// that lacks an argument. The results are valid as long as `analysis`.
[[nodiscard]] std::vector<AppValue> evaluate(const AppExpression &expression, const AppAnalysis &analysis,
                                             const AppObject &object);

/// Null if `map` is no map, or has no such member.
[[nodiscard]] const Datum *memberOf(const Datum &map, QByteArrayView name, bool ignoresCase);

} // namespace etcdscope
