// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/tablecontents.h"

#include <vector>

// Many applications store a record as a folder with one key for each field, such as /pools/n1/DRIVER and
// /pools/n1/ID. If the subfolders of a table are alike, each is a row with its keys as cells.

namespace etcdscope {

class ValueExit;

/// Returns the keys below a subfolder, at any depth. Empty if they are too many for a row, or not all loaded.
[[nodiscard]] std::vector<QByteArray> keysOfSubfolder(const KeyIndex &index, const QByteArray &subfolder);
/// Whether the subfolders look like records. In a sample, at least half of the keys must have a name that
/// most subfolders share.
[[nodiscard]] bool hasSimilarSubfolders(const KeyIndex &index, const QByteArray &folder);

/// Returns the keys of a subfolder's row as a map from their names to their decoded values. `exit` masks or
/// counts their secrets. If it is null, secrets are masked as on screen. Call it on a worker.
[[nodiscard]] DecodedValue subfolderRecord(const TableRow &row, const TableLayout &layout,
                                           ValueExit *exit = nullptr);
/// Adds the key names of the first subfolders as columns to the layout and the catalog of `table`. If
/// `hasKeys`, the table also has rows that are keys, and keeps their columns.
void addSubfolderColumns(TableContents &table, bool hasKeys);

} // namespace etcdscope
