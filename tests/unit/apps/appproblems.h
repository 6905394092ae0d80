// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appanalysis.h"
#include "core/values/validation/problem.h"

namespace etcdscope {

/// Returns the problems of all objects, by key. A key without problems has no entry.
inline AppProblems problemsByKey(const AppAnalysis &analysis)
{
    AppProblems all;
    for (const AppObject &object : analysis.objects) {
        for (const AppProblem &one : object.problems)
            all[one.spot.key] += one.problem;
    }
    return all;
}

} // namespace etcdscope
