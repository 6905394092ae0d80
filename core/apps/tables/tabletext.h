// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/tablecontents.h"
#include "core/values/content/secrets/valueexit.h"

#include <optional>
#include <vector>

namespace etcdscope {

enum class TableFormat {
    Tabs,     ///< for a spreadsheet, without a head
    Csv,      ///< RFC 4180
    Json,     ///< an array of objects; see asJson()
    Markdown, ///< for reading, so secrets are masked
};

struct TableText
{
    QByteArray text = {};
    int rows = 0;
    int formulas = 0; ///< cells that got an apostrophe, see csvCell()
    ValueExit exit = {};
};

/// Writes the key and the fields of rows, which are places in `table.shown`. Subfolders are left out. Cells
/// are not cut. Returns std::nullopt for more than 64 MiB. Call it on a worker.
[[nodiscard]] std::optional<TableText> tableText(const TableContents &table, const std::vector<int> &places,
                                                 TableFormat format);

/// The exact text of one field of a row. Call it on a worker.
[[nodiscard]] TableText cellText(const TableContents &table, int place, const FieldPath &path);

} // namespace etcdscope
