// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "core/keys/query/query.h"

namespace etcdscope {

struct TableLayout;

/// Turns the text of a table's filter into a query. Plain text is trimmed, and is also searched in values. A
/// column name at the start of a condition needs no quotes: `size (kB) > 5`, `@type = user`. After `@key =`
/// and `@key !=`, the table's prefix is added to a name that lacks it, unless the table has a KeyType.
[[nodiscard]] Query queryOfTable(const QueryText &typed, const TableLayout &layout);

} // namespace etcdscope
