// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appanalysis.h"

namespace etcdscope {

struct AppValue
{
    QByteArray text = {};        ///< not masked
    const Datum *part = nullptr; ///< the stored field in AppObject::value; null = the text is computed
    AppSpot spot = {};           ///< where `part` is stored
};

/// Evaluates `expression` for `object`. A list field yields one result per element. A missing field yields no
/// result, nor does a function of a missing field. The results point into `analysis`.
[[nodiscard]] std::vector<AppValue> evaluate(const AppExpression &expression, const AppAnalysis &analysis,
                                             const AppObject &object);

[[nodiscard]] const Datum *memberOf(const Datum &map, QByteArrayView name, bool ignoresCase);

} // namespace etcdscope
