// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keyindex.h"

namespace etcdscope {

/// Neighbouring rows of one directory.
struct RowSpan
{
    DirectoryId directory = noDirectory;
    int first = 0;
    int last = -1;

    friend bool operator==(const RowSpan &, const RowSpan &) = default;
};

} // namespace etcdscope
