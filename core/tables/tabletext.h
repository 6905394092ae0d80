// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/tables/tablecontents.h"

#include <optional>
#include <vector>

namespace etcdscope {

enum class TableFormat {
    Tabs, ///< for a spreadsheet, without a head
    Csv,  ///< RFC 4180
    Json, ///< an array of objects; see asJson()
    Markdown,
};

struct TableText
{
    QByteArray text = {};
    int rows = 0;
    int formulas = 0; ///< cells that got an apostrophe, see csvCell()
};

/// Writes the key and the fields of rows, which are places in `table.shown`. Subfolders are left out. Cells
/// are not cut. Returns std::nullopt for more than 64 MiB. Call it on a worker.
[[nodiscard]] std::optional<TableText> tableText(const TableContents &table, const std::vector<int> &places,
                                                 TableFormat format);

} // namespace etcdscope
