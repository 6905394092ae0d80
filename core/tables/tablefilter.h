// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/query.h"
#include "core/query/querytext.h"

namespace etcdscope {

struct TableLayout;

/// Returns the query that a table takes `typed` for. Plain text is searched in values too, without the blanks
/// around it. The name of a column needs no quotes at the beginning of a condition, whatever characters it
/// has: `size (kB) > 5`, `@type = user`. After `@key =` and `@key !=`, a name as the first column shows it
/// gets the prefix of the table, unless the keys are typed.
[[nodiscard]] Query queryOfTable(const QueryText &typed, const TableLayout &layout);

} // namespace etcdscope
