// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyranges.h"
#include "core/values/validation/problem.h"

#include <map>

namespace etcdscope {

/// The problems that app definitions find in the stored keys, for `@problem`. Immutable, so threads share it.
struct StoredAppProblems
{
    struct OfKey
    {
        QByteArray value = {}; ///< the problems apply only while the key has this value
        Problems problems = {};
    };

    std::map<QByteArray, OfKey> keys = {}; ///< only the keys that have problems
    KeyRanges unchecked = {}; ///< keys that an app definition covers, but that are not fully checked
};

} // namespace etcdscope
