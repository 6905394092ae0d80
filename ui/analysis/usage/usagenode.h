// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/writerates.h"

#include <QByteArray>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

enum class UsageColumn {
    Name,
    Keys,
    Current,
    Old,
    Revisions,
    Deleted,
    Overhead,
    Total,
    Writes,
    Deletes,
    Bytes,
    Trend,
};
inline constexpr int usageColumnCount = int(UsageColumn::Trend) + 1;

/// A row of UsageModel. It lives until the model is reset or removes the row.
struct UsageNode
{
    const UsageRow *row = nullptr;
    /// Set only for a busy key or folder that the report does not list. It owns `row`, which has no sizes.
    std::unique_ptr<UsageRow> unlisted = {};
    UsageNode *parent = nullptr;
    int position = 0;

    // The model fills these in when they are first asked for.
    std::vector<std::unique_ptr<UsageNode>> children = {};
    bool isFilled = false;
    std::optional<WriteRate> rate = {};
    qint64 rateTick = -1;

    [[nodiscard]] bool isKey() const { return row->kind == UsageRow::Kind::Key; }
    [[nodiscard]] bool isFolder() const { return row->kind == UsageRow::Kind::Folder; }
    [[nodiscard]] bool isRemainderRow() const { return row->kind >= UsageRow::Kind::MoreFolders; }
    /// The start of the row's name that its parent folder's row already shows.
    [[nodiscard]] QByteArray prefix() const
    {
        return parent && parent->isFolder() ? parent->row->name : QByteArray();
    }
    /// An identifier that is the same in every report that has this row.
    [[nodiscard]] QByteArray id() const
    {
        const QByteArray obstacle = row->obstacle ? QByteArray::number(int(*row->obstacle)) : QByteArray();
        return char('a' + int(row->kind)) + (isRemainderRow() ? parent->row->name : row->name) + obstacle;
    }
};

} // namespace etcdscope
