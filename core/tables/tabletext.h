// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/tables/tablecontents.h"

#include <vector>

namespace etcdscope {

enum class TableFormat {
    Tabs, ///< for a spreadsheet, without a head
    Csv,  ///< RFC 4180
    Json, ///< an array of objects; see asJson()
    Markdown,
};

/// Writes the key and the fields of rows, which are places in `table.shown`. Cells are not cut. Empty if it
/// has more than 64 MiB. Call it on a worker.
[[nodiscard]] QByteArray tableText(const TableContents &table, const std::vector<int> &places,
                                   TableFormat format);

} // namespace etcdscope
