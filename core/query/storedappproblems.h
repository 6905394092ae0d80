// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyranges.h"
#include "core/validation/problem.h"

#include <map>

namespace etcdscope {

/// What app definitions find in the stored keys, for `@problem`. It never changes, so threads share it.
struct StoredAppProblems
{
    struct OfKey
    {
        QByteArray value = {}; ///< the problems hold only for this value
        Problems problems = {};
    };

    std::map<QByteArray, OfKey> keys = {}; ///< only those with problems
    KeyRanges unchecked = {};              ///< keys of apps that are not fully analyzed
};

} // namespace etcdscope
